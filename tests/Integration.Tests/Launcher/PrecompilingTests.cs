namespace Massif.Integration.Tests.Launcher;

[Trait(Tier.Name, Tier.System)]
public sealed class PrecompilingTests : IDisposable
{
    private const string Built = "src/Cli/bin/Release/net11.0";
    private readonly FakeCheckout _checkout = new();

    private IEnumerable<string> Compiled => _checkout.Calls.Where(call => call.StartsWith("crossgen ", StringComparison.Ordinal))
        .Select(call => call.Split(' ')[1]).Order(StringComparer.Ordinal);

    public void Dispose() => _checkout.Dispose();

    [Fact]
    public async Task Only_changed_assemblies_are_compiled_again()
    {
        await BuildAsync();
        Assert.Equal("native one", await RunAsync());
        Assert.Equal("other", File.ReadAllText(_checkout[".build/readytorun/Other.dll"]));
        Assert.Equal("native one", await RunAsync());
        Assert.Equal(["Massif.Reb.dll", "massif.dll"], Compiled);

        File.WriteAllText(_checkout[$"{Built}/massif.dll"], "two");
        File.SetLastWriteTimeUtc(_checkout[$"{Built}/massif.dll"], DateTime.UnixEpoch); // As after a package downgrade.
        Assert.Equal("native two", await RunAsync());
        Assert.Equal(["Massif.Reb.dll", "massif.dll", "massif.dll"], Compiled);
    }

    [Fact]
    public async Task An_assembly_that_fails_to_compile_runs_as_built_and_is_not_retried()
    {
        await BuildAsync();
        _checkout.Tell("crossgen-fails");
        Assert.Equal("one", await RunAsync());
        Assert.Equal("one", await RunAsync());
        Assert.Equal(["Massif.Reb.dll", "massif.dll"], Compiled);
    }

    [Fact]
    public async Task Without_the_compiler_an_outdated_mirror_is_not_used()
    {
        await BuildAsync();
        await RunAsync();
        File.WriteAllText(_checkout[$"{Built}/massif.dll"], "two");
        _checkout.Forget("crossgen");
        Assert.Equal("two", await RunAsync());
    }

    private async Task BuildAsync()
    {
        await _checkout.RunAsync();
        File.WriteAllText(_checkout[$"{Built}/massif.dll"], "one");
        File.WriteAllText(_checkout[$"{Built}/Massif.Reb.dll"], "reb");
        File.WriteAllText(_checkout[$"{Built}/Other.dll"], "other");
        _checkout.AddCrossgen();
    }

    /// <summary>Returns the content of the file that the launcher ran.</summary>
    private async Task<string> RunAsync()
    {
        Assert.Equal(0, (await _checkout.RunAsync()).Code);
        return File.ReadAllText(_checkout.FakePath("program"));
    }
}
