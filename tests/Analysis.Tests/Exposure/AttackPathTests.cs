using Massif.Analysis.Exposure;
using static Massif.Analysis.Tests.Exposure.TestNetwork;

namespace Massif.Analysis.Tests.Exposure;

public sealed class AttackPathTests
{
    private readonly TestNetwork _net = new();

    [Fact]
    public void A_step_that_two_paths_share_counts_once()
    {
        _net.Scan(1, "internet", Flaw("web", 0.8)).Scan(2, "scanner", Flaw("a", 0.5), Flaw("b", 0.5)).Flow(1, 2);
        Assert.Equal(0.60, _net.Target(2).Score!.Value, tolerance: 0.005); // Independent paths would give 0.64.
        Assert.Equal("a on tcp/80 (EPSS 0.5); connection logged once", _net.Target(2).Steps[1].Evidence);
        Assert.Equal(_net.Target(2).Score, _net.Scan(0, "internet", Flaw("other", 0.3)).Target(2, "vulnerability h0").Score);
    }

    [Fact]
    public void A_shared_directory_makes_the_file_servers_fix_worthless()
    {
        _net.Scan(1, "internet", Flaw("httpd", 0.9)).Scan(2, "scanner", Flaw("mountd", 0.9, AsRoot)).Scan(3, "scanner").Worth(3, 1, 2, 3);
        _net.Zones.Add(new("lan", [new(Ip(1), 128), new(Ip(2), 128), new(Ip(3), 128)]));
        _net.Trusts.AddRange([new("A1", "A2", false, true, "writable export"), new("A2", "A3", true, true, "mounted export")]);
        Assert.Equal(
            ["internet -> h1 as user, 0.90", "h1 -> h2 as root, 1.00", "h2 -> h3 as root, 1.00"],
            _net.Target(3).Steps.Select(ExposureText.Move));
        Assert.Equal(_net.Target(3).Score, _net.Target(3, "fix mountd").Score);
        Assert.Equal(0, _net.Target(3, "fix mountd@h2", "untrust A1,A2").Score);
        Assert.Equal("no known path; needs 1 unknown vulnerability", ExposureText.Verdict(_net.Target(3, "fix httpd")));
        Assert.Equal("reachable", _net.Target(3, "fix h1", "vulnerability h1,tcp/80").Status);
        Assert.Equal("Fix httpd", Assert.Single(_net.Analyze().Fixes()).Fix);
        var fromWeb = new ExposureAnalysis(_net.Model, new() { From = "10.0.1.1" });
        Assert.Equal("h2", Assert.Single(fromWeb.Next(fromWeb.Origin!)).To.Name);
    }

