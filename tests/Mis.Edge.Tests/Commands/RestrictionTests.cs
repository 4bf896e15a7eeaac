using System.Net;
using Massif.Contracts;
using Massif.Mis.Edge.Enforcement;
using Massif.Mis.Edge.Enforcement.Enforcers;
using Massif.Mis.Edge.Settings;
using Massif.Reb.Protocol;

namespace Massif.Mis.Edge.Tests.Commands;

/// <summary>Restrict and suspend commands at an edge (K7, K16).</summary>
public sealed class RestrictionTests : IEnforcement
{
    private const string Sql = "10.0.1.5 to 10.0.2.7 tcp/5432";

    private static readonly CommandOptions Limits = new()
    {
        Never = [Range("10.0.9.0/24")],
        NeverFlows = [Flow.Parse("any to 10.0.2.7 tcp/22", out _)!],
        NeverAccounts = ["backup"],
        PrefixMinIPv4 = 28,
        Most = 2,
        Enforcers = [new NftablesOptions(), new ProgramOptions("ldap", "", "") { Suspend = ["lock"] }],
    };

    private RestrictionList _list = RestrictionList.None;

    [Fact]
    public void Local_limits_reject_flows_and_accounts()
    {
        using var edge = new OrderedEdge(limits: Limits);
        edge.ConnectRelays();
        edge.Pass(CommandFollower.AskMs);
        edge.AnswerWithTime(0, 0, 0);
        (CommandKind, string, string)[] cases =
        [
            (CommandKind.Restrict, "10.0.1.5 to 10.0.9.1 any", "'never'"), (CommandKind.Restrict, "10.0.9.1 to any any", "'never'"),
            (CommandKind.Restrict, "10.0.1.5 to 10.0.2.7 tcp/22", "'never_flows'"), (CommandKind.Restrict, "nonsense", "not a flow"),
            (CommandKind.Restrict, "10.0.1.0/24 to any any", "larger"), (CommandKind.Restrict, "any to 127.0.0.1 any", "loopback"),
            (CommandKind.Suspend, "Root@corp", "'suspend_root'"), (CommandKind.Suspend, "backup", "'never_accounts'"),
            (CommandKind.Suspend, "--all", "not valid"), (CommandKind.Suspend, "a;b", "not valid"), (CommandKind.Suspend, "0", "not valid"),
        ];
        foreach (var (kind, subject, reason) in cases) Assert.Matches($"^refused: .*{reason}", Order(edge, kind, subject));
        Assert.Matches("^refused: .*'longest'", Order(edge, CommandKind.Restrict, Sql, seconds: 40 * 86_400));
    }

    [Fact]
    public void Its_own_address_is_a_valid_end_and_each_kind_counts_and_names_its_enforcer()
    {
        using var edge = new OrderedEdge(limits: Limits);
        edge.Move("10.0.2.7");
        Assert.Equal("active: applied by nftables", Order(edge, CommandKind.Restrict, Sql));
        Assert.Equal("active: applied by ldap", Order(edge, CommandKind.Suspend, "alice"));
        Assert.Matches("^refused: .*at most 2", Order(edge, CommandKind.Suspend, "bob"));
    }

    [Fact]
    public void An_edge_without_a_capable_enforcer_says_so()
    {
        using var edge = new OrderedEdge(limits: new() { Enforcers = [new ProgramOptions("router", "", "") { Block = ["add"] }] });
        Assert.Matches("^failed: no enforcer", Order(edge, CommandKind.Restrict, Sql));
        Assert.Matches("^failed: no enforcer", Order(edge, CommandKind.Suspend, "alice"));
    }

    [Fact]
    public void Enforcers_receive_all_exemptions()
    {
        using var edge = new OrderedEdge(limits: Limits, enforcement: this);
        edge.Order(CommandKind.Restrict, "#1", "10.0.1.5 to any any");
        edge.Order(CommandKind.Allow, "10.0.3.3");
        var core = Flow.ToService(Range("10.0.0.1"), PortRange.Tcp, 7400);
        edge.Host.Modules.Commands.Post(new EdgeSurroundings(new Dictionary<AddressRange, string>(), false) { Needed = [core] });
        edge.Pass(0);
        Assert.Equal([core, Limits.NeverFlows[0]], _list.ExemptFlows);
        Assert.Equal([.. CommandLimits.SpecialRanges, Limits.Never[0], Range("10.0.3.3")], _list.ExemptAddresses);
    }

    [Fact]
    public void They_survive_a_restart_obey_the_stop_file_and_expire()
    {
        using var edge = new OrderedEdge(limits: Limits, enforcement: this);
        string[] ids = [edge.Order(CommandKind.Restrict, "#1", Sql, 60), edge.Order(CommandKind.Suspend, "#2", "alice", 60)];
        edge.Stop(true);
        Assert.Empty(_list.Commands);
        edge.Restart();
        edge.Pass(0);
        Assert.Equal(ids, _list.Commands);
        edge.Pass(61_000);
        Assert.Empty(_list.Commands);
    }

    [Fact]
    public void Nodes_listeners_and_unresolved_peers_are_needed()
    {
        using var test = new TestDomain();
        var (domain, listener) = (test.Describe(), IPEndPoint.Parse("10.0.2.7:514"));
        var reader = new SurroundingsReader { Listeners = [new("udp", true, listener)], Endpoints = () => [new("peer.invalid", 7600)] };
        var needed = reader.Read(domain, false).Needed;
        Assert.Contains(Flow.Parse("any to 10.0.2.7 udp/514", out _), needed);
        Assert.Contains(Flow.Parse("any to any tcp/7600", out _), needed);
        Assert.All(domain.Members.SelectMany(node => node.Addresses), one => Assert.Contains(needed, flow => flow.Ports.First == one.Port));
    }

    void IEnforcement.Enforce(long number, IReadOnlyList<Block> blocks, RestrictionList restrictions) => _list = restrictions;

    private static AddressRange Range(string text) => AddressRange.Parse(text, out _)!.Value;

    private static string Order(OrderedEdge edge, CommandKind kind, string subject, int seconds = 60)
    {
        var (state, detail) = Assert.Single(edge.ReportsOn(edge.Order(kind, $"#{subject}", $"{subject}\nreason", seconds)));
        return $"{state}: {detail}";
    }
}
