using System.Text.Json;
using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Alarms;

namespace Massif.Mis.Core.Tests;

/// <summary>docs/reference/openapi.yaml is generated from the endpoints of a running API, and real responses fit its schemas.</summary>
public sealed class OpenApiTests(OpenApiTests.SharedArchive shared)
    : IAsyncLifetime, IDisposable, IClassFixture<OpenApiTests.SharedArchive>
{
    private static readonly OpenApiDocument Document = new();

    private readonly ApiDomain _domain = new();
    private readonly FakeReplica _replica = new("core1") { Lie = WithEverything };
    private readonly CancellationTokenSource _timeout = new(Wait.Hang);
    private string _digest = "";
    private CoreApi _api = null!;
    private HttpClient _client = null!;

    public async Task InitializeAsync()
    {
        _replica.Deliver(1, FakeReplica.Logins(0, 2)).Deliver(2, FakeReplica.Logins(100, 2));
        _replica.Decide(new(1, default, default, "ann", "domain", 2, ["core4 replaced"]));
        _replica.Features = new(2, 1, 1, [new("core2", 1), new("edge1", 2, MissingMachine: 1)], [new(4_096, "00", "01")]);
        using var keys = NodeKeys.Create();
        var domain = _domain.With(new DomainOperator("operator", OperatorRole.Admin, keys.Public.Signature));
        _replica.Order = new(domain);
        DoEverything(_replica.Order.Triage);
        var rules = new SignedText(DecisionKind.Rules, 1, "operator", DateTimeOffset.UtcNow, Decisions.DecisionRig.Rules, default);
        Assert.Null(_replica.Order.Force(rules));
        var topics = new TopicDecision([new(TopicAction.Add, "dam", new('a', 64))], [new(TopicAction.Add, "plant/#", ["dam"])]);
        Assert.Null(_replica.Order.Force(new(TopicTable.DecisionKind, 1, "operator", DateTimeOffset.UtcNow, topics.ToString(), default)));
        var search = new WorkspaceEdit(WorkspaceItemType.Search, "Root", 0, "where=root").ToString();
        Assert.Null(_replica.Order.Force(new(WorkspaceEdit.DecisionKind, 1, "operator", DateTimeOffset.UtcNow, search, default)));
        _digest = rules.Digest.ToString();
        _api = await CoreApi.StartAsync(
            OwnAddress.AnyPort,
            _domain.Identity("core1"),
            new(domain, _domain.Authority),
            _replica,
            PatientLimits.Value,
            archive: () => shared.Kept.Archive,
            cancel: _timeout.Token);
        _client = TestHttp.Client(_api.Endpoint, _domain.Operator());
    }

    public async Task DisposeAsync() => await _api.DisposeAsync();

    public void Dispose()
    {
        _client.Dispose();
        _timeout.Dispose();
        _domain.Dispose();
    }

    [Fact]
    public void The_document_is_up_to_date()
    {
        var generated = new OpenApiGenerator().Render(_api.Endpoints);
        if (Environment.GetEnvironmentVariable("MASSIF_REWRITE") == "1") File.WriteAllText(OpenApiDocument.Path, generated);
        Assert.True(
            File.ReadAllText(OpenApiDocument.Path) == generated,
            "docs/reference/openapi.yaml is out of date. Regenerate it with: MASSIF_REWRITE=1 ./massif test OpenApiTests");
    }

    [Theory]
    [InlineData("/v1/feed", "?from=beginning")]
    [InlineData("/v1/feed", "?from=beginning&what=alarms")]
    [InlineData("/v1/feed", "?from=beginning&what=changes")]
    [InlineData("/v1/feed", "?from=1970-01-01T00:00:01Z&limit=0")]
    [InlineData("/v1/feed", "?from=x", 400)]
    [InlineData("/v1/stream/feed", "?from=x", 400)]
    [InlineData("/v1/archive")]
    [InlineData("/v1/search", "?first=1&last=1&limit=1")]
    [InlineData("/v1/search", "?first=1&last=1&order=newest&since=1970-01-01T00:00:00Z&until=2026-01-01T00:00:00Z")]
    [InlineData("/v1/search", "?first=1&last=1&result=count&where=source.ip%20==%20192.0.2.1")]
    [InlineData("/v1/search", "?first=1&last=1&result=values&field=source.ip")]
    [InlineData("/v1/search", "?first=1&last=1&result=times&step=60")]
    [InlineData("/v1/search", "?first=1&last=1&result=rows&sql=SELECT%20source_ip%20FROM%20events")]
    [InlineData("/v1/search", "", 400)]
    [InlineData("/v1/search", "?first=1&last=1&where=user.nmae:1", 400)]
    [InlineData("/v1/search", "?first=1&last=1&since=yesterday", 400)]
    [InlineData("/v1/search", "?first=1&last=1&result=values&field=x", 400)]
    [InlineData("/v1/search", "?first=1&last=1&result=times&step=0", 400)]
    [InlineData("/v1/search", "?first=1&last=1&result=rows&sql=DROP%20TABLE%20events", 400)]
    [InlineData("/v1/search", "?first=1&last=1&from=x", 400)]
    [InlineData("/v1/search", "?first=1&last=1&limit=10001", 400)]
    [InlineData("/v1/search", "?first=1&last=1&order=x", 400)]
    [InlineData("/v1/search", "?first=1&last=99", 409)]
    [InlineData("/v1/status")]
    [InlineData("/v1/features")]
    [InlineData("/v1/paths")]
    [InlineData("/v1/streams")]
    [InlineData("/v1/alarms")]
    [InlineData("/v1/alarms", "?after=x", 400)]
    [InlineData("/v1/alarms/{id}")]
    [InlineData("/v1/alarms/{id}", "x", 400)]
    [InlineData("/v1/alarms/{id}/events")]
    [InlineData("/v1/casework")]
    [InlineData("/v1/alarm-cases")]
    [InlineData("/v1/alarm-cases", "?after=x", 400)]
    [InlineData("/v1/events/{edge}/{incarnation}/{seq}/{index}")]
    [InlineData("/v1/events/{edge}/{incarnation}/{seq}/{index}", "9", 404)]
    [InlineData("/v1/batches/{edge}/{incarnation}", "?after=x", 400)]
    [InlineData("/v1/commands")]
    [InlineData("/v1/history")]
    [InlineData("/v1/decisions/{digest}")]
    [InlineData("/v1/outputs")]
    [InlineData("/v1/rules")]
    [InlineData("/v1/schedules")]
    [InlineData("/v1/rules/earlier")]
    [InlineData("/v1/rules/history")]
    [InlineData("/v1/rules/history/{number}")]
    [InlineData("/v1/rules/history/{number}", "9", 404)]
    [InlineData("/v1/people")]
    [InlineData("/v1/disabled-rules")]
    [InlineData("/v1/tokens")]
    [InlineData("/v1/tokens/creators")]
    [InlineData("/v1/tokens/requests/{key}")]
    [InlineData("/v1/reports")]
    [InlineData("/v1/reports/outputs")]
    [InlineData("/v1/reports/due")]
    [InlineData("/v1/topics")]
    [InlineData("/v1/intel")]
    [InlineData("/v1/intel/lookup", "?value=192.0.2.1")]
    [InlineData("/v1/intel/entries", "?revision=x", 404)]
    [InlineData("/v1/tables")]
    [InlineData("/v1/tables/rows", "?name=a&revision=x", 404)]
    [InlineData("/v1/search", "?first=1&last=1&result=table&stages=lookup+a+host.name", 400)]
    [InlineData("/v1/search", "?first=1&last=1&result=table&stages=lookup+a+host.name&tables=a:x", 409)]
    [InlineData("/v1/scans")]
    [InlineData("/v1/scans/records", "?version=0")]
    [InlineData("/v1/scans/records", "?version=7", 404)]
    [InlineData("/v1/search", "?first=1&last=1&where=source.ip+listed_in+any", 400)]
    [InlineData("/v1/search", "?first=1&last=1&where=source.ip+listed_in+any&intel=7", 409)]
    [InlineData("/v1/search", "?first=1&last=1&result=table&stages=timechart+sum(source.ip)")]
    [InlineData("/v1/search", "?first=1&last=1&result=table&stages=head+1")]
    [InlineData("/v1/search", "?first=1&last=1&result=table&stages=eval+t=now()", 400)]
    [InlineData("/v1/search", "?first=1&last=1&result=table&stages=head&from=x", 400)]
    [InlineData("/v1/search", "?first=1&last=1&result=table&stages=lookup+assets+host.name&assets=7", 409)]
    [InlineData("/v1/search", "?first=1&last=1&stages=head", 400)]
    [InlineData("/v1/search", "?first=1&last=1&result=fields")]
    [InlineData("/v1/feed", "?where=source.ip+listed_in+any", 400)]
    [InlineData("/v1/domain/{epoch}")]
    [InlineData("/v1/domain/{epoch}", "1", 404)]
    [InlineData("/v1/restart-point")]
    public async Task An_answer_is_as_the_document_says(string path, string more = "", int status = 200)
    {
        var alarms = JsonElement.Parse(await GetAsync("/v1/alarms")).GetProperty("alarms");
        var id = alarms[0].GetProperty("alarm").GetProperty("id").GetString();
        var asked = path
            .Replace("{id}", id, StringComparison.Ordinal)
            .Replace("{edge}/{incarnation}", "edge1/7", StringComparison.Ordinal)
            .Replace("{seq}/{index}", "1/1", StringComparison.Ordinal)
            .Replace("{digest}", _digest, StringComparison.Ordinal)
            .Replace("{key}", "0", StringComparison.Ordinal)
            .Replace("{epoch}", "1", StringComparison.Ordinal)
            .Replace("{number}", "1", StringComparison.Ordinal);
        using var answer = await _client.GetAsync(new Uri(asked + more, UriKind.Relative), _timeout.Token);
        Assert.Equal(status, (int)answer.StatusCode);
        Document.Check(path, status, await answer.Content.ReadAsStringAsync(_timeout.Token));
    }

    [Fact]
    public async Task A_gap_in_a_page_and_each_message_of_a_stream_are_as_the_document_says()
    {
        _replica.Forget(1);
        Document.Check("/v1/feed", 200, await GetAsync("/v1/feed?from=beginning"));
        await CheckAsync("events", "gap", "event", "event");
        await CheckAsync("alarms", "alarm", "alarm");
        await CheckAsync("changes", "change");
    }

    /// <summary>So that the answer has every field: an exception for an alarm, which then comes again.</summary>
    private static void DoEverything(AlarmTriage cases)
    {
        void Do(long time, AlarmAction action) =>
            cases.Apply(action, new(DecisionKind.Alarms, 1, "ann", DateTimeOffset.UnixEpoch, action.ToString(), default), time);
        var (id, until) = ("1db601c05fddf3397da4a6b9d3dacdb2", DateTimeOffset.UnixEpoch.AddDays(1));
        Do(1, new(AlarmVerb.Except)
        {
            Alarms = [id],
            Rule = "logins",
            Key = [new("source.ip", "192.0.2.1")],
            Until = until,
            Text = "our scanner",
        });
        new FakeReplica("core2") { Takes = cases.Takes }.Deliver(1, FakeReplica.Logins(0, 2));
        Do(2, new(AlarmVerb.Snooze) { Alarms = [id], Until = until });
        Do(3, new(AlarmVerb.Assign) { Alarms = [id], To = "bob" });
        Do(4, new(AlarmVerb.Unexcept) { Exception = 1 });
        Do(5, new(AlarmVerb.Close) { Alarms = [new('a', 32)], Until = until });
    }

    private Task<string> GetAsync(string path) => _client.GetStringAsync(new Uri(path, UriKind.Relative), _timeout.Token);

    private static ReplicaReport WithEverything(ReplicaReport status) => status with
    {
        LacksState = true,
        DiskTrouble = "full",
        ArchiveTrouble = "full",
        Archive = new() { LagEvents = 5, LagSeconds = 2, Gaps = [new(1, 2, 3, DateTimeOffset.UnixEpoch)] },
        Retention = new()
        {
            JournalOldest = DateTimeOffset.UnixEpoch,
            JournalSpanSeconds = 1,
            Archive = new() { Oldest = DateTimeOffset.UnixEpoch, Forecasts = [new() { Channel = "pay", ExpectedSpanSeconds = 1 }] },
        },
        OrderTrouble = "none",
        AgreementTrouble = "none",
        Warnings = ["core4 lost its votes"],
        StreamTroubles = ["events of edge1 wait"],
        EdgeMembers = [new("edge1", new("p1", "10.0.0.21:7950") { Mode = "active" })],
        EdgeTroubles = [new("edge1", "nft is missing")],
        Evidence = [new("SourceEquivocation", "edge1", "edge1/7/1", "00", "01", 1)],
        Gaps = [new("edge1", 0, 7, 1, 2)],
        Outputs = [new("siem", "gateway1", 7, 8, 9, 1, "refused") { WaitingSince = DateTimeOffset.UnixEpoch }],
    };

    private async Task CheckAsync(string what, params string[] kinds)
    {
        await using var stream = await SseLines.OpenAsync(_client, $"/v1/stream/feed?from=beginning&what={what}", _timeout.Token);
        foreach (var expected in kinds)
        {
            var (_, kind, data) = await stream.NextAsync();
            Assert.Equal(expected, kind);
            var schema = kind switch { "gap" => "FeedGap", "event" => "EventRecord", "alarm" => "AlarmRecord", _ => "PastDecision" };
            Document.Check(schema, data);
        }
    }

    /// <summary>One archive for all cases, which only read it. Filling one takes more than a second.</summary>
    public sealed class SharedArchive : IAsyncLifetime
    {
        internal KeptArchive Kept { get; private set; } = null!;

        public async Task InitializeAsync()
        {
            var replica = new FakeReplica("core1");
            replica.Deliver(1, FakeReplica.Logins(0, 2)).Deliver(2, FakeReplica.Logins(100, 2));
            Kept = await KeptArchive.OfAsync(replica, last: 2);
        }

        public async Task DisposeAsync() => await Kept.DisposeAsync();
    }
}
