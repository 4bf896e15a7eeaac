using System.Text;
using System.Text.Json;
using Massif.Cep;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.Ledger;
using Massif.Mis.Core.Api;

namespace Massif.Mis.Core.Tests;

/// <summary>Which requests of a core's API get a record of their own.</summary>
public sealed class ReadAuditTests : IAsyncLifetime, IDisposable
{
    private readonly ApiDomain _domain = new();
    private readonly FakeReplica _replica = new("core1");
    private readonly AuditQueue _queue = new(TimeProvider.System);
    private CoreApi _api = null!;
    private HttpClient _client = null!;

    public async Task InitializeAsync()
    {
        _replica.Deliver(1, FakeReplica.Logins(0, 2));
        using var keys = NodeKeys.Create();
        var domain = _domain.With(new DomainOperator("operator", OperatorRole.Admin, keys.Public.Signature));
        _replica.Order = new(domain);
        _api = await CoreApi.StartAsync(
            OwnAddress.AnyPort, _domain.Identity("core1"), new(domain, _domain.Authority), _replica, PatientLimits.Value, audit: _queue);
        _client = TestHttp.Client(_api.Endpoint, _domain.Operator());
    }

    public async Task DisposeAsync() => await _api.DisposeAsync();

    public void Dispose()
    {
        _client.Dispose();
        _domain.Dispose();
    }

    /// <summary>A new route belongs here if it can return events, and otherwise in <see cref="CoreModule.Polls"/>.</summary>
    [Fact]
    public async Task Every_route_is_either_recorded_or_a_poll()
    {
        ApiEndpoint[] recorded =
        [
            SearchApi.Search, SearchApi.Copy, FeedApi.Page, FeedApi.Follow, FeedApi.Event, FeedApi.Batches, AlarmApi.Get, AlarmApi.Events,
            LedgerApi.Proof, LedgerApi.Entries, RestartApi.State, EvidenceApi.Piece, BackupApi.State, BackupApi.Piece, BackupApi.Share,
            ColdApi.Keys, LedgerApi.Decisions, ColdAdoptionApi.Erasures, TenantKeyApi.Get, AuditReportApi.Storage,
        ];
        var reads = _api.Endpoints.Where(endpoint => endpoint.Body is null).ToList();
        Assert.Equal(
            reads.Select(one => one.Path).Order(StringComparer.Ordinal),
            recorded.Concat(_api.Polls).Append(LedgerApi.Bodies).Select(one => one.Path).Order(StringComparer.Ordinal));
        Assert.DoesNotContain(recorded, WardenAccess.Allows);
        foreach (var endpoint in reads)
        {
            var path = string.Join('/', endpoint.Path.Split('/').Select(part => part.StartsWith('{') ? "1" : part));
            // The stream fails at once with this parameter.
            Assert.Equal((path, recorded.Contains(endpoint)), (path, await IsRecordedAsync($"{path}?from=invalid")));
        }
    }

    [Fact]
    public async Task A_search_is_a_poll_only_if_it_counts_all_events()
    {
        const string Times = "/v1/search?first=1&last=1&result=times&step=60&order=oldest&limit=100&since=2026-01-01T00:00:00Z";
        Assert.False(await IsRecordedAsync(Times));
        Assert.False(await IsRecordedAsync("/v1/search?first=1&last=1&result=count"));
        foreach (var parameter in new[] { "split_by", "SPLIT_BY", "where", "sql", "field", "sort_by" })
            Assert.True(await IsRecordedAsync($"{Times}&{parameter}=event.original"), parameter);
    }

    [Fact]
    public async Task The_slices_of_a_search_share_a_record_that_covers_no_other_query()
    {
        const string Search = "/v1/search?first=1&last=9&search_id=5";
        Assert.True(await IsRecordedAsync($"{Search}&slice=5-9"));
        Assert.False(await IsRecordedAsync($"{Search}&slice=1-4&pass=AA"));
        Assert.True(await IsRecordedAsync($"{Search}&slice=1-4&where=x"));
        Assert.True(await IsRecordedAsync($"{Search}6&slice=1-4"));
    }

    [Fact]
    public async Task A_repeated_request_for_the_feed_is_recorded_when_it_returns_events()
    {
        var end = JsonElement.Parse(await _client.GetStringAsync("/v1/feed?limit=0")).GetProperty("next").GetString();
        var page = $"/v1/feed?from={end}";
        Assert.True(await IsRecordedAsync(page));
        Assert.False(await IsRecordedAsync(page));
        _replica.Deliver(2, FakeReplica.Logins(100, 2));
        Assert.True(await IsRecordedAsync(page));
    }

    [Fact]
    public async Task The_certificate_of_a_core_does_not_hide_a_read()
    {
        using var core = TestHttp.Client(_api.Endpoint, _domain.Identity("core2").Certificate);
        Assert.True(await IsRecordedAsync("/v1/feed?from=beginning", core));
        Assert.False(await IsRecordedAsync("/v1/archive/copy?first=1&last=1", core));
    }

    [Fact]
    public async Task The_events_of_an_alarm_may_come_from_an_edge_that_its_last_revision_lacks()
    {
        Alarm Of(string edge) => Alarm.Of(BuiltInRule.All[0], "host", 0, new(edge, 0, 1), 1, 0);
        using var bytes = new MemoryStream();
        var alarm = Alarm.Join([Of("a"), Of("b")], 10);
        await using (var json = new Utf8JsonWriter(bytes))
            await AlarmModule.WriteEventsAsync(json, alarm, _ => Task.FromResult<BatchPart[]>([]), () => false);
        Assert.Equal(2, JsonElement.Parse(bytes.ToArray()).GetProperty("missing").GetArrayLength());
    }

    [Fact]
    public void An_event_of_two_revisions_is_read_once()
    {
        var revisions = TestAlarms.MakeRevisions(2);
        var alarm = Alarm.Join([revisions[0], revisions[1], revisions[1]], eventsMax: 2);
        Assert.Equal([.. revisions[0].Events, .. revisions[1].Events], alarm.Events.ToList());
        Assert.Equal(0, alarm.EventsOmitted);
    }

    private async Task<bool> IsRecordedAsync(string path, HttpClient? client = null)
    {
        (await (client ?? _client).GetAsync(path)).Dispose();
        var lines = _queue.Peek(flush: true)!.Lines.TrimEnd().Split('\n');
        _queue.Confirm();
        return lines.Any(line => AuditRecord.Read(Encoding.UTF8.GetBytes(line))!.Action == AuditAction.Read);
    }
}
