namespace Massif.Mis.Core.Feeds;

/// <summary>Keeps the outputs that a purge does not wait for from filling a copy of the backlog.</summary>
/// <remarks>
/// An output can take a multiple of the room that is left. So one alone gets about three quarters, and one that lacks little
/// still finds room after it. Once it is cut off, the rest of the purged entries are a gap for it (F7).
/// </remarks>
/// <param name="limitBytes">The most bytes of the backlog.</param>
internal sealed class BacklogShares(long limitBytes)
{
    private const double Multiple = 7;
    private const double Room = 0.875; // The rest is for the last entry and for skipped runs.

    private readonly Dictionary<long, double> _taken = []; // By reader, as a fraction of the backlog.
    private readonly HashSet<long> _cutOff = [];
    private double _total;

    /// <summary>Gets the <see cref="OutputSession.Reader"/> of each output for which nothing more is copied.</summary>
    public IReadOnlySet<long> CutOff => _cutOff;

    /// <summary>Cuts off those readers of the next entry that have used up their share.</summary>
    public void Review(List<long> readers) =>
        _cutOff.UnionWith(readers.Where(reader => _taken.GetValueOrDefault(reader) >= Multiple * (Room - _total)));

    /// <summary>Charges an entry that was copied to its readers.</summary>
    public void Charge(List<long> readers, long bytes)
    {
        var served = readers.FindAll(reader => !_cutOff.Contains(reader));
        if (served.Count == 0) return;
        var part = Math.Max((double)bytes / limitBytes, 1.0 / OutputBacklog.MaxEntries);
        _total += part;
        foreach (var reader in served) _taken[reader] = _taken.GetValueOrDefault(reader) + part;
    }
}
