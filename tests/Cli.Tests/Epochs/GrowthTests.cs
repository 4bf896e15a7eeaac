using System.CommandLine;
using Massif.Admin;
using Massif.Domain;
using Massif.Provisioning;

namespace Massif.Cli.Tests;

/// <summary>What <c>massif domain</c> says before it adds or replaces nodes.</summary>
public sealed class GrowthTests : IDisposable
{
    private readonly TemporaryDirectory _directory = new();

    private string Home => _directory["domain"];

    public void Dispose() => _directory.Dispose();

    [Theory]
    [InlineData(NodeRole.Core, "core5", "10.0.1.2")]
    [InlineData(NodeRole.Edge, "edge2", "edge.example.org")]
    public async Task A_node_on_another_machine_is_refused_while_a_core_is_on_loopback(NodeRole role, string id, string host)
    {
        Assert.Equal(0, (await InProcess.RunAsync("init", Home, "--address", "core1=10.0.1.1")).Code);
        var (code, said) = await AddAsync(role, [id], host);
        Assert.StartsWith($"Nothing was changed: {id} at {host} could not reach core2, core3, core4", said, StringComparison.Ordinal);
        Assert.Contains("massif domain apply", said, StringComparison.Ordinal);
        Assert.Equal(2, code);
        Assert.False(Directory.Exists(Path.Combine(Home, "nodes", id)));
    }

    [Theory]
    [InlineData("1", "127.0.0.1", true, "core2", "core3", "core4")]
    [InlineData("1", "10.0.1.1", true, "core2", "core3", "core4")]
    [InlineData("4", "10.0.1.1", false, "core5", "core6", "core7")]
    public async Task Who_adds_cores_is_warned_if_too_few_have_earlier_events(string cores, string host, bool warns, params string[] ids)
    {
        Assert.Equal(0, (await InProcess.RunAsync("init", Home, "--replicas", cores, "--address", host)).Code);
        var (_, said) = await AddAsync(NodeRole.Core, ids, host);
        Assert.Contains($"core {ids[0]} added", said, StringComparison.Ordinal);
        Assert.Equal(warns, said.Contains("massif tail --from and outputs", StringComparison.Ordinal));
    }

    [Fact]
    public void The_third_of_four_cores_that_is_replaced_takes_the_events_from_before_the_first_at_level_1()
    {
        Assert.Empty(DomainMaker.Create(Home, new() { FeatureLevel = 1, RulesText = ShippedRules.At(1) }));
        var domain = DomainDescription.Load(Path.Combine(Home, "domain.yaml")).Domain!;
        Assert.Null(Replace("core4"));
        Assert.Null(Replace("core3"));
        Assert.StartsWith("warning: the events from before epoch 2 are then only on core1,", Replace("core2"), StringComparison.Ordinal);
        Assert.Null(Replace("core2")); // Nothing more is lost.

        string? Replace(string id)
        {
            var before = domain;
            domain = DomainEdit.Next(before, DomainEdit.Add(before, before.Find(id)!));
            return EarlierEvents.Warning(before, domain);
        }
    }

    /// <summary>No core runs, so the command is ended when it has said everything and waits for them.</summary>
    private async Task<(int? Code, string Said)> AddAsync(NodeRole role, string[] ids, string host)
    {
        using var said = new StringWriter();
        var parse = new RootCommand().Parse("");
        (parse.InvocationConfiguration.Output, parse.InvocationConfiguration.Error) = (said, said);
        try
        {
            var session = OperatorAccess.OpenSession(parse, Home)!;
            var code = await Operation.RunAsync(said, () => Membership.AddAsync(
                session, role, ids, [host], new Dictionary<PortKind, int>(), organization: null, new([], []), yes: true,
                new(canceled: true)));
            return (code, said.ToString());
        }
        catch (OperationCanceledException)
        {
            return (null, said.ToString());
        }
    }
}
