using System.Text.Json;

namespace Massif.Integration.Tests.BadDays;

/// <summary>The pipeline of a running edge that reads a file.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class EdgePipelineTests
{
    private const int Like = 10;

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task Like_lines_of_a_file_become_one_event_and_neither_a_crash_nor_a_stop_loses_them()
    {
        await using var domain = new LiveDomain(edit: made => File.AppendAllText(made.NodeFile("edge1"), $$"""
              files:
                - {name: logs, paths: ["{{made.At("shop.log")}}"], app: shop}
              pipeline:
                - {drop: noise, if: message == noise}
                - aggregate: {seconds: 3600, key: [process.name]}

            """));
        var edge = domain.StartProcess("edge1");
        await ReceivedAsync(0);
        // The input looks ten times per second, so several positions are due between these lines.
        for (var line = 1; line <= Like; line++) await WriteAsync("like", line);
        await MergedAsync();
        edge.Kill();

        await domain.StartHereAsync("edge1");
        await domain.MetricAsync("edge1", metrics => Received(metrics) >= Like - 1, "does not read the kept lines again");
        await File.AppendAllTextAsync(domain.At("shop.log"), "noise\nnoise\n");
        await domain.MetricAsync("edge1", metrics => metrics.Sum("massif_pipeline_dropped_events_total") == 2, "drops nothing");
        var again = (int)Received(await domain.MetricsAsync("edge1")) - 2;
        await SourcesShowAsync(domain, events: again + 2, dropped: 2);
        var before = Stored(domain);
        await domain.StopHereAsync("edge1");
        Assert.InRange(Stored(domain), before + 1, before + 2); // The merged event, and the first line if it was on its way.

        await domain.StartHereAsync("edge1");
        await WriteAsync("noise", 1);
        await domain.MetricAsync("edge1", metrics => metrics.Sum("massif_pipeline_dropped_events_total") > 0, "drops nothing");
        Assert.Equal(1, Received(await domain.MetricsAsync("edge1"))); // The stop has saved the position.

        Task ReceivedAsync(int count) => domain.MetricAsync("edge1", metrics => Received(metrics) >= count, $"has not read {count} lines");

        async Task WriteAsync(string line, int number)
        {
            await File.AppendAllTextAsync(domain.At("shop.log"), line + "\n");
            await ReceivedAsync(number);
        }

        // The first line goes on, and the second one takes the others. The answer of the edge about its sources follows the last turn.
        async Task MergedAsync()
        {
            await SourcesShowAsync(domain, events: Like, dropped: 0);
            Assert.Equal(Like - 2, (await domain.MetricsAsync("edge1")).Sum("massif_pipeline_changed_events_total"));
        }
    }

    [Fact]
    public async Task Rules_and_searches_of_the_cores_see_the_tags_of_an_edge()
    {
        const string Rules = "rules:\n  - {id: cards, version: 1, title: Cards, where: tags has pci, key: [host.name], threshold: 1}\n";
        await using var domain = new LiveDomain(
            options => options with { RulesText = Rules },
            made => File.AppendAllText(made.NodeFile("edge1"), $$"""
                  files:
                    - {name: logs, paths: ["{{made.At("all.log")}}"]}
                  pipeline:
                    - {tag: [dmz, pci], if: host.name == pay-1}

                """));
        await domain.StartHereAsync(domain.Description.Nodes.Select(node => node.Id));
        await File.WriteAllLinesAsync(domain.At("all.log"), ["<13>1 - pc-1 app - - - pci", "<13>1 - pay-1 app - - - paid"]);
        await domain.AgreeAsync(alarms: 1);

        var one = JsonSerializer.Deserialize<JsonElement>(await FindAsync("tags has pci", "--json"));
        Assert.Equal("paid", one.GetProperty("message").GetString());
        Assert.Equal(["nil_timestamp", "dmz", "pci"], one.GetProperty("tags").Deserialize<string[]>()!);
        var table = await FindAsync("--sql", "SELECT message, tags FROM events WHERE message = 'paid'");
        Assert.Contains("nil_timestamp,dmz,pci", table, StringComparison.Ordinal);

        // Each archive has the event at a time of its own.
        async Task<string> FindAsync(params string[] arguments)
        {
            var (code, output, error) = (0, "", "");
            await Wait.UntilAsync(
                async () =>
                {
                    (code, output, error) = await domain.CommandAsync(["search", .. arguments]);
                    return code == 0 && output.Contains("paid", StringComparison.Ordinal);
                },
                () => $"the search still gives {code}: {output}{error}");
            return output;
        }
    }

    private static double Received(Telemetry.MetricsText metrics) => metrics.Sum("massif_events_received_total");

    private static int Stored(LiveDomain domain) => EventLines.InSpool(domain.DataOf("edge1"), "like").Count;

    private static async Task SourcesShowAsync(LiveDomain domain, int events, int dropped)
    {
        string[] command = ["sources", "-c", domain.NodeFile("edge1")];
        var source = JsonSerializer.Deserialize<JsonElement>((await InProcess.RunAsync([.. command, "--json"])).Output);
        Assert.Equal(
            (domain.At("shop.log"), events, dropped),
            (source.GetProperty("origin").GetString(), source.GetProperty("events").GetInt32(), source.GetProperty("dropped").GetInt32()));
        var table = await InProcess.RunAsync(command);
        Assert.Matches($@"(?m)^logs .* shop .* ago +{(dropped > 0 ? dropped : "")} +(learning|ok)", table.Output);
    }
}
