using Massif.Domain;
using Massif.Mis.Edge.Inputs;

namespace Massif.Simulation.Tests.Quiet;

public sealed class QuietEdgeTests
{
    private const int CutInterval = 25;

    [Fact]
    public void Unmatched_lines_make_four_batches_a_second_and_little_journal()
    {
        using var domain = new QuietDomain([250, 250]);
        Assert.InRange(domain.Pass(8_000), 31, 33);
        using var alone = new QuietDomain([250]);
        var before = alone.Metric("massif_journal_bytes");
        alone.Pass(4_000);
        Assert.InRange((alone.Metric("massif_journal_bytes") - before) / 1_000, 1, 45);
    }

    [Fact]
    public void Level_2_holds_nothing()
    {
        using var domain = new QuietDomain([250], FeatureLevels.Level2);
        Assert.Equal(25, domain.Pass(200));
    }

    [Fact]
    public void A_matching_line_leaves_exactly_when_it_would_without_holding()
    {
        Assert.Equal(Delays(0), Delays(250));

        static List<int> Delays(int quietDelay)
        {
            using var domain = new QuietDomain([quietDelay]);
            var delays = new List<int>();
            foreach (var pause in (int[])[41, 202, 3, 7, 100, 261, 1])
            {
                domain.Pass(pause);
                domain.Send("an intruder");
                delays.Add(domain.UntilBatch());
            }

            return delays;
        }
    }

    [Fact]
    public void A_holding_edge_delays_no_alarm_of_another()
    {
        var without = Delays([0, 0, 0]);
        Assert.All([Delays([250, 250, 250]), Delays([0, 250, 250])], with =>
        {
            Assert.InRange(with.Max(), 0, without.Max() + 1); // The clock has steps of 1 ms.
            Assert.InRange(with.Average(), 0, without.Average() + 1);
        });

        static List<int> Delays(int[] quietDelays)
        {
            using var domain = new QuietDomain(quietDelays);
            var delays = new List<int>();
            for (var phase = 0; phase < CutInterval; phase += 3)
            {
                domain.Send("an intruder");
                delays.Add(domain.UntilAlarm());
                domain.Pass((5 * CutInterval) + 3 - delays[^1]);
            }

            return delays;
        }
    }

    [Fact]
    public void A_new_rule_releases_what_is_held()
    {
        using var domain = new QuietDomain([250]);
        domain.UntilBatch();
        domain.Send("a burglar");
        domain.DecideRuleFor("burglar");
        Assert.InRange(domain.UntilAlarm(), 0, 2 * CutInterval);
        domain.Pass(1_100);
        Assert.InRange(domain.Pass(1_000), 3, 5);
    }

    [Fact]
    public void A_waiting_sender_ends_the_hold()
    {
        using var domain = new QuietDomain([250]);
        domain.UntilBatch();
        Assert.Equal(0, domain.Pass(50));
        domain.Edge.Step(new(EdgeInputKind.Durable, Count: 1), domain.Now);
        Assert.Equal(1, domain.Pass(8));
    }

    [Fact]
    public void An_event_of_the_edge_itself_ends_the_hold()
    {
        using var domain = new QuietDomain([250]);
        domain.UntilBatch();
        domain.Edge.RefuseParsers("invalid", domain.Now);
        Assert.InRange(domain.UntilBatch(), 0, 5);
    }

    [Fact]
    public void The_last_lines_leave_with_the_period_and_occasional_ones_at_once()
    {
        using var domain = new QuietDomain([250]);
        domain.UntilBatch();
        domain.Pass(50);
        domain.HasTrickle = false;
        domain.Pass(190);
        Assert.True(domain.Edge.NextDeadline <= domain.Now.Now.PlusMilliseconds(10));
        Assert.Equal(1, domain.Pass(1_100));
        for (var i = 0; i < 4; i++)
        {
            domain.Send("order accepted");
            Assert.Equal(5, domain.UntilBatch());
        }
    }
}
