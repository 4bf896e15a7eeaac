using System.Globalization;
using Massif.Analysis.Policies;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Query;

namespace Massif.Analysis.Tests.Policies;

public sealed class PolicyReaderTests
{
    private const string Example = """
        organisation: shop
        roles: {web: {assets: [Web]}, admins: {addresses: [10.0.9.0/24]}}
        activities: {sql: [tcp/5432], ssh: [tcp/22]}
        views: {databases: {assets: [Payroll]}}
        contexts:
          web-taken: {alarm: login-after-guessing, about: web, for: 2h, approval: true}
        rules:
          - {prohibit: web, activity: sql, view: databases, context: web-taken, priority: 2}
          - {permit: admins, activity: ssh, view: databases, context: always, priority: 3}

        """;

    private const string Trigger = "alarm: login-after-guessing, about: web, for: 2h, approval: true";

    private static readonly Assets Shop = AssetReader.Parse("assets", """
        assets:
          - {name: Web, worth: 3, hosts: [web-1], addresses: [10.0.1.11, 10.0.1.12]}
          - {name: Payroll, worth: 5, addresses: [10.0.0.5]}
          - {name: Laptop, worth: 1, hosts: [laptop]}
        zones: [{name: site, addresses: [10.0.0.0/22]}, {name: dmz, addresses: [10.0.1.0/24, 198.51.100.0/24]}]
        """, new())!;

    [Fact]
    public void A_subject_narrows_the_role_or_view_that_the_context_is_about()
    {
        var policy = Parse(Example);
        Assert.False(policy.IsEnforced);
        Assert.Equal(["10.0.1.11 to 10.0.0.5 tcp/5432", "10.0.1.12 to 10.0.0.5 tcp/5432"], Flows(policy, null));
        Assert.Equal(["10.0.1.12 to 10.0.0.5 tcp/5432"], Flows(policy, "10.0.1.12"));
        var web = policy.Contexts[0].About!;
        Assert.Equal("Web", web.FindSubject([new("source.ip", "10.0.1.11"), new("host.name", "WEB-1")]));
        Assert.All(["Payroll", "10.0.1.13", "10.0.1.0/24", "laptop", ""], text => Assert.Null(web.FindSubject(text)));
        var ofView = Edit(Edit(Example, "about: web", "about: databases"), "assets: [Payroll]", "addresses: [10.0.0.0/24]");
        Assert.Equal(Flows(policy, null), Flows(Parse(ofView), "Payroll"));
    }

    [Fact]
    public void A_zone_excludes_the_zones_inside_it()
    {
        static PolicyGroup Zone(string name) => Parse(Edit(Example, "assets: [Web]", $"zones: [{name}]")).Rules[0].Role;
        Assert.Equal(["10.0.0.0/24", "10.0.2.0/23"], Zone("site").Addresses.Select(range => range.ToString()));
        string[] addresses = ["203.0.113.9", "2001:db8::1", "198.51.100.1", "192.168.1.1", "224.0.0.1", "fd00::1"];
        Assert.Equal(addresses[..2], addresses.Select(Zone("internet").FindSubject).OfType<string>());
    }

    [Fact]
    public void Isolating_a_host_with_an_exception_gives_only_flows_that_can_be_restricted()
    {
        var policy = Parse(Edit(Edit(Example, "sql, view: databases", "any, view: any"), "permit: admins", "permit: web"));
        var flows = policy.EffectOf(new("web-taken", "10.0.1.11")).Flows;
        string[] targets = ["10.0.0.4 tcp/22", "203.0.113.9 tcp/22", "10.0.0.5 tcp/23", "10.0.0.5 other", "10.0.0.5 tcp/22"];
        Assert.Equal(targets[..^1], targets.Where(to => flows.Any(flow => flow.Contains(Flow.Parse($"10.0.1.11 to {to}", out _)!))));
        Assert.DoesNotContain(flows, Restrictions.IsVoid);
    }

    [Theory]
    [InlineData("[Web]", "[Wbe]", "there is no asset Wbe")]
    [InlineData("[Web]", "[Laptop]", "the asset Laptop has no addresses")]
    [InlineData("[Web]", "[]", "has no members")]
    [InlineData("assets: [Web]", "accounts: [alice]", "must be login")]
    [InlineData("assets: [Web]", "accounts: [-rf]", "an account name")]
    [InlineData("assets: [Web]", "addresses: [127.0.0.1]", "could cut off the cores")]
    [InlineData("assets: [Web]", "addresses: ['fd00::1']", "has no effect")]
    [InlineData("10.0.9.0/24", "10.0.9.1/24", "host bits")]
    [InlineData("tcp/5432", "5432", "tcp/5432")]
    [InlineData("context: web-taken", "context: web-takn", "there is no context web-takn")]
    [InlineData("context: web-taken, ", "", "context: is missing")]
    [InlineData("admins: {", "any: {", "built in")]
    [InlineData("approval:", "aproval:", "unknown key")]
    [InlineData("web, activity: sql, view: databases", "any, activity: any, view: any", "could cut off the cores")]
    [InlineData("admins, activity: ssh, view: databases, context: always, priority: 3",
        "any, activity: any, view: any, context: always, priority: 2", "apply to 10.0.1.12 to 10.0.0.5 tcp/5432 during web-taken")]
    [InlineData(Trigger, "alarm: exposure-next, approval: false", "always requires approval")]
    [InlineData(Trigger, "hours: [mon-fri]", "offset: is missing")]
    [InlineData(Trigger, "hours: [mon-fri], offset: Europe/Berlin", "an offset from UTC")]
    [InlineData(Trigger, "hours: [mon-fry], offset: '+01:00'", "mon-fri 18:00-08:00")]
    public void An_error_names_its_cause(string find, string replace, string error) => AssertError(error, Edit(Example, find, replace));

