using System.Text.RegularExpressions;
using Massif.Provisioning;

namespace Massif.Integration.Tests.Cli;

public sealed class FoundingCommandTests : IDisposable
{
    private readonly DirectoryInfo _root = Directory.CreateTempSubdirectory("massif-founding-");
    private readonly List<TestProcess> _processes = [];

    public void Dispose()
    {
        foreach (var process in _processes) process.Dispose();
        _root.Delete(recursive: true);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task An_interrupted_founding_ends_with_a_test_event_and_a_console_and_later_edges_get_the_same_ports()
    {
        var host = $"{OwnAddress.Another()}";
        var other = $"{OwnAddress.Another()}";
        string[] init = ["init", At("dom"), "--tokens", "--replicas", "1", "--relays", "0", "--address", host, "--listen", $"{host}:0"];
        var first = Start(init);
        var tokens = await TokensAsync(first);
        Assert.Equal(1, await first.TerminateAsync());
        await ExpectAsync(first, "Not joined: core1, edge1, console1.");

        var founder = Start(init);
        await TokensAsync(founder);
        await Task.WhenAll(tokens.Select(JoinAsync));
        foreach (var token in tokens) Start(token.Role, "-c", At($"{token.Id}/{(token.Role == "console" ? "console" : "node")}.yaml"));
        var printed = await ExpectAsync(founder, "/join?key=");
        Assert.Contains("Test event through edge1", printed, StringComparison.Ordinal);
        var link = Regex.Match(printed, @"http\S+key=\w+").Value;
        await ExpectAsync(_processes[^1], link);
        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false });
        Assert.Contains("Create the first administrator", await http.GetStringAsync(new Uri(link)), StringComparison.Ordinal);

        foreach (var (role, id, address, ports) in new[]
        {
            ("edge", "edge2", other, ", ports 5514 (syslog, also UDP), 2515 (agents)"),
            ("edge", "edge3", other, ", ports 5516 (syslog, also UDP), 2516 (agents)"),
            ("console", "console2", other, ":7700"),
        })
        {
            var inviter = Start("domain", "invite", role, id, "--address", address, "--listen", $"{host}:0", "--domain", At("dom"));
            await JoinAsync(Assert.Single(await TokensAsync(inviter)));
            await ExpectAsync(inviter, $"# {id} on {address}{ports}");
        }

        await ExpectAsync(Start("console", "-c", At("console2/console.yaml")), "/join?key=");
    }

    private static async Task<string> ExpectAsync(TestProcess process, string text)
    {
        string Read() => File.Exists(process.LogFile) ? File.ReadAllText(process.LogFile) : "";
        await Wait.UntilAsync(() => Task.FromResult(process.HasEnded || Read().Contains(text, StringComparison.Ordinal)), Read);
        var printed = Read();
        if (!printed.Contains(text, StringComparison.Ordinal)) Assert.Fail($"No \"{text}\" in:\n{printed}");
        return printed;
    }

    private static async Task<JoinToken[]> TokensAsync(TestProcess process) =>
        [.. Regex.Matches(await ExpectAsync(process, "Waiting on"), @"massif1_\S+").Select(one => JoinToken.Parse(one.Value))];

    private async Task JoinAsync(JoinToken token)
    {
        var (code, _, error) = await InProcess.RunAsync("join", $"{token}", At(token.Id)).WaitAsync(Wait.Hang);
        Assert.True(code == 0, error);
    }

    private string At(string name) => Path.Combine(_root.FullName, name);

    private TestProcess Start(params string[] arguments)
    {
        _processes.Add(new(At($"{_processes.Count}.log"), arguments));
        return _processes[^1];
    }
}
