using System.Buffers;
using System.Collections.Immutable;
using Massif.Domain;
using Massif.Reb.Links;
using Massif.Reb.Protocol;

namespace Massif.Reb.Wire;

/// <summary>The messages of the total order as bytes: bodies of frames, and of journal records.</summary>
/// <remarks>Counts are checked against what is there before anything is allocated for them. Signatures are not checked here.</remarks>
public static class OrderFrames
{
    private const int PositionLength = 4 + 8 + 4;
    private const int TipLength = 11 + 8;
    private const int FaultLength = 2 + 1;
    private const int ReportHead = 1 + PositionLength + 8 + 1 + 2 + 1;
    private const byte IsSynchronised = 1;
    private const byte HasFaults = 2;
    private const byte HasStatements = 4;
    private const int SignatureLength = StatementSigner.SignatureLength;

    /// <summary>Returns a frame whose body is written by <paramref name="write"/>.</summary>
    internal static byte[] Build(FrameType type, Action<ArrayBufferWriter<byte>> write)
    {
        var body = Encode(write);
        var frame = new byte[Frames.HeaderLength + body.Length];
        Frames.WriteHeader(frame, frame.Length, (byte)type);
        body.Span.CopyTo(frame.AsSpan(Frames.HeaderLength));
        return frame;
    }

    /// <summary>Returns what <paramref name="write"/> writes.</summary>
    internal static ReadOnlyMemory<byte> Encode(Action<ArrayBufferWriter<byte>> write)
    {
        var body = new ArrayBufferWriter<byte>();
        write(body);
        return body.WrittenMemory;
    }

    internal static void Write(ArrayBufferWriter<byte> to, OrderReport report)
    {
        var (tips, faults) = (report.Tips.Length * TipLength, report.Faults.Length * FaultLength);
        var statements = report.Statements.IsEmpty ? 0 : LengthOf(report.Statements);
        var writer = new WireWriter(to.GetSpan(ReportHead + tips + faults + statements + SignatureLength));
        writer.Byte(report.Replica.Index);
        Write(ref writer, report.At);
        writer.Int64(report.Time.Nanoseconds);
        var parts = (faults > 0 ? HasFaults : 0) | (statements > 0 ? HasStatements : 0);
        writer.Byte((byte)((report.Time.IsSynchronised ? IsSynchronised : 0) | parts));
        if (faults > 0) writer.Byte((byte)report.Faults.Length);
        foreach (var fault in report.Faults)
        {
            writer.UInt16(fault.Node);
            writer.Byte((byte)fault.Kind);
        }

        if (statements > 0) Write(ref writer, report.Statements);
        writer.UInt16((ushort)report.Tips.Length);
        foreach (var tip in report.Tips)
        {
            writer.Incarnation(tip.Incarnation);
            writer.UInt64(tip.Seq);
        }

        writer.Bytes(report.Signature.AsSpan());
        to.Advance(writer.Written);
    }

    internal static OrderReport? ReadReport(ref WireReader reader)
    {
        var (replica, at) = (new ReplicaId(reader.Byte()), ReadPosition(ref reader));
        var (clock, bits) = (reader.Int64(), reader.Byte());
        if (bits > (IsSynchronised | HasFaults | (reader.IsLevel1 ? 0 : HasStatements))) reader.Fail();
        var faults = (bits & HasFaults) != 0 ? ReadFaults(ref reader) : [];
        var statements = (bits & HasStatements) != 0 ? ReadStatements(ref reader, least: 1) : [];
        var time = new WallTime(clock, (bits & IsSynchronised) != 0);
        int count = reader.UInt16();
        if (count > OrderReport.TipsMax || reader.Rest.Length < count * TipLength) reader.Fail();
        if (!reader.Ok) return null;
        var tips = ImmutableArray.CreateBuilder<Tip>(count);
        for (; count > 0; count--) tips.Add(new(reader.Incarnation(), reader.UInt64()));
        var signature = ReadSignature(ref reader);
        return reader.Ok ? new(replica, at, tips.MoveToImmutable(), time, signature, faults, statements) : null;
    }

    internal static void Write(ArrayBufferWriter<byte> to, StatementNotice notice)
    {
        var writer = new WireWriter(to.GetSpan(sizeof(ulong) + LengthOf(notice.Statements)));
        writer.UInt64(notice.WantedHeight);
        Write(ref writer, notice.Statements);
        to.Advance(writer.Written);
    }

    internal static StatementNotice? ReadNotice(ref WireReader reader)
    {
        var notice = new StatementNotice(reader.UInt64(), ReadStatements(ref reader, least: 0));
        return reader.Ok ? notice : null;
    }