    [Fact]
    public void Accounts_are_subtracted_and_can_conflict()
    {
        const string text = """
            organization: shop
            roles: {staff: {accounts: [alice, bob]}, spare: {accounts: [Bob]}}
            rules: [{prohibit: staff, activity: login, context: always}, {permit: spare, activity: login, context: always, priority: 1}]
            """;
        Assert.Equal(["alice"], Parse(text).EffectOf(new("always")).Accounts);
        AssertError("the account bob", Edit(text, "priority: 1", "priority: 0"));
    }

    [Theory]
    [InlineData("mon-fri 18:00-08:00", "+01:00", "2024-01-01T16:59:30Z", false, "2024-01-01T17:00Z")] // A Monday.
    [InlineData("mon-fri 18:00-08:00", "+01:00", "2024-01-06T06:00Z", true, "2024-01-06T07:00Z")]
    [InlineData("mon-fri 18:00-08:00", "+01:00", "2024-01-06T07:00Z", false, "2024-01-08T17:00Z")]
    [InlineData("sat-mon", "-05:30", "2024-01-07T12:00Z", true, "2024-01-09T05:30Z")]
    [InlineData("sun", "+00:00", "2024-01-07T00:00Z", true, "2024-01-08T00:00Z")]
    [InlineData("mon", "+00:00", "2024-01-07T00:00Z", false, "2024-01-08T00:00Z")]
    [InlineData("00:00-24:00", "+14:00", "2024-01-07T00:00Z", true, null)]
    public void Hours_follow_their_offset_across_midnight_and_the_week(string hours, string offset, string now, bool isActive, string? next)
    {
        static DateTimeOffset Time(string text) => DateTimeOffset.Parse(text, CultureInfo.InvariantCulture);
        var parsed = Parse(Edit(Example, Trigger, $"hours: ['{hours}'], offset: '{offset}'")).Contexts[0].Hours!;
        Assert.Equal(isActive, parsed.Contains(Time(now)));
        Assert.Equal(next is null ? null : Time(next), parsed.NextChange(Time(now)));
    }

    [Fact]
    public void Size_and_work_are_bounded()
    {
        static string Many(int net) => string.Join(',', Enumerable.Range(0, 1_000).Select(i => $"10.{net}.{i / 100}.{i % 100 * 2}"));
        var wide = Edit(Edit(Example, "assets: [Payroll]", $"addresses: [{Many(1)}]"), "10.0.9.0/24", Many(2));
        AssertError("more than 256 commands", wide);
        AssertError("too complex", wide + string.Concat(Enumerable.Repeat(
            "  - {prohibit: web, activity: sql, view: databases, context: always}\n"
            + "  - {permit: admins, activity: sql, view: databases, context: always}\n", 240)));
        AssertError("128 KiB", Example + new string('#', PolicyReader.MaxBytes));
    }

    [Fact]
    public void An_automatic_threat_needs_a_positive_return_and_exposure_needs_approval()
    {
        static List<PolicyContext> Started(string alarm, int cost, string automatic) => [.. new PolicyTriggers(Parse(
            Edit(Example, Trigger, "") + $"threats: [{{alarm: {alarm}, ale: 1000, aiv: 100, automatic: {automatic}, countermeasures: ["
            + "{name: a, effectiveness: 0, coverage: 1, cost: 900}, "
            + $"{{name: b, effectiveness: 0.5, coverage: 1, cost: {cost}, context: web-taken}}]}}]")).Of(alarm)];
        Assert.False(Assert.Single(Started("one", 499, "true")).NeedsApproval);
        Assert.Empty(Started("one", 500, "true"));
        Assert.Empty(Started("one", 499, "false"));
        Assert.True(Assert.Single(Started("exposure-path", 499, "true")).NeedsApproval);
        Assert.True(Parse(Edit(Example, Trigger, "alarm: exposure-next")).Contexts[0].NeedsApproval);
    }

    private static string Edit(string text, string find, string replace) => text.Replace(find, replace, StringComparison.Ordinal);

    private static IEnumerable<string> Flows(ResponsePolicy policy, string? subject) =>
        policy.EffectOf(new("web-taken", subject)).Flows.Select(flow => flow.ToString());

    private static ResponsePolicy Parse(string text)
    {
        var errors = new ConfigErrors();
        var policy = PolicyReader.Parse("policy", text, Shop, errors);
        Assert.Equal("", string.Join('\n', errors.Items));
        return policy!;
    }

    private static void AssertError(string expected, string text)
    {
        var errors = new ConfigErrors();
        Assert.Null(PolicyReader.Parse("policy", text, Shop, errors));
        Assert.Contains(expected, string.Join('\n', errors.Items), StringComparison.Ordinal);
    }
}
