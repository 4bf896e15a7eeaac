using Massif.Analysis.Nftables;
using Massif.Analysis.Policies;
using Massif.Contracts;
using Massif.Query;

namespace Massif.Analysis.Tests.Nftables;

public sealed class NftImportTests
{
    private const string Accept = "{'accept':null}", Drop = "{'drop':null}", Limit = "{'limit':{'rate':5}}";

    private static readonly string[] Verdicts = ["accept", "drop", "drop", "return", "jump", "goto"];

    private AddressRange[] _host = [Range("10.9.9.9")];

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_policy_prohibits_what_a_random_ruleset_drops_and_never_more(bool hasUnknown)
    {
        for (var seed = 0; seed < 150; seed++)
        {
            var random = new Random(seed);
            var drops = new[] { random.Next(2) == 0, random.Next(4) == 0 }; // The policies of the two base chains.
            var chains = Enumerable.Range(0, 4).Select(chain => Enumerable.Range(0, 3).Select(_ => new TestRule(
                random.Next(4), random.Next(3) == 0, random.Next(1, 5), hasUnknown && random.Next(4) == 0,
                Verdicts[random.Next(chain == 3 ? 4 : 6)], chain < 2 ? random.Next(2, 4) : 3)).ToList()).ToList();
            var import = Import([.. chains.Select((rules, i) =>
                Chain($"c{i}", i < 2 ? "input" : "", i < 2 && drops[i], [.. rules.Select(rule => rule.Json)]))]);
            var flows = FlowsOf(import);
            for (var packet = 0; packet < 24; packet++)
            {
                var (source, port) = (packet % 4, 1 + (packet / 4));
                var isProhibited = flows.Any(flow => flow.From.Contains(Range($"{source * 64}.1.0.1")) && flow.Ports.Contains("tcp", port));
                var isDropped = Enumerable.Range(0, 8).All(_ => (Run(0) ?? drops[0]) || (Run(1) ?? drops[1]));
                Assert.True(isProhibited == isDropped || (hasUnknown && isDropped), $"seed {seed}, packet {packet}\n{import.Policy}");

                bool? Run(int chain)
                {
                    foreach (var rule in chains[chain])
                    {
                        if (source == rule.Source == rule.IsNegated || port < rule.Port || port > rule.Port + 1) continue;
                        if (rule.IsUnknown && random.Next(2) == 0) continue;
                        if (rule.Verdict is "accept" or "drop") return rule.Verdict == "drop";
                        var result = rule.Verdict == "return" ? null : Run(rule.Target);
                        if (result is not null || rule.Verdict != "jump") return result;
                    }

                    return null;
                }
            }
        }
    }

