namespace Massif.Integration.Tests.Launcher;

/// <summary>Which record of passes the launcher gives to the tests. The fake tests add one line to it in each run.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class ResumingTests : IDisposable
{
    private readonly FakeCheckout _checkout = new();

    public ResumingTests() => _checkout.AddTests("A.Tests", passed: 2, failed: 0, tiers: "Tier.Deep) Tier.System)");

    public void Dispose() => _checkout.Dispose();

    [Fact]
    public async Task The_record_lasts_while_the_files_have_the_same_content()
    {
        Assert.Equal(1, await RunsOnRecordAsync());
        File.WriteAllText(_checkout["src/A.cs"], File.ReadAllText(_checkout["src/A.cs"]));
        File.WriteAllText(_checkout["src/Cli/obj/generated"], "");
        Assert.Equal(2, await RunsOnRecordAsync());
        Assert.Equal(1, await RunsOnRecordAsync("--restart"));
    }

    [Theory]
    [InlineData("echo >> src/A.cs")]
    [InlineData("touch README.md")]
    [InlineData("mv src/A.cs src/B.cs")]
    [InlineData("chmod +x samples/s")]
    public async Task Any_change_begins_a_new_record(string change)
    {
        await RunsOnRecordAsync();
        Assert.Equal(0, (await Shell.RunAsync("sh", ["-c", change], _checkout["."])).Code);
        Assert.Equal(1, await RunsOnRecordAsync());
    }

    [Fact]
    public async Task Tests_that_left_a_process_behind_run_again()
    {
        _checkout.Tell("A.Tests.leaks");
        await RunsOnRecordAsync();
        _checkout.Forget("A.Tests.leaks");
        Assert.Equal(1, await RunsOnRecordAsync());
    }

    [Fact]
    public async Task Other_tiers_have_no_record_not_even_that_of_an_outer_run()
    {
        var environment = new Dictionary<string, string>(_checkout.Environment) { ["MASSIF_TEST_PASSED"] = _checkout.FakePath("outer") };
        var result = await Shell.RunAsync(_checkout.Launcher, ["test", "--system"], environment: environment);
        Assert.Equal("2 passed, 0 failed", result.LastLine);
        Assert.False(File.Exists(_checkout.FakePath("record")));
    }

    private async Task<int> RunsOnRecordAsync(params string[] more)
    {
        _checkout.Forget("record");
        await _checkout.RunAsync(["test", "--deep", .. more]);
        return File.ReadAllLines(_checkout.FakePath("record")).Length;
    }
}
