using System.Text;
using Massif.Mis.Edge.Agent;

namespace Massif.Mis.Edge.Tests.Agent;

/// <summary>The pipeline of an agent, its settings for commands, and responses that it must reject.</summary>
public sealed class AgentPipelineTests
{
    [Fact]
    public void A_dropped_line_is_not_queued_but_the_probes_see_it()
    {
        using var both = new AgentAndEdge("probes: [service-stopped]\npipeline: [{drop: noise, if: process.name == systemd}]");
        both.Read("Nov 14 22:13:20 web-1 systemd[1]: Stopped auditd.service - Security Auditing Service.");
        both.Read("Nov 14 22:13:20 web-1 shop[1]: kept");
        Assert.Equal(1, both.Agent.Waiting);
        both.Pass(3_600_000);
        Assert.Equal(2, both.Agent.Waiting);
    }

    [Theory]
    [InlineData("pipeline: [{channel: staff}]", "the step channel is only supported on an edge")]
    [InlineData("pipeline: [{sample: 2, on_demand: debug}]", "require the section commands")]
    [InlineData("commands: {domain: missing.yaml, edge: edge1}", "missing.yaml")]
    public void An_invalid_setting_is_rejected_with_its_cause(string settings, string error)
    {
        using var directory = new TemporaryDirectory();
        var file = directory.Write("agent.yaml", $"send_to: edge1:2514\ninputs: {{files: [{{name: logs, paths: [a]}}]}}\n{settings}");
        Assert.Contains(error, Assert.Single(AgentOptions.Load(file).Errors).Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("2 rsp 1048577 x", "longer than any command state")]
    [InlineData("2 rsp -1 x\n", "invalid RELP response")]
    [InlineData("2 rsp 1 xx", "invalid RELP response")]
    [InlineData("0 serverclose 0\n", "closed the session")]
    [InlineData("2 rsp", "closed the connection")]
    public async Task An_invalid_response_ends_the_session(string response, string error)
    {
        using var stream = new MemoryStream(Encoding.ASCII.GetBytes(response));
        var failure = await Assert.ThrowsAsync<IOException>(() => PollSession.ReadAsync(stream, CancellationToken.None));
        Assert.Contains(error, failure.Message, StringComparison.Ordinal);
    }
}
