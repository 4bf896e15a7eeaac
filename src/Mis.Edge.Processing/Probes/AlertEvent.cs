using System.Text;
using Massif.Cep.Probes;
using Massif.Events;

namespace Massif.Mis.Edge.Processing.Probes;

/// <summary>Makes the event that reports an alert of a probe. It has the fields and the channel of the event that caused it.</summary>
/// <param name="edge">The name of the edge.</param>
internal sealed class AlertEvent(string edge)
{
    private const int FacilitySecurity = 13; // RFC 5424 table 1: log audit.
    private const int LineBytesMax = 4 * 1024;

    private static readonly EventWord Dataset = EventWord.Of("massif.probe");

    // They belong to the line, which the alert has as a label.
    private static readonly HashSet<EventField> OfLine =
    [
        EventField.Message, EventField.StructuredData, EventField.TimestampText, EventField.MsgId,
        EventField.TimeFirst, EventField.TimeLast,
    ];

    private static readonly EventField[] Copied = [.. FieldNames.All.Where(field => field < EventField.Channel && !OfLine.Contains(field))];

    public void Fill(EventDraft draft, in ProbeAlert alert, in TrustedTime trusted)
    {
        var probe = alert.Probe;
        var first = alert.First.View;
        var last = alert.Last.View;
        draft.Reset(Encoding.UTF8.GetBytes($"massif {edge}: {probe.Title}"));
        (draft.TimeObserved, draft.Quality, draft.ErrorMicros) = (trusted.Nanoseconds, trusted.Quality, trusted.ErrorMicros);
        draft.Flags |= last.Flags & (EventFlags.Replayed | EventFlags.FieldOverLimit);
        draft.Time = alert.Time;
        if (last.Flags.HasFlag(EventFlags.Replayed | EventFlags.Future)) FutureTime.CopyTime(last, draft);
        if (trusted.ClockStep) draft.Flags |= EventFlags.ClockStep;
        (draft.Facility, draft.Severity) = (FacilitySecurity, probe.Severity);
        (draft.Category, draft.Action, draft.Dataset) = (EventCategory.IntrusionDetection, probe.Alert, Dataset);
        draft.Parser = EventParser.Internal;
        draft.SetText(EventField.Message, Encoding.UTF8.GetBytes(probe.Title));
        foreach (var field in Copied) Copy(field, last, draft);
        draft.SetText(EventField.RuleName, probe.Name.Utf8);
        draft.SetSpan(Math.Min(first.EventTime, last.EventTime), Math.Max(first.EventTime, last.EventTime));
        draft.Channel = EventChannel.Encode(Encoding.UTF8.GetString(last.Channel));
        // Who may read the channel of the alert may not be allowed to read that of the first event.
        if (!ReferenceEquals(alert.First, alert.Last) && first.Channel.SequenceEqual(last.Channel))
            draft.AddAttribute("first_line"u8, LineOf(first));
        draft.AddAttribute("last_line"u8, LineOf(last));
    }

    private static void Copy(EventField field, in EventView from, EventDraft to)
    {
        if (!from.Has(field)) return;
        if (from.TryGetAddress(field, out var address)) to.SetAddress(field, address);
        else if (from.TryGetNumber(field, out var number)) to.SetNumber(field, (uint)number);
        else to.SetText(field, from.Text(field));
    }

    private static ReadOnlySpan<byte> LineOf(in EventView view) => CutText.Of(view.Raw.TrimEnd("\r\n"u8), LineBytesMax);
}
