using System.Buffers.Binary;
using System.Collections.Immutable;

namespace Massif.Reb.Protocol;

/// <summary>The bytes that replicas sign and hash in the total order. Each kind begins with a number of its own.</summary>
public static class OrderStatements
{
    private const int PositionLength = 1 + 4 + 8 + 4;
    private const int TipLength = 2 + 1 + 8 + 8;
    private const int FaultLength = 2 + 1;
    private const byte IsSynchronised = 1;
    private const byte HasFaults = 2; // Without one the statement is as it was before faults were reported.
    private const byte HasStatements = 4; // From feature level 2 on.

    // Above every index of a replica, with which the statement of a start begins (R13): no statement can stand for another.
    private enum Kind : byte
    {
        Report = 0xE0,
        Value,
        Prepare,
        Commit,
        Change,
        End,
    }

    /// <summary>Returns what a replica signs in a REPORT.</summary>
    public static byte[] Of(OrderReport report) =>
        Of(report.Replica, report.At, report.Tips, report.Time, report.Faults, report.Statements);

    /// <summary>Returns what a replica signs in a REPORT.</summary>
    public static byte[] Of(
        ReplicaId replica,
        OrderPosition at,
        ImmutableArray<Tip> tips,
        WallTime time,
        ImmutableArray<Fault> faults = default,
        ImmutableArray<CoreStatement> statements = default)
    {
        var named = faults.IsDefaultOrEmpty ? 0 : 1 + (FaultLength * faults.Length);
        var stated = statements.IsDefaultOrEmpty ? 0 : 1 + (CoreStatement.Length * statements.Length);
        var bytes = new byte[PositionLength + 1 + 8 + 1 + named + stated + (TipLength * tips.Length)];
        var rest = Begin(bytes, Kind.Report, at);
        rest[0] = replica.Index;
        BinaryPrimitives.WriteInt64LittleEndian(rest[1..], time.Nanoseconds);
        rest[9] = (byte)((time.IsSynchronised ? IsSynchronised : 0) | (named > 0 ? HasFaults : 0) | (stated > 0 ? HasStatements : 0));
        rest = rest[10..];
        if (named > 0)
        {
            rest[0] = (byte)faults.Length;
            rest = rest[1..];
            foreach (var fault in faults)
            {
                BinaryPrimitives.WriteUInt16LittleEndian(rest, fault.Node);
                rest[2] = (byte)fault.Kind;
                rest = rest[FaultLength..];
            }
        }

        if (stated > 0)
        {
            rest[0] = (byte)statements.Length;
            for (var i = 0; i < statements.Length; i++) statements[i].Write(rest[(1 + (i * CoreStatement.Length))..]);
            rest = rest[stated..];
        }

        foreach (var tip in tips)
        {
            BinaryPrimitives.WriteUInt16LittleEndian(rest, tip.Incarnation.Stream.Source);
            rest[2] = (byte)tip.Incarnation.Stream.Class;
            BinaryPrimitives.WriteUInt64LittleEndian(rest[3..], tip.Incarnation.Number);
            BinaryPrimitives.WriteUInt64LittleEndian(rest[11..], tip.Seq);
            rest = rest[TipLength..];
        }

        return bytes;
    }

    /// <summary>Returns what the digest of a value is made of (T3).</summary>
    public static byte[] Of(OrderPosition at, ReplicaId maker, ImmutableArray<OrderReport> reports, OrderRequest? request = null)
    {
        var bytes = new byte[PositionLength + 1 + (Digest.Length * reports.Length) + (request is null ? 0 : 1 + Digest.Length)];
        var rest = Begin(bytes, Kind.Value, at);
        rest[0] = maker.Index;
        rest = rest[1..];
        foreach (var report in reports)
        {
            report.Digest.Write(rest);
            rest = rest[Digest.Length..];
        }

        if (request is null) return bytes;
        rest[0] = request.EndsEpoch ? (byte)1 : (byte)0; // The length tells a value with a request from one without.
        request.Digest.Write(rest[1..]);

        return bytes;
    }

    /// <summary>Returns what a replica signs in a PREPARE or COMMIT.</summary>
    public static byte[] Of(OrderVoteKind kind, OrderPosition at, in Digest digest)
    {
        var bytes = new byte[PositionLength + Digest.Length];
        digest.Write(Begin(bytes, kind == OrderVoteKind.Prepare ? Kind.Prepare : Kind.Commit, at));
        return bytes;
    }

    /// <summary>Returns what a replica signs in a CHANGE.</summary>
    public static byte[] Of(OrderPosition at, PreparedValue? prepared)
    {
        var bytes = new byte[PositionLength + (prepared is null ? 0 : 4 + Digest.Length)];
        var rest = Begin(bytes, Kind.Change, at);
        if (prepared is not { } named) return bytes;
        BinaryPrimitives.WriteUInt32LittleEndian(rest, named.View);
        named.Digest.Write(rest[4..]);
        return bytes;
    }

    /// <summary>
    /// Returns what a replica signs when it has everything of an epoch durably, up to the cut that ended it with this request (T13).
    /// </summary>
    public static byte[] OfEnd(uint epoch, in Digest request)
    {
        var bytes = new byte[PositionLength + Digest.Length];
        request.Write(Begin(bytes, Kind.End, new(epoch, 0, 0)));
        return bytes;
    }

    private static Span<byte> Begin(Span<byte> bytes, Kind kind, OrderPosition at)
    {
        bytes[0] = (byte)kind;
        BinaryPrimitives.WriteUInt32LittleEndian(bytes[1..], at.Epoch);
        BinaryPrimitives.WriteUInt64LittleEndian(bytes[5..], at.Height);
        BinaryPrimitives.WriteUInt32LittleEndian(bytes[13..], at.View);
        return bytes[PositionLength..];
    }
}
