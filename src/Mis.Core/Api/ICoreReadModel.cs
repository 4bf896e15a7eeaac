using Massif.Cep;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;
using Massif.Replicated;
using Massif.Replicated.Alarms;

namespace Massif.Mis.Core.Api;

/// <summary>One delivered batch.</summary>
/// <param name="Stream">The incarnation of its stream.</param>
/// <param name="Seq">Its seq in the incarnation.</param>
/// <param name="Batch">The batch as it was agreed on; never changes.</param>
public sealed record DeliveredBatch(SourceStream Stream, ulong Seq, PackedBatch Batch);

/// <summary>The queries that the read API may send to a replica.</summary>
/// <remarks>
/// The host has one thread. An implementation posts each query to the inbox of the host, which answers with immutable objects. So the
/// API never accesses state that the host is changing. If the inbox is full, the query waits, not the host.
/// </remarks>
public interface ICoreReadModel
{
    /// <summary>Returns the model of a tenant: its state, batches and feed. This one is the default tenant's.</summary>
    ICoreReadModel For(DomainTenant tenant) =>
        tenant.IsDefault ? this : throw new NotSupportedException("This replica has no tenants.");

    /// <summary>Returns a reader of the feed for one client.</summary>
    /// <param name="content">What the client wants.</param>
    IFeedReader OpenFeed(OutputContent content);

    /// <summary>Returns a reader of the events in the journals, for the archive, which fetches skipped ones itself.</summary>
    IFeedReader OpenJournal() => OpenFeed(OutputContent.Events);

    /// <summary>Returns the same reader for the events of all tenants. Only the default tenant's model has those of others.</summary>
    IFeedReader OpenJournalOfAllTenants() => OpenJournal();

    /// <summary>
    /// Returns the last epoch that an operator began by restarting the domain, and the position of the feed then; 0 for none. Waits
    /// until the replica has the state with which the epoch began.
    /// </summary>
    Task<(uint Epoch, ulong Position)> GetFeedRestartAsync(CancellationToken cancel);

    /// <summary>Returns the status of the replica.</summary>
    Task<ReplicaReport> GetStatusAsync(CancellationToken cancel);

    /// <summary>Returns the feature levels of this core and its peers, and recent digests of its state.</summary>
    Task<CoreFeatures> GetFeaturesAsync(CancellationToken cancel);

    /// <summary>Returns what the edges have reported about their paths.</summary>
    Task<PathsResponse> GetPathsAsync(CancellationToken cancel);

    /// <summary>Returns the edges' reports on their agents.</summary>
    Task<FleetReports> GetFleetReportsAsync(CancellationToken cancel);

    /// <summary>Returns a page of alarms (<see cref="AlarmStore.After"/>).</summary>
    Task<AlarmPage> GetAlarmsAsync(long after, int limit, long? known, bool withMoves, CancellationToken cancel);

    /// <summary>Returns one alarm; null if this replica does not have it.</summary>
    Task<Alarm?> FindAlarmAsync(AlarmId id, CancellationToken cancel);

    /// <summary>Runs a query on the replicated state in a turn of the host. The result must be immutable.</summary>
    /// <exception cref="StateMissingException">The replica lacks the state with which the epoch began.</exception>
    Task<T> QueryAsync<T>(Func<ReplicatedState, T> query, CancellationToken cancel);

    /// <summary>
    /// Returns a delivered batch by the parts of an event id. Null if it was never delivered here or retention has deleted it. It is
    /// read from memory or from the record log.
    /// </summary>
    Task<DeliveredBatch?> FindBatchAsync(string edge, ulong incarnation, ulong seq, CancellationToken cancel);

    /// <summary>Returns an event's batch; null if the journal lacks it, or if this level rejects what an earlier one accepted.</summary>
    async Task<DeliveredBatch?> FindReadableBatchAsync(EventId id, CancellationToken cancel) =>
        await FindBatchAsync(id.Edge, id.Incarnation, id.Seq, cancel) is { Batch.UnpackedLength: > 0 } found ? found : null;

    /// <summary>Passes on the signed decision of an operator. Returns why it does not count; null if it waits to be ordered.</summary>
    Task<Rejection?> DecideAsync(ReadOnlyMemory<byte> decision, string sender, CancellationToken cancel);

    /// <summary>Notes that a reader waits for a checkpoint of the ledger. Only the default tenant's model passes that on.</summary>
    Task RequestSealAsync(long size, CancellationToken cancel) => Task.CompletedTask;

    /// <summary>Returns this core's permit for new keys of a core; null unless that core has an unused grant.</summary>
    Task<Approval?> GetPermitAsync(string core, CancellationToken cancel);

    /// <summary>Returns with which state an operator could restart the domain here.</summary>
    Task<RestartPoint> GetRestartPointAsync(CancellationToken cancel);

    /// <summary>Returns that state; empty while there is none.</summary>
    Task<ReadOnlyMemory<byte>> GetRestartStateAsync(CancellationToken cancel);

    /// <summary>Passes on the restart of the domain. Returns why this core stays in its epoch; null if it leaves.</summary>
    Task<string?> RestartAsync(RestartRequest request, CancellationToken cancel);

    /// <summary>Returns the signed description that follows an epoch; null if this replica does not have it.</summary>
    ReadOnlyMemory<byte>? DescriptionAfter(uint epoch);
}
