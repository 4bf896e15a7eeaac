namespace Massif.Integration.Tests.Launcher;

/// <summary>The deep tier's check of the branch coverage. The fake checkout has recorded 50 % for the project Cep.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class BranchCoverageTests : IDisposable
{
    private readonly FakeCheckout _checkout = new();

    public void Dispose() => _checkout.Dispose();

    [Theory]
    [InlineData(600, 0, "60.0 % of branches\n")]
    [InlineData(495, 0, "49.5 % of branches\n")]
    [InlineData(494, 1, "49.4 % of branches  FELL from 50.0 %\n")]
    public async Task It_is_reported_and_may_not_fall(int covered, int code, string report)
    {
        _checkout.SetCoveredBranches(covered);
        var result = await CheckAsync();
        Assert.Equal(code, result.Code);
        Assert.Contains(report, result.Output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("", "NOT RECORDED")]
    [InlineData("Cep\t50.0\nGet\t80.0\n", "NOT MEASURED")]
    public async Task A_project_that_only_one_side_has_fails_until_it_is_recorded(string recorded, string problem)
    {
        File.WriteAllText(_checkout["tests/coverage.tsv"], recorded);
        var result = await CheckAsync();
        Assert.Equal(1, result.Code);
        Assert.Contains(problem, result.Output, StringComparison.Ordinal);

        var rewriting = new Dictionary<string, string>(_checkout.Environment) { ["MASSIF_REWRITE"] = "1" };
        await Shell.RunAsync(_checkout.Launcher, ["test", "--deep", "Coverage"], environment: rewriting);
        Assert.Equal("Cep\t50.0\n", File.ReadAllText(_checkout["tests/coverage.tsv"]));
    }

    [Fact]
    public async Task It_is_measured_again_only_after_a_change_of_the_code()
    {
        await CheckAsync();
        _checkout.SetCoveredBranches(0);
        await _checkout.ChangeAsync("touch README.md");
        Assert.Equal(0, (await CheckAsync()).Code);
        await _checkout.ChangeAsync("echo >> src/A.cs");
        Assert.Equal(1, (await CheckAsync()).Code);
    }

    [Fact]
    public async Task A_measurement_that_fails_is_a_failure()
    {
        _checkout.Forget("cobertura");
        Assert.Equal("0 passed, 1 failed", (await CheckAsync()).LastLine);
    }

    private Task<ShellResult> CheckAsync() => _checkout.RunAsync("test", "--deep", "Coverage");
}
