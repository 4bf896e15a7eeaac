using Massif.Contracts;
using Massif.Domain;
using Massif.Reb.Protocol;

namespace Massif.Replicated.Renewals;

/// <summary>Why one core suspects another. The numbers are part of the wire format.</summary>
public enum SuspicionCause
{
    /// <summary>It has evidence of a fault (T14).</summary>
    Evidence = 0,

    /// <summary>The core is unreachable, or cannot vote.</summary>
    Silence = 1,

    /// <summary>The core keeps failing as leader.</summary>
    FailedLeader = 2,

    /// <summary>The core has another state after the same cut.</summary>
    DifferentState = 3,
}

/// <summary>The statements with which cores accuse each other (W3).</summary>
public static class Suspicion
{
    /// <summary>Returns the accusation itself. It names no cause, so that accusers with different causes add up.</summary>
    public static CoreStatement Against(DomainNode node, CoreRenewal core) =>
        new(StatementKind.Suspect, node.Index.Value, new(node.Since, (ulong)(core.Suspected?.Time.UtcTicks ?? 0), 0, 0));

    /// <summary>Returns the statement that accompanies it for each cause, for operators to read.</summary>
    public static CoreStatement Because(DomainNode node, SuspicionCause cause) =>
        new(StatementKind.SuspicionCause, node.Index.Value, new((ulong)cause, 0, 0, 0));
}
