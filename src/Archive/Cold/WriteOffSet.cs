using System.Collections.Concurrent;
using System.Collections.Frozen;

namespace Massif.Archive;

/// <summary>The positions that administrators have written off. Immutable.</summary>
internal sealed class WriteOffSet(IReadOnlyList<LostSpan> spans)
{
    private readonly ConcurrentDictionary<string, PositionSet> _channels = [];
    private volatile CoveredInPart? _coveredInPart;

    public static WriteOffSet Empty { get; } = new([]);

    public bool IsEmpty => spans.Count == 0;

    /// <summary>Returns those of a channel. The shared channels have the empty name.</summary>
    public PositionSet Of(string channel) => IsEmpty ? PositionSet.Empty : _channels.GetOrAdd(channel, Collect);

    public bool Covers(ColdObject entry) => Of(entry.Channel).Contains(entry.First, entry.Last);

    public bool Covers(Blocks.ArchiveBlock block) => Of(block.File.Channel).Contains(block.Head.First, block.Head.Last);

    /// <summary>Returns the channel and last position of each object that begins before a written-off run, and reaches into it.</summary>
    /// <remarks>A search still fails on such an object if it is lost. The result is the same instance for the same catalog.</remarks>
    public IReadOnlySet<(string Channel, ulong Last)> FindCoveredInPart(ColdCatalog catalog)
    {
        if (IsEmpty) return FrozenSet<(string, ulong)>.Empty;
        if (_coveredInPart is { } known && known.Catalog == catalog) return known.Objects;
        try
        {
            var objects =
                from channel in catalog.Channels
                from run in Of(channel).Runs
                from entry in catalog.Find(channel, run.First, run.First)
                where entry.First < run.First
                select (channel, entry.Last);
            _coveredInPart = known = new(catalog, objects.ToHashSet());
            return known.Objects;
        }
        catch (IOException)
        {
            return FrozenSet<(string, ulong)>.Empty; // The status must stay available. The next call tries again.
        }
    }

    private PositionSet Collect(string channel) =>
        new(spans.Where(span => (span.Channel ?? channel) == channel).Select(span => new ColdRun(span.First, span.Last)));

    private sealed record CoveredInPart(ColdCatalog Catalog, HashSet<(string Channel, ulong Last)> Objects);
}
