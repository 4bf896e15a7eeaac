using System.Text.Json;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;
using Massif.Provisioning;

namespace Massif.Cli.Tests;

/// <summary><c>massif check</c> with replicas that report whatever a test wants.</summary>
public sealed class CheckCommandTests : IAsyncLifetime
{
    private CheckedReplicas It { get; set; } = null!;

    public async Task InitializeAsync() => It = await CheckedReplicas.StartAsync();

    public async Task DisposeAsync() => await It.DisposeAsync();

    [Fact]
    public async Task A_healthy_domain_is_as_promised()
    {
        var (code, output, error) = await It.CheckAsync();
        Assert.Equal((0, ""), (code, error));
        Assert.EndsWith("\nAll checks passed.\n", output, StringComparison.Ordinal);
        Assert.Matches(@"(?m)^events +ok +through edge1 in \d+ ms$", output);
        Assert.True(It.WasFollowed);
        Assert.Matches(@"(?m)^order +ok +all 4 cores that responded have ordered new events$", output);
    }

    public static TheoryData<string, string, Func<ReplicaReport, ReplicaReport>> Faults => new()
    {
        { "versions", "massif 0.1.0 at core1 core2 core4, massif 0.2.0 at core3", status => status with { Version = "0.2.0" } },
        { "versions", "epoch 1 at core1 core2 core4, epoch 2 at core3", status => status with { Epoch = 2 } },
        { "rules", "rules d1 at core1 core2 core4, rules d2 at core3", status => status with { RulesDigest = "d2" } },
        { "votes", "core3 has lost its votes", status => status with { VoteLog = "lost" } },
        { "clocks", "the clock of core3 is 365.0 days ahead of", status => status with { Time = status.Time.AddDays(365) } },
        { "clocks", "the clock of core3 is 365.0 days behind", status => status with { Time = status.Time.AddDays(-365) } },
        { "disks", "core3 cannot store new data: no room", status => status with { DiskTrouble = "no room" } },
        { "links", "no link: core1 to core3", status => status with { Peers = [new("core1", "core", false)] } },
        { "order", "core3: it stands still", status => status with { OrderTrouble = "it stands still" } },
        { "order", "core3 did not order a new event", status => status with { EventsDelivered = 7 } },
    };

    [Theory]
    [MemberData(nameof(Faults))]
    public async Task A_fault_of_one_replica_is_a_problem_with_its_name(
        string check, string detail, Func<ReplicaReport, ReplicaReport> change)
    {
        var healthy = It.Replicas[2].Lie;
        It.Replicas[2].Lie = status => change(healthy(status));
        // Only an event that is never ordered makes the command wait until its time limit.
        string[] limit = detail.EndsWith("a new event", StringComparison.Ordinal) ? ["--timeout", "5"] : [];
        var (code, output, _) = await It.CheckAsync(["--json", .. limit]);
        Assert.Equal(1, code);
        var problems = Lines(output, "problem").Where(line => line.Check == check).ToArray();
        Assert.Contains(problems, problem => problem.Detail.Contains(detail, StringComparison.Ordinal));
        Assert.All(problems, problem => Assert.NotEqual("", problem.Next));
    }