    [Fact]
    public void Redundant_flaws_are_fixed_together_although_other_single_fixes_gain_more()
    {
        _net.Scan(1, "internet", [.. Enumerable.Range(0, 9).Select(i => Flaw($"entry{i}"))]).Flow(1, 2, 3).Flow(2, 4).Flow(3, 4);
        _net.Scan(2, "scanner", Flaw("a"), Flaw("b")).Scan(3, "scanner", Flaw("c"), Flaw("d"));
        _net.Scan(4, "scanner", [.. Enumerable.Range(0, 9).Select(i => Flaw($"db{i}"))]).Worth(5, 4);
        for (var host = 10; host < 50; host++) _net.Scan(host, "internet", Flaw($"minor{host}", host / 100.0)).Worth(1, host);
        Assert.Equal(["Fix a", "Fix b", "Fix c", "Fix d", "Fix minor49"], _net.Analyze().Fixes().Select(fix => fix.Fix).Order());
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public void Fixes_equal_the_best_of_all_combinations()
    {
        for (var seed = 0; seed < 10; seed++)
        {
            var (random, net) = (new Random(seed), new TestNetwork());
            for (var host = 0; host < 5; host++)
            {
                net.Scan(host, host < 2 ? "internet" : "scanner", Flaw($"{host}", random.Next(1, 3) / 2.0), Flaw($"{host + 5}"));
                net.Flow(host, random.Next(5), random.Next(5)).Worth(random.Next(1, 6), host);
            }

            var least = Enumerable.Range(0, 1024).Where(set => int.PopCount(set) == 3)
                .Min(set => net.Analyze(Enumerable.Range(0, 10).Where(i => (set & (1 << i)) != 0).Select(i => $"fix {i}")).Paths().Risk);
            Assert.Equal(least, net.Analyze().Fixes(3) is [.., var last] ? last.RiskAfter : net.Analyze().Paths().Risk);
        }
    }

    [Fact]
    public void Missing_data_is_unknown_and_never_safe()
    {
        _net.Scan(1, "internet").Scan(2, "scanner", Flaw("db", 0.5)).Flow(1, 2).Worth(3, 1, 2, 3);
        Assert.Equal("no_known_path", _net.Target(2).Status);
        _net.Scans[0] = _net.Scans[0] with { IsAssessed = false };
        _net.Assets.Add(new("Empty", 1));
        Assert.Equal(Enumerable.Repeat("unknown", 4), _net.Analyze().Paths().Targets.Select(target => target.Status));
        Assert.Equal((0.5, 1), (_net.Target(2).WorstScore, _net.Target(3).WorstScore));
        Assert.Equal("unknown", new TestNetwork().Scan(1, "scanner").Target(1).Status);
    }

    [Fact]
    public void One_scan_with_bare_scores_from_any_origin_gives_paths()
    {
        _net.Scan(1, "somewhere", [new(new("bare\"", "", "", 7.5), "tcp", 22)]).Scan(2, "somewhere", Flaw("rare", 0.00001));
        Assert.Equal((0.75, "reachable"), (_net.Target(1).Score, _net.Target(2).Status));
        Assert.Contains("\"somewhere\" -> \"h1\" [label=\"bare\\\"\"", string.Concat(ExposureText.Dot([_net.Target(1)])));
    }

    [Theory]
    [InlineData(AttackerProfile.Outsider, 0.95, 0.5, 0)]
    [InlineData(AttackerProfile.Insider, 0.95, 1, 1)]
    [InlineData(AttackerProfile.Kev, 0.95, 0, 0)]
    public void Profiles_differ_in_start_accounts_and_exploits(AttackerProfile profile, double listed, double account, double inside)
    {
        _net.Scan(1, "internet", [new(new("kev", "", AsUser, 9.8, true, 0.1), "tcp", 80)]);
        _net.Scan(2, "internet", Flaw("account", 1, AsUser.Replace("PR:N", "PR:L"))).Scan(3, "scanner", Flaw("inside"));
        var targets = new ExposureAnalysis(_net.Model, new(profile)).Paths().Targets.OrderBy(target => target.Host.Name);
        Assert.Equal([listed, account, inside], targets.Select(target => Math.Round(target.Score!.Value, 2)));
    }

    [Fact]
    public void Hosts_merge_by_address_and_by_unambiguous_names()
    {
        var scan = _net.Scan(1, "internet").Scans[0];
        _net.Scans.AddRange(
        [
            scan with { Names = ["db.a.example", "localhost"] }, scan with { Address = null, Names = ["db"] },
            scan with { Address = Ip(2), Names = ["www.a.example", "localhost"] }, scan with { Address = Ip(3), Names = ["www.b.example"] },
            scan with { Address = Ip(4), Names = ["h1.b.example"] },
        ]);
        Assert.Equal([3, 1, 1, 1], _net.Model.Hosts.Select(host => host.Scans.Count));
        Assert.Null(_net.Model.Find("www"));
    }

    [Theory]
    [InlineData(AsUser, 9.8)]
    [InlineData("CVSS:3.0/AV:N/AC:L/PR:N/UI:R/S:C/C:L/I:L/A:N/E:P", 6.1)]
    [InlineData("CVSS2#AV:N/AC:L/Au:N/C:P/I:P/A:P", 7.5)]
    [InlineData("AV:N/AC:L", null)]
    [InlineData(AsUser + "/AV:L", null)]
    public void Vectors_give_their_base_score(string vector, double? score) => Assert.Equal(score, CvssVector.Parse(vector)?.Score);

    [Theory]
    [InlineData("fix typo", "No finding matches")]
    [InlineData("cut internet,typo", "is named 'typo'")]
    [InlineData("cut internet", "takes FROM,TO")]
    [InlineData("open internet,h1,tcp/70000", "not a port")]
    [InlineData("untrust h1,h1", "no trust")]
    public void A_change_that_matches_nothing_is_an_error(string change, string error) =>
        Assert.Contains(error, Assert.Throws<ScenarioException>(() => _net.Scan(1, "internet").Analyze(change)).Message);
}
