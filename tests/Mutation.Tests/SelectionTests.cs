using Massif.Mutation.Inputs;
using static Massif.Mutation.Tests.SampleRepository;

namespace Massif.Mutation.Tests;

/// <summary>Which mutants run.</summary>
public sealed class SelectionTests
{
    private static readonly string Killed = Entry("Unclamped", "? Limit : value", "? value : value");

    [Fact]
    public async Task A_kill_is_remembered_until_something_that_it_depends_on_changes()
    {
        using var sample = new SampleRepository(Killed);
        async Task AssertRunsAsync(int mutants, params string[] arguments)
        {
            var (_, output) = await sample.RunAsync(arguments);
            Assert.StartsWith($"{mutants} mutants to run", output);
            Assert.EndsWith("\n1 passed, 0 failed\n", output);
        }

        await AssertRunsAsync(1);
        sample.Write("docs/page.md", "A page.");
        sample.Write("tests/Simulation.Tests/bin/Release/net11.0/NotLoaded.dll", "");
        sample.Build(Source);
        await AssertRunsAsync(0);
        await AssertRunsAsync(1, "--restart");

        sample.Write("tests/Simulation.Tests/bin/Release/net11.0/data.txt", "Data.");
        await AssertRunsAsync(1);

        sample.Write(MutantsFile, Entry("Unclamped", "? Limit : value", "? 0 : value"));
        await AssertRunsAsync(1);

        // Only the built assembly differs, as after a change to another of its files.
        sample.Build(Source.Replace("_calls++", "_calls--"));
        sample.Write(SourceFile, Source);
        await AssertRunsAsync(1);
    }

    [Theory]
    [InlineData("docs/images/figure.svg", false)]
    [InlineData("README.md", false)]
    [InlineData("tests/failing-seeds.txt", false)]
    [InlineData("src/Other/Other.cs", false)]
    [InlineData("tests/Mutants/Other.yaml", false)]
    [InlineData(MutantsFile, true)]
    [InlineData("src/Simulation/Deleted/File.cs", true)]
    [InlineData("tests/Simulation.Tests/SampleTests.cs", true)]
    [InlineData("tests/Harness/Wait.cs", true)]
    [InlineData("Directory.Build.props", true)]
    public void A_changed_file_affects_the_mutants_that_depend_on_it(string path, bool affects)
    {
        using var sample = new SampleRepository(Killed);
        sample.Write("src/Other/Other.csproj", "<Project />");
        sample.Write("tests/Harness/Harness.csproj", "<Project />");
        var trial = Trial.Resolve(sample.Root, MutantFiles.Read(sample.Root).Single(), new(sample.Root));

        Assert.Equal(affects, new Changes(sample.Root, [path]).CanAffect(trial));
    }

    [Theory]
    [InlineData("README.md", 0)]
    [InlineData(SourceFile, 1)]
    public async Task Only_affected_mutants_run(string path, int selected)
    {
        using var sample = new SampleRepository(Killed);
        sample.Write("changed.txt", $"{path}\n");

        var (exitCode, output) = await sample.RunAsync("--changed-files", sample.PathOf("changed.txt"));

        Assert.EndsWith($"\n{selected} passed, 0 failed\n", output);
        Assert.Equal(0, exitCode);
    }

    [Theory]
    [InlineData("Sample", 1)]
    [InlineData("clamp", 1)]
    [InlineData("Other", 0)]
    public async Task A_filter_is_part_of_the_name_of_a_file_or_a_mutant(string filter, int selected)
    {
        using var sample = new SampleRepository(Killed);
        Assert.EndsWith($"\n{selected} passed, 0 failed\n", (await sample.RunAsync(filter)).Output);
    }

    [Theory]
    [InlineData("--unknown")]
    [InlineData("--workers")]
    [InlineData("--workers 0")]
    [InlineData("--changed-files missing.txt")]
    [InlineData("one two")]
    public async Task Wrong_arguments_end_with_exit_code_2(string arguments)
    {
        using var sample = new SampleRepository(Killed);
        Assert.Equal(2, (await sample.RunAsync(arguments.Split(' '))).ExitCode);
    }

    [Theory]
    [InlineData("Other", "tset: SampleTests.Clamps", "Sample.yaml:13: Property 'tset' not found")]
    [InlineData("Other", "replicas: 4", "needs either test")]
    [InlineData("Other", "replicas: 4\nviolates: [Crash]\nseed: 0", "a crash is no violated property")]
    [InlineData("Unclamped", "test: SampleTests.Clamps", "the same name")]
    public async Task A_malformed_file_fails_the_run(string name, string killedBy, string message)
    {
        using var sample = new SampleRepository(Killed, Entry(name, "return 1;", "return 2;", killedBy));

        var (exitCode, output) = await sample.RunAsync();

        Assert.Contains(message, output);
        Assert.Equal(1, exitCode);
    }
}
