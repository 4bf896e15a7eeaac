using Massif.Domain;
using Massif.Reb.Protocol;

namespace Massif.Reb.Wire;

/// <summary>The state of a path.</summary>
[Flags]
public enum PathStates : byte
{
    /// <summary>Nothing.</summary>
    None = 0,

    /// <summary>Its first link is up, and its latest outcome was a receipt.</summary>
    Working = 1,

    /// <summary>New batches take it.</summary>
    InUse = 2,

    /// <summary>The edge uses all paths to this replica.</summary>
    Paranoid = 4,

    /// <summary>It is not chosen because of a recent fault.</summary>
    Blamed = 8,
}

/// <summary>One path from an edge to a replica.</summary>
/// <param name="Replica">The destination.</param>
/// <param name="Via">Its relay; null for the direct path.</param>
/// <param name="States">Its state.</param>
/// <param name="RoundTripMicroseconds">The smoothed round-trip time; 0 if it was never measured.</param>
/// <param name="LossPerMille">The smoothed share of envelopes without a receipt.</param>
/// <param name="Faults">How often it was blamed in this epoch and run of the edge.</param>
/// <param name="Cost">The cost of its uplink.</param>
public readonly record struct PathRow(
    ReplicaId Replica, NodeIndex? Via, PathStates States, uint RoundTripMicroseconds, ushort LossPerMille, ushort Faults, ushort Cost);

/// <summary>What an edge says about the paths of one stream. It is only displayed, and no node acts on it.</summary>
/// <param name="Machine">The machine of a paired edge; 0 if the edge has one.</param>
/// <param name="Class">The stream.</param>
/// <param name="Time">The clock of the edge in nanoseconds since 1970 UTC, which orders its reports.</param>
/// <param name="Rows">The paths.</param>
public sealed record PathReport(byte Machine, StreamClass Class, long Time, IReadOnlyList<PathRow> Rows)
{
    private const int HeadLength = 2 + sizeof(long), RowLength = 14, RowsMax = ReplicaSet.Capacity * 16;

    /// <summary>Reads a report; null if it is malformed, or names a core or relay that the domain does not have.</summary>
    public static PathReport? Read(ReadOnlySpan<byte> body, DomainDescription domain)
    {
        var (count, rest) = Math.DivRem(body.Length - HeadLength, RowLength);
        if (rest != 0 || count is < 1 or > RowsMax) return null;
        var reader = new WireReader(body);
        var (machine, stream, time, rows) = (reader.Byte(), (StreamClass)reader.Byte(), (long)reader.UInt64(), new PathRow[count]);
        foreach (ref var row in rows.AsSpan())
        {
            var (replica, via) = (reader.Byte(), reader.UInt16());
            var isRelay = via < domain.Nodes.Count && domain.Nodes[via].Role == NodeRole.Relay;
            if (replica >= domain.Replicas.Count || !(isRelay || via == ushort.MaxValue)) return null;
            var states = (PathStates)reader.Byte();
            row = new(new(replica), isRelay ? new(via) : null, states, reader.UInt32(), reader.UInt16(), reader.UInt16(), reader.UInt16());
        }

        return machine <= 2 && Enum.IsDefined(stream) ? new(machine, stream, time, rows) : null;
    }

    /// <summary>Returns the body of an envelope.</summary>
    public byte[] Build()
    {
        var body = new byte[HeadLength + (RowLength * Rows.Count)];
        var writer = new WireWriter(body);
        writer.Byte(Machine);
        writer.Byte((byte)Class);
        writer.UInt64((ulong)Time);
        foreach (var row in Rows)
        {
            writer.Byte(row.Replica.Index);
            writer.UInt16(row.Via?.Value ?? ushort.MaxValue);
            writer.Byte((byte)row.States);
            writer.UInt32(row.RoundTripMicroseconds);
            writer.UInt16(row.LossPerMille);
            writer.UInt16(row.Faults);
            writer.UInt16(row.Cost);
        }

        return body;
    }
}
