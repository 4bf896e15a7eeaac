using static Massif.Mutation.Tests.SampleRepository;

namespace Massif.Mutation.Tests;

/// <summary>Only a failed check is a kill.</summary>
public sealed class VerdictTests
{
    private const string Clamped = "? Limit : value";
    private const string Unclamped = "? value : value";

    [Fact]
    public async Task A_failed_assertion_kills_and_mutants_of_bodies_share_a_process()
    {
        using var sample = new SampleRepository(
            Entry("Fact", Clamped, Unclamped),
            Entry("Row", Clamped, "? Limit : 0", "test: SampleTests.Rows\narguments: [3, 3]"),
            Entry("Theory", Clamped, "? 0 : value", "test: SampleTests.Rows"));

        var (exitCode, output) = await sample.RunAsync();

        Assert.EndsWith("\n3 passed, 0 failed\n", output);
        Assert.DoesNotContain("alone", output);
        Assert.Equal(0, exitCode);
    }

    [Fact]
    public async Task A_mutant_that_a_switch_cannot_show_is_killed_alone()
    {
        using var sample = new SampleRepository(
            Entry("Runs the static constructor", "Start = First()", "Start = First() + 1", "test: SampleTests.Starts"),
            Entry("Is called by the static constructor", "return 1;", "return 2;", "test: SampleTests.Starts"),
            Entry("Constant", "Limit = 10", "Limit = 9"));

        var (_, output) = await sample.RunAsync();

        Assert.EndsWith("\n3 passed, 0 failed\n", output);
        Assert.Equal(3, output.Split('\n').Count(line => line.EndsWith(", alone)", StringComparison.Ordinal)));
    }

    [Theory]
    [InlineData("? Limit + 0 : value", "test: SampleTests.Clamps", "it survives")]
    [InlineData(Unclamped, "test: SampleTests.Rows\narguments: [3, 3]", "it survives")]
    [InlineData(Unclamped, "test: SampleTests.Rows\narguments: [12, 10]", "finds no case")]
    [InlineData(Unclamped, "test: SampleTests.Missing", "no built test project has")]
    [InlineData(Unclamped, "test: SampleTests.Fails", "without the mutant")]
    [InlineData("? throw new System.FormatException() : value", "test: SampleTests.Clamps", "instead of a failed check")]
    [InlineData("? Exit() : value", "test: SampleTests.Clamps", "crashes its process: exit code 7")]
    public async Task Anything_else_is_a_failure_with_its_own_message(string replace, string killedBy, string message)
    {
        using var sample = new SampleRepository(Entry("Mutant", Clamped, replace, killedBy));

        var (exitCode, output) = await sample.RunAsync();

        Assert.Contains(message, output);
        Assert.EndsWith("\n0 passed, 1 failed\n", output);
        Assert.Equal(1, exitCode);
    }

    [Fact]
    public async Task A_wait_that_gives_up_only_once_is_no_kill()
    {
        using var sample = new SampleRepository(Entry("Mutant", Clamped, Unclamped, "test: SampleTests.Stalls_once"));

        var (_, output) = await sample.RunAsync("--limit-seconds", "90");

        Assert.Contains("it survives", output);
    }

    [Fact]
    public async Task A_hang_is_a_failure()
    {
        using var sample = new SampleRepository(
            Entry("Mutant", "Limit = 10;", "Limit = 10; static Sample() => new System.Threading.Tasks.Task(Count).Wait();"));

        var (exitCode, output) = await sample.RunAsync("--limit-seconds", "2");

        Assert.Contains("hangs: no result after 2 s", output);
        Assert.Equal(1, exitCode);
    }

    [Fact]
    public async Task A_patch_that_does_not_match_or_compile_fails_only_its_own_mutant()
    {
        using var sample = new SampleRepository(
            Entry("Unknown name", Clamped, "? missing : value"),
            Entry("Absent", "no such text", ""),
            Entry("Twice", "static int", "static long"),
            Entry("Sound", Clamped, Unclamped));

        var (_, output) = await sample.RunAsync();

        Assert.Matches("FAILED Sample: Unknown name: it does not compile: .*CS0103", output);
        Assert.Matches("FAILED Sample: Absent: .* does not contain", output);
        Assert.Matches("FAILED Sample: Twice: .* more than once", output);
        Assert.Matches(@"killed Sample: Sound \([\d.]+ s\)", output);
    }

    [Fact]
    public async Task A_search_passes_over_crashes_and_other_properties_and_records_only_the_new_seed()
    {
        using var sample = new SampleRepository("# Ünusual  text", Entry("Mutant", Clamped, Unclamped, Simulated("Bounded")));
        var before = await File.ReadAllTextAsync(sample.PathOf(MutantsFile));

        Assert.Equal(0, (await sample.RunAsync()).ExitCode);

        Assert.Equal(before.Replace("seed: 0", "seed: 12"), await File.ReadAllTextAsync(sample.PathOf(MutantsFile)));
        Assert.StartsWith("0 mutants to run; 1 more", (await sample.RunAsync()).Output);
    }

    [Fact]
    public async Task A_search_ends_with_its_budget()
    {
        using var sample = new SampleRepository(Entry("Mutant", Clamped, Unclamped, Simulated("NeverReported")));

        var (exitCode, output) = await sample.RunAsync("--search-seconds", "1");

        Assert.Matches(@"no seed from 0 to \d+ violates NeverReported", output);
        Assert.Equal(1, exitCode);
    }

    private static string Simulated(string property) => $"replicas: 4\nviolates: [{property}]\nseed: 0 # A comment.";
}
