using System.Text;
using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Edge.Processing.Parsers;

namespace Massif.WebConsole.Tests;

/// <summary>A domain with a response policy, traffic from two or three days ago, and two recent alarms.</summary>
public sealed class ResponseFixture : IAsyncLifetime, IDisposable
{
    public const string AssetText = """
        assets:
          - {name: Web, worth: 3, hosts: [web-1], addresses: [10.0.1.11]}
          - {name: Payroll, worth: 5, owner: <b>finance</b>, hosts: [db-1], addresses: [10.0.0.5]}
        zones: [{name: dmz, addresses: [10.0.1.0/24]}]
        """;

    private readonly TestArchive _archive = new();
    private ulong _last;

    public static DateTimeOffset Day { get; } = new(DateTime.UtcNow.Date.AddDays(-2));

    public static string PolicyText => $$$"""
        organization: shop
        mode: enforced
        roles: {web: {assets: [Web]}, office: {addresses: [10.0.8.0/24]}, staff: {accounts: [alice.b, bob]}}
        activities: {sql: [tcp/5432], backup: [tcp/873]}
        views: {databases: {assets: [Payroll]}}
        contexts:
          web-taken: {alarm: logins, about: web, for: 2h}
          isolated: {for: 1h}
          unlogged: {for: 1h}
          account-taken: {about: staff, for: 1h}
          night: {hours: [{{{$"{Day.DayOfWeek}"[..3].ToLowerInvariant()}}} 00:00-06:00], offset: "+01:00"}
        rules:
          - {prohibit: web, activity: sql, view: databases, context: web-taken, priority: 1}
          - {prohibit: web, activity: sql, view: databases, context: night, priority: 1}
          - {prohibit: web, activity: any, view: databases, context: isolated, priority: 1}
          - {prohibit: office, activity: sql, view: databases, context: unlogged, priority: 1}
          - {prohibit: staff, activity: login, context: account-taken, priority: 1}
          - {permit: web, activity: backup, view: databases, context: always, priority: 2}
        threats:
          - alarm: logins
            ale: 80000
            aiv: 60000
            countermeasures:
              - {name: <i>Shut down</i>, effectiveness: 1, coverage: 0.95, cost: 45000}
              - {name: Suspend, effectiveness: 0.5, coverage: 0.9, cost: 1500, context: account-taken}
              - {name: Block, effectiveness: 0.8, coverage: 0.6, cost: 800, context: web-taken}
        """;

    internal TestTeam Team { get; private set; } = null!;

    public async Task InitializeAsync()
    {
        Team = await TestTeam.StartAsync(archive: _archive.Open);
        Team.Decide(DecisionKind.Assets, new RulesDecision(AssetText + "\n", RulesDecision.HashOf("")).ToString());
        Team.Decide(DecisionKind.Policy, new PolicyDecision(0, PolicyText).ToString());
        Deliver(Day.AddDays(-9), Packet("TCP", 5432));
        Deliver(Day.AddMinutes(299), Packet("TCP", 5432));
        Deliver(Day.AddMinutes(300), Packet("TCP", 5432), Packet("TCP", 873), Packet("UDP", 5432), Packet("TCP", 5432, "BLOCK"));
        Deliver(Day.AddHours(9), Login("db-1", "Accepted", "alice.b", "10.0.1.11"), Login("other", "Accepted", "alice-b", "10.0.1.11"));
        foreach (var line in new[] { Login("web-1", "Failed", "x", "198.51.100.7"), Login("db-1", "Failed", "y", "203.0.113.9") })
            Deliver(DateTimeOffset.UtcNow.AddMinutes(-5), line, line);
    }

    public async Task DisposeAsync() => await Team.DisposeAsync();

    public void Dispose() => _archive.Dispose();

    private static string Packet(string protocol, int port, string verdict = "ALLOW") =>
        $"<4>1 - fw-1 kernel - - - [UFW {verdict}] IN=eth0 OUT=eth1 SRC=10.0.1.11 DST=10.0.0.5 PROTO={protocol} SPT=40000 DPT={port} SYN";

    private static string Login(string host, string outcome, string user, string from) =>
        $"<38>1 - {host} sshd 7 - - {outcome} password for {user} from {from} port 40000 ssh2";

    private void Deliver(DateTimeOffset time, params string[] lines)
    {
        var received = time.ToUnixTimeSeconds() * 1_000_000_000;
        var batch = Samples.Batch(received, lines.Select(Encoding.UTF8.GetBytes), parsers: ParserSet.Standard.Translator);
        _archive.Add(batch);
        _archive.Open.Commit(_archive.Open.Next + 1);
        Team.Replicas.Deliver(++_last, batch);
    }
}