    [Fact]
    public async Task A_diverged_state_is_a_problem_and_an_available_upgrade_is_a_warning()
    {
        foreach (var replica in It.Replicas)
        {
            var state = replica == It.Replicas[2] ? "diverged" : "common";
            replica.Features = new(FeatureLevels.Newest, FeatureLevels.Floor, 1, [], [new(4_096, "chain", state)]);
        }

        var (code, output, _) = await It.CheckAsync("--json");
        Assert.Equal(1, code);
        Assert.StartsWith("core3 differs", Assert.Single(Lines(output, "problem")).Detail, StringComparison.Ordinal);
        Assert.EndsWith("massif domain upgrade", Assert.Single(Lines(output, "warning")).Next, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_disk_that_is_nearly_full_is_a_warning_and_no_problem()
    {
        var healthy = It.Replicas[0].Lie;
        It.Replicas[0].Lie = status => healthy(status) with { DiskFreeBytes = 1L << 36 };
        var (code, output, _) = await It.CheckAsync();
        Assert.Equal(0, code);
        Assert.Matches("(?m)^disks +warning +core1 has 6 ?% of its disk free", output);
        Assert.EndsWith("\n0 problems, 1 warning.\n", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Retention_is_shown_for_each_core_and_is_never_a_problem()
    {
        var (first, second) = (It.Replicas[0].Lie, It.Replicas[1].Lie);
        It.Replicas[0].Lie = status => first(status) with { Retention = new() { DiskShortfallBytes = 3L << 30 } };
        It.Replicas[1].Lie = status => second(status) with { Retention = null };
        var (code, output, _) = await It.CheckAsync();
        Assert.Equal(0, code);
        Assert.Matches("(?m) ok +core3, core4: the archive covers 20.0 h of 30 days; the journal covers 2.0 h$", output);
        Assert.Matches("(?m) warning +core1: the journal and the archive can outgrow the disk by 3.0 GiB", output);
        Assert.Contains("(default: 10240), or shorten the retention", output, StringComparison.Ordinal);
        Assert.EndsWith("\n0 problems, 1 warning, 1 not done.\n", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_gap_is_a_warning_if_too_few_archives_are_without_one()
    {
        foreach (var replica in It.Replicas.Take(3))
        {
            Assert.DoesNotContain("has a gap", (await It.CheckAsync()).Output, StringComparison.Ordinal);
            var healthy = replica.Lie;
            replica.Lie = status => healthy(status) with { Archive = new() { Gaps = [new(1, 9, 100, default)] } };
        }

        var (code, output, _) = await It.CheckAsync();
        Assert.Equal(0, code);
        Assert.Matches("(?m)^history +warning +core1, core2, core3: the archive has a gap", output);
    }

    [Fact]
    public async Task A_certificate_that_ends_soon_is_a_warning()
    {
        Assert.Empty(DomainMaker.Renew(It.Home, "operator", days: 20));
        var (_, output, _) = await It.CheckAsync();
        Assert.Matches("(?m)^certificates +warning +.* of operator expires in (19|20) days\n +-> massif renew DIR operator", output);
    }

    [Fact]
    public async Task A_silent_replica_and_an_edge_with_a_wrong_clock_are_named()
    {
        await It.StopAsync(3);
        It.EdgeClock = TimeSpan.FromDays(-365);
        var (code, output, _) = await It.CheckAsync();
        Assert.Equal(1, code);
        Assert.Matches("(?m)^replicas +PROBLEM +core4 does not respond: Connection refused\n +-> start core4", output);
        Assert.Contains("the clock of edge1 is 365.0 days behind", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_edge_whose_clock_follows_no_time_source_is_a_warning()
    {
        It.EdgeClockQuality = TimeQuality.Unsync;
        var (code, output, _) = await It.CheckAsync();
        Assert.Equal(0, code);
        Assert.Matches("(?m)^ +warning +the clock of edge1 follows no time source\n +-> set the clock with NTP", output);
    }

    [Fact]
    public async Task An_edge_that_does_not_block_is_a_problem_with_what_to_do()
    {
        foreach (var replica in It.Replicas)
        {
            var healthy = replica.Lie;
            replica.Lie = status => healthy(status) with { EdgeTroubles = [new("edge1", "cannot start nft")] };
        }

        var (code, output, _) = await It.CheckAsync();
        Assert.Equal(1, code);
        Assert.Matches("(?m)^blocking +PROBLEM +edge1 cannot enforce blocks: cannot start nft\n +-> fix this at edge1", output);
    }

    [Fact]
    public async Task An_edge_that_refuses_the_sender_is_told_at_once()
    {
        It.Refuses = true;
        var (code, output, _) = await It.CheckAsync();
        Assert.Equal(1, code);
        Assert.Matches("(?m)^events +PROBLEM +edge1 closed the connection from here\n +-> add this machine to allowed_senders", output);
    }

    [Theory]
    [InlineData(61, "PROBLEM", 1)]
    [InlineData(60, "warning", 0)]
    public async Task An_output_in_error_and_refused_records_are_named(int stands, string result, int expected)
    {
        var output = new OutputReport("archive", "gateway1", 7, 3, 12, 2, "no room") { StandsSeconds = stands, GatewayIsLinked = true };
        foreach (var replica in It.Replicas)
        {
            var healthy = replica.Lie;
            replica.Lie = status => healthy(status) with { Outputs = [output] };
        }

        var (code, text, _) = await It.CheckAsync();
        Assert.Equal(expected, code);
        Assert.Matches("(?m)^outputs +warning +archive: the destination rejected 2 records\n +-> read archive.refused.jsonl ", text);
        Assert.Matches($"(?m)^ +{result} +archive: .*no room\n +-> It resumes automatically", text);
    }

    [Fact]
    public async Task Without_any_replica_only_what_needs_none_is_tested()
    {
        for (var i = 0; i < 4; i++) await It.StopAsync(i);
        var (code, output, _) = await It.CheckAsync();
        Assert.Equal(1, code);
        const string Untested =
            "no replica responds: versions, releases, rules, votes, clocks, disks, retention, cold, backup, restore, links, members, " +
            "diversity, custody, renewals, blocking, geoip, collectors, fleet, evidence, signing, reports, events, order, " +
            "outputs\n";
        Assert.Contains(Untested, output, StringComparison.Ordinal);
        Assert.Matches("(?m)^paths +ok", output);
    }

    [Fact]
    public async Task What_an_operator_cannot_see_from_a_copy_is_not_done_until_he_names_the_edge()
    {
        var copy = Path.Combine(It.Home, "clients", "operator");
        var edge = File.ReadLines(It.NodeFile("edge1")).First(line => line.Contains("address:", StringComparison.Ordinal)).Split('"')[1];
        var (code, output, _) = await It.CheckAsync("--domain", copy);
        Assert.Equal(0, code);
        Assert.Contains("--edge edge1=HOST:PORT", output, StringComparison.Ordinal);
        Assert.EndsWith(" not done.\n", output, StringComparison.Ordinal);
        (code, output, _) = await It.CheckAsync("--domain", copy, "--edge", $"edge1={edge}");
        Assert.Equal(0, code);
        Assert.Contains("through edge1 in ", output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("edge1", "--edge is \"edge1\"; allowed: ID=HOST:PORT")]
    [InlineData("edge9=127.0.0.1:5514", "there is no edge \"edge9\" (allowed: edge1)")]
    public async Task A_wrong_edge_is_a_wrong_argument(string edge, string told)
    {
        var (code, output, error) = await It.CheckAsync("--edge", edge);
        Assert.Equal((2, ""), (code, output));
        Assert.Contains(told, error, StringComparison.Ordinal);
    }

    private static IEnumerable<(string Check, string Detail, string Next)> Lines(string json, string result) =>
        JsonElement.Parse(json).GetProperty("checks").EnumerateArray()
            .Where(line => line.GetProperty("result").GetString() == result)
            .Select(line => (
                line.GetProperty("check").GetString()!,
                line.GetProperty("detail").GetString()!,
                line.GetProperty("next").GetString() ?? ""));
}
