using System.Net;
using System.Text;
using System.Text.RegularExpressions;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.WebConsole.Access;
using Massif.WebConsole.Status.Pages;

namespace Massif.WebConsole.Tests;

/// <summary>What people get who see some channels only. Events of host1 are in the channel events, those of host2 in payments.</summary>
public sealed partial class ChannelLimitTests : IAsyncLifetime, IDisposable
{
    private const string Escape = "exists host.name) or (exists host.name";

    private readonly TestArchive _archive = new();
    private TestTeam _team = null!;
    private VotingClient _client = null!;

    public async Task InitializeAsync()
    {
        _team = await TestTeam.StartAsync(archive: _archive.Open);
        _client = new(_team.Replicas.Options);
        Deliver("host1", "203.0.113.9");
        Deliver("host2", "198.51.100.7");
    }

    public async Task DisposeAsync() => await _team.DisposeAsync();

    public void Dispose()
    {
        _client.Dispose();
        _archive.Dispose();
    }

    [Fact]
    public async Task An_export_has_only_what_the_person_may_see()
    {
        using var bob = await _team.SignInAsync("bob", PersonRole.Viewer);
        using (var behind = await bob.GetAsync("/export?range=30d")) // The feed also has alarms, so it is ahead of the archive.
            Assert.StartsWith("The archive is behind", await behind.Content.ReadAsStringAsync(), StringComparison.Ordinal);
        _archive.Open.Commit(100);
        Assert.Equal(["host1", "host2"], await HostsAsync(bob, ""));
        await LimitAsync(bob, "payments");
        Assert.Equal(["host2"], await HostsAsync(bob, ""));
        Assert.Equal(["host2"], await HostsAsync(bob, "not host.name == nowhere or exists host.name"));
        Assert.Empty(await HostsAsync(bob, "massif.channel == events"));
        Assert.Equal(["host2"], await HostsAsync(bob, "user.name IN [search host.name:host2]"));
        Assert.Empty(await HostsAsync(bob, "user.name IN [search host.name:host1]"));
        using var answer = await bob.GetAsync($"/export?range=30d&where={Uri.EscapeDataString(Escape)}");
        Assert.Equal(HttpStatusCode.BadRequest, answer.StatusCode);
    }

    [Fact]
    public async Task Completion_does_not_reuse_values_from_before_a_limit()
    {
        const string Hosts = "/complete?range=30d&wait&text=host.name:";
        using var bob = await _team.SignInAsync("bob", PersonRole.Viewer);
        _archive.Open.Commit(100);
        Assert.Matches("host1.*host2", await CompleteAsync());
        await LimitAsync(bob, "payments");
        Assert.Matches("^(?!.*host1).*host2", await CompleteAsync());

        // The console suggests nothing if its search takes too long.
        async Task<string> CompleteAsync()
        {
            var text = "";
            await Wait.UntilAsync(
                async () => (text = await bob.GetStringAsync(Hosts)).Contains("host2", StringComparison.Ordinal), () => text);
            return text;
        }
    }

    [Fact]
    public async Task A_condition_cannot_end_the_limit()
    {
        var client = new UserClient(_client, new LimitedUser("payments"));
        Assert.Throws<ArgumentException>(() => client.Narrow(Escape));
        await Assert.ThrowsAsync<ArgumentException>(() => client.SearchAsync(new() { Where = Escape }, default));
        Assert.Equal("massif.channel in (\"payments\") and (exists tags or exists labels)", client.Narrow("exists tags or exists labels"));
    }

