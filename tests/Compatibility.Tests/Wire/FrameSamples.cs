using System.Buffers;
using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text;
using Massif.Domain;
using Massif.Reb.Links;
using Massif.Reb.Marks;
using Massif.Reb.Overlay;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using NSec.Cryptography;

namespace Massif.Compatibility.Tests.Wire;

/// <summary>Bytes that one node sends to another or signs. <paramref name="Rewrite"/> reads such bytes and writes them again.</summary>
internal sealed record FrameSample(string Name, byte[] Bytes, Func<byte[], byte[]>? Rewrite = null);

/// <summary>Builds frames from fixed values and keys. The recorder and the tests both use it, so never change a sample's values.</summary>
internal sealed class FrameSamples : IDisposable
{
    private static readonly NodeIndex Core1 = new(0), Core2 = new(1), Edge = new(4), Relay = new(5);
    private static readonly StreamIncarnation Stream = new(new(4, StreamClass.Urgent), 0x0102030405060708);
    private static readonly Digest One = Digest.Of("one"u8), Two = Digest.Of("two"u8);
    private static readonly byte[] Body = [.. "Failed password for root from 203.0.113.9"u8];

    private readonly NodeKeys[] _keys = [.. Enumerable.Range(0, 7).Select(KeysOf)];
    private readonly PairwiseKeys[] _pairwise;
    private readonly DomainDescription _domain;

    public FrameSamples()
    {
        var nodes = _keys.Select((keys, i) => new DomainNode(
            new((ushort)i), $"node{i}", i < 4 ? NodeRole.Core : i == 4 ? NodeRole.Edge : NodeRole.Relay, [], null, default, keys.Public));
        _domain = new(
            "corpus", 1, 0, 1, 3, false, [.. nodes], [new("events", StreamClass.Bulk, ChannelPaths.One)], new(), FeatureLevels.Level2);
        _pairwise = [.. _keys.Select((keys, i) => new PairwiseKeys(_domain, new((ushort)i), keys.Agreement))];
    }

    private delegate T? Reader<T>(ref WireReader reader);

    public IEnumerable<FrameSample> All => [.. Ordering(), .. Outputs(), .. Registers(), .. Overlay(), .. Level3(), .. Level4()];

    public void Dispose()
    {
        foreach (var keys in _pairwise) keys.Dispose();
        foreach (var keys in _keys) keys.Dispose();
    }

    private static NodeKeys KeysOf(int node)
    {
        byte[] Secret(string use) => SHA256.HashData(Encoding.UTF8.GetBytes($"frames {use} {node}"));
        return new(
            ECDsa.Create(ECCurve.NamedCurves.nistP256),
            Key.Import(KeyAgreementAlgorithm.X25519, Secret("agreement"), KeyBlobFormat.RawPrivateKey),
            Key.Import(SignatureAlgorithm.Ed25519, Secret("signature"), KeyBlobFormat.RawPrivateKey));
    }

    private static byte[] BodyOf(byte[] frame) => [.. Frames.BodyOf(frame)];

    private static FrameSample Sample<T>(string name, T value, Func<T, byte[]> write, Func<byte[], T> read) =>
        new(name, write(value), bytes => write(read(bytes)));

    private static FrameSample Order<T>(string name, FrameType type, T value, Action<ArrayBufferWriter<byte>, T> write, Reader<T> read) =>
        Sample(name, value, one => OrderFrames.Build(type, body => write(body, one)), frame =>
        {
            var reader = new WireReader(Frames.BodyOf(frame));
            return read(ref reader) is { } one && reader.OkAndEmpty ? one : throw new FormatException(name);
        });

