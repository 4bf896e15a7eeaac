using System.Runtime.InteropServices;
using Massif.Query;

namespace Massif.Cep;

/// <summary>Numbers the distinct states of a search in the order of discovery. A state is a multiset of numbers.</summary>
internal sealed class StateList(ModelBudget budget)
{
    private readonly List<byte[]> _states = [];
    private readonly Dictionary<byte[], int>.AlternateLookup<ReadOnlySpan<byte>> _numbers =
        new Dictionary<byte[], int>(new KeyComparer()).GetAlternateLookup<ReadOnlySpan<byte>>();

    public int Count => _states.Count;

    /// <summary>Gets the members of a state in ascending order.</summary>
    public ReadOnlySpan<int> this[int number] => MemoryMarshal.Cast<byte, int>(_states[number].AsSpan());

    /// <summary>Sorts the members and returns the number of their state, which is added if it is new.</summary>
    public int Add(List<int> members)
    {
        budget.Spend(1 + (2L * members.Count));
        members.Sort();
        var bytes = MemoryMarshal.AsBytes(CollectionsMarshal.AsSpan(members));
        if (_numbers.TryGetValue(bytes, out var known)) return known;
        ModelBudget.CheckStates(Count + 1, "the net");
        budget.Store(members.Count);
        _states.Add(bytes.ToArray());
        return _numbers.Dictionary[_states[^1]] = Count - 1;
    }
}
