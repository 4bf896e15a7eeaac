using System.Collections.Concurrent;
using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Core.Api;
using Massif.Replicated;
using Massif.Replicated.Reports;
using Massif.Telemetry;

namespace Massif.Mis.Core;

/// <summary>Lists the scheduled reports, and tells each gateway which it must send.</summary>
internal sealed class ReportModule : CoreModule
{
    // With definitions of the greatest length, a response stays below its size limit. The other reports follow when these are sent.
    private const int MaxDue = 256;

    private static readonly TimeSpan SilentAfter = TimeSpan.FromSeconds(30);

    // The count reads the reports of all tenants on the consensus thread.
    private static readonly TimeSpan CountInterval = TimeSpan.FromSeconds(10);

    private readonly ConcurrentDictionary<string, long> _lastPolls = new(StringComparer.Ordinal); // The description bounds the gateways.
    private volatile int _undelivered;

    public override IEnumerable<ApiEndpoint> Polls => [ReportApi.List, ReportApi.Outputs, ReportApi.Due];

    private static TimeProvider Clock => TimeProvider.System;

    // The cores count, because a gateway does not know of a report that is stopped, or for which it cannot ask.
    public override void Open(CoreContext core)
    {
        if (!core.Domain.Has(Feature.ScheduledReports)) return;
        var countedAt = Clock.GetTimestamp();
        core.AfterTurn.Add(state =>
        {
            if (Clock.GetElapsedTime(countedAt) < CountInterval) return;
            countedAt = Clock.GetTimestamp();
            _undelivered = CountUndelivered(state, Clock.GetUtcNow());
        });
        core.Metrics.Add(() => [Metric.Of("massif_reports_undelivered", _undelivered)]);
    }

    public override void Map(ApiRouter api)
    {
        api.MapQuery(ReportApi.List, (state, _) => state.Get<AgreedReports>().StatusAt(Clock.GetUtcNow()));
        api.MapQuery(ReportApi.Outputs, (state, _) => ListOutputs(state.Get<AgreedReports>()));
        api.MapJson(ReportApi.Due, async call =>
        {
            if (ApiClients.Of(call.Context).Gateway is not { } gateway) return new([]);
            _lastPolls[gateway] = Clock.GetTimestamp();
            return await call.Model.QueryAsync(state => ListDue(state, gateway, Clock.GetUtcNow()), call.Cancel);
        });
    }

    // Tenants take turns, and a tenant's failing reports come last, so that neither slow nor failing ones displace others.
    internal static DueReportsResponse ListDue(ReplicatedState state, string gateway, DateTimeOffset now)
    {
        var due = state.AllTenants.SelectMany(tenant =>
            tenant.Get<AgreedReports>().DueAt(now, gateway).OrderBy(report => report.Error is not null).Index());
        return new([.. due.OrderBy(one => one.Index).Select(one => one.Item).Take(MaxDue)]);
    }

    internal static int CountUndelivered(ReplicatedState state, DateTimeOffset now) => state.AllTenants
        .Sum(tenant => tenant.Get<AgreedReports>().StatusAt(now).Reports.Count(report => report.ProblemAt(now) is not null));

    private ReportOutputsResponse ListOutputs(AgreedReports reports) =>
        new([.. reports.MailOutputs.Select(one => new ReportOutput(one.Name, reports.WhyUnusable(one.Name) ?? WhySilent(one.Gateway)))]);

    private string? WhySilent(string gateway) => _lastPolls.TryGetValue(gateway, out var last) && Clock.GetElapsedTime(last) < SilentAfter
        ? null
        : $"{gateway} is stopped, cannot use the settings of the output, or cannot reach the API port of the cores";
}
