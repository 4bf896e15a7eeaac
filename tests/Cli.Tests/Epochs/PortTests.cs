using System.CommandLine;
using Massif.Admin;
using Massif.Provisioning;

namespace Massif.Cli.Tests;

/// <summary>The ports that <c>init</c> and <c>domain add</c> assign. No node runs, and nothing connects.</summary>
public sealed class PortTests : IDisposable
{
    private const string Custom =
        "--bus-port 9400 --api-port 9500 --http-port 9600 --syslog-port 9000 --replay-port 9100 --decisions-port 9800";

    private static readonly PortKind[] NodeKinds =
        [PortKind.Bus, PortKind.Api, PortKind.Http, PortKind.Syslog, PortKind.Replay, PortKind.Decisions];

    private readonly TemporaryDirectory _directory = new();
    private readonly StringWriter _output = new();

    public void Dispose()
    {
        _output.Dispose();
        _directory.Dispose();
    }

    [Theory]
    [InlineData("--edges 1", new[] { 7406, 7504, 7607, 5516, 5517, 7801 })]
    [InlineData(Custom, new[] { 9406, 9504, 9607, 9002, 9102, 9801 })]
    [InlineData("--syslog-port 514", new[] { 7406, 7504, 7607, 5514, 5517, 7801 })]
    public async Task New_nodes_continue_from_the_ports_of_the_domain(string options, int[] expected)
    {
        var session = (await InitAsync(options)).Session;
        var plan = new PortPlan(UsedPort.In(session.Home, session.Domain), null);
        Assert.Equal(expected, NodeKinds.Select(kind => plan.Take(kind, "127.0.0.1", "new")));
        Assert.Null(plan.Error);
    }

    [Theory]
    [InlineData("127.0.0.1", 9800, "127.0.0.1:9800 is in use. It belongs to edge1. Choose another port for a with --syslog-port.")]
    [InlineData("localhost", 9398, "localhost:9400 is in use. It belongs to core1. Choose another port for b with --syslog-port.")]
    [InlineData("127.0.0.2", 9800, null)]
    [InlineData("127.0.0.1", 65535, "Port 65537 is out of range; allowed: 1 to 65535. Choose another port for b with --syslog-port.")]
    public async Task A_requested_port_must_be_free_on_its_machine(string host, int port, string? error)
    {
        var session = (await InitAsync(Custom)).Session;
        var plan = new PortPlan(UsedPort.In(session.Home, session.Domain), new Dictionary<PortKind, int> { [PortKind.Syslog] = port });
        Assert.Equal((port, port + 2), (plan.Take(PortKind.Syslog, host, "a"), plan.Take(PortKind.Syslog, host, "b")));
        Assert.Equal(error, plan.Error);
    }

    [Fact]
    public async Task Members_of_different_cores_continue_one_series()
    {
        var (session, parse) = await InitAsync("--edges 1");
        var chosen = new Dictionary<PortKind, int> { [PortKind.Member] = 9950, [PortKind.Core] = 9949 };
        Assert.Equal(0, Operation.Run(_output, () => MemberChange.Add(session, ["core1", "m1", "m2"], ["127.0.0.1"], chosen)));
        Assert.Equal(0, Operation.Run(_output, () => MemberChange.Add(session, ["core2", "m3"], ["127.0.0.1"])));
        Assert.Equal([9949, 9950, 9951, 9948, 9952], PortsOf(session, PortKind.Core, PortKind.Member));
        Assert.Equal(2, Operation.Run(_output, () => MemberChange.Add(session, ["core2", "m4"], ["127.0.0.2"], chosen)));
        Assert.Contains("core2 already listens for members on 127.0.0.1:9948", _output.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Pairs_on_the_same_machines_get_different_ports()
    {
        var (session, parse) = await InitAsync("--edges 2");
        string[] machines = ["1=127.0.0.1", "2=127.0.0.2"];
        var chosen = new Dictionary<PortKind, int> { [PortKind.Pair] = 9960 };
        Assert.Equal(0, await Operation.RunAsync(_output, () => PartnerChange.AddAsync(session, ["edge1"], machines, chosen)));
        Assert.Equal(2, await Operation.RunAsync(_output, () => PartnerChange.AddAsync(session, ["edge2"], machines, chosen)));
        Assert.Equal(0, await Operation.RunAsync(_output, () => PartnerChange.AddAsync(session, ["edge2"], machines)));
        Assert.Equal([9960, 9960, 9961, 9961], PortsOf(session, PortKind.Pair));
    }

    [Theory]
    [InlineData(
        "init DIR --decisions-port 7600", "port 7600 of 127.0.0.1 would be used for both the health port of core1 and the block list")]
    [InlineData("init DIR --decisions-port 0", "--decisions-port is 0; allowed: 1 to 65535.")]
    [InlineData("domain add edge e --http-port 65536", "--http-port is 65536; allowed: 1 to 65535.")]
    [InlineData("domain add relay r --api-port 9000", "--api-port does not apply to relay; it applies to: core.")]
    public async Task An_unusable_port_is_rejected(string line, string message)
    {
        var (code, _, error) = await InProcess.RunAsync([.. line.Split(' ').Select(word => word == "DIR" ? _directory["d"] : word)]);
        Assert.Equal(2, code);
        Assert.Contains(message, error, StringComparison.Ordinal);
    }

    private static IEnumerable<int> PortsOf(DomainSession session, params PortKind?[] kinds) =>
        UsedPort.In(session.Home, session.Domain).Where(port => kinds.Contains(port.Kind)).Select(port => port.Place.Port);

    private async Task<(DomainSession Session, ParseResult Parse)> InitAsync(string options)
    {
        Assert.Equal(0, (await InProcess.RunAsync(["init", _directory["d"], .. options.Split(' ')])).Code);
        var parse = new RootCommand().Parse("");
        (parse.InvocationConfiguration.Output, parse.InvocationConfiguration.Error) = (_output, _output);
        return (OperatorAccess.OpenSession(parse, _directory["d"])!, parse);
    }
}