    [Fact]
    public async Task Numbers_and_hosts_are_those_of_the_channels_and_who_is_gone_sees_nothing()
    {
        using var sources = new RecentHosts(TimeProvider.System);
        Assert.Equal(["host1", "host2"], await HostsOfAsync(sources, new LimitedUser("payments", "events")));
        Assert.Equal(["host2"], await HostsOfAsync(sources, new LimitedUser("payments")));
        Assert.Empty(await HostsOfAsync(sources, new LimitedUser()));
        var source = new PanelSource(new(_client, new LimitedUser("payments")), null!);
        var run = new DashboardRun(source, SearchSpan.Read(null, null, "24h", DateTimeOffset.UtcNow), null, default);
        Assert.Equal(6, (await run.ResultAsync(new("Events", PanelChart.Columns))).Total);
    }

    [Fact]
    public async Task An_alarm_is_shown_if_all_its_events_are_in_the_channels()
    {
        var all = (await _client.GetAlarmsAsync(default)).Alarms;
        Assert.Equal(2, all.Count);
        var payments = all.Single(alarm => alarm.Key[0].Value == "198.51.100.7");
        var client = new UserClient(_client, new LimitedUser("payments"));
        Assert.NotNull((await client.GetAlarmAsync(payments.Id, default)).Alarm);
        var other = await client.GetAlarmAsync(all.Single(alarm => alarm != payments).Id, default);
        Assert.Equal((null, 0, "you do not have permission to view all of its events"), (other.Alarm, other.Events.Count, other.Error));
        Assert.True(UserClient.IsIn(payments, ["events", "payments"]));
    }

    /// <summary>An output may carry other channels, and a number of all events cannot be divided by channel.</summary>
    [Fact]
    public async Task Who_is_limited_sees_nothing_of_outputs_and_no_number_of_all_events()
    {
        var stuck = new OutputReport("siem", "gateway1", 0, 9, 7, 2, "the disk is full") { StandsSeconds = 3_600, GatewayIsLinked = true };
        var now = TimeProvider.System.GetUtcNow();
        foreach (var replica in _team.Replicas.Replicas)
            replica.Lie = status => status with { Time = now, VoteLog = "ok", EventsDelivered = 8_675_309, Outputs = [stuck] };
        using var watch = new DomainWatch(_client, new(1, TimeSpan.FromMilliseconds(20), Wait.Hang), TimeProvider.System);
        await watch.StartAsync(default);
        using var whole = new UserWatch(watch, new KeyOwner(null));
        using var limited = new UserWatch(watch, new LimitedUser("payments"));
        await Wait.UntilAsync(() => whole.Now.Rates.Count > 0);
        await watch.StopAsync(default);

        Assert.Contains(whole.Now.Findings, finding => finding.Why.Contains("siem", StringComparison.Ordinal));
        Assert.Contains("8675309", whole.Now.Status!.ToJson(), StringComparison.Ordinal);
        Assert.DoesNotContain(limited.Now.Findings, finding => finding.Why.Contains("siem", StringComparison.Ordinal));
        Assert.DoesNotContain("siem", limited.Now.Status!.ToJson(), StringComparison.Ordinal);
        Assert.DoesNotContain("8675309", limited.Now.Status.ToJson(), StringComparison.Ordinal);
        Assert.All(limited.Now.Replicas, replica => Assert.Equal(0, replica.Report!.EventsDelivered));
        Assert.Empty(limited.Now.Rates);
    }

    /// <summary>An exception names a value, a command an address, and an output a condition. All may be about another channel.</summary>
    [Fact]
    public async Task Decisions_about_alarms_commands_and_outputs_are_not_for_who_is_limited()
    {
        _team.Decide(DecisionKind.People, "people: []");
        _team.Decide(DecisionKind.Alarms, $"do: comment\nalarms: [{new string('a', 32)}]\ntext: it is 203.0.113.9");
        _team.Decide(DecisionKind.Commands, "do: deny\naddresses: [203.0.113.9]");
        _team.Decide(DecisionKind.Outputs, "outputs: []");
        Assert.Equal(4, (await new UserClient(_client, new KeyOwner(null)).GetHistoryAsync(default))!.Count);
        var seen = Assert.Single((await new UserClient(_client, new LimitedUser("payments")).GetHistoryAsync(default))!);
        Assert.Equal("people", seen.Kind);
    }

