using System.Text;
using System.Text.RegularExpressions;

namespace Massif.Integration.Tests.Fleet;

[Trait(Tier.Name, Tier.Deep)]
public sealed class FleetCommandTests : IAsyncLifetime
{
    private const string Edge = "edge/edge1", Yaml = "pipeline:\n  - {drop: noise, if: process.name == CRON}\n";

    private LiveDomain It { get; } = new(
        options => options with { Relays = 0, PathFaults = 0 }, domain => domain.Edit("edge1", "\nedge:\n", "\nedge:\n  fleet: {}\n"));

    public Task InitializeAsync() => It.StartHereAsync(It.Cores);

    public async Task DisposeAsync() => await It.DisposeAsync();

    [Fact]
    public async Task A_configuration_is_previewed_applied_rejected_rolled_back_and_removed()
    {
        var (file, log) = (It.At("central.yaml"), It.At("sample.log"));
        await It.ReadyAsync(It.Cores);
        await ExpectAsync(1, "^Incomplete: edge1", "agent", "ls");
        await It.StartHereAsync("edge1");
        await File.WriteAllTextAsync(file, Yaml.ReplaceLineEndings("\r\n"), Encoding.Unicode);
        await File.WriteAllTextAsync(log, "Nov 21 12:00:00 web-1 CRON[7]: hello\r\n", Encoding.Unicode);
        await ExpectAsync(0, @"\+ pipeline:.*dropped", "fleet", "apply", Edge, file, "--dry-run", "--sample", log);
        await ExpectAsync(2, "no edge edge9", "fleet", "apply", "edge/edge9", file);
        await ExpectAsync(0, @"edge1: current \(revision 1\)", "fleet", "apply", Edge, file, "-y");
        await ExpectAsync(0, "unchanged", "fleet", "apply", Edge, file);
        await File.WriteAllTextAsync(file, "inputs: {files: [{name: shop, paths: [/srv/shop/app.log]}]}");
        await ExpectAsync(1, "edge1: rejected: .*paths", "fleet", "apply", Edge, file, "-y");
        await ExpectAsync(0, @"current \(revision 3\)", "fleet", "rollback", Edge, "-y");
        await ExpectAsync(0, $"^{Yaml}# Read as in a search: process.name == CRON\n$", "fleet", "show", Edge);
        await ExpectAsync(0, "none set", "fleet", "rm", Edge, "-y");
        await ExpectAsync(0, @"4 \(removed\)", "fleet", "ls", Edge);
        await ExpectAsync(0, "\"removed\":true.*\"configuration\":\"current\"", "fleet", "ls", "--json");
        await ExpectAsync(0, "agent join - --install\nmassif-agent-1", "agent", "invite", "--uses", "7");
        await Wait.UntilAsync(
            async () => (await InProcess.RunAsync("agent", "tokens", "--json", "--domain", It.Home)).Output
                .Contains("\"uses\":7", StringComparison.Ordinal), () => "the token is not listed");
        await ExpectAsync(0, "There are no agents", "agent", "ls");
        await ExpectAsync(2, "No agent is known as web-1", "agent", "retire", "web-1");
    }

    [Fact]
    public async Task An_invitation_does_not_wait_for_stopped_cores()
    {
        foreach (var core in It.Cores) await It.StopHereAsync(core);
        await ExpectAsync(1, @"Fewer than f \+ 1 cores agree on the fleet", "agent", "invite");
    }

    private async Task ExpectAsync(int expected, string pattern, params string[] arguments)
    {
        var (code, output, error) = await It.TryAsync(arguments);
        Assert.True(code == expected, output + error);
        Assert.True(Regex.IsMatch(output + error, pattern, RegexOptions.Singleline), output + error);
    }
}