    private static int LengthOf(ImmutableArray<CoreStatement> statements) => 1 + (statements.Length * CoreStatement.Length);

    private static void Write(ref WireWriter writer, ImmutableArray<CoreStatement> statements)
    {
        writer.Byte((byte)statements.Length);
        foreach (var statement in statements) statement.Write(writer.Next(CoreStatement.Length));
    }

    private static ImmutableArray<CoreStatement> ReadStatements(ref WireReader reader, int least)
    {
        int count = reader.Byte();
        if (count < least || count > CoreStatement.Quota) reader.Fail();
        var statements = ImmutableArray.CreateBuilder<CoreStatement>();
        for (; count > 0 && reader.Ok; count--) statements.Add(new((StatementKind)reader.Byte(), reader.UInt64(), reader.Digest()));
        return statements.ToImmutable();
    }

    private static ImmutableArray<Fault> ReadFaults(ref WireReader reader)
    {
        int count = reader.Byte();
        if (count is 0 or > OrderReport.FaultsMax) reader.Fail();
        var faults = ImmutableArray.CreateBuilder<Fault>();
        for (; count > 0 && reader.Ok; count--) faults.Add(new(reader.UInt16(), (EvidenceKind)reader.Byte()));
        return faults.ToImmutable();
    }

    internal static void Write(ArrayBufferWriter<byte> to, CutValue value)
    {
        var writer = new WireWriter(to.GetSpan(PositionLength + 2));
        Write(ref writer, value.At);
        writer.Byte(value.Maker.Index);
        writer.Byte((byte)value.Reports.Length);
        to.Advance(writer.Written);
        foreach (var report in value.Reports) Write(to, report);
        Write(to, value.Request);
    }

    /// <summary>Writes the request of an operator; one byte 0 when there is none.</summary>
    internal static void Write(ArrayBufferWriter<byte> to, OrderRequest? request)
    {
        var writer = new WireWriter(to.GetSpan(5 + (request?.Bytes.Length ?? 0)));
        writer.Byte(request is null ? (byte)0 : (byte)1);
        if (request is not null)
        {
            writer.UInt32((uint)request.Bytes.Length);
            writer.Bytes(request.Bytes.AsSpan());
        }

        to.Advance(writer.Written);
    }

    /// <summary>Reads a request; null for none, and when the reader has failed.</summary>
    internal static OrderRequest? ReadRequest(ref WireReader reader)
    {
        if (reader.Byte() == 0) return null;
        var length = reader.UInt32();
        if (length > SignedText.BytesMax) reader.Fail();
        ImmutableArray<byte> bytes = [.. reader.Bytes((int)length)];
        // What a request does follows from its text alone: a peer must not be able to say it differently to others.
        if (!SignedText.TryParse(bytes.AsSpan(), out var decision)) reader.Fail();
        return reader.Ok
            ? new(bytes, decision!.Kind == DecisionKind.Domain, decision.ExpiresAt)
            {
                ClockRule = new(() => NextDomain.ExpiresByClocks(decision)),
            }
            : null;
    }

    internal static CutValue? ReadValue(ref WireReader reader)
    {
        var (at, maker, count) = (ReadPosition(ref reader), new ReplicaId(reader.Byte()), reader.Byte());
        if (count > ReplicaSet.Capacity) reader.Fail();
        var reports = ImmutableArray.CreateBuilder<OrderReport>();
        for (; count > 0 && reader.Ok; count--)
            if (ReadReport(ref reader) is { } report) reports.Add(report);
        var request = ReadRequest(ref reader);
        return reader.Ok ? new(at, maker, reports.ToImmutable(), request) : null;
    }

    internal static void Write(ArrayBufferWriter<byte> to, OrderVote vote)
    {
        var writer = new WireWriter(to.GetSpan(2 + PositionLength + Digest.Length + SignatureLength));
        writer.Byte(vote.Replica.Index);
        writer.Byte((byte)vote.Kind);
        Write(ref writer, vote.At);
        writer.Digest(vote.Digest);
        writer.Bytes(vote.Signature.AsSpan());
        to.Advance(writer.Written);
    }

    /// <summary>Reads the body of a frame with a vote; null if it is malformed. The signature is not checked here.</summary>
    public static OrderVote? ReadVote(ReadOnlySpan<byte> body)
    {
        var reader = new WireReader(body);
        return ReadVote(ref reader) is { } vote && reader.OkAndEmpty ? vote : null;
    }