    [Fact]
    public async Task An_operation_of_a_user_who_was_signed_out_reads_nothing()
    {
        var context = new ConsoleContext(_client, null, new LimitedUser());
        await Assert.ThrowsAsync<Admin.OperationException>(() => Admin.UserOperations.ReadAsync(context, default));
    }

    /// <summary>So that the limit is in one place, which no page can forget.</summary>
    [Fact]
    public void No_page_asks_the_replicas_past_the_limit()
    {
        var root = AppContext.BaseDirectory;
        while (!File.Exists(Path.Combine(root, "Massif.sln"))) root = Path.GetDirectoryName(root)!;
        var folder = Path.Combine(root, "src", "WebConsole");
        var files = Directory.EnumerateFiles(folder, "*.razor", SearchOption.AllDirectories)
            .Concat(Directory.EnumerateDirectories(folder, "Pages", SearchOption.AllDirectories)
                .SelectMany(pages => Directory.EnumerateFiles(pages, "*.cs")))
            .Where(file => !Path.GetFileName(file).StartsWith("LiveStream", StringComparison.Ordinal)) // Asks with a limit.
            .ToList();
        Assert.True(files.Count > 30);
        Assert.DoesNotContain(files, file => Unlimited().IsMatch(File.ReadAllText(file)));
    }

    [GeneratedRegex(@"\b(VotingClient|DomainWatch|[cC]ontext\.Cores)\b")]
    private static partial Regex Unlimited();

    private async Task<IEnumerable<string>> HostsOfAsync(RecentHosts sources, CurrentUser user) =>
        (await sources.GetAsync(new(_client, user), default)).Select(source => source.Host).Order();

    /// <summary>Limits bob, who is signed out by it, and signs in again.</summary>
    private async Task LimitAsync(HttpClient browser, string channel)
    {
        var people = PeopleList.Parse("people", _team.Order.People, new())!;
        _team.Decide(DecisionKind.People, people.With(new("bob", PersonRole.Viewer) { Channels = [channel] }));
        await Wait.UntilAsync(async () => !await IsSignedInAsync(browser), () => "bob is still signed in, with what he has seen");
        using var answer = await browser.PostAsJsonAsync("/sign-in/password", new { name = "bob", password = TestTeam.Password });
        Assert.Equal(HttpStatusCode.NoContent, answer.StatusCode);
    }

    // A session that ends while a request runs ends the request too.
    private static async Task<bool> IsSignedInAsync(HttpClient browser)
    {
        try
        {
            using var answer = await browser.GetAsync("/session");
            return answer.IsSuccessStatusCode;
        }
        catch (HttpRequestException)
        {
            return false;
        }
    }

    private static async Task<string[]> HostsAsync(HttpClient browser, string where)
    {
        var text = await browser.GetStringAsync($"/export?range=30d&where={Uri.EscapeDataString(where)}");
        var events = text.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(json => new EventFields(json));
        return [.. events.Select(one => one["host.name"]!).Distinct().Order()];
    }

    private void Deliver(string host, string address)
    {
        var lines = Enumerable.Range(40_000, 6).Select(port => Encoding.UTF8.GetBytes(
            $"<38>1 - {host} sshd 77 - - Failed password for root from {address} port {port} ssh2"));
        var payload = Samples.Batch((DateTimeOffset.UtcNow.AddMinutes(-5) - DateTimeOffset.UnixEpoch).Ticks * 100, lines);
        _archive.Add(payload);
        _archive.Open.Commit(_archive.Open.Next + 1);
        _team.Replicas.Deliver(_archive.Open.Range.Last, payload);
    }

    private sealed class LimitedUser(params string[] channels) : CurrentUser
    {
        public override IReadOnlyList<string>? Channels => channels;

        public override string Signer => "";

        public override bool MayDecide(string kind) => false;
    }
}
