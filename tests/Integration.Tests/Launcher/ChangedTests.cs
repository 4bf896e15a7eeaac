namespace Massif.Integration.Tests.Launcher;

/// <summary>What <c>./massif test --deep --changed</c> selects.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class ChangedTests : IDisposable
{
    private const string Commit = "git add -A; git -c user.name=test -c user.email=test@example.org commit -q --allow-empty -m change";

    private readonly FakeCheckout _checkout = new();

    public ChangedTests()
    {
        _checkout.AddProject("Low");
        _checkout.AddProject("High", "Low");
        _checkout.AddTests("Low.Tests", passed: 10, failed: 0, tiers: "Tier.AgainInDeep) SeedSweep");
        _checkout.AddTests("High.Tests", passed: 200, failed: 0, tiers: "Tier.Deep)");
        _checkout.AddTests("Packaging.Tests", passed: 3000, failed: 0, tiers: "Tier.Deep) MASSIF_TEST_PACKAGES \"install.md\"");
        _checkout.AddReference("Low.Tests", "Low");
        _checkout.AddReference("High.Tests", "High");
    }

    public void Dispose() => _checkout.Dispose();

    /// <summary>Each digit of the count stands for one project, and the last one for the check of the coverage.</summary>
    [Theory]
    [InlineData("echo >> src/Low/Code.cs", 3211)]
    [InlineData("echo >> src/High/Code.cs", 3201)]
    [InlineData("mv src/Low/Code.cs src/High/Moved.cs", 3211)]
    [InlineData("echo >> tests/Low.Tests/Tests.cs", 11)]
    [InlineData("echo >> Directory.Packages.props", 3211)]
    [InlineData("echo >> tests/failing-seeds.txt", 10)]
    [InlineData("mkdir docs; touch docs/install.md", 3000)]
    [InlineData("mkdir docs; touch README.md docs/faq.md", 0)]
    public async Task It_runs_what_the_commits_can_affect(string change, int passed)
    {
        await CreateRepositoryAsync();
        await _checkout.ChangeAsync($"{change}; {Commit}; {Commit}");
        var result = await _checkout.RunAsync("test", "--deep", "--changed", "base");
        Assert.Equal(($"{passed} passed, 0 failed", 0), (result.LastLine, result.Code));
    }

    [Fact]
    public async Task By_default_it_compares_with_the_upstream_branch_and_includes_what_is_not_committed()
    {
        await CreateRepositoryAsync();
        await _checkout.ChangeAsync("git branch -q --set-upstream-to base; touch 'tests/High.Tests/Néw test.cs'");
        Assert.Equal("201 passed, 0 failed", (await _checkout.RunAsync("test", "--changed", "--deep")).LastLine);

        var runner = Assert.Single(_checkout.Calls, call => call.Contains("Massif.Mutation.dll", StringComparison.Ordinal));
        Assert.Equal(["tests/High.Tests/Néw test.cs"], File.ReadAllLines(runner.Split("--changed-files ")[1]));
    }

    [Theory]
    [InlineData("--deep --changed mian", "mian is not a commit")]
    [InlineData("--deep --changed", "no upstream branch")]
    [InlineData("--changed base", "needs --deep")]
    public async Task A_mistake_is_explained_before_anything_is_built(string arguments, string error)
    {
        await CreateRepositoryAsync();
        var result = await _checkout.RunAsync(["test", .. arguments.Split(' ')]);
        Assert.Equal(2, result.Code);
        Assert.Contains(error, result.Error, StringComparison.Ordinal);
        Assert.Equal(0, _checkout.Builds);
    }

    private Task CreateRepositoryAsync() =>
        _checkout.ChangeAsync($"git init -q -b main; printf '.build\\nbin\\nobj\\n' > .gitignore; {Commit}; git branch base");
}
