namespace Massif.Cep;

/// <summary>A deviation, a violation or a prediction that came true, with what its withdrawal needs.</summary>
/// <param name="Found">The finding.</param>
/// <param name="Time">When it happened.</param>
/// <param name="Place">The <see cref="EventLink.Place"/> of its last event.</param>
/// <param name="Activity">The latest activity of its case at the time.</param>
/// <param name="Raised">The agreed time of its alarm.</param>
internal readonly record struct PastFinding(Prediction Found, long Time, ulong Place, byte Activity, long Raised);

/// <summary>What the key of a case keeps so that it can be followed again with a late event. It can span several cases.</summary>
/// <param name="start">The state of the net before its first event.</param>
/// <param name="from">The time before which events belong to cases that it does not have.</param>
internal sealed class InstanceHistory(int start, long from)
{
    /// <summary>The most events, and the most findings and ended cases.</summary>
    public const int EventsMax = 32;

    public int Start => start;

    public long From => from;

    /// <summary>Gets the events, in the order of <see cref="GraceOrder.Insert"/>.</summary>
    public List<InstanceEvent> Events { get; } = [];

    /// <summary>Gets or sets the marks of the cases before the current one.</summary>
    public InstanceMarks[] Ended { get; set; } = [];

    public PastFinding[] Findings { get; set; } = [];

    /// <summary>Gets or sets the time just after the latest timer that has fired.</summary>
    public long Passed { get; set; } = EventTime.Never;

    public bool IsTooLong => Math.Max(Events.Count, Math.Max(Ended.Length, Findings.Length)) > EventsMax;

    /// <inheritdoc cref="ProcessInstance.Bytes"/>
    public int Bytes => 256 + (64 * Events.Count) + (80 * Findings.Length) + Ended.Length;
}
