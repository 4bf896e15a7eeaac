using System.Net;
using Massif.Cep;
using Massif.Events;
using Massif.Events.Shaped;
using Massif.Get.Parsers;
using Massif.Mis.Edge.Processing.Parsers;
using Massif.Query;

namespace Massif.Mis.Edge.Tests.Oracle;

/// <summary>What an input has passed on, parsed and stored in each form that searches and rules read. Results are event numbers.</summary>
internal sealed class StoredEvents
{
    private const long Received = 1_796_126_400_000_000_000;

    private readonly byte[] _batch;
    private readonly ColumnTable _shaped = new(), _segment = new();

    public StoredEvents(IEnumerable<(byte[] Bytes, IPEndPoint? Peer, MessageFacts? Known)> messages)
    {
        var builder = new BatchBuilder();
        var draft = new EventDraft();
        foreach (var (bytes, peer, known) in messages)
        {
            var context = new ReceiveContext
            {
                Trusted = new(Received, 0, TimeQuality.Sync, ClockStep: false),
                ReceivedWallNanoseconds = Received,
                Known = known,
            };
            if (peer is not null) context = FromNetwork(context);
            ParserSet.Standard.Translator.Translate(bytes, context, draft);
            Assert.True(builder.TryAdd(draft));
        }

        Count = builder.Count;
        _batch = builder.Build();
        var packed = Pack();
        Assert.True(_shaped.TryLoad(packed, _batch.Length));
        var segments = new SegmentBuilder();
        Assert.True(segments.TryAdd(packed, _batch.Length));
        var (directory, parts) = segments.Build();
        _segment.Open(Padded(directory), part => Padded(parts[part].Bytes.Span));
    }

    public int Count { get; }

    public List<int> InRows(EventFilter filter)
    {
        Assert.True(BatchReader.TryOpen(_batch, out var batch, out _));
        List<int> found = [];
        var number = 0;
        foreach (var view in batch)
        {
            if (filter.Holds(view)) found.Add(number);
            number++;
        }

        return found;
    }

    public List<int> InShapedBatch(ColumnFilter filter) => In(_shaped, filter);

    public List<int> InSegment(ColumnFilter filter) => In(_segment, filter);

    /// <summary>Returns the events that each rule matches, by its index.</summary>
    public ILookup<int, int> MatchedBy(RuleSet rules)
    {
        var found = new BatchMatches();
        new EventMatcher(rules, [EventChannel.DefaultName]).Find(_batch, found);
        Assert.Empty(found.Undecided);
        return found.Items.ToArray().ToLookup(match => match.Rule, match => match.Index);
    }

    private static ReceiveContext FromNetwork(ReceiveContext context)
    {
        Assert.True(IpAddress.TryParse(Benchmarks.ShipperBodies.Utf8(Prediction.Sender), out var sender));
        var subject = Benchmarks.ShipperBodies.Utf8($"CN={Prediction.OfInput}");
        return context with { Transport = EventTransport.Tcp, PeerAddress = sender, PeerSubject = subject };
    }

    private static ArraySegment<byte> Padded(ReadOnlySpan<byte> bytes) =>
        new([.. bytes, .. new byte[ColumnTable.Padding]], 0, bytes.Length);

    private static List<int> In(ColumnTable table, ColumnFilter filter)
    {
        var kept = table.Shapes.Select(shape => new RowSet(shape.Count)).ToList();
        foreach (var (shape, rows) in table.Shapes.Zip(kept)) filter.Narrow(shape, rows);
        return [.. Enumerable.Range(0, table.Events).Where(number => kept[(int)table.Order[number]].Has((int)table.Rows[number]))];
    }

    private byte[] Pack()
    {
        var packed = new BatchPacker().Pack(_batch, allowsColumns: true, allowsShapes: true).ToArray();
        Assert.True(PackedBatch.IsShaped(packed, _batch.Length));
        return packed;
    }
}
