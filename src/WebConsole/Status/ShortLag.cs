using Massif.Client;

namespace Massif.WebConsole;

/// <summary>Leaves out that a replica is behind until it stays so: while events flow, replicas are always some batches apart.</summary>
internal sealed class ShortLag
{
    private static readonly TimeSpan Tolerated = TimeSpan.FromSeconds(10);
    private readonly Dictionary<string, DateTimeOffset> _since = [];

    /// <summary>Returns the status without replicas that are behind only for a short time.</summary>
    public DomainStatus Settle(DomainStatus status, DateTimeOffset now) =>
        status with { Replicas = [.. status.Replicas.Select(replica => Settle(replica, now))] };

    private ReplicaStatus Settle(ReplicaStatus replica, DateTimeOffset now)
    {
        if (replica.State != ReplicaState.Behind)
        {
            _since.Remove(replica.Id);
            return replica;
        }

        _since.TryAdd(replica.Id, now);
        return now - _since[replica.Id] < Tolerated ? replica with { State = ReplicaState.Agrees, Note = null } : replica;
    }
}
