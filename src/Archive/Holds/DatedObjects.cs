namespace Massif.Archive;

/// <summary>Knows which cold objects have an event whose own time is in a held period. For the thread of the cold tier.</summary>
/// <param name="reader">Reads the objects.</param>
internal sealed class DatedObjects(ColdReader reader)
{
    private Dictionary<(string Hash, HeldPeriod Hold), bool> _hasEvent = [];

    /// <summary>Returns whether an object may have an event of a hold. It does until it has been examined.</summary>
    public bool MayHave(ColdObject entry, HeldPeriod hold) =>
        Overlaps(entry, hold) && _hasEvent.GetValueOrDefault((entry.Hash, hold), true);

    /// <summary>Searches those of some objects about which it is unsure, and forgets all others.</summary>
    /// <remarks>An object that cannot be read is tried again by the next call.</remarks>
    public void Examine(IEnumerable<(ColdObject Entry, HeldPeriod Hold)> due, CancellationToken cancel)
    {
        var (found, isStoreDown) = (new Dictionary<(string, HeldPeriod), bool>(), false);
        foreach (var (entry, hold) in due.Where(one => Overlaps(one.Entry, one.Hold)))
        {
            try
            {
                if (_hasEvent.TryGetValue((entry.Hash, hold), out var known)) found[(entry.Hash, hold)] = known;
                else if (!isStoreDown && !reader.Damages.Contains(entry)) found[(entry.Hash, hold)] = Search(entry, hold, cancel);
            }
            catch (IOException failure)
            {
                // Each further request would wait for its timeout.
                isStoreDown = (failure.InnerException ?? failure) is ColdStoreException { IsLost: false };
            }
        }

        _hasEvent = found;
    }

    private bool Overlaps(ColdObject entry, HeldPeriod hold) => entry.Events > 0 && reader.OwnTimes.Of(entry.Hash).Overlaps(hold.Times);

    private bool Search(ColdObject entry, HeldPeriod hold, CancellationToken cancel)
    {
        var question = DatedEvents.QuestionFor(hold);
        return DatedEvents.AreIn(ColdFile.Open(reader, [entry], question, cancel).Single().Blocks, question, cancel);
    }
}
