using System.Net;
using System.Text.Json;
using Massif.Mis.Edge.Settings;

namespace Massif.Integration.Tests.Sorting;

/// <summary>Two gateways sort the events of two edges. One of them is killed, and later loses its disk, while events wait there.</summary>
[Trait(Tier.Name, Tier.Deep)]
public sealed class SortedOutputTests : IAsyncLifetime
{
    private const string Steady = "gateway1", Shaky = "gateway2";
    private const int LinesPerSend = 10;

    private int _sent;

    private LiveDomain It { get; } = new(options => options with { Edges = 2, Gateways = 2 });

    public async Task InitializeAsync()
    {
        await It.StartHereAsync([.. It.Cores, "edge1", "edge2"]);
        foreach (var gateway in (string[])[Steady, Shaky]) It.StartProcess(gateway);
        await It.ReadyAsync([.. It.Cores, "edge1", "edge2", Steady, Shaky]);
    }

    public async Task DisposeAsync() => await It.DisposeAsync();

    [Fact]
    public async Task Both_gateways_write_the_same_sorted_sequence()
    {
        foreach (var gateway in (string[])[Steady, Shaky])
        {
            await CommandAsync(
                "output", "add", $"of-{gateway}", "--gateway", gateway, "--order", "time", "--wait", "3s", "--from", "beginning",
                "--where", "process.name == load", "--to", "file", $"path={FileOf(gateway)}");
        }

        await It.PrintsAsync("time order, waits 3s", "output", "ls");
        Assert.Contains("\"order_wait_ms\": 3000", await CommandAsync("output", "ls", "--json"), StringComparison.Ordinal);

        await SendUntilShakyWritesAsync();
        It.Process(Shaky).Kill();
        It.StartProcess(Shaky);
        await SendUntilShakyWritesAsync();
        It.Process(Shaky).Kill();
        Directory.Delete(It.DataOf(Shaky), recursive: true);
        await CommandAsync("domain", "replace", Shaky, "--yes");
        It.ReadDescription();
        It.StartProcess(Shaky);
        await SendUntilShakyWritesAsync();

        // Nothing more is sent, so the last events leave an idle domain.
        await Wait.UntilAsync(
            () => Task.FromResult(LinesOf(Steady).Length >= _sent && LinesOf(Shaky).Length >= _sent),
            () => $"{LinesOf(Steady).Length} and {LinesOf(Shaky).Length} of {_sent} lines");
        Assert.Equal(LinesOf(Steady), LinesOf(Shaky));
        var events = LinesOf(Shaky).Select(line => JsonSerializer.Deserialize<JsonElement>(line)).ToList();
        Assert.Equal(_sent, events.Count);
        Assert.Equal(_sent, events.DistinctBy(one => one.GetProperty("message").GetString()).Count());
        var times = events.Where(one => !one.TryGetProperty("massif.order", out _))
            .Select(one => one.GetProperty("event.created").GetString()).ToList();
        Assert.InRange(times.Count, _sent / 2, _sent); // A busy machine can make some late.
        Assert.Equal(times.Order(StringComparer.Ordinal), times);
    }

    private string FileOf(string gateway) => It.At($"out/{gateway}.jsonl");

    private string[] LinesOf(string gateway) => File.Exists(FileOf(gateway)) ? File.ReadAllText(FileOf(gateway)).Split('\n')[..^1] : [];

    private IPEndPoint ListenerOf(string edge) =>
        EdgeOptions.Of(It[edge]).Inputs.Single(input => input.Name == "syslog-tcp").Listens!.Address;

    /// <summary>Sends to both edges until the file grows by lines of this round. The newest ones then still wait.</summary>
    private Task SendUntilShakyWritesAsync()
    {
        var before = _sent;
        return Wait.UntilAsync(
            async () =>
            {
                await Task.WhenAll(SendAsync("edge1"), SendAsync("edge2"));
                return LinesOf(Shaky).Length > before;
            },
            () => $"{LinesOf(Shaky).Length} of {_sent} lines. {It.LastWords(Shaky)}");
    }

    private Task SendAsync(string edge)
    {
        var lines = Enumerable.Range(_sent, LinesPerSend).Select(i => $"<13>1 - web-1 load - - - line {i}");
        _sent += LinesPerSend;
        return Senders.SendAsync(ListenerOf(edge), lines);
    }

    private async Task<string> CommandAsync(params string[] arguments)
    {
        var (code, output, error) = await It.TryAsync(arguments);
        Assert.True(code == 0, $"{code}: {output}{error}");
        return output;
    }
}
