namespace Massif.Integration.Tests.Launcher;

/// <summary>Which record of passes the launcher gives to the tests. The fake tests add one line to it in each run.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class ResumingTests : IDisposable
{
    private readonly FakeCheckout _checkout = new();

    public ResumingTests()
    {
        _checkout.AddTests("A.Tests", passed: 2, failed: 0, tiers: "Tier.Deep) Tier.System) \"operate/install.md\"");
        _checkout.AddProject("Low");
        _checkout.AddProject("High", "Low");
        _checkout.AddProject("Other");
        _checkout.AddReference("A.Tests", "High");
    }

    public void Dispose() => _checkout.Dispose();

    [Fact]
    public async Task The_record_lasts_while_the_inputs_have_the_same_content()
    {
        Assert.Equal(1, await RunsOnRecordAsync());
        await _checkout.ChangeAsync("mkdir docs src/Low/obj; touch src/Low/Code.cs src/Low/obj/generated README.md docs/faq.md");
        await _checkout.ChangeAsync("echo >> src/Other/Code.cs; mkdir dist .idea; touch dist/a .idea/b tests/failing-seeds.txt");
        Assert.Equal(2, await RunsOnRecordAsync());
        Assert.Equal(1, await RunsOnRecordAsync("--restart"));
    }

    [Theory]
    [InlineData("echo >> src/Low/Code.cs")]
    [InlineData("mv src/High/Code.cs src/High/Renamed.cs")]
    [InlineData("mkdir -p docs/operate; touch docs/operate/install.md")]
    [InlineData("touch a-file-of-unknown-use")]
    [InlineData("chmod +x samples/s")]
    public async Task A_changed_input_begins_a_new_record(string change)
    {
        await RunsOnRecordAsync();
        await _checkout.ChangeAsync(change);
        Assert.Equal(1, await RunsOnRecordAsync());
    }

    [Fact]
    public async Task An_input_that_changes_during_the_build_begins_a_new_record()
    {
        _checkout.Tell("edits", "src/Low/Code.cs");
        await RunsOnRecordAsync();
        _checkout.Forget("edits");
        Assert.Equal(1, await RunsOnRecordAsync());
    }

    [Fact]
    public async Task A_filtered_run_continues_the_record_of_a_whole_one()
    {
        _checkout.AddTests("Integration.Tests", passed: 0, failed: 0, tiers: "Tier.Deep)");
        await _checkout.RunAsync("test", "--deep", "--published");
        Assert.Equal(2, await RunsOnRecordAsync());
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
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
        await _checkout.RunAsync(["test", "--deep", "A.Tests", .. more]);
        return File.ReadAllLines(_checkout.FakePath("record")).Length;
    }
}