    internal static OrderVote? ReadVote(ref WireReader reader)
    {
        var (replica, kind, at) = (new ReplicaId(reader.Byte()), (OrderVoteKind)reader.Byte(), ReadPosition(ref reader));
        if (kind > OrderVoteKind.Commit) reader.Fail();
        var (digest, signature) = (reader.Digest(), ReadSignature(ref reader));
        return reader.Ok ? new(replica, kind, at, digest, signature) : null;
    }

    internal static void Write(ArrayBufferWriter<byte> to, ViewChange change)
    {
        var writer = new WireWriter(to.GetSpan(2 + PositionLength + 4 + Digest.Length + SignatureLength));
        writer.Byte(change.Replica.Index);
        Write(ref writer, change.At);
        writer.Byte(change.Prepared is null ? (byte)0 : (byte)1);
        if (change.Prepared is { } prepared)
        {
            writer.UInt32(prepared.View);
            writer.Digest(prepared.Digest);
        }

        writer.Bytes(change.Signature.AsSpan());
        to.Advance(writer.Written);
    }

    internal static ViewChange? ReadChange(ref WireReader reader)
    {
        var (replica, at) = (new ReplicaId(reader.Byte()), ReadPosition(ref reader));
        PreparedValue? prepared = reader.Byte() == 1 ? new(reader.UInt32(), reader.Digest()) : null;
        var signature = ReadSignature(ref reader);
        return reader.Ok ? new(replica, at, prepared, signature) : null;
    }

    /// <summary>Writes a proof; one byte 0 when there is none.</summary>
    internal static void Write(ArrayBufferWriter<byte> to, ProvenValue? proof)
    {
        var votes = proof?.Votes ?? [];
        var writer = new WireWriter(to.GetSpan(7 + (votes.Length * (1 + SignatureLength))));
        writer.Byte(proof is null ? (byte)0 : (byte)1);
        if (proof is not null)
        {
            writer.UInt32(proof.View);
            writer.Byte((byte)proof.Kind);
            writer.Byte((byte)votes.Length);
            foreach (var vote in votes)
            {
                writer.Byte(vote.Replica.Index);
                writer.Bytes(vote.Signature.AsSpan());
            }
        }

        to.Advance(writer.Written);
        if (proof is not null) Write(to, proof.Value);
    }

    /// <summary>Reads a proof; null for none, and when the reader has failed.</summary>
    internal static ProvenValue? ReadProof(ref WireReader reader)
    {
        if (reader.Byte() == 0) return null;
        var (view, kind, count) = (reader.UInt32(), (OrderVoteKind)reader.Byte(), reader.Byte());
        if (kind > OrderVoteKind.Commit || count > ReplicaSet.Capacity) reader.Fail();
        var votes = ImmutableArray.CreateBuilder<OrderSignature>();
        for (; count > 0 && reader.Ok; count--) votes.Add(new(new(reader.Byte()), ReadSignature(ref reader)));
        return ReadValue(ref reader) is { } value ? new(value, view, kind, votes.ToImmutable()) : null;
    }

    internal static void Write(ArrayBufferWriter<byte> to, Proposal proposal)
    {
        var writer = new WireWriter(to.GetSpan(PositionLength + 1));
        Write(ref writer, proposal.At);
        writer.Byte((byte)proposal.Changes.Length);
        to.Advance(writer.Written);
        foreach (var change in proposal.Changes) Write(to, change);
        Write(to, proposal.Certificate);
        if (proposal.Certificate is null) Write(to, proposal.Value); // Else it stands in there.
    }

    internal static Proposal? ReadProposal(ref WireReader reader)
    {
        var (at, count) = (ReadPosition(ref reader), reader.Byte());
        if (count > ReplicaSet.Capacity) reader.Fail();
        var changes = ImmutableArray.CreateBuilder<ViewChange>();
        for (; count > 0 && reader.Ok; count--)
            if (ReadChange(ref reader) is { } change) changes.Add(change);
        var certificate = ReadProof(ref reader);
        var value = certificate?.Value ?? ReadValue(ref reader);
        return reader.Ok && value is not null ? new(at, value, changes.ToImmutable(), certificate) : null;
    }

    internal static void Write(ref WireWriter writer, OrderPosition at)
    {
        writer.UInt32(at.Epoch);
        writer.UInt64(at.Height);
        writer.UInt32(at.View);
    }

    internal static OrderPosition ReadPosition(ref WireReader reader) => new(reader.UInt32(), reader.UInt64(), reader.UInt32());

    private static ImmutableArray<byte> ReadSignature(ref WireReader reader) => [.. reader.Bytes(SignatureLength)];
}
