using Massif.Domain;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;

namespace Massif.Reb.Protocols.Broadcast;

/// <summary>Limits the rate at which a replica accepts new batches. It is local, and never affects what is decided.</summary>
public interface IBatchQuota
{
    /// <summary>Returns whether a new batch is ignored for now. Its source repeats it.</summary>
    bool Defers(in BatchHeader header, Instant now);

    /// <summary>Counts a batch that the replica has accepted.</summary>
    void Charge(in BatchHeader header, ReadOnlyMemory<byte> payload, Instant now);

    /// <summary>Returns the most credit that an edge may get (R15), in bytes.</summary>
    long CreditOf(NodeIndex edge);
}

/// <summary>Two quotas, of which the stricter one holds.</summary>
internal sealed class BothQuotas(IBatchQuota first, IBatchQuota second) : IBatchQuota
{
    public bool Defers(in BatchHeader header, Instant now) => first.Defers(header, now) || second.Defers(header, now);

    public void Charge(in BatchHeader header, ReadOnlyMemory<byte> payload, Instant now)
    {
        first.Charge(header, payload, now);
        second.Charge(header, payload, now);
    }

    public long CreditOf(NodeIndex edge) => Math.Min(first.CreditOf(edge), second.CreditOf(edge));
}
