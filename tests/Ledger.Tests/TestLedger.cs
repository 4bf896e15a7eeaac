using System.Text;
using Massif.Events;
using Massif.Reb.Protocol;

namespace Massif.Ledger.Tests;

/// <summary>A ledger in memory, which is also a correct source.</summary>
internal sealed class TestLedger : ILedgerSource
{
    public const long Time = 1_795_177_800_123_456_789;

    private readonly TreeEdge _edge = new();
    private readonly Dictionary<Tile, byte[]> _full = [];
    private readonly SaltSource _salts = new(default);
    private string _origin = LedgerDomain.Origin;
    private TileTree? _tree;
    private ulong _position;
    private ulong _sealed;

    public string Name => "good";

    /// <summary>Gets or sets by how many nanoseconds the time of new leaves is wrong.</summary>
    public long Ahead { get; set; }

    public bool IsStriped { get; set; }

    public List<Leaf> Leaves { get; } = [];

    public SortedDictionary<long, Body> Bodies { get; } = [];

    public TileTree Tree => _tree ??= new(_origin, _edge, (tile, _, _) => Task.FromResult(_full.GetValueOrDefault(tile)));

    /// <summary>Returns a ledger whose every tenth leaf seals one batch with that index as its seq. The others are alarms.</summary>
    public static TestLedger Of(int size)
    {
        var ledger = new TestLedger();
        for (var index = 0; index < size; index++)
        {
            if (index % 10 == 9) ledger.AddSeal((ulong)index, Batch(("events", "line")));
            else ledger.AddAlarm($"alarm-{index}");
        }

        return ledger;
    }

    public static byte[] Batch(params (string Channel, string Line)[] events)
    {
        var draft = new EventDraft();
        var builder = PerThread.Of<BatchBuilder>();
        builder.Reset();
        foreach (var (channel, line) in events)
        {
            draft.Reset(Encoding.UTF8.GetBytes(line));
            draft.TimeObserved = Time;
            draft.SetText(EventField.Message, draft.Raw);
            draft.Channel = EventChannel.Encode(channel);
            Assert.True(builder.TryAdd(draft));
        }

        return builder.Build();
    }

    public long AddAlarm(string id) => Add(LeafKind.Alarm, Encoding.UTF8.GetBytes($$"""{"id":"{{id}}","user":"mallory"}"""));

    /// <summary>Starts a new origin, as a disaster recovery does.</summary>
    public TestLedger Recover(string origin)
    {
        var ended = Tree.Head;
        _origin = origin;
        Add(LeafKind.Restart, null, ended.Origin, $"{ended.Size}", Base64Text.Of(ended.Root));
        return this;
    }

    /// <summary>Adds alarms, and a seal after each nine.</summary>
    public TestLedger Grow(int leaves, string name = "later")
    {
        for (var i = 1; i <= leaves; i++)
        {
            if (i % 10 == 0) AddSeal((ulong)Leaves.Count, Batch(("events", name)));
            else AddAlarm($"{name}-{Leaves.Count}");
        }

        return this;
    }

    public long AddErasure(params long[] indexes) => Add(LeafKind.Erase, null, [.. indexes.Select(index => $"{index}")]);

    public long Add(string kind, byte[]? data, params IReadOnlyList<string> fields)
    {
        byte[]? salted = data is null ? null : [.. NextSalt(), .. data];
        if (salted is not null) Bodies[_edge.Size] = new(_edge.Size, salted);
        Leaves.Add(new(kind, Time + Ahead + _edge.Size, _position, fields, salted is null ? null : Digest.Of(salted)));
        _edge.Add(Leaves[^1].ToBytes(), _full.Add);
        _tree = null;
        return _edge.Size - 1;
    }

    /// <summary>Seals batches of edge1/7 with consecutive seqs.</summary>
    public long AddSeal(ulong seq, params byte[][] batches)
    {
        var lines = new StringBuilder();
        foreach (var bytes in batches)
        {
            var batch = new SealedBatch(++_position, Time, new("edge1", 7, seq++, 0), 2_000, [])
            {
                Salt = NextSalt(),
                IsStriped = IsStriped,
            };
            lines.Append((batch with { Channels = [.. ContentsOf(bytes).Select(batch.Commit)] }).Line);
        }

        var body = Encoding.ASCII.GetBytes(lines.ToString());
        var fields = Seal.FieldsOf(_sealed + 1, body);
        _sealed = _position;
        return Add(LeafKind.Seal, body, fields);
    }

    public async Task<Proof> ProveAsync(long index, Checkpoint checkpoint)
    {
        var (leaf, body) = (Encoding.ASCII.GetString(Leaves[(int)index].ToBytes()), Bodies[index]);
        var path = await Tree.PathAsync(Merkle.InclusionRanges(index, checkpoint.Head.Size), default);
        return new Proof(new(leaf, body.Salted[..Body.SaltLength], body.Data), index, path, checkpoint).WithChecksum();
    }

    /// <summary>Proves an event of the batch that is the given item of a seal.</summary>
    public async Task<Proof> ProveEventAsync(long seal, int item, byte[] bytes, string channel, int number, Checkpoint checkpoint)
    {
        var (batch, hashes) = (Seal.BatchesOf(Bodies[seal].Data.Span)[item], Seal.HashesOf(Bodies[seal].Data.Span));
        var path = Merkle.InclusionRanges(item, hashes.Length)
            .Select(range => Base64Text.Of(Merkle.Root(hashes.AsSpan((int)range.First..(int)range.End))));
        var proof = await ProveAsync(seal, checkpoint);
        var data = proof.Data with
        {
            Salt = ChannelContent.SaltOf(batch.Salt.Span, channel),
            Body = ContentsOf(bytes).Single(content => content.Channel == channel).ToBytes(),
            Sealed = new(batch.Item, item, [.. path], channel, number),
        };
        return (proof with { Data = data }).WithChecksum();
    }

    public Task<byte[]?> GetTileAsync(Tile tile, CancellationToken cancel) => Tree.ReadAsync(tile, cancel);

    public Task<IReadOnlyList<Body>> GetBodiesAsync(long first, bool ofSeals, CancellationToken cancel) => Task.FromResult(
        LedgerFiles.FirstOf(
            Bodies.Values.Where(body => body.Bundle == first / Tile.FullWidth && Leaves[(int)body.Index].Kind == LeafKind.Seal == ofSeals),
            first));

    private static IReadOnlyList<ChannelContent> ContentsOf(byte[] batch) => new ContentSplitter().Split(new BatchPart(batch, default));

    private byte[] NextSalt()
    {
        var salt = new byte[Body.SaltLength];
        _salts.Next(salt);
        return salt;
    }
}
