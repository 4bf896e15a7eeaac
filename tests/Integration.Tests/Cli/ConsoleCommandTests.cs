namespace Massif.Integration.Tests.Cli;

[Trait(Tier.Name, Tier.System)]
public sealed class ConsoleCommandTests
{
    [Fact]
    public async Task The_console_prints_the_address_that_signs_in_and_ends_on_request()
    {
        await using var domain = new LiveDomain(options => options with { Replicas = 1, Relays = 0 });
        await domain.StartHereAsync("core1");
        await File.WriteAllTextAsync(Path.Combine(domain.Home, "assets.yaml"), "assets: none\n"); // A mistake, which is only told.
        string[] line = ["console", "--domain", domain.Home, "--listen", $"{OwnAddress.Value}:0"];
        using var console = new TestProcess(domain.At("console.log"), line);
        string? Printed() => File.Exists(console.LogFile)
            ? File.ReadLines(console.LogFile).FirstOrDefault(text => text.StartsWith("Console: ", StringComparison.Ordinal))
            : null;
        await Wait.UntilAsync(() => Printed() is not null || console.HasEnded);
        Assert.False(console.HasEnded, console.LastWords());
        Assert.Contains("assets.yaml:1: ", console.LastWords(), StringComparison.Ordinal);

        var address = new Uri(Printed()!["Console: ".Length..]);
        using var http = new HttpClient();
        Assert.Equal("ok\n", await http.GetStringAsync(new Uri(address, "/healthz")));
        Assert.Contains("<title>Massif</title>", await http.GetStringAsync(address), StringComparison.Ordinal);
        Assert.Equal(0, await console.TerminateAsync());
    }
}
