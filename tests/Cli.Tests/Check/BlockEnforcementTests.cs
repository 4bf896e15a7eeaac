using System.Text.Json;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;
using Massif.Reb.Protocol;

namespace Massif.Cli.Tests;

/// <summary>What <c>massif check</c> and <c>massif command</c> show as the reports of an edge reach the cores' command book.</summary>
public sealed class BlockEnforcementTests : IAsyncLifetime
{
    private const string Address = "198.51.100.7";

    private CheckedReplicas _cores = null!;
    private DomainDescription _domain = null!;
    private FakeOrder _order = null!;
    private ulong _reports;

    public async Task InitializeAsync()
    {
        _cores = await CheckedReplicas.StartAsync();
        _domain = DomainDescription.Load(Path.Combine(_cores.Home, "domain.yaml")).Domain!;
        _order = new(_domain);
        foreach (var replica in _cores.Replicas) replica.Order = _order;
    }

    public async Task DisposeAsync() => await _cores.DisposeAsync();

    [Fact]
    public async Task A_block_is_ok_only_while_a_connected_edge_confirms_that_it_is_enforced()
    {
        var deny = RunAsync("block", Address);
        await Wait.UntilAsync(() => _order.CommandsAfter(0).Commands.Length > 0);
        Report("active", EnforcementDetail.Listed);
        Assert.Matches(
            $"deny {Address}: active, not enforced\n  until .*\n  edge1: not enforced: {EnforcementDetail.Listed}\n$", await deny);
        await ExpectAsync("not_enforced", "warning");

        Report("active", EnforcementDetail.Of(null, "bouncer 'fw' at 192.0.2.1"));
        await ExpectAsync("enforced", "ok");

        foreach (var replica in _cores.Replicas.Skip(1))
        {
            var healthy = replica.Lie;
            replica.Lie = status => healthy(status) with { Peers = [new("edge1", "edge", false)] };
        }

        await ExpectAsync("unknown", "warning");

        Report("expired", "");
        Assert.Equal("ok", await CheckAsync());
    }

    [Fact]
    public async Task A_block_shortens_an_earlier_one_only_if_its_length_is_given()
    {
        var deny = RunAsync("block", Address, "--for", "3d");
        await Wait.UntilAsync(() => _order.CommandsAfter(0).Commands.Length > 0);
        Report("active", EnforcementDetail.Listed);
        await deny;

        var preview = await RunAsync("block", Address, "198.51.100.8", "--dry-run");
        Assert.Matches($"Would be: .*{Address}.* 3 ?d", preview);
        Assert.Matches("Would be: .*198.51.100.8.* 1 ?h", preview);
        Assert.DoesNotContain("ends earlier", preview, StringComparison.Ordinal);
        Assert.Contains("ends earlier", await RunAsync("block", Address, "--for", "1h", "--dry-run"), StringComparison.Ordinal);
    }

    private async Task ExpectAsync(string enforcement, string result)
    {
        var listed = JsonElement.Parse(await RunAsync("command", "ls", "--json"));
        Assert.All(
            [listed, listed.GetProperty("edges")[0]],
            one => Assert.Equal(("active", enforcement), (Text(one, "state"), Text(one, "enforcement"))));
        Assert.Equal(result, await CheckAsync());
    }

    private async Task<string?> CheckAsync()
    {
        var rows = JsonElement.Parse((await _cores.CheckAsync("--json")).Output).GetProperty("checks").EnumerateArray();
        return Text(rows.Single(row => Text(row, "check") == "blocking"), "result");
    }

    private async Task<string> RunAsync(params string[] arguments)
    {
        var (code, output, error) = await InProcess.RunAsync([.. arguments, "--domain", _cores.Home]);
        Assert.True(code == 0, output + error);
        return output;
    }

    private static string? Text(JsonElement json, string name) => json.GetProperty(name).GetString();

    private void Report(string state, string detail)
    {
        var id = Text(JsonElement.Parse(_order.CommandsAfter(0).Commands[0].Span), "id")!;
        var draft = new EventDraft();
        draft.Reset("a report"u8);
        (draft.Dataset, draft.Action, draft.Parser) = (Datasets.Massif, EventActions.Command, EventParser.Internal);
        new CommandReport(id, state, detail, default).AddTo(draft);
        var builder = new BatchBuilder();
        Assert.True(builder.TryAdd(draft));
        var payload = builder.Build();
        var instance = new InstanceId(_domain.Epoch, new(_domain.Edges[0].Index.Value, StreamClass.Urgent), 7, ++_reports);
        _order.Apply(new(instance, 0, payload.Length, payload.Length, Digest.Of(payload), 0, 0, Guid.Empty), payload);
    }
}
