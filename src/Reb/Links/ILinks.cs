using Massif.Domain;

namespace Massif.Reb.Links;

/// <summary>The authenticated links of one node to its neighbours. Received frames come back as inputs of the host.</summary>
public interface ILinks
{
    /// <summary>
    /// Queues one whole frame. The bytes must not change afterwards, because several links may share them. If the link is down or its
    /// queue is full, returns false and counts the frame; the protocols repeat important messages.
    /// </summary>
    bool TrySend(NodeIndex to, ReadOnlyMemory<byte> frame);

    /// <summary>Returns whether three quarters of the queue for a neighbor are in use, in bytes or in frames.</summary>
    bool IsNearlyFull(NodeIndex to) => false;

    /// <summary>Returns whether the link to that neighbour is established.</summary>
    bool IsUp(NodeIndex to);

    /// <summary>Returns whether the link is established, or its connection is being carried over into the next epoch.</summary>
    bool IsConnected(NodeIndex to) => IsUp(to);

    /// <summary>Returns why a neighbor's program is refused as too old, with the step to take; null if it is not.</summary>
    string? VersionErrorOf(NodeIndex peer) => null;

    /// <summary>Returns which machine of a paired edge has no link although the other one has one: 1 or 2; 0 if there is none.</summary>
    byte MissingMachine(NodeIndex edge) => 0;

    /// <summary>Returns the cost of the uplink that frames to a neighbour take at present; 1 unless it is metered.</summary>
    int CostOf(NodeIndex to) => 1;

    /// <summary>Closes the link because the neighbour sent something that no correct neighbour sends. It may connect again.</summary>
    void Close(NodeIndex to, string reason);
}
