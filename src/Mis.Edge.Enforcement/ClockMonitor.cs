using System.Globalization;
using Massif.Events;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Telemetry;

namespace Massif.Mis.Edge.Enforcement;

/// <summary>A change of the clock's state, which the edge reports as an event.</summary>
/// <param name="Action">The action of the event.</param>
/// <param name="Message">Its message.</param>
/// <param name="OffsetMilliseconds">How far the clock is ahead of the cores; negative if it is behind.</param>
internal readonly record struct ClockReport(EventWord Action, string Message, long OffsetMilliseconds);

/// <summary>Compares the clock of an edge with the cores' time, and downgrades the time quality of events while it is skewed.</summary>
internal sealed class ClockMonitor(Counters counters)
{
    private readonly ClockCheck _check = new();
    private readonly Counters.Counter _skewed = counters.Of("massif_edge_clock_skewed");
    private ClockSample? _compared;
    private ClockReport? _report; // One is enough, because a question and its answers are never in the same turn.

    /// <summary>Gets the warning for health checks; null unless the clock is skewed.</summary>
    public string? Warning { get; private set; }

    /// <summary>Gets how far a skewed clock is ahead of the cores, in nanoseconds; 0 if it is not skewed.</summary>
    public long Error => _check.IsSkewed ? _check.Offset : 0;

    /// <summary>Compares the clock with a sample, unless it has been compared before.</summary>
    public void Compare(ClockSample? sample, in ClockReading now)
    {
        if (sample is not { } fresh || fresh == _compared) return;
        _compared = fresh;
        var error = now.Quality == ClockQuality.Unsync ? null : now.ErrorMicroseconds * 1_000L;
        var hasChanged = _check.Compare(fresh, now.WallNanoseconds, error);
        var difference = string.Create(
            CultureInfo.InvariantCulture, $"{Math.Abs(_check.Offset / 1e9):0.000} s {(_check.Offset < 0 ? "behind" : "ahead of")}");
        Warning = _check.IsSkewed ? $"the system clock is {difference} the cores, so events are marked unsync" : null;
        if (!hasChanged) return;
        _skewed.Value = _check.IsSkewed ? 1 : 0;
        var (action, message) = _check.IsSkewed
            ? (EventActions.ClockSkewed, $"the system clock claims to be synchronized, but is {difference} the cores")
            : (EventActions.ClockRecovered, "the system clock agrees with the cores again");
        _report = new(action, message, _check.Offset / 1_000_000);
    }

    /// <summary>Returns the time with the quality that events get.</summary>
    public TrustedTime Mark(in TrustedTime time) => _check.IsSkewed ? time with { Quality = TimeQuality.Unsync, ErrorMicros = null } : time;

    /// <summary>Takes the change that has not been reported; null if there is none.</summary>
    public ClockReport? TakeReport()
    {
        var report = _report;
        _report = null;
        return report;
    }
}
