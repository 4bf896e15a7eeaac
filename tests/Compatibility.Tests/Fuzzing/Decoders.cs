using System.Buffers;
using System.Buffers.Binary;
using System.Text;
using Massif.Compatibility.Tests.Replay;
using Massif.Domain;
using Massif.Events;
using Massif.Get.Evtx;
using Massif.Ledger;
using Massif.Query;
using Massif.Reb.Links;
using Massif.Reb.Overlay;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;

namespace Massif.Compatibility.Tests.Fuzzing;

/// <summary>The decoders of bytes that come from another party. Each gets every seed of its target, and must not throw.</summary>
internal static class Decoders
{
    private const int MaxAllocatedBytes = 48 << 20;

    private static readonly BatchUnpacker Unpacker = new();
    private static readonly BatchFormat Strict = new(AllowsColumns: true, HasStrictFrames: true);
    private static readonly ArrayBufferWriter<byte> Json = new();
    private static readonly EventJsonWriter JsonWriter = new();
    private static readonly ZstdSharp.Decompressor Zstd = new();

    private delegate object? Reader(ref WireReader reader);

    public static IReadOnlyList<string> Targets { get; } =
        ["frames", "shippers", "batches", "evtx", "zstd", "decisions", "queries", "proofs"];

    /// <summary>Throws if a decoder throws, or allocates too much.</summary>
    public static void AssertHarmless(Action<byte[]> decode, byte[] input)
    {
        var before = GC.GetAllocatedBytesForCurrentThread();
        decode(input);
        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, MaxAllocatedBytes);
    }

    public static Action<byte[]>[] Of(string target) => target switch
    {
        "frames" => [.. OfOrdering(), .. OfBroadcast(), .. OfGateways()],
        "shippers" => ShipperDecoders.All,
        "batches" => [ReadBatch],
        "evtx" => [ReadEvtx],
        "zstd" => [ReadZstd],
        "decisions" => OfDecisions(),
        "queries" => OfQueries(),
        "proofs" => OfProofs(),
        _ => throw new ArgumentOutOfRangeException(nameof(target)),
    };

    private static CoreAdapter StartCore() => new(Seeds.Description, Seeds.Rules, new MemoryDisk());

    private static Action<byte[]> OfText(Action<string> decode) => bytes => decode(Encoding.UTF8.GetString(bytes));

    private static IEnumerable<Action<byte[]>> OfOrdering() => new Reader[]
    {
        OrderFrames.ReadReport, OrderFrames.ReadNotice, OrderFrames.ReadRequest, OrderFrames.ReadVote, OrderFrames.ReadChange,
        OrderFrames.ReadProof, OrderFrames.ReadProposal,
    }.Select<Reader, Action<byte[]>>(read => body =>
    {
        var reader = new WireReader(body);
        read(ref reader);
    });

    private static Action<byte[]>[] OfBroadcast()
    {
        using var core = StartCore();
        var domain = core.Domain;
        return
        [
            frame => _ = frame.Length >= Frames.HeaderLength && Frames.TryReadHeader(frame, out _) is null,
            frame => _ = Envelope.TryOpen(frame, out var one) && one.EntryOf(one.Source) + one.Body.Length + one.BodyHash.GetHashCode() > 0,
            body => ShardBody.Read(body),
            body => PathReport.Read(body, domain),
            body => InitialMessage.TryRead(body, out _),
            body => VotesFrame.Read(body, new Vote[64]),
            body => StatusFrame.Read(body, new StreamStatus[64]),
            body => StatusFrame.ReadForSource(body, new StreamStatus[64], out _, out _),
            body => VoterFrame.TryRead(body, out _),
            body => BacklogBody.TryRead(body, out _, out _, out _),
            body => _ = StartFrames.TryReadStart(body, out _, out _) | StartFrames.TryReadAnswer(body, out _, out _, out _),
            body => _ = ReplicaFrames.TryReadFetch(body, out _, out _) | ReplicaFrames.TryReadGone(body, out _),
            body => ReplicaFrames.TryReadPayload(body, out _),
            body => _ = TransferFrames.TryReadQuery(body, out _) | TransferFrames.TryReadOffer(body, out _, out _),
            body => _ = TransferFrames.TryReadFetch(body, out _, out _, out _) | TransferFrames.TryReadPart(body, out _, out _, out _),
            body => _ = TransferFrames.TryReadDigestsQuestion(body, out _, out _) | TransferFrames.TryReadDigests(body, out _, out _),
            body => DeliveredBodies.ReadQuestion(body, out _, out _),
            body => DeliveredBodies.ReadAnswer(body, out _),
            body => CommandMessage.Read(body),
            body => CommandQuestion.Read(body),
            body => CommandCertificate.Read(body),
        ];
    }

    private static Action<byte[]>[] OfGateways() =>
    [
        body => OutputFrames.ReadAck(body),
        body => OutputFrames.ReadMemory(body),
        body => OutputFrames.ReadList(body),
        body => OutputFrames.ReadDigests(body, out _, out _),
        body => OutputFrames.TryReadPosition(body, out _, out _),
        body => OutputFrames.TryReadItem(body, out _, out _, out _, out _),
        body => DirectFrame.TryRead(Frames.Make((byte)FrameType.TopicDirect, body), out _, out _),
        body => Events.RetainedMessage.ReadAll(body),
        body => RegisterFrames.ReadRequest(body),
        body => RegisterFrames.ReadResponse(body),
        body => RegisterFrames.ReadPageRequest(body),
        body => RegisterFrames.ReadPage(body),
        body => RefillFrames.ReadRequest(body),
        body => RefillFrames.TryRead(body, out _, out _),
    ];

    /// <summary>The input is the unpacked length in two bytes, then the payload. The length 0 stands for that of the payload.</summary>
    private static void ReadBatch(byte[] input)
    {
        if (input.Length < 3) return;
        var batch = new PackedBatch(input.AsMemory(2), Math.Max(input.Length - 2, BitConverter.ToUInt16(input)));
        var packed = batch.Bytes.Span;
        _ = batch.Count + Unpacker.CountLate(packed, batch.UnpackedLength, cutoff: 1_800_000_000_000_000_000);
        _ = Unpacker.HasInternalEvents(packed, batch.UnpackedLength) | Strict.Rejects(packed, batch.UnpackedLength);
        if (!BatchReader.TryOpen(Unpacker.Unpack(packed, batch.UnpackedLength), out var events, out _)) return;
        foreach (var view in events)
        {
            Json.ResetWrittenCount();
            JsonWriter.Write(Json, view, new("edge1", 1, 1, 0));
            _ = CommandReport.TryRead(view, out _) | (BlockingReport.Read(view) is null) | (EdgeStatusReport.Read(view) is null);
        }
    }

    /// <summary>The input is the start of a chunk. No record may become more than one line.</summary>
    private static void ReadEvtx(byte[] input)
    {
        var (framing, file) = (new EvtxFraming(int.MaxValue), new byte[EvtxHeader.Bytes + EvtxHeader.ChunkBytes]);
        EvtxHeader.Magic.CopyTo(file);
        input.CopyTo(file, EvtxHeader.Bytes);
        framing.Push(file);
        framing.End();
        while (framing.TryRead(out var frame)) Assert.Equal(-1, frame.Bytes.IndexOfAny("\r\n"u8));
    }

    /// <summary>The input is the decoded length in two bytes, then a frame. What passes the check, the library must decode.</summary>
    private static void ReadZstd(byte[] input)
    {
        if (input.Length < 2 || BitConverter.ToUInt16(input) is var length && length <= input.Length) return;
        byte[] batch = [.. new byte[Seeds.ColumnHeadBytes], .. input.AsSpan(2)];
        BinaryPrimitives.WriteInt32LittleEndian(batch.AsSpan(Seeds.SectionsAt), length);
        BinaryPrimitives.WriteInt32LittleEndian(batch.AsSpan(Seeds.SectionsAt + 4), input.Length - 2);
        if (!Strict.Rejects(batch, BatchBuilder.BytesMax)) Assert.Equal(length, Zstd.Unwrap(input.AsSpan(2), new byte[length]));
    }

    /// <summary>The first line of an input is its kind. Admission parses and validates it, and leaves the state as it is.</summary>
    private static Action<byte[]>[] OfDecisions()
    {
        var core = StartCore();
        var signed = DateTimeOffset.FromUnixTimeSeconds(1_800_000_000).AddTicks(1);
        var time = (signed - DateTimeOffset.UnixEpoch).Ticks * 100;
        return
        [
            bytes => _ = SignedText.TryParse(bytes, out _),
            OfText(input =>
            {
                if (input.Split('\n', 2) is not [var kind, var text] || !text.EndsWith('\n')) return;
                if (text.Contains("packed:", StringComparison.Ordinal)) return; // Compressed rules cost as much as their plain text.
                if (kind == DecisionKind.Domain) DomainDescription.Parse(text);
                else if (kind == Post.Kind) core.Host.State.Posts!.Admit(new(kind, 1, "core/core1", signed, text, new byte[64]), time);
                else core.Host.State.Decisions.Admit(new(kind, 1, "ann", signed, text, new byte[64]), time);
            }),
        ];
    }

    private static Action<byte[]>[] OfQueries()
    {
        var batch = Seeds.Batch(1);
        void Evaluate(EventFilter? filter) => _ = BatchReader.TryOpen(batch, out var events, out _) && filter?.Holds(events[0]) == true;
        return
        [
            OfText(text => Evaluate(EventFilter.TryParse(text, out var filter, out _) ? filter : null)),
            OfText(text => Evaluate(EventFilter.TryParse(text, out var untyped, out _, Dialect.Untyped) ? untyped : null)),
            OfText(text => Evaluate(
                UserSearch.TryRead(text, out var condition, out _) && EventFilter.TryParseSearch(condition, out var filter, out _)
                    ? filter
                    : null)),
            OfText(text => UserSearch.WordsOf(text)),
        ];
    }

    /// <summary>A <see cref="FormatException"/> is how these reject an input.</summary>
    private static Action<byte[]>[] OfProofs()
    {
        var policy = Policy.Parse(Encoding.UTF8.GetString(Seeds.Recorded("ledger.policy").Single()));
        var proof = Proof.Parse(Encoding.UTF8.GetString(Seeds.Recorded("event.tlog-proof").Single()));
        Action<byte[]>[] decoders =
        [
            OfText(text => ProofVerifier.Verify(Proof.Parse(text), policy)),
            OfText(text => Policy.Parse(text).Check(proof.Checkpoint)),
            OfText(text => _ = SealedBatch.Parse(text).Cutoff),
            bytes => _ = ProofData.Read(bytes) is { } data ? ProofVerifier.Verify(proof with { Data = data }, policy) : null,
            bytes => Leaf.Parse(bytes),
            bytes => ChannelContent.Read("events", bytes)?.JsonOf(new("edge1", 1, 1, proof.Data.Sealed!.Event), 0),
            bytes => Body.ReadAll(bytes),
        ];
        return Array.ConvertAll<Action<byte[]>, Action<byte[]>>(decoders, decode => bytes =>
        {
            try
            {
                decode(bytes);
            }
            catch (FormatException)
            {
            }
        });
    }
}
