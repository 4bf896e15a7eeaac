using System.Globalization;
using System.Text;
using System.Text.Unicode;
using Massif.Events;
using Massif.Get.Parsers;
using Massif.Get.Records;

namespace Massif.Get.Recognition;

/// <summary>What an agent says itself: a loss, or an alert of its probes. It travels as values in an <see cref="AgentMessage"/>.</summary>
/// <remarks>
/// Every sender of RELP can call itself an agent. So the edge makes only these two kinds of event, never with
/// <see cref="EventParser.Internal"/>, and sets itself who has sent them.
/// </remarks>
public static class AgentReport
{
    /// <summary>Most bytes of values. Escapes can double them, and an edge takes 64 KiB by default.</summary>
    private const int ValueBytesMax = 24 * 1024;

    private const int NameBytesMax = 255; // RFC 5424 section 6.
    private const int FacilitySyslog = 5; // RFC 5424 table 1, as in the events of an edge.
    private const int FacilitySecurity = 13;
    private const int SeverityWarning = 4;
    private const string Lost = "labels.lost";
    private const string LabelPrefix = "labels.";

    private static readonly byte[] App = [.. "massif-agent"u8];
    private static readonly EventWord Alerts = EventWord.Of("massif.probe");
    private static readonly string[] Lines = ["first_line", "last_line"];
    private static readonly string[] Places = ["file", "container"];

    // The name of the probe comes first, so that long values cannot displace it.
    internal static readonly EventField[] Fields =
    [
        .. FieldNames.All.Where(field => field < EventField.Channel && field is not (
                EventField.Message or EventField.StructuredData or EventField.TimestampText or EventField.MsgId
                or EventField.TimeFirst or EventField.TimeLast or EventField.PeerAddress or EventField.PeerPort or EventField.PeerSubject))
            .OrderBy(field => field != EventField.RuleName),
    ];

    /// <summary>Returns the report of a loss.</summary>
    /// <param name="machine">The name of the agent's machine.</param>
    /// <param name="lost">How many messages are lost.</param>
    /// <param name="time">Nanoseconds since 1970 UTC.</param>
    public static AgentFacts OfLoss(ReadOnlyMemory<byte> machine, long lost, long time) =>
        Of(machine, time, FacilitySyslog, SeverityWarning, [ValueOf(Lost, lost)]);

    /// <summary>Returns the report of a loss of unknown size.</summary>
    /// <param name="machine">The name of the agent's machine.</param>
    /// <param name="places">The label <c>file</c> or <c>container</c>, if there is one.</param>
    /// <param name="time">Nanoseconds since 1970 UTC.</param>
    public static AgentFacts OfGap(ReadOnlyMemory<byte> machine, IEnumerable<MessageLabel> places, long time) => Of(
        machine,
        time,
        FacilitySyslog,
        SeverityWarning,
        [ValueOf(Lost, "unknown"u8), .. places.Select(one => ValueOf(LabelPrefix + EventText.Decode(one.Name.Span), one.Value.Span))]);

    /// <summary>Returns the report of an alert. Long values are cut, so that they leave room for later ones.</summary>
    /// <param name="machine">The name of the agent's machine.</param>
    /// <param name="alert">The event that the probes have made.</param>
    public static AgentFacts OfAlert(ReadOnlyMemory<byte> machine, in EventView alert)
    {
        List<MessageLabel> values =
        [
            ValueOf(FieldNames.NameOf(EventField.Action), alert.Action),
            ValueOf(FieldNames.NameOf(EventField.TimeFirst), alert.TimeFirst ?? alert.TimeObserved),
            ValueOf(FieldNames.NameOf(EventField.TimeLast), alert.TimeLast ?? alert.TimeObserved),
        ];
        for (var labels = alert.Attributes; labels.MoveNext();)
            if (EventText.Decode(labels.Name) is var name && Lines.Contains(name)) values.Add(ValueOf(LabelPrefix + name, labels.Value));
        var (left, isCut) = (ValueBytesMax - values.Sum(one => one.Value.Length), alert.Flags.HasFlag(EventFlags.FieldOverLimit));
        foreach (var field in Fields)
        {
            if (!alert.Has(field)) continue;
            var value = ValueOf(field, alert);
            if (value.Value.Length > left / 2)
                (value, isCut) = (value with { Value = CutText.Of(value.Value.Span, left / 2).ToArray() }, true);
            left -= value.Value.Length;
            values.Add(value);
        }

        return Of(machine, alert.EventTime, FacilitySecurity, alert.Severity, values) with { IsCut = isCut };
    }

