using System.Collections.Concurrent;
using Massif.Contracts;
using Massif.Mis.Core.Api;
using Massif.Replicated;
using Massif.Replicated.Reports;

namespace Massif.Mis.Core;

/// <summary>Lists the scheduled reports, and tells each gateway which it must send.</summary>
internal sealed class ReportModule : CoreModule
{
    // With definitions of the greatest length, a response stays below its size limit. The other reports follow when these are sent.
    private const int MaxDue = 256;

    private static readonly TimeSpan SilentAfter = TimeSpan.FromSeconds(30);

    private readonly ConcurrentDictionary<string, long> _lastPolls = new(StringComparer.Ordinal); // The description bounds the gateways.

    public override IEnumerable<ApiEndpoint> Polls => [ReportApi.List, ReportApi.Outputs, ReportApi.Due];

    private static TimeProvider Clock => TimeProvider.System;

    public override void Map(ApiRouter api)
    {
        api.MapQuery(ReportApi.List, (state, _) => state.Get<AgreedReports>().StatusAt(Clock.GetUtcNow()));
        api.MapQuery(ReportApi.Outputs, (state, _) => ListOutputs(state.Get<AgreedReports>()));
        api.MapJson(ReportApi.Due, async call =>
        {
            if (ApiClients.Of(call.Context).Gateway is not { } gateway) return new([]);
            _lastPolls[gateway] = Clock.GetTimestamp();
            return await call.Model.QueryAsync(state => ListDue(state, gateway), call.Cancel);
        });
    }

    // Reports that keep failing come last, so that they displace no others.
    private static DueReportsResponse ListDue(ReplicatedState state, string gateway)
    {
        var now = Clock.GetUtcNow();
        var due = state.AllTenants.SelectMany(tenant => tenant.Get<AgreedReports>().DueAt(now, gateway));
        return new([.. due.OrderBy(report => report.Error is not null).Take(MaxDue)]);
    }

    private ReportOutputsResponse ListOutputs(AgreedReports reports) =>
        new([.. reports.MailOutputs.Select(one => new ReportOutput(one.Name, reports.WhyUnusable(one.Name) ?? WhySilent(one.Gateway)))]);

    private string? WhySilent(string gateway) => _lastPolls.TryGetValue(gateway, out var last) && Clock.GetElapsedTime(last) < SilentAfter
        ? null
        : $"{gateway} is stopped, cannot use the settings of the output, or cannot reach the API port of the cores";
}
