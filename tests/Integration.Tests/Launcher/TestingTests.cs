using System.Globalization;

namespace Massif.Integration.Tests.Launcher;

[Trait(Tier.Name, Tier.System)]
public sealed class TestingTests : IDisposable
{
    private readonly FakeCheckout _checkout = new();

    public void Dispose() => _checkout.Dispose();

    [Fact]
    public async Task Counts_of_all_projects_are_added_up_in_the_last_line()
    {
        _checkout.AddTests("A.Tests", passed: 3, failed: 0);
        _checkout.AddTests("B.Tests", passed: 40, failed: 0);
        _checkout.AddTests("C.Tests", passed: 500, failed: 0);
        var result = await _checkout.RunAsync("test");
        Assert.Equal(("543 passed, 0 failed", 0), (result.LastLine, result.Code));
    }

    [Fact]
    public async Task A_failure_is_shown_in_full_and_makes_the_run_fail()
    {
        _checkout.AddTests("A.Tests", passed: 3, failed: 2, output: "Failed A.Tests.One\nAssert.Equal() Failure\nFailed A.Tests.Two\n");
        _checkout.AddTests("B.Tests", passed: 1, failed: 0);
        var result = await _checkout.RunAsync("test");
        Assert.Equal(("4 passed, 2 failed", 1), (result.LastLine, result.Code));
        Assert.Contains("Assert.Equal() Failure", result.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_test_process_that_crashed_counts_as_a_failure()
    {
        _checkout.AddTests("A.Tests", passed: 3, failed: 0, crashes: true);
        var result = await _checkout.RunAsync("test");
        Assert.Equal(("3 passed, 1 failed", 1), (result.LastLine, result.Code));
    }

    [Fact]
    public async Task No_test_at_all_is_a_failure()
    {
        _checkout.AddTests("A.Tests", passed: 0, failed: 0);
        var result = await _checkout.RunAsync("test", "Nothing_is_called_so");
        Assert.Equal(("0 passed, 0 failed", 1), (result.LastLine, result.Code));
        Assert.Contains("no test matches \"Nothing_is_called_so\"", result.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_filter_chooses_projects_by_name_or_else_tests_in_those_that_mention_it()
    {
        _checkout.AddTests("Aa.Tests", passed: 1, failed: 0);
        _checkout.AddTests("Ab.Tests", passed: 2, failed: 0, tiers: "Some_test");
        _checkout.AddTests("Bb.Tests", passed: 4, failed: 0, tiers: "Some_test");
        Assert.Equal("1 passed, 0 failed", (await _checkout.RunAsync("test", "Aa")).LastLine);
        Assert.Equal("1 passed, 0 failed", (await _checkout.RunAsync("test", "tests/Aa.Tests/")).LastLine);
        Assert.Equal("3 passed, 0 failed", (await _checkout.RunAsync("test", "A")).LastLine);
        Assert.DoesNotContain(_checkout.Calls, call => call.Contains("FullyQualifiedName", StringComparison.Ordinal));
        Assert.Equal("6 passed, 0 failed", (await _checkout.RunAsync("test", "Some_test")).LastLine);
        Assert.Contains("&FullyQualifiedName~Some_test&", _checkout.Calls[^1], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("--system", "2 passed, 0 failed", "--filter Tier=System&Tier!=Deep ")]
    [InlineData("--deep", "5 passed, 0 failed", "--filter (Tier=Deep|Tier=FastAndDeep)&")] // With the check of the coverage.
    public async Task An_option_selects_a_tier(string option, string counts, string filter)
    {
        _checkout.AddTests("A.Tests", passed: 1, failed: 0);
        _checkout.AddTests("B.Tests", passed: 2, failed: 0, tiers: "Tier.System)");
        _checkout.AddTests("C.Tests", passed: 4, failed: 0, tiers: "Tier.Deep)");
        Assert.Equal(counts, (await _checkout.RunAsync("test", option)).LastLine);
        Assert.Contains(filter, _checkout.Calls[^1], StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_filter_that_matches_no_fast_test_looks_in_the_other_tiers()
    {
        _checkout.AddTests("A.Tests", passed: 1, failed: 0, tiers: "Tier.Deep) Mutant");
        _checkout.Tell("only", "Tier=Deep|");
        Assert.Equal("1 passed, 0 failed", (await _checkout.RunAsync("test", "Mutant")).LastLine);
        Assert.Equal("0 passed, 0 failed", (await _checkout.RunAsync("test", "--system", "Mutant")).LastLine);
    }

    [Fact]
    public async Task CPU_bound_tests_run_at_a_lower_priority_than_tests_with_timeouts()
    {
        _checkout.AddTests("A.Tests", passed: 1, failed: 0);
        _checkout.AddTests("Simulation.Tests", passed: 1, failed: 0);
        await _checkout.RunAsync("test");
        Assert.Equal(Math.Min(Niceness("A.Tests") + 10, 19), Niceness("Simulation.Tests"));

        int Niceness(string project) =>
            int.Parse(File.ReadAllText(_checkout.FakePath($"{project}.niceness")), CultureInfo.InvariantCulture);
    }

    [Fact]
    public async Task In_the_deep_tier_CPU_bound_tests_end_before_tests_with_timeouts_begin()
    {
        _checkout.AddTests("A.Tests", passed: 1, failed: 0, tiers: $"Tier.Deep) TestLoad.{TestLoad.Cpu})");
        _checkout.AddTests("Simulation.Tests", passed: 1, failed: 0, tiers: "Tier.Deep)");
        await _checkout.RunAsync("test", "--deep");
        var runs = _checkout.Calls.Where(call => call.StartsWith("test ", StringComparison.Ordinal)).ToList();
        Assert.Equal(3, runs.Count);
        Assert.Single(runs[..2], run => run.Contains("&Load=Cpu ", StringComparison.Ordinal));
        Assert.Matches("A.Tests.dll.*&Load!=Cpu ", runs[2]);
    }

    [ToolFact("rpmbuild")]
    public async Task The_packages_are_made_from_the_one_published_program_before_the_tests_that_need_them()
    {
        _checkout.AddTests("Integration.Tests", passed: 1, failed: 0, tiers: "Tier.System)");
        _checkout.AddTests("Ledger.Tests", passed: 2, failed: 0, tiers: "Tier.System)");
        Scripts.Write(_checkout["packaging/publish"], "#!/bin/sh\nmkdir \"$1\"\n");
        Scripts.Write(_checkout["packaging/build"], "#!/bin/sh\ntest -d \"$PUBLISHED\" && echo packed >>\"$FAKE/calls\"\n");
        Assert.Equal("3 passed, 0 failed", (await _checkout.RunAsync("test", "--system")).LastLine);
        Assert.Contains("packed", _checkout.Calls);
        var afterPacking = _checkout.Calls.SkipWhile(call => call != "packed");
        Assert.Contains(afterPacking, call => call.Contains("Integration.Tests.dll", StringComparison.Ordinal));

        Scripts.Write(_checkout["packaging/publish"], "#!/bin/sh\nexit 1\n");
        Assert.Equal("2 passed, 1 failed", (await _checkout.RunAsync("test", "--system")).LastLine);

        Directory.CreateDirectory(_checkout[".build/published"]);
        Assert.Equal("3 passed, 0 failed", (await _checkout.RunAsync("test", "--system", "--published")).LastLine);
    }

    [Fact]
    public async Task The_deep_tier_counts_the_mutants_and_fails_if_one_survives()
    {
        _checkout.Tell("mutants", "A mistake survived\n7 passed, 1 failed\n");
        var result = await _checkout.RunAsync("test", "--deep");
        Assert.Equal(("8 passed, 1 failed", 1), (result.LastLine, result.Code));
        Assert.Contains("A mistake survived", result.Output, StringComparison.Ordinal);

        await _checkout.RunAsync("test", "--deep", "--restart", "Mutants/Cold");
        Assert.EndsWith("Massif.Mutation.dll --restart Cold", _checkout.Calls[^1], StringComparison.Ordinal);
    }

    [Fact]
    public async Task Only_the_build_of_the_tests_runs_the_analyzers()
    {
        await _checkout.RunAsync("status");
        await _checkout.RunAsync("test", "--build-only");
        var builds = _checkout.Calls.Where(call => call.StartsWith("build", StringComparison.Ordinal));
        Assert.Equal([true, false], builds.Select(call => call.Contains("RunAnalyzers=false", StringComparison.Ordinal)));
    }

    [Fact]
    public async Task A_second_run_of_a_tier_waits_instead_of_deleting_the_results_of_the_first()
    {
        _checkout.AddTests("A.Tests", passed: 1, failed: 3);
        _checkout.AddTests("B.Tests", passed: 1, failed: 0);
        var errors = _checkout.FakePath("errors");
        _checkout.Tell("A.Tests.meanwhile", $"""
            env -i FAKE="$FAKE" PATH="$PATH" HOME="$HOME" ./massif test B.Tests >"{errors}" 2>&1 8>&- &
            {Wait.InShell($"grep -qsE 'waiting for it|passed' '{errors}'")}
            """);
        var result = await _checkout.RunAsync("test", "A.Tests");
        await Wait.UntilAsync(() => File.ReadAllText(errors).Contains("1 passed, 0 failed", StringComparison.Ordinal));
        Assert.Equal(("1 passed, 3 failed", 1), (result.LastLine, result.Code));
    }

    [Theory]
    [InlineData("--sytem")]
    [InlineData("--restart")]
    [InlineData("Coverage")]
    [InlineData("Mutants/Cold")]
    public async Task An_unknown_argument_or_one_of_another_tier_is_an_error_and_builds_nothing(string argument)
    {
        Assert.Equal(2, (await _checkout.RunAsync("test", argument)).Code);
        Assert.Equal(0, _checkout.Builds);
    }

    [Fact]
    public async Task A_process_that_outlives_its_tests_is_stopped_and_fails_the_run()
    {
        _checkout.AddTests("A.Tests", passed: 1, failed: 0);
        _checkout.Tell("A.Tests.leaks");
        var result = await _checkout.RunAsync("test");
        Assert.Equal(("1 passed, 1 failed", 1), (result.LastLine, result.Code));
        Assert.Contains("sleep 1000", result.Output, StringComparison.Ordinal);
        var leaked = File.ReadAllText(_checkout.FakePath("leaked")).Trim();
        await Wait.UntilAsync(
            async () => (await Shell.RunAsync("cat", [$"/proc/{leaked}/cmdline"])).Output == "", () => $"{leaked} is still running");
    }

    [Fact]
    public async Task A_build_that_fails_ends_with_the_same_last_line()
    {
        _checkout.Tell("broken");
        var result = await _checkout.RunAsync("test");
        Assert.Equal(("0 passed, 0 failed", 1), (result.LastLine, result.Code));
    }

    [Fact]
    public async Task The_program_is_not_built_again_after_the_tests_were()
    {
        _checkout.AddTests("A.Tests", passed: 1, failed: 0);
        await _checkout.RunAsync("test");
        await _checkout.RunAsync("status");
        Assert.Equal(1, _checkout.Builds);
    }
}
