using Massif.Mis.Edge.Inputs;
using Massif.Mis.Edge.Packers;
using Massif.Mis.Edge.Processing.Parsers;
using Massif.Mis.Edge.Tests.AccessPoints;
using static Massif.Mis.Edge.Tests.AccessPoints.FedEdge;

namespace Massif.Mis.Edge.Tests.Packers;

/// <summary>An edge sends the same batches with packers as without them, however slow they are.</summary>
public sealed class PackerTests : IDisposable
{
    private const string Settings = "busy_batch_delay_ms: 0";

    private readonly TestDomain _test = new();

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void The_batches_have_the_same_bytes_and_order(bool areDead)
    {
        var packers = new TestPackers { AreDead = areDead };
        using FedEdge alone = Start(null), helped = Start(packers);
        foreach (var edge in (FedEdge[])[alone, helped])
        {
            for (var batch = 0; batch < 14; batch++)
            {
                edge.Lines(Tcp, LinesOf(batch, batch % 3 == 0 ? 200 : 3));
                edge.EndTurn();
                if (!areDead && packers.Jobs.Count == 3) packers.Finish(packers.Jobs[batch % 3]);
            }

            edge.Host.Flush(edge.Now);
            edge.EndTurn();
        }

        Assert.Equal(16UL, helped.Host.Source.LastBatch);
        Assert.Equal(FramesOf(alone), FramesOf(helped));
        Assert.InRange(packers.Offers, ClosedBatches.JobsMax, areDead ? ClosedBatches.JobsMax : 16);
    }

    [Fact]
    public void A_sender_is_acknowledged_only_after_the_sync_of_its_compressed_batch()
    {
        var packers = new TestPackers();
        using var edge = Start(packers);
        edge.OfAgent(LinesOf(0, 20));
        edge.EndTurn();
        edge.Host.Step(new(EdgeInputKind.Durable, Connection: Agents + 1, Count: 1), edge.Now);
        edge.EndTurn();
        Assert.False(edge.Host.TryTakeDurable(out _));

        packers.Finish(Assert.Single(packers.Jobs));
        edge.Host.Step(new(EdgeInputKind.Packed), edge.Now);
        edge.Host.EndTurn(edge.Now);
        Assert.False(edge.Host.TryTakeDurable(out _));
        edge.EndTurn();
        Assert.True(edge.Host.TryTakeDurable(out _));
    }

    [Fact]
    public void The_host_compresses_an_overdue_batch_itself()
    {
        using var edge = Start(new() { AreDead = true });
        edge.Lines(Tcp, LinesOf(0, 20));
        edge.EndTurn();
        var (before, due) = (edge.Host.Source.LastBatch, edge.Now.Now.PlusMilliseconds(ClosedBatches.WaitMilliseconds));
        edge.EndTurn(ClosedBatches.WaitMilliseconds - 1);
        Assert.Equal(before, edge.Host.Source.LastBatch);
        Assert.True(edge.Host.NextDeadline <= due);
        edge.EndTurn(1);
        Assert.Equal(before + 1, edge.Host.Source.LastBatch);
    }

    [Fact]
    public void A_small_batch_is_published_in_the_turn_that_closes_it()
    {
        var packers = new TestPackers();
        using var edge = Start(packers);
        edge.Lines(Tcp, LinesOf(0, packers.EventsMin - 1));
        edge.EndTurn();
        Assert.Equal((2UL, 0), (edge.Host.Source.LastBatch, packers.Offers));
    }

    public void Dispose() => _test.Dispose();

    private static string[] LinesOf(int batch, int count) =>
        [.. Enumerable.Range(0, count).Select(line => $"<14>Dec  1 10:00:00 web shop: order {line} of batch {batch}")];

    private static IEnumerable<string> FramesOf(FedEdge edge) =>
        edge.Links.Sent.Select(sent => Convert.ToBase64String(sent.Frame.Span));

    /// <summary>Returns an edge that has published the event of its start.</summary>
    private FedEdge Start(TestPackers? packers)
    {
        var edge = new FedEdge(_test, Settings, ParserSet.Standard, null, packers: packers);
        edge.EndTurn();
        return edge;
    }
}
