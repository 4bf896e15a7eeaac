using System.Text;
using Massif.Get.Parsers;
using Massif.Mis.Edge.Settings;
using Massif.Storage.Marks;

namespace Massif.Mis.Edge.Collectors.Http;

/// <summary>Passes the records of a feed to the sink, each with the mark by which the edge knows it again.</summary>
/// <remarks>
/// Rules see live records in the order of their arrival, so those of a feed that is not ordered are held, and passed on oldest first.
/// No position may be saved while records are held.
/// </remarks>
internal sealed class FeedRecords(PollerOptions options, FeedOptions feed)
{
    private const int BytesPerHeld = 400; // Besides its text.

    private readonly MessageFacts _facts = new()
    {
        App = Encoding.UTF8.GetBytes(options.App),
        Origin = Encoding.UTF8.GetBytes(feed.Name),
        Labels = [MessageLabel.Of("collector", options.Name)],
    };

    private readonly List<FoundRecord> _held = [];
    private long _heldBytes;
    private bool _hasOverflowed;

    /// <summary>Gets whether the held records can wait for another page.</summary>
    public bool AwaitOlder => _held.Count > 0 && !_hasOverflowed;

    public async Task AddAsync(FoundRecord record, ICollectorSink sink, CancellationToken cancel)
    {
        if (feed.SortBy.Length == 0 || sink.IsTrial)
        {
            await PassOnAsync(record, sink, cancel);
            return;
        }

        _held.Add(record with { Text = record.Text.ToArray() }); // A slice would keep its whole page in memory.
        _heldBytes += record.Text.Length + BytesPerHeld;
        if (_heldBytes < PollerOptions.HeldBytesMax) return;
        await ReleaseAsync(sink, cancel);
        _hasOverflowed = true;
    }

    /// <summary>Passes on the held records, oldest first.</summary>
    public async Task ReleaseAsync(ICollectorSink sink, CancellationToken cancel)
    {
        foreach (var record in _held.OrderBy(one => JsonSlices.TextOf(one.Text, feed.SortBy), StringComparer.Ordinal))
            await PassOnAsync(record, sink, cancel);
        _held.Clear();
        (_heldBytes, _hasOverflowed) = (0, false);
    }

    private async Task PassOnAsync(FoundRecord record, ICollectorSink sink, CancellationToken cancel)
    {
        var origin = SourceMark.OriginOf(options.Name, $"{feed.Name}/{record.Id.Digest}");
        var number = 0;
        foreach (var part in JsonSlices.Split(record.Text, feed.SplitAt, options.Messages.BytesMax))
            await sink.AddAsync(part, new(origin, ++number), _facts, cancel);
    }
}

/// <summary>A record that is new to the collector.</summary>
/// <param name="Text">Its JSON.</param>
/// <param name="Id">Its identity.</param>
internal readonly record struct FoundRecord(ReadOnlyMemory<byte> Text, RecordId Id);
