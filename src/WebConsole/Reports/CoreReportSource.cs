using Massif.Client;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.WebConsole.Reports;

/// <summary>Creates scheduled reports in a gateway, from voted responses.</summary>
public sealed class CoreReportSource : IReportSource
{
    private readonly NodeConfig _config;
    private readonly VotingClient _client;
    private readonly Poster _poster;

    private CoreReportSource(NodeConfig config)
    {
        _config = config;
        _client = new(ClientOptions.For(config.Domain, config.Identity.Certificate, DomainTenant.DefaultName));
        _poster = new(_client, config.Domain, Claim.NameOfGateway(config.Self.Id), config.Keys.Signature);
    }

    /// <summary>Creates the source for a gateway in its current epoch.</summary>
    public static IReportSource Connect(NodeConfig config) => new CoreReportSource(config);

    /// <inheritdoc />
    public async Task<IReadOnlyList<DueReport>?> GetDueAsync(CancellationToken cancel) =>
        (await _client.QueryAsync(ReportApi.Due, Empty.Value, cancel))?.Reports;

    /// <inheritdoc />
    public async Task<RenderedReport> RenderAsync(DueReport report, CancellationToken cancel)
    {
        using var ofTenant = _client.In(report.Tenant);
        using var client = ofTenant.For(report.AsUser());
        // The cores of earlier releases let a gateway select only by arrival.
        var level = (await client.GetFeaturesAsync(cancel)).ActiveLevel ?? _config.Domain.FeatureLevel;
        var clock = Feature.EventTimes.IsAt(level) ? SearchClock.Event : SearchClock.Arrival;
        var (definition, span) = (report.Definition, new SearchSpan(report.Since, report.Until) { Clock = clock });
        if (definition.Search is { } search)
            return await SearchReport.RenderAsync(client, search, definition.Columns, span, definition.Format, cancel);
        var dashboard = await FindDashboardAsync(client, definition.Dashboard!, cancel);
        var results = await DashboardReport.CreateAsync(client, _config.Domain, dashboard, definition.Filter, span, cancel);
        return await results.ToFileAsync(definition.Format);
    }

    /// <inheritdoc />
    public Task<Rejection?> PostAsync(string tenant, ReportPost post, CancellationToken cancel) =>
        _poster.PostAsync(DomainTenant.Qualify(tenant, Post.ReportTopic), ApiJson.Write(post), cancel);

    /// <inheritdoc />
    public void Dispose() => _client.Dispose();

    private static async Task<Dashboard> FindDashboardAsync(VotingClient client, string name, CancellationToken cancel)
    {
        var item = ShippedDashboards.Find(name);
        if (item is null)
        {
            var workspace = await client.QueryAsync(WorkspaceApi.Get, Empty.Value, cancel)
                ?? throw new IOException(UserDashboards.Unavailable);
            item = workspace.Find(WorkspaceItemType.Dashboard, name) ?? throw new IOException($"The dashboard {name} does not exist.");
        }

        var errors = new ConfigErrors();
        return Dashboard.Parse(name, item.Text, errors) ?? throw new IOException(errors.Items[0].Explain());
    }
}
