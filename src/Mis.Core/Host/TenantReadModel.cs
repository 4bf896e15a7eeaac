using Massif.Cep;
using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Core.Api;
using Massif.Replicated;
using Massif.Replicated.Alarms;

namespace Massif.Mis.Core;

/// <summary>The API's view of one tenant. Nothing in it describes another.</summary>
internal sealed class TenantReadModel(CoreReadModel replica, DomainTenant own) : ICoreReadModel
{
    public ICoreReadModel For(DomainTenant tenant) => replica.For(tenant);

    public IFeedReader OpenFeed(OutputContent content) => replica.Open(content, readsFetched: true, own.Number);

    public IFeedReader OpenJournal() => replica.Open(OutputContent.Events, readsFetched: false, own.Number);

    public Task<AlarmPage> GetAlarmsAsync(long after, int limit, long? known, bool withMoves, CancellationToken cancel) =>
        QueryAsync(state => state.Correlation.Store.After(after, limit, known, withMoves), cancel);

    public Task<Alarm?> FindAlarmAsync(AlarmId id, CancellationToken cancel) =>
        QueryAsync(state => state.Correlation.Store.Find(id), cancel);

    // The tenant can have been removed since the request was authorized.
    public Task<T> QueryAsync<T>(Func<ReplicatedState, T> query, CancellationToken cancel) =>
        replica.QueryAsync(state => query(state.Of(own.Number) ?? throw new StateMissingException()), cancel);

    public Task<DeliveredBatch?> FindBatchAsync(string edge, ulong incarnation, ulong seq, CancellationToken cancel) =>
        replica.FindBatchAsync(own.Number, edge, incarnation, seq, cancel);

    public Task<(uint Epoch, ulong Position)> GetFeedRestartAsync(CancellationToken cancel) => replica.GetFeedRestartAsync(cancel);

    public async Task<ReplicaReport> GetStatusAsync(CancellationToken cancel)
    {
        var report = await replica.AskAnyTimeAsync(host => TenantStatus.Of(replica.StatusOf(host), host, own), cancel);
        return report with { Archive = replica.ArchiveOf(own), Retention = replica.RetentionOf(own), Time = DateTimeOffset.UtcNow };
    }

    public async Task<CoreFeatures> GetFeaturesAsync(CancellationToken cancel) =>
        TenantStatus.Of(await replica.GetFeaturesAsync(cancel), replica.ViewOf(own));

    public async Task<PathsResponse> GetPathsAsync(CancellationToken cancel) =>
        TenantStatus.Of(await replica.GetPathsAsync(cancel), replica.ViewOf(own));

    public Task<FleetReports> GetFleetReportsAsync(CancellationToken cancel) => replica.GetFleetReportsAsync(own.Number, cancel);

    public Task<Rejection?> DecideAsync(ReadOnlyMemory<byte> decision, string sender, CancellationToken cancel) =>
        replica.DecideAsync(decision, sender, cancel);

    public Task<Approval?> GetPermitAsync(string core, CancellationToken cancel) => replica.GetPermitAsync(core, cancel);

    public Task<RestartPoint> GetRestartPointAsync(CancellationToken cancel) => replica.GetRestartPointAsync(cancel);

    public Task<ReadOnlyMemory<byte>> GetRestartStateAsync(CancellationToken cancel) => replica.GetRestartStateAsync(cancel);

    public Task<string?> RestartAsync(RestartRequest request, CancellationToken cancel) => replica.RestartAsync(request, cancel);

    public ReadOnlyMemory<byte>? DescriptionAfter(uint epoch) => replica.DescriptionAfter(epoch);
}