    private static List<FrameSample> Outputs()
    {
        var (key, head) = (new OutputKey(7, 2), new OutputItemHead(OutputItemKind.Batch, 1_800_000_000_123_456_789, Stream, 9, 300, One));
        FrameSample Position(FrameType type) => Sample(
            $"{type}", (key, 42ul), one => OutputFrames.Build(type, one.Item1, one.Item2),
            frame => OutputFrames.TryReadPosition(BodyOf(frame), out var output, out var position) ? (output, position) : default);
        FrameSample Item(string name, OutputItemHead first) => new(
            $"OutputItem {name}", OutputFrames.Build(key, 42, first, Body),
            frame => OutputFrames.TryReadItem(BodyOf(frame), out var output, out var position, out var read, out var payload)
                ? OutputFrames.Build(output, position, read, payload.Span)
                : []);
        return
        [
            Sample(
                "OutputAck", new OutputAck(key, 3, 42, 1000, 5, "disk full"), OutputFrames.Build,
                frame => OutputFrames.ReadAck(BodyOf(frame))!),
            Sample(
                "OutputMemory", new OutputMemory(OutputKey.OfBroker(new(8)), 3, 42), OutputFrames.Build,
                frame => OutputFrames.ReadMemory(BodyOf(frame))!),
            Sample(
                "OutputList", new AgreedOutputs([(key, 11)], "outputs: []\n") { Version = 4, RestartEpoch = 2, RestartPosition = 6 },
                OutputFrames.Build, frame => OutputFrames.ReadList(BodyOf(frame))!),
            new(
                "OutputDigests", OutputFrames.Build(key, 42, [One, default, head.Digest]),
                frame => OutputFrames.ReadDigests(BodyOf(frame), out var output, out var first) is { } digests
                    ? OutputFrames.Build(output, first, digests)
                    : []),
            .. new[] { FrameType.OutputFetch, FrameType.OutputQuestion, FrameType.OutputGone, FrameType.OutputFind }.Select(Position),
            .. Enum.GetValues<OutputItemKind>().Select(kind => Item($"{kind}", head with { Kind = kind })),
            Item("with a deadline", head with { DeadlineMilliseconds = 500 }),
            new(
                "TopicDirect", DirectFrame.Build(new(new(8), 42), Body),
                frame => DirectFrame.TryRead(frame, out var origin, out var bundle) ? DirectFrame.Build(origin, bundle) : []),
        ];
    }

    private static List<FrameSample> Level3()
    {
        FrameSample Refill(FrameType type) => new(
            $"{type}", RefillFrames.Build(type, 42, Body),
            frame => RefillFrames.TryRead(BodyOf(frame), out var position, out var content)
                ? RefillFrames.Build(type, position, content.Span)
                : []);
        return
        [
            Sample("a quiet request", new QuietRequest(true, One, 99), one => one.ToBytes(), body => QuietRequest.Read(body)!.Value),
            Sample(
                "a quiet notice", new QuietNotice(Digest.Of(Body), 99, Body), one => one.ToBytes(), body => QuietNotice.Read(body)!.Value),
            Sample("a feed mark", new FeedMark(3, Edge, 7, 42), one => one.ToBytes(), body => FeedMark.Read(body)),
            Sample(
                "RefillRequest", new RefillRequest(5, 42, 7, true), one => RefillFrames.Build(one),
                frame => RefillFrames.ReadRequest(BodyOf(frame))!.Value),
            .. new[] { FrameType.RefillRecord, FrameType.RefillBatch, FrameType.RefillLack }.Select(Refill),
        ];
    }

    private static List<FrameSample> Level4() =>
    [
        Sample("a promise", new PromiseBody(Stream.Number, 42, 99, true), one => one.ToBytes(), body => PromiseBody.Read(body)!.Value),
        Sample("a deposit", new MarkDeposit(StreamClass.Bulk, 7, 42, [new(5, 99)]), one => one.ToBytes(), body => MarkDeposit.Read(body)!),
        Sample("a request for marks", new MarkRequest(99, 5), one => one.ToBytes(), body => MarkRequest.Read(body)!.Value),
        Sample("marks", new MarkResponse(99, StreamClass.Bulk, [new(5, 9)]), one => one.ToBytes(), body => MarkResponse.Read(body)!),
    ];

