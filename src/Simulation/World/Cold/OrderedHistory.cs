using System.Text;
using Massif.Archive.Blocks;
using Massif.Domain;
using Massif.Events;
using Massif.Ledger;
using Massif.Reb.Protocol;
using static System.FormattableString;

namespace Massif.Simulation;

/// <summary>An event that the cores have ordered. Its message is unique.</summary>
internal sealed record OrderedEvent(ulong Position, DateTimeOffset Time, string Channel, string Message);

/// <summary>A batch as it was ordered, and as a faulty core stores it: at the same position, with other text of the same length.</summary>
internal sealed record OrderedBatch(PlacedBatch Genuine, PlacedBatch Forged, IReadOnlyList<OrderedEvent> Events);

/// <summary>What was ordered under one origin of the ledger, including what it has inherited from a backup.</summary>
internal sealed record Timeline(string Origin, List<OrderedBatch> Batches, List<(Leaf Leaf, byte[]? Body)> Ledger);

/// <summary>A point of a timeline, as the state in a backup describes it.</summary>
internal sealed record HistoryPoint(Timeline Timeline, ulong Position, int LedgerSize, DateTimeOffset Time);

/// <summary>Stands in for the total order: the record of what was ordered, and the ledger that seals it.</summary>
internal sealed class OrderedHistory(ColdContext context, Prng prng) : ILedgerSource
{
    private readonly Dictionary<Tile, byte[]> _tiles = [];
    private readonly BatchPacker _packer = new();
    private Timeline _timeline = new("massif/simulated/0", [], []);
    private TreeEdge _edge = new();
    private ulong _lastSeq;
    private int _restores;

    public string Name => "ledger";

    /// <summary>Gets the last position of the feed.</summary>
    public ulong Head { get; private set; }

    public string Origin => _timeline.Origin;

    public IReadOnlyList<OrderedBatch> Batches => _timeline.Batches;

    public IEnumerable<OrderedEvent> Events => Batches.SelectMany(batch => batch.Events);

    /// <summary>Gets the epochs that the ledger records. A restore drops those between its backup and itself.</summary>
    public IEnumerable<uint> Epochs =>
        _timeline.Ledger.Where(entry => entry.Leaf.Kind == LeafKind.Epoch).Select(entry => (uint)entry.Leaf.NumberAt(0));

    public HistoryPoint Point => new(_timeline, Head, _timeline.Ledger.Count, context.Time);

    /// <summary>Orders and seals a few batches. Some positions have none, like those of alarms.</summary>
    public void Order()
    {
        var first = Head + 1;
        var lines = new StringBuilder();
        for (var count = prng.Between(1, 2); count > 0; count--)
        {
            Head += prng.OneIn(4) ? 2UL : 1;
            lines.Append(ItemOf(OrderBatch()).Line);
        }

        var body = Encoding.ASCII.GetBytes(lines.ToString());
        Append(LeafKind.Seal, Seal.FieldsOf(first, body), body);
        context.Write(Invariant($"positions {first} to {Head} are ordered"));
    }

    public void BeginEpoch(DomainDescription domain) =>
        Append(LeafKind.Epoch, [Invariant($"{domain.Epoch}")], EpochRecord.Of(domain).ToBytes());

    /// <summary>Goes back to a backup under a new origin. The positions up to a later one keep their events, without seals.</summary>
    public void Restore(HistoryPoint backup, ulong continuation, DomainDescription domain)
    {
        var batches = backup.Timeline.Batches.FindAll(batch => batch.Genuine.Position <= continuation);
        _timeline = new(Invariant($"massif/simulated/{++_restores}"), batches, []);
        _edge = new();
        foreach (var (leaf, body) in backup.Timeline.Ledger.Take(backup.LedgerSize)) Append(leaf, body);
        Head = backup.Position;
        string[] skipped = continuation > Head ? [Invariant($"{continuation}")] : [];
        var root = Base64Text.Of(_edge.ComputeRoot());
        Append(LeafKind.Restart, [backup.Timeline.Origin, Invariant($"{_edge.Size}"), root, .. skipped], null);
        BeginEpoch(domain);
        Head = continuation;
    }

