using Massif.Contracts;

namespace Massif.WebConsole;

/// <summary>The agreed counters of all outputs over the last 30 minutes, as this console has sampled them. Immutable.</summary>
internal sealed class OutputHistory(IReadOnlyList<(DateTimeOffset Time, IReadOnlyList<OutputReport> Outputs)> samples)
{
    /// <summary>The time between samples.</summary>
    public static readonly TimeSpan Step = TimeSpan.FromSeconds(15);

    private const int IntervalsMax = 120;

    /// <summary>Gets the history without samples.</summary>
    public static OutputHistory Empty { get; } = new([]);

    /// <summary>Gets whether there are enough samples for a line.</summary>
    public bool CanBeDrawn => samples.Count > 2;

    /// <summary>Returns the history with a new sample, or the same object if none is due.</summary>
    public OutputHistory Add(DateTimeOffset now, IReadOnlyList<OutputReport> outputs) =>
        samples is [.., var last] && last.Time.UtcTicks / Step.Ticks == now.UtcTicks / Step.Ticks
            ? this
            : new([.. samples.Where(old => old.Time < now && now - old.Time <= IntervalsMax * Step), (now, outputs)]);

    /// <summary>Returns the records per second and the backlog of an output at the end of each interval.</summary>
    public IEnumerable<(DateTimeOffset Time, double Rate, long Backlog)> Of(string name) => samples.Zip(samples.Skip(1), (from, to) =>
    {
        var (before, after) = (from.Outputs.FirstOrDefault(one => one.Name == name), to.Outputs.FirstOrDefault(one => one.Name == name));
        // A counter of 0 may only mean that restarted cores have not heard from the gateway yet.
        var isKnown = before is { Records: > 0 } or { GatewayIsLinked: true };
        var written = isKnown && after?.Records > before!.Records ? after.Records - before.Records : 0;
        return (to.Time.AddTicks(-(to.Time.UtcTicks % Step.Ticks)), written / (to.Time - from.Time).TotalSeconds, after?.LagEvents ?? 0);
    });
}
