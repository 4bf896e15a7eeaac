namespace Massif.Integration.Tests.Schedules;

[Trait(Tier.Name, Tier.System)]
public sealed class ScheduledSearchTests
{
    private const string Rules = """
        rules:
          - id: spread
            version: 1
            title: One account on several hosts
            search: 'accepted | stats dc(host.name) as hosts by user.name | where hosts > 1'
            every: 10s
            over: 1h
            key: [user.name]
          - {id: flood, version: 1, title: Any account, search: accepted, every: 10s, over: 1h, key: [user.name]}
        """;

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task Rows_raise_and_revise_an_alarm_while_a_core_is_down_and_too_many_rows_raise_another()
    {
        await using var it = new LiveDomain();
        await it.StartAllHereAsync();
        await SendAsync("web-1", "ann");
        await SendAsync("web-2", "ann", "bob");
        await File.WriteAllTextAsync(it.At("scheduled.yaml"), Rules);
        await RunAsync("rules", "add", it.At("scheduled.yaml"), "--yes");
        var alarms = "";
        await Wait.UntilAsync(async () => (await ListAsync()).Contains("\"spread\"", StringComparison.Ordinal), () => alarms);

        await it.StopHereAsync("core2");
        await SendAsync("web-3", ["ann", .. Enumerable.Range(0, 101).Select(number => $"user{number}")]);
        await Wait.UntilAsync(async () => (await ListAsync()).Contains("too many rows", StringComparison.Ordinal), () => alarms);
        await Wait.UntilAsync(async () => FindSpread(await ListAsync()).Contains("\"revision\":2", StringComparison.Ordinal), () => alarms);
        Assert.Contains("\"count\":3", FindSpread(alarms), StringComparison.Ordinal);
        Assert.Matches("flood .*keys beyond the first 100 raised no alarms", await RunAsync("rules", "runs"));

        static string FindSpread(string lines) =>
            Assert.Single(lines.Split('\n'), line => line.Contains("\"rule\":\"spread\"", StringComparison.Ordinal));

        Task SendAsync(string host, params string[] users) => Senders.SendAsync(
            it.Listener("syslog-tcp"),
            users.Select(user => $"<38>1 - {host} sshd 7 - - Accepted password for {user} from 10.0.0.9 port 22 ssh2"));

        async Task<string> ListAsync() => alarms = await RunAsync("alarm", "ls", "--json");

        async Task<string> RunAsync(params string[] arguments)
        {
            var (code, output, error) = await it.TryAsync(arguments);
            return code == 0 ? output : error;
        }
    }
}