    /// <summary>Returns the times of the ledger's entries around a position; null if it is not sealed.</summary>
    public (DateTimeOffset Before, DateTimeOffset After)? FindTimes(ulong position)
    {
        var ledger = _timeline.Ledger;
        var index = ledger.FindIndex(entry => entry.Leaf.Position >= position);
        return index > 0 ? (ledger[index - 1].Leaf.When, ledger[index].Leaf.When) : null;
    }

    public LedgerReader OpenLedger() => new(new(Origin, _edge, (tile, _, cancel) => GetTileAsync(tile, cancel)), new([this]));

    public Task<byte[]?> GetTileAsync(Tile tile, CancellationToken cancel) => Task.FromResult(_tiles.GetValueOrDefault(tile));

    public Task<IReadOnlyList<Body>> GetBodiesAsync(long first, bool ofSeals, CancellationToken cancel)
    {
        var bodies = from entry in _timeline.Ledger.Index()
                     where entry.Index >= first && entry.Index / Tile.FullWidth == first / Tile.FullWidth
                     where entry.Item.Body is not null && (entry.Item.Leaf.Kind == LeafKind.Seal) == ofSeals
                     select new Body(entry.Index, entry.Item.Body);
        return Task.FromResult<IReadOnlyList<Body>>([.. bodies]);
    }

    private static SealedBatch ItemOf(PlacedBatch batch)
    {
        var item = new SealedBatch(batch.Position, batch.Time, new(batch.Edge, batch.Incarnation, batch.Seq, 0), 0, [])
        {
            Salt = new byte[Body.SaltLength],
        };
        var contents = new ContentSplitter().Split(new BatchPart(batch.Batch.Unpack().Bytes, default));
        return item with { Channels = [.. contents.Select(item.Commit)] };
    }

    private void Append(string kind, IReadOnlyList<string> fields, byte[]? body)
    {
        byte[]? salted = body is null ? null : [.. new byte[Body.SaltLength], .. body];
        Append(new(kind, context.Nanoseconds, Head, fields, salted is null ? null : Digest.Of(salted)), salted);
    }

    private void Append(Leaf leaf, byte[]? salted)
    {
        _timeline.Ledger.Add((leaf, salted));
        _edge.Add(leaf.ToBytes(), (tile, bytes) => _tiles[tile] = bytes);
    }

    private PlacedBatch OrderBatch()
    {
        _lastSeq++;
        var events = new List<OrderedEvent>();
        for (var index = prng.Between(1, 3); index > 0; index--)
            events.Add(new(Head, context.Time, prng.OneIn(3) ? ColdPlan.Payments : "", Invariant($"event {_lastSeq}-{index} by alice")));
        var forged = events.Select(one => one with { Message = one.Message.Replace("alice", "carol", StringComparison.Ordinal) });
        _timeline.Batches.Add(new(Pack(events), Pack(forged), events));
        return Batches[^1].Genuine;
    }

    private PlacedBatch Pack(IEnumerable<OrderedEvent> events)
    {
        var builder = new BatchBuilder();
        var draft = new EventDraft();
        foreach (var one in events)
        {
            draft.Reset(Encoding.UTF8.GetBytes(one.Message));
            draft.TimeObserved = context.Nanoseconds;
            draft.SetText(EventField.Message, draft.Raw);
            if (one.Channel.Length > 0) draft.Channel = EventChannel.Encode(one.Channel);
            Reb.Protocol.Invariant.Holds(builder.TryAdd(draft));
        }

        var bytes = builder.Build();
        return new(Head, context.Nanoseconds, "edge-1", 1, _lastSeq, new(_packer.Pack(bytes, true).ToArray(), bytes.Length));
    }
}