    private ImmutableArray<byte> Sign(int core, byte[] statement) =>
        [.. new StatementSigner(_domain, new((ushort)core), _keys[core].Signature).Sign(statement)];

    // The signatures are deterministic, so these frames also fix the statements that cores sign.
    private List<FrameSample> Ordering()
    {
        var at = new OrderPosition(3, 77, 2);
        StatementKind[] kinds = [StatementKind.NodeDown, StatementKind.NodeUp, StatementKind.Suspect, StatementKind.SuspicionCause];
        ImmutableArray<CoreStatement> statements = [.. kinds.Select(kind => new CoreStatement(kind, 4, One))];
        OrderReport Report(byte core, ImmutableArray<Fault> faults, ImmutableArray<CoreStatement> stated)
        {
            var (tips, time) = (ImmutableArray.Create(new Tip(Stream, 9)), new WallTime(1_800_000_000_123_456_789, core == 0));
            return new(
                new(core), at, tips, time, Sign(core, OrderStatements.Of(new(core), at, tips, time, faults, stated)), faults, stated);
        }

        OrderVote Vote(byte core, OrderVoteKind kind, Digest digest) =>
            new(new(core), kind, at, digest, Sign(core, OrderStatements.Of(kind, at, digest)));
        ViewChange Change(PreparedValue? prepared) => new(new(1), at, prepared, Sign(1, OrderStatements.Of(at, prepared)));
        var decision =
            SignedText.SignPrecise(_domain, DecisionKind.Alarms, "ann", _keys[0].Signature, DateTimeOffset.UnixEpoch, "do: close");
        OrderReport[] reports = [Report(0, [], []), Report(1, [new(3, (EvidenceKind)1)], statements)];
        var value = new CutValue(at, new(2), [.. reports], new([.. decision.ToBytes()], false, decision.ExpiresAt));
        var proof = new ProvenValue(
            value, 2, OrderVoteKind.Commit,
            [.. new byte[] { 0, 1, 2 }.Select(
                core => new OrderSignature(new(core), Vote(core, OrderVoteKind.Commit, value.Digest).Signature))]);
        return
        [
            .. reports.Select(
                (report, i) => Order($"OrderReport {i}", FrameType.OrderReport, report, OrderFrames.Write, OrderFrames.ReadReport)),
            .. Enum.GetValues<OrderVoteKind>().Select(kind =>
                Order($"OrderVote {kind}", FrameType.OrderVote, Vote(1, kind, One), OrderFrames.Write, OrderFrames.ReadVote)),
            Order("OrderNotice", FrameType.OrderNotice, new StatementNotice(78, statements), OrderFrames.Write, OrderFrames.ReadNotice),
            Order("OrderChange", FrameType.OrderChange, Change(new(1, Two)), OrderFrames.Write, OrderFrames.ReadChange),
            Order("OrderDecided", FrameType.OrderDecided, proof, OrderFrames.Write, OrderFrames.ReadProof),
            Order(
                "OrderProposal", FrameType.OrderProposal, new Proposal(at, new(at, new(2), [reports[0]], null), [], null),
                OrderFrames.Write,
                OrderFrames.ReadProposal),
            Order(
                "OrderProposal after a view change", FrameType.OrderProposal,
                new Proposal(at, value, [Change(null), Change(new(1, value.Digest))], proof with { Kind = OrderVoteKind.Prepare }),
                OrderFrames.Write, OrderFrames.ReadProposal),
            new("the signature of an epoch's end", [.. Sign(0, OrderStatements.OfEnd(3, One))]),
        ];
    }

