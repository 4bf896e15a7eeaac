using System.Text;
using Massif.Domain;
using Massif.Events;
using Massif.Get.Parsers;
using Massif.Get.Recognition;

namespace Massif.Mis.Edge;

/// <summary>Creates events about the edge itself: losses, refusals and detected problems (guarantee G8).</summary>
internal sealed class InternalEvents(string edge)
{
    private const int FacilitySyslog = 5; // RFC 5424 table 1: messages generated internally by syslogd.
    private const int SeverityInformational = 6;
    private const int SeverityNotice = 5;
    private const int SeverityWarning = 4;

    private static readonly EventWord Records = EventWord.Of(ContainerRecord.Dataset);

    public void Fill(EventDraft draft, EventWord action, string message, in TrustedTime trusted)
    {
        draft.Reset(SecretMask.Apply(Encoding.UTF8.GetBytes($"massif {edge}: {message}")));
        (draft.TimeObserved, draft.Quality, draft.ErrorMicros) = (trusted.Nanoseconds, trusted.Quality, trusted.ErrorMicros);
        if (trusted.ClockStep) draft.Flags |= EventFlags.ClockStep;
        draft.Facility = FacilitySyslog;
        var isUsual = action == EventActions.Started || action == EventActions.Stopped || action == EventActions.ConfigurationChanged;
        draft.Severity = isUsual ? SeverityNotice : SeverityWarning;
        (draft.Category, draft.Action, draft.Dataset, draft.Parser) =
            (EventCategory.Host, action, Datasets.Massif, EventParser.Internal);
        draft.SetText(EventField.Host, Encoding.UTF8.GetBytes(edge));
        draft.SetText(EventField.App, "massif"u8);
        draft.SetText(EventField.Message, SecretMask.Apply(Encoding.UTF8.GetBytes(message)));
    }

    /// <summary>Makes the event of a signed record. No sender can imitate it, because no line gets the parser <c>internal</c>.</summary>
    public void FillRecord(EventDraft draft, ReadOnlySpan<byte> record, MessageFacts known, in TrustedTime trusted)
    {
        draft.Reset(record);
        (draft.TimeObserved, draft.Quality, draft.ErrorMicros) = (trusted.Nanoseconds, trusted.Quality, trusted.ErrorMicros);
        if (trusted.ClockStep) draft.Flags |= EventFlags.ClockStep;
        (draft.Time, draft.Facility, draft.Severity) = (known.Time, FacilitySyslog, SeverityInformational);
        (draft.Dataset, draft.Parser, draft.Channel) = (Records, EventParser.Internal, known.RecordChannel);
        draft.SetText(EventField.Host, Encoding.UTF8.GetBytes(edge));
        draft.SetText(EventField.App, "massif"u8);
        draft.SetText(EventField.Message, known.Text.Span);
        foreach (var (name, value) in known.Labels) draft.AddAttribute(name.Span, value.Span);
    }
}
