using System.Text;

namespace Massif.Cli.Tests;

/// <summary>What <c>massif agent</c> and <c>massif check-config</c> say about an agent.yaml.</summary>
public sealed class AgentCommandTests : IDisposable
{
    private readonly TemporaryDirectory _directory = new();

    [Fact]
    public async Task The_example_in_the_help_is_complete()
    {
        var (_, help, _) = await InProcess.RunAsync("agent", "--help");
        var lines = help.Split('\n')
            .Select(line => line.TrimEnd())
            .SkipWhile(line => !line.EndsWith("agent.yaml:", StringComparison.Ordinal));
        var example = new StringBuilder();
        foreach (var line in lines.Skip(2).TakeWhile(line => line.Length > 0)) example.AppendLine(line[2..]);
        File.Copy(new TestCertificates(_directory["tls"]).Authority, _directory["edge-ca.pem"]);
        var file = _directory.Write("agent.yaml", example.ToString());
        Assert.Equal((0, $"{file}: OK\n", ""), await InProcess.RunAsync("check-config", file));
    }

    [Fact]
    public async Task Every_error_is_told_with_its_line()
    {
        var file = _directory.Write("agent.yaml", """
            send_to: edge1
            http: {listen: "0.0.0.0:80"}
            queue: 3
            inputs:
              files:
                - {name: logs, paths: [a], mode: replay}

            """);
        foreach (var command in new string[][] { ["check-config", file], ["agent", "-c", file] })
        {
            var (code, _, error) = await InProcess.RunAsync(command);
            Assert.Equal(2, code);
            Assert.Equal(
                [
                    $"{file}:1: send_to: is \"edge1\" (allowed: HOST:PORT of a RELP listener, as in edge1.example:2514)",
                    $"{file}:2: http.listen: is \"0.0.0.0:80\"; health and metrics are not authenticated (allowed: a loopback address)",
                    $"{file}:3: queue: unknown key. Did you mean queue_limit_mib?",
                    $"{file}:4: inputs: logs has mode: replay, which is only supported on an edge",
                    "4 errors.",
                ],
                error.TrimEnd().Split('\n'));
        }
    }

    [Fact]
    public async Task A_listener_for_another_domain_is_rejected()
    {
        var file = _directory.Write("agent.yaml", """
            send_to: edge1:2514
            inputs:
              http:
                - {name: branch, address: "127.0.0.1:8088", from_domain: branch, token: a-token-that-is-long-enough}

            """);
        var (code, _, error) = await InProcess.RunAsync("check-config", file);
        Assert.Equal(2, code);
        Assert.Contains("branch has from_domain, which is only supported on an edge", error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_agent_of_the_fleet_does_not_start_before_it_has_joined()
    {
        var file = _directory.Write("agent.yaml", $"send_to: {OwnAddress.Value}:2515\nfleet: {{}}\n");
        var (code, _, error) = await InProcess.RunAsync("agent", "-c", file);
        Assert.Equal(2, code);
        Assert.Contains("fleet: requires an enrollment", error, StringComparison.Ordinal);
    }

    public void Dispose() => _directory.Dispose();
}