    /// <summary>Fills the draft from a report; false if the message is none, or of a kind that is not known.</summary>
    /// <param name="text">The text of the message.</param>
    /// <param name="known">What the agent has sent with it.</param>
    /// <param name="context">What the edge knows itself.</param>
    /// <param name="withLines">Whether an alert shows the lines that caused it.</param>
    /// <param name="draft">The event to fill.</param>
    public static bool TryFill(ReadOnlySpan<byte> text, in AgentFacts known, in ReceiveContext context, bool withLines, EventDraft draft)
    {
        if (known.Report is null) return false;
        var values = new Dictionary<string, ReadOnlyMemory<byte>>(StringComparer.Ordinal);
        foreach (var (name, value) in known.Report) values[EventText.Decode(name.Span)] = value;
        var machine = known.Facts.Host.IsEmpty ? "-"u8 : known.Facts.Host.Span[..Math.Min(known.Facts.Host.Length, NameBytesMax)];
        draft.Reset([.. App, (byte)' ', .. machine, .. ": "u8, .. text]);
        EventTranslator.SetSeen(draft, context with { Replay = false });
        (draft.Parser, draft.ConfidencePercent, draft.Time) = (EventParser.Input, 100, known.Facts.Time);
        draft.AddAttribute("agent"u8, machine); // Before the values of the sender, which can use up the room.
        draft.SetText(EventField.Message, draft.Raw[(App.Length + 1 + machine.Length + ": "u8.Length)..]);
        ControlCharacters.Mark(draft.Raw, draft);
        if (!Utf8.IsValid(draft.Raw)) draft.Flags |= EventFlags.InvalidUtf8;
        if (known.IsCut) draft.Flags |= EventFlags.Truncated;
        if (!values.ContainsKey(Lost)) return TryFillAlert(values, known.Facts.Severity, withLines, draft);
        (draft.Category, draft.Action, draft.Dataset) = (EventCategory.Host, EventActions.Loss, Datasets.Massif);
        (draft.Facility, draft.Severity) = (FacilitySyslog, SeverityWarning);
        draft.SetText(EventField.Host, machine);
        draft.SetText(EventField.App, App);
        if (NumberOf(values, Lost) is { } lost) draft.AddAttribute("lost"u8, lost);
        foreach (var label in Places)
            if (values.TryGetValue(LabelPrefix + label, out var place)) draft.AddAttribute(Encoding.ASCII.GetBytes(label), place.Span);
        return true;
    }

    /// <summary>Returns the line that triggered an alert; empty if the report does not have all of it.</summary>
    public static ReadOnlySpan<byte> LastLineOf(in AgentFacts known)
    {
        var line = (known.Report ?? []).LastOrDefault(one => one.Name.Span.SequenceEqual("labels.last_line"u8)).Value.Span;
        return CutText.IsCut(line, EventFlags.FieldOverLimit) ? [] : line;
    }

    /// <summary>Returns whether an alert has the same value in a field as the event that triggered it.</summary>
    public static bool IsOfLine(EventField field) => field != EventField.RuleName && Fields.Contains(field);

    /// <summary>Returns whether an alert has all values of those fields in an event.</summary>
    public static bool Agrees(in EventView line, in EventView alert)
    {
        foreach (var field in Fields.Where(IsOfLine))
        {
            if (!line.Has(field)) continue;
            if (!alert.Has(field) || !ValueOf(field, line).Value.Span.SequenceEqual(ValueOf(field, alert).Value.Span)) return false;
        }

        return true;
    }

    /// <summary>Copies those fields from an alert to an event.</summary>
    public static void CopyLineFields(in EventView alert, EventDraft line)
    {
        foreach (var field in Fields.Where(IsOfLine))
            if (alert.Has(field)) Set(field, ValueOf(field, alert).Value.Span, line);
    }

    private static bool TryFillAlert(Dictionary<string, ReadOnlyMemory<byte>> values, int? severity, bool withLines, EventDraft draft)
    {
        var name = values.GetValueOrDefault(FieldNames.NameOf(EventField.Action));
        if (!EventWord.TryCreate(EventText.Decode(name.Span), out var action)) return false;
        (draft.Category, draft.Action, draft.Dataset) = (EventCategory.IntrusionDetection, action, Alerts);
        (draft.Facility, draft.Severity) = (FacilitySecurity, severity ?? SeverityWarning);
        if (NumberOf(values, FieldNames.NameOf(EventField.TimeFirst)) is { } first
            && NumberOf(values, FieldNames.NameOf(EventField.TimeLast)) is { } last) draft.SetSpan(first, last);
        foreach (var field in Fields)
            if (values.TryGetValue(FieldNames.NameOf(field), out var value)) Set(field, value.Span, draft);
        foreach (var label in withLines ? Lines : [])
            if (values.TryGetValue(LabelPrefix + label, out var line)) draft.AddAttribute(Encoding.ASCII.GetBytes(label), line.Span);
        return true;
    }

    internal static void Set(EventField field, ReadOnlySpan<byte> value, EventDraft draft)
    {
        var kind = FieldNames.KindOf(field);
        if (kind == FieldKind.Text) draft.SetText(field, value);
        else if (kind == FieldKind.Address && IpAddress.TryParse(value, out var address)) draft.SetAddress(field, address);
        else if (kind == FieldKind.Number && uint.TryParse(value, CultureInfo.InvariantCulture, out var one)) draft.SetNumber(field, one);
    }

    private static AgentFacts Of(ReadOnlyMemory<byte> machine, long time, int facility, int severity, List<MessageLabel> values) =>
        new(new() { Host = machine, App = App, Time = time, Facility = facility, Severity = severity }) { Report = values };

    private static long? NumberOf(Dictionary<string, ReadOnlyMemory<byte>> values, string name) =>
        long.TryParse(values.GetValueOrDefault(name).Span, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : null;

    internal static MessageLabel ValueOf(EventField field, in EventView view)
    {
        var name = FieldNames.NameOf(field);
        if (view.TryGetAddress(field, out var address)) return MessageLabel.Of(name, address.ToString());
        return view.TryGetNumber(field, out var number) ? ValueOf(name, number) : ValueOf(name, view.Text(field));
    }

    internal static MessageLabel ValueOf(string name, long number) => MessageLabel.Of(name, number.ToString(CultureInfo.InvariantCulture));

    internal static MessageLabel ValueOf(string name, ReadOnlySpan<byte> text) => new(Encoding.ASCII.GetBytes(name), text.ToArray());
}