    [Theory]
    [InlineData("forward", Limit + "," + Drop, "skipped: cannot express the statement limit")]
    [InlineData("forward", "{'xt':{'type':'match','name':'conntrack'}}," + Accept, "permission widened: cannot express the iptables match")]
    [InlineData("forward", "{'queue':{'num':1}}," + Drop, "permission widened")]
    [InlineData("forward", "{'match':{'op':'!=','left':{'meta':{'key':'iifname'}},'right':'eth0'}}," + Drop, "--interface eth0=")]
    [InlineData("forward", "{'match':{'op':'==','left':{'meta':{'key':'l4proto'}},'right':'icmp'}}," + Drop, "protocol icmp")]
    [InlineData("forward", "{'match':{'op':'in','left':{'ct':{'key':'state'}},'right':'invalid'}}," + Drop, "not needed")]
    [InlineData("forward", Drop, "at most a /24")]
    [InlineData("input", Drop, "--host")]
    [InlineData("", Drop, "no imported rule leads to its chain")]
    public void A_rule_that_is_not_translated_is_listed_and_prohibits_nothing(string hook, string rule, string reason)
    {
        _host = [];
        var import = Import(Chain("c", hook, false, rule));
        Assert.Empty(FlowsOf(import));
        Assert.Contains(reason, import.Notes[^1], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("interval", "10.0.0.1 10.0.0.2/31")]
    [InlineData("timeout", "")]
    public void Only_permanent_sets_are_imported(string flag, string sources)
    {
        var set = $"{{'set':{{'family':'ip','table':'t','name':'s','flags':['{flag}'],'elem':[{{'range':['10.0.0.1','10.0.0.3']}}]}}}}";
        var import = Import(set, Chain("c", "input", false, $"{Match("ip", "saddr", "'@s'")},{Drop}"));
        Assert.Equal(sources, string.Join(' ', FlowsOf(import).Select(flow => flow.From)));
    }

    [Theory]
    [InlineData(Accept)]
    [InlineData(Drop)]
    public void What_exceeds_the_limits_of_a_policy_is_listed(string verdict)
    {
        var rules = Enumerable.Range(1, 600).Select(port => $"{Match("tcp", "dport", $"{port}")},{verdict}");
        var import = Import(Chain("c", "input", true, [.. rules]));
        Assert.Equal(verdict == Drop ? PolicyEffect.MaxCommands : 0, FlowsOf(import).Count);
        Assert.Equal(
            601, import.Permissions + import.Prohibitions + import.Notes.Count(note => note.Contains("skipped", StringComparison.Ordinal)));
    }

    [Theory]
    [InlineData("table inet filter {\n}", "plain text.*nft -j list ruleset")]
    [InlineData("{\"nftables\": [", "truncated")]
    [InlineData("{}", "no \"nftables\"")]
    [InlineData("", "empty")]
    public void Other_input_is_rejected(string text, string cause) =>
        Assert.Matches(cause, Assert.Throws<FormatException>(() => Read(text)).Message);

    [Theory]
    [InlineData("icmp", "10.9.9.9")]
    [InlineData("icmpv6", "fd00::9")]
    [InlineData("icmpx", "10.9.9.9 fd00::9")]
    public void A_reject_applies_to_the_family_of_its_type(string type, string targets)
    {
        _host = [Range("10.9.9.9"), Range("fd00::9")];
        var chain = Chain("c", "input", false, $"{Match("tcp", "dport", "25")},{{'reject':{{'type':'{type}'}}}}");
        var flows = FlowsOf(Import(chain.Replace("'ip'", "'inet'", StringComparison.Ordinal)));
        Assert.Equal(targets, string.Join(' ', flows.Select(flow => flow.To).Distinct()));
    }

    [Theory]
    [InlineData("{'masquerade':null}", "")]
    [InlineData("{'redirect':{'port':8080}}", "8080")]
    [InlineData("{'dnat':{'addr':'10.9.9.9'}}", "80")]
    [InlineData("{'dnat':{'addr':'10.0.0.5','port':22}}", "")]
    [InlineData("{'xt':{'type':'target','name':'DNAT'}}", "22 80 8080")]
    public void Accepting_translated_connections_permits_only_what_is_translated(string translation, string open)
    {
        var nat = Chain("n", "prerouting','type':'nat", false, $"{Match("tcp", "dport", "80")},{translation}");
        var import = Import(
            nat, Chain("c", "input", true, "{'match':{'op':'in','left':{'ct':{'key':'status'}},'right':'dnat'}}," + Accept));
        int[] ports = [22, 80, 8080];
        Assert.Equal(open, string.Join(' ', ports.Where(port => !FlowsOf(import).Any(flow => flow.Ports.Contains("tcp", port)))));
        Assert.Equal(open == "" ? 0 : 1, import.Widened);
    }

    [Theory]
    [InlineData("public", 1)]
    [InlineData("trusted", 0)]
    public void An_interface_in_the_default_zone_needs_no_networks(string zone, int prohibitions)
    {
        var bound = "{'match':{'op':'==','left':{'meta':{'key':'iifname'}},'right':'eth0'}},{'goto':{'target':'" + zone + "'}}";
        var import = Import(
            Chain("c", "input", false, bound, "{'goto':{'target':'public'}}"), Chain("trusted", "", false, Accept),
            Chain("public", "", false, $"{Match("ip", "saddr", "'203.0.113.66'")},{Drop}"));
        Assert.Equal(prohibitions, import.Prohibitions);
    }

    [Fact]
    public void A_loop_is_rejected() =>
        Assert.Matches("loop", Assert.Throws<FormatException>(() => Import(Chain("c", "input", true, "{'jump':{'target':'c'}}"))).Message);

    private static AddressRange Range(string text) => AddressRange.Parse(text, out _)!.Value;

    private static IReadOnlyList<Flow> FlowsOf(NftImport import) =>
        PolicyReader.Parse("policy", import.Policy, Assets.None, new())!.EffectOf(new(ResponsePolicy.Always)).Flows;

    private NftImport Read(string text) => NftImport.Read(text, _host, Array.Empty<AddressRange>().ToLookup(_ => ""));

    private NftImport Import(params string[] items) => Read($"{{'nftables':[{string.Join(',', items)}]}}".Replace('\'', '"'));

    private static string Chain(string name, string hook, bool drops, params string[] rules) =>
        $"{{'chain':{{'family':'ip','table':'t','name':'{name}','hook':'{hook}','policy':'{(drops ? "drop" : "accept")}'}}}}"
        + string.Concat(rules.Select(rule => $",{{'rule':{{'family':'ip','table':'t','chain':'{name}','expr':[{rule}]}}}}"));

    private static string Match(string header, string field, string right, string comparison = "==") =>
        $"{{'match':{{'op':'{comparison}','left':{{'payload':{{'protocol':'{header}','field':'{field}'}}}},'right':{right}}}}}";

    private sealed record TestRule(int Source, bool IsNegated, int Port, bool IsUnknown, string Verdict, int Target)
    {
        public string Json => string.Join(
            ',',
            Match("ip", "saddr", $"{{'prefix':{{'addr':'{Source * 64}.0.0.0','len':2}}}}", IsNegated ? "!=" : "=="),
            Match("tcp", "dport", $"{{'range':[{Port},{Port + 1}]}}"),
            IsUnknown ? Limit : "{'counter':null}",
            $"{{'{Verdict}':{{'target':'c{Target}'}}}}");
    }
}
