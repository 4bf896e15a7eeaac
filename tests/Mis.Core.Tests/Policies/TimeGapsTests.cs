using System.Buffers;
using Massif.Replicated.Time;

namespace Massif.Mis.Core.Tests.Policies;

public sealed class TimeGapsTests
{
    private const long Hour = 3_600_000_000_000, Day = 24 * Hour, Start = 20_000 * Day;

    private readonly TimeGaps _gaps = new();

    public TimeGapsTests() => _gaps.BeginCut(Start);

    [Fact]
    public void An_idle_domain_has_no_gaps_and_a_step_is_one()
    {
        var time = Start;
        while (time < Start + Day) _gaps.BeginCut(time = _gaps.Deadline!.Value + (Hour / 60));
        Assert.Empty(_gaps.Current);

        _gaps.BeginCut(time + Hour);

        Assert.Equal([(time, time + Hour)], _gaps.Current);
    }

    [Fact]
    public void A_reset_ends_the_gaps_at_its_time()
    {
        _gaps.BeginCut(Start + (100 * Day));
        _gaps.BeginCut(Start + (200 * Day));

        _gaps.BeginCut(Start + Day);
        _gaps.ResetTime(new(Start + (200 * Day), Start + Day));

        Assert.Equal([(Start, Start + Day)], _gaps.Current);
    }

    [Fact]
    public void Old_gaps_are_merged_and_keep_their_total_length()
    {
        for (var day = 1; day <= 200; day++)
        {
            _gaps.BeginCut(Start + ((day - 1) * Day) + (Hour / 2));
            _gaps.BeginCut(Start + (day * Day));
        }

        Assert.Equal(TimeGaps.MaxGaps, _gaps.Current.Count);
        Assert.Equal(200 * (Day - (Hour / 2)), _gaps.Current.Sum(gap => gap.To - gap.From));
        Assert.All(_gaps.Current.Zip(_gaps.Current.Skip(1)), pair => Assert.True(pair.First.To <= pair.Second.From));
    }

    [Fact]
    public void A_checkpoint_has_the_gaps_and_the_last_cut()
    {
        _gaps.BeginCut(Start + Day);
        var state = new ArrayBufferWriter<byte>();
        _gaps.Snapshot(state);
        var restored = new TimeGaps();

        restored.Restore(state.WrittenSpan);
        restored.BeginCut(Start + (3 * Day));

        Assert.Equal([(Start, Start + Day), (Start + Day, Start + (3 * Day))], restored.Current);
        Assert.Throws<FormatException>(() => restored.Restore(state.WrittenSpan[..^1]));
    }
}
