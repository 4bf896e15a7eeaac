using System.Text;
using Massif.Get.Parsers;
using Massif.Mis.Edge.Settings;
using Massif.Storage.Marks;

namespace Massif.Mis.Edge.Collectors.Http;

/// <summary>Passes the records of a feed to the sink, each with the mark by which the edge knows it again.</summary>
internal sealed class FeedRecords(PollerOptions options, FeedOptions feed)
{
    private readonly MessageFacts _facts = new()
    {
        App = Encoding.UTF8.GetBytes(options.App),
        Origin = Encoding.UTF8.GetBytes(feed.Name),
        Labels = [MessageLabel.Of("collector", options.Name)],
    };

    public async Task AddAsync(ReadOnlyMemory<byte> record, RecordId id, ICollectorSink sink, CancellationToken cancel)
    {
        var origin = SourceMark.OriginOf(options.Name, $"{feed.Name}/{id.Digest}");
        var number = 0;
        foreach (var part in JsonSlices.Split(record, feed.SplitAt, options.Messages.BytesMax))
            await sink.AddAsync(part, new(origin, ++number), _facts, cancel);
    }
}
