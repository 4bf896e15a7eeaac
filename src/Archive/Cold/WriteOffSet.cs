using System.Collections.Concurrent;

namespace Massif.Archive;

/// <summary>The positions that administrators have written off. Immutable.</summary>
internal sealed class WriteOffSet(IReadOnlyList<LostSpan> spans)
{
    private readonly ConcurrentDictionary<string, PositionSet> _channels = [];

    public static WriteOffSet Empty { get; } = new([]);

    public bool IsEmpty => spans.Count == 0;

    /// <summary>Returns those of a channel. The shared channels have the empty name.</summary>
    public PositionSet Of(string channel) => IsEmpty ? PositionSet.Empty : _channels.GetOrAdd(channel, Collect);

    public bool Covers(ColdObject entry) => Of(entry.Channel).Contains(entry.First, entry.Last);

    public bool Covers(Blocks.ArchiveBlock block) => Of(block.File.Channel).Contains(block.Head.First, block.Head.Last);

    private PositionSet Collect(string channel) =>
        new(spans.Where(span => (span.Channel ?? channel) == channel).Select(span => new ColdRun(span.First, span.Last)));
}
