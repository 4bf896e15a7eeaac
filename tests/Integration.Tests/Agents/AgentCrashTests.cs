using Xunit.Abstractions;

namespace Massif.Integration.Tests.Agents;

/// <summary>The lines of an enrolled agent arrive exactly once, whatever happens to its process, its edge or its disk.</summary>
[Trait(Tier.Name, Tier.Deep)]
public sealed class AgentCrashTests(ITestOutputHelper output) : IAsyncLifetime
{
    private const int Kills = 5, LinesPerKill = 6_210;

    private readonly List<string> _written = [];

    private LiveDomain It { get; } = FleetDomain.Create();

    private string Log => It.At("web-1/app.log");

    public async Task InitializeAsync()
    {
        await It.StartHereAsync(It.Cores);
        It.StartProcess("edge1");
        await It.ReadyAsync([.. It.Cores, "edge1"]);
        await It.JoinAgentAsync("web-1");
    }

    public async Task DisposeAsync() => await It.DisposeAsync();

    [Fact]
    public async Task Of_62100_lines_none_is_repeated_or_lost_after_five_kills_of_the_agent_and_five_of_its_edge()
    {
        var agent = It.StartAgent("web-1");
        try
        {
            for (var kill = 0; kill < 2 * Kills; kill++)
            {
                await It.DeliveredAsync("marker", _written.Count, "core1");
                Write("line", LinesPerKill / 2);
                await It.DeliveredAsync("marker", _written.Count - (LinesPerKill / 2) + 1, "core1");
                var received = await ReceivedAsync();
                Write("line", LinesPerKill / 2);
                await Wait.UntilAsync(async () => await ReceivedAsync() > received, () => agent.LastWords());
                if (kill % 2 == 0)
                {
                    agent.Kill();
                    agent.Dispose();
                    agent = It.StartAgent("web-1");
                    continue;
                }

                It.Process("edge1").Kill();
                It.StartProcess("edge1");
                await It.ReadyAsync("edge1");
            }

            Assert.Equal(62_100, _written.Count);
            Assert.Equal((0, 0), await CountAsync());
        }
        finally
        {
            agent.Dispose();
        }
    }

    [Fact]
    public async Task A_restored_data_directory_repeats_nothing_and_a_reverted_machine_loses_nothing()
    {
        var (data, backup) = (It.At("web-1/data"), It.At("web-1/backup"));
        await RunAsync("early", 1_000);
        var length = new FileInfo(Log).Length;
        Copy(data, backup);
        await RunAsync("later", 3_000);

        Copy(backup, data);
        Assert.Equal((0, 0), await RunAsync("restored", 500));

        Copy(backup, data);
        await using (var file = File.OpenWrite(Log)) file.SetLength(length);
        Assert.Equal(0, (await RunAsync("other", 700)).Lost);

        async Task<(int Repeated, int Lost)> RunAsync(string name, int lines)
        {
            Write(name, lines);
            using var agent = It.StartAgent("web-1");
            var counts = await CountAsync();
            await agent.TerminateAsync();
            return counts;
        }
    }

    private static void Copy(string from, string to)
    {
        if (Directory.Exists(to)) Directory.Delete(to, recursive: true);
        foreach (var file in Directory.GetFiles(from, "*", SearchOption.AllDirectories))
        {
            var copy = Path.Combine(to, Path.GetRelativePath(from, file));
            Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
            File.Copy(file, copy);
        }
    }

    private async Task<double> ReceivedAsync() => (await It.MetricsAsync("edge1")).Sum("massif_events_received_total");

    private void Write(string name, int count)
    {
        var lines = Enumerable.Range(_written.Count, count).Select(number => $"marker {name} {number}").ToList();
        _written.AddRange(lines);
        File.AppendAllLines(Log, lines);
    }

    /// <summary>Writes a last line, and counts once it has arrived.</summary>
    private async Task<(int Repeated, int Lost)> CountAsync()
    {
        var last = $"end-of-{_written.Count}";
        await File.AppendAllLinesAsync(Log, [last]);
        await It.DeliveredAsync(last, 1, "core1");
        var arrived = await It.LinesAsync("core1", "marker");
        var counts = (Repeated: arrived.Count - arrived.Distinct().Count(), Lost: _written.Except(arrived).Count());
        output.WriteLine($"{_written.Count} lines: {counts.Repeated} repeated, {counts.Lost} lost");
        return counts;
    }
}
