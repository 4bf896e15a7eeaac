namespace Massif.WebConsole.Access;

/// <summary>A number of slots, of which one party can occupy only some. Thread-safe.</summary>
/// <param name="max">The number of slots.</param>
/// <param name="maxPerParty">The most that one party gets.</param>
internal sealed class SharedSlots(int max, int maxPerParty)
{
    private readonly Dictionary<string, int> _byParty = new(StringComparer.Ordinal);
    private readonly Lock _gate = new();
    private int _used;

    /// <summary>Returns whether a party would get a slot. Null is the only user of a personal console, who can have all.</summary>
    public bool HasFree(string? party)
    {
        lock (_gate) return _used < max && (party is null || _byParty.GetValueOrDefault(party) < maxPerParty);
    }

    /// <summary>Occupies a slot until the result is disposed. Returns null if the party gets none.</summary>
    public IDisposable? TryTake(string? party)
    {
        lock (_gate)
        {
            if (!HasFree(party)) return null;
            Change(party, 1);
            return new Slot(this, party);
        }
    }

    private void Change(string? party, int count)
    {
        lock (_gate)
        {
            _used += count;
            if (party is null) return;
            var own = _byParty.GetValueOrDefault(party) + count;
            if (own == 0) _byParty.Remove(party);
            else _byParty[party] = own;
        }
    }

    private sealed class Slot(SharedSlots slots, string? party) : IDisposable
    {
        private int _isReleased;

        public void Dispose()
        {
            if (Interlocked.Exchange(ref _isReleased, 1) == 0) slots.Change(party, -1);
        }
    }
}
