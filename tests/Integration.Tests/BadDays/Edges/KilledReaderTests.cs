using static System.FormattableString;

namespace Massif.Integration.Tests.BadDays;

/// <summary>An edge that reads growing files is killed again and again.</summary>
[Trait(Tier.Name, Tier.Deep)]
public sealed class KilledReaderTests
{
    private const int Kills = 5, Files = 3, StepsPerRun = 23, LinesPerStep = 150;
    private const int Lines = (Kills + 1) * StepsPerRun * Files * LinesPerStep; // 62,100.

    [Fact]
    public async Task No_line_is_repeated_or_lost_by_five_kills_and_a_rotation()
    {
        await using var domain = new LiveDomain(edit: made => File.AppendAllText(made.NodeFile("edge1"), $$"""
              files:
                - {name: logs, paths: ["{{made.At("shop-*.log")}}"], app: shop}

            """));
        await domain.StartHereAsync(domain.Description.Nodes.Select(node => node.Id).Where(id => id != "edge1"));
        var (written, dropped) = (new List<string>(), 0.0);

        for (var run = 0; run <= Kills; run++)
        {
            var edge = domain.StartProcess("edge1");
            await domain.ReadyAsync("edge1");
            for (var step = 1; step < StepsPerRun; step++) await WriteAndAwaitAsync();
            dropped += (await domain.MetricsAsync("edge1")).Sum("massif_listener_repeated_messages_total");
            await WriteAndAwaitAsync();
            if (run == Kills) break;
            edge.Kill();
            if (run == 2) File.Move(domain.At("shop-0.log"), domain.At("shop-0.log.1"));
        }

        await domain.DeliveredAsync("killed-reader", Lines, "core1");
        await Wait.UntilAsync(
            async () => (await domain.LinesAsync("core1", "killed-reader")).Distinct().Count() == Lines, () => "lines are lost");
        var delivered = await domain.LinesAsync("core1", "killed-reader");
        Assert.Empty(written.Except(delivered));
        Assert.Equal(Lines, delivered.Count);
        Assert.True(dropped > 0, "no kill came between a sync of the spool and the save of the position");

        // The lines are then in the spool, and usually not yet in the saved position.
        async Task WriteAndAwaitAsync()
        {
            var before = (await domain.MetricsAsync("edge1")).Sum("massif_batches_synced_total");
            for (var file = 0; file < Files; file++)
            {
                var lines = Enumerable.Range(written.Count, LinesPerStep).Select(i => Invariant($"killed-reader line {i}")).ToList();
                await File.AppendAllLinesAsync(domain.At(Invariant($"shop-{file}.log")), lines);
                written.AddRange(lines);
            }

            await domain.MetricAsync("edge1", metrics => metrics.Sum("massif_batches_synced_total") > before, "stores no more lines");
        }
    }
}