    private List<FrameSample> Registers()
    {
        var value = new SignedRegister(One, new(new(5, 8, 6), 1_800_000_000, Body));
        value = value with { Signer = 8, Signature = Sign(0, Encoding.ASCII.GetBytes($"{value.Id}")).ToArray() };
        FrameSample Request(string name, RegisterRequest one) =>
            Sample($"RegisterRequest {name}", one, RegisterFrames.Build, frame => RegisterFrames.ReadRequest(BodyOf(frame))!.Value);
        FrameSample Response(RegisterStatus status) => Sample(
            $"RegisterResponse {status}",
            new RegisterResponse(42, status, status is RegisterStatus.Read or RegisterStatus.Higher ? value : null),
            RegisterFrames.Build, frame => RegisterFrames.ReadResponse(BodyOf(frame))!.Value);
        return
        [
            Request("read", new(42, One, null)), Request("write", new(42, One, value)),
            .. Enum.GetValues<RegisterStatus>().Select(Response),
            Sample(
                "RegisterPageRequest", new RegisterPageRequest(42, Two), RegisterFrames.Build,
                frame => RegisterFrames.ReadPageRequest(BodyOf(frame))!.Value),
            Sample(
                "RegisterPage", new RegisterPage(42, true, [value, value]), RegisterFrames.Build,
                frame => RegisterFrames.ReadPage(BodyOf(frame))!),
        ];
    }

    private List<FrameSample> Overlay()
    {
        var (coder, keys) = (ShardBody.CoderOf(_domain), _pairwise[Edge.Value]);
        var address = new EnvelopeAddress(Edge, 11, 12, EnvelopeContent.Initial, 1, new[] { Relay });
        byte[] Seal(NodeIndex[] to, byte[] body) => SealedEnvelope.Build(address, to, Digest.Of(body), body, keys);
        FrameSample Sealed(params NodeIndex[] to) => new($"an envelope sealed for {to.Length}", Seal(to, Body), frame =>
            Envelope.TryOpen(frame, out var outer) && Envelope.TryOpen(SealedEnvelope.Open(outer, 0, _pairwise[Core1.Value]), out var inner)
                ? Seal(to, [.. inner.Body])
                : []);
        FrameSample Receipt(string name, EnvelopeAddress over)
        {
            var links = new FakeLinks().With(Edge, Relay);
            var sender = new ReceiptSender(Core1, 21, _pairwise[Core1.Value], links);
            if (Envelope.TryOpen(Envelope.Build(over, [Core1], Digest.Of(Body), Body, keys), out var envelope)) sender.Add(envelope);
            sender.Flush();
            return new(name, links.Sent.Single().Frame.ToArray());
        }

        var shards = Enumerable.Range(0, coder.Total).Select(index => ShardBody.Build(coder, One, Body, index)).ToList();
        byte[] Rebuild(byte[] body)
        {
            var (shard, message) = (ShardBody.Read(body)!.Value, new byte[Body.Length]);
            var other = ShardBody.Read(shards[(shard.Index + 1) % shard.Total])!.Value;
            coder.Decode([(shard.Index, shard.Bytes), (other.Index, other.Bytes)], message);
            return ShardBody.Build(new(shard.Needed, shard.Total), shard.Message, message.AsSpan(0, shard.Length), shard.Index);
        }

        PathRow[] rows = [new(new(0), null, PathStates.Working, 900, 1, 2, 3), new(new(1), Relay, PathStates.Blamed, 70_000, 4, 5, 6)];
        return
        [
            Sealed(Core1), Sealed(Core1, Core2),
            Receipt("a direct receipt", new(Edge, 11, 12, EnvelopeContent.Initial, 0, Array.Empty<NodeIndex>())),
            Receipt("a receipt through a relay", address),
            .. shards.Select((shard, index) => new FrameSample($"shard {index}", shard, Rebuild)),
            Sample(
                "a path report", new PathReport(1, StreamClass.Urgent, 99, rows), one => one.Build(),
                body => PathReport.Read(body, _domain)!),
        ];
    }
}
