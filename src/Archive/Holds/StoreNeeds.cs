using Massif.Archive.Blocks;

namespace Massif.Archive;

/// <summary>Decides from the name of an object whether any core needs it.</summary>
/// <param name="needs">For every core, the time from which it needs each channel. The empty name stands for the others.</param>
/// <param name="unneeded">For every core, the later periods that it does not need.</param>
internal sealed class StoreNeeds(
    IEnumerable<IReadOnlyDictionary<string, DateTimeOffset>> needs, IEnumerable<IEnumerable<ColdInterval>> unneeded)
{
    private readonly List<(ILookup<string, DateTimeOffset> ByTag, DateTimeOffset Others)> _starts =
    [
        .. needs.Select(core => (
            core.ToLookup(one => ColdObject.TagOf(one.Key), one => one.Value), core.GetValueOrDefault(ChannelSplitter.Others))),
    ];

    private readonly List<ILookup<string, ColdInterval>> _holes =
        [.. unneeded.Select(core => core.ToLookup(period => ColdObject.TagOf(period.Channel)))];

    /// <summary>
    /// Returns whether an object is needed, given the tag of its channel and the end of its last batch's second.
    /// </summary>
    public bool Include(string tag, DateTimeOffset end) =>
        _starts.Exists(core => end > core.ByTag[tag].DefaultIfEmpty(core.Others).Min())
        && _holes.Exists(core => !core[tag].Any(period => end.AddSeconds(-1) > period.Since && end <= period.Until));
}
