namespace Massif.Query;

/// <summary>The states of an automaton that texts have led to, and the transitions between them. Thread-safe.</summary>
/// <remarks>
/// A state is named by the offset of its row in <see cref="Table"/>. Readers take no lock: an entry is written once, and a table that has
/// been replaced by a larger one is not written again, so its entries stay within it.
/// </remarks>
internal sealed class StateCache
{
    /// <summary>The entry for a transition that has not been computed.</summary>
    public const int Unknown = 0;

    /// <summary>The entry for a transition at which a match ends.</summary>
    public const int Matched = -1;

    // The idle states, which have no path: one for each neighbor that can come before a position.
    private const int IdleStates = (int)Neighbor.None + 1;

    // The header of a state's array, and its entries in the list and the dictionary, which may be half empty.
    private const int BytesPerState = 112, FixedBytes = 512;

    private readonly Lock _gate = new();
    private readonly CacheSlot _slot;
    private readonly int _symbols;
    private readonly List<ulong[]> _keys = [[]]; // By row. A key has the words of a state, and then its neighbor. Row 0 is not used.
    private readonly Dictionary<ulong[], int> _states = new(BitsComparer.Instance);
    private volatile int[] _table;

    /// <summary>Initializes a new instance of the <see cref="StateCache"/> class, and puts it into a slot.</summary>
    public StateCache(CacheSlot slot, int symbols, int words)
    {
        _slot = slot;
        _symbols = symbols;
        _table = new int[2 * IdleStates * symbols];
        for (var before = 0; before < IdleStates; before++)
        {
            var key = new ulong[words + 1];
            key[words] = (ulong)before;
            Add(key);
        }

        slot.Cache = this;
        Charge();
    }

    /// <summary>Gets the transitions. The entry at a state plus a symbol is the next state.</summary>
    public int[] Table => _table;

    /// <summary>Gets the highest of the idle states, which come before all others.</summary>
    public int LastIdle => IdleStates * _symbols;

    public int IdleAfter(Neighbor before) => ((int)before + 1) * _symbols;

    /// <summary>Copies the words of a state, followed by the neighbor before it.</summary>
    public void CopyKey(int state, Span<ulong> key)
    {
        lock (_gate) _keys[state / _symbols].CopyTo(key);
    }

    public void RecordMatch(int state, int symbol)
    {
        lock (_gate) _table[state + symbol] = Matched;
    }

    /// <summary>Records a transition, and returns the state that it leads to; null if the cache has been dropped.</summary>
    public int? Record(int state, int symbol, ReadOnlySpan<ulong> nextKey)
    {
        lock (_gate)
        {
            if (_slot.Cache != this) return null;
            if (!_states.GetAlternateLookup<ReadOnlySpan<ulong>>().TryGetValue(nextKey, out var next))
            {
                next = Add(nextKey.ToArray());
                Charge();
            }

            Volatile.Write(ref _table[state + symbol], next);
            return next;
        }
    }

    private int Add(ulong[] key)
    {
        var state = _keys.Count * _symbols;
        if (state == _table.Length)
        {
            var larger = new int[2 * _table.Length];
            _table.CopyTo(larger, 0);
            _table = larger;
        }

        _keys.Add(key);
        _states.Add(key, state);
        return state;
    }

    private void Charge()
    {
        var stateBytes = BytesPerState + (_keys[^1].Length * sizeof(ulong));
        CacheBudget.Charge(_slot, this, FixedBytes + (_table.Length * sizeof(int)) + ((long)_keys.Count * stateBytes));
    }
}
