using System.Globalization;
using Massif.Events;
using Massif.Get.Parsers;

namespace Massif.Get.Recognition;

/// <summary>The values of an event that parsing its line does not yield, because an agent has aggregated or anonymized it.</summary>
/// <remarks>Without them, the user name "Failed" would turn a failed login into "*** password for ***", which no parser reads.</remarks>
public static class AgentChanges
{
    private const int MaxBytes = 16 * 1024;
    private const int EntryBytes = 8; // Half of the syntax around an entry, as escapes can double the rest.
    private const string TextLabel = "labels.", NumberLabel = "numbers.";

    private static readonly EventFlags KnownFlags =
        Enum.GetValues<EventFlags>().Aggregate((all, one) => all | one) & ~(EventFlags.Replayed | EventFlags.ClockStep);

    // Addresses and numbers come first, so that long texts cannot displace them.
    private static readonly EventField[] Fields =
    [
        .. AgentReport.Fields.OrderBy(field => FieldNames.KindOf(field) == FieldKind.Text),
        EventField.TimestampText, EventField.MsgId, EventField.Message,
    ];

    /// <summary>Returns what turns the parsed event into the wanted one. An empty value removes a field.</summary>
    public static IReadOnlyList<MessageLabel> Between(EventDraft parsed, EventDraft wanted, in EventView view)
    {
        var (changes, left, isCut) = (new List<MessageLabel>(), MaxBytes, false);
        Number("flags", 0, (long)(wanted.Flags & ~parsed.Flags));
        Number("no_flags", 0, (long)(parsed.Flags & ~wanted.Flags));
        Number("count", parsed.Count, wanted.Count);
        Number("start", null, view.TimeFirst);
        Number("end", null, view.TimeLast);
        Number("time", parsed.Time, wanted.Time);
        Number("pri", (parsed.Facility * 8) + parsed.Severity, (wanted.Facility * 8) + wanted.Severity);
        Number("version", parsed.ParserVersion, wanted.ParserVersion);
        Number("category", (long)parsed.Category, (long)wanted.Category);
        Number("outcome", (long)parsed.Outcome, (long)wanted.Outcome);
        if (parsed.Action?.Text != wanted.Action?.Text) Add(AgentReport.ValueOf("action", view.Action));
        if (parsed.Dataset.Text != wanted.Dataset.Text) Add(AgentReport.ValueOf("dataset", view.Dataset));
        if (parsed.ParserName?.Text != wanted.ParserName?.Text) Add(AgentReport.ValueOf("parser", view.ParserName));
        foreach (var field in Fields)
        {
            var isSame = FieldNames.KindOf(field) == FieldKind.Number
                ? parsed.NumberOf(field) == wanted.NumberOf(field)
                : parsed.Text(field).SequenceEqual(wanted.Text(field));
            if (!isSame) Add(wanted.Has(field) ? AgentReport.ValueOf(field, view) : MessageLabel.Of(FieldNames.NameOf(field), ""));
        }

        var found = new HashSet<(string, string)>();
        for (var one = parsed.Attributes; one.MoveNext();) found.Add(TextOf(one));
        for (var one = wanted.Attributes; one.MoveNext();)
            if (TextOf(one) is var label && !found.Contains(label)) Add(MessageLabel.Of(label.Name, label.Value));
        if (isCut) changes.Add(AgentReport.ValueOf("flags", (long)EventFlags.FieldOverLimit));
        return changes;

        void Number(string name, long? before, long? after)
        {
            if (after is { } number && before != after) Add(AgentReport.ValueOf(name, number));
        }

        void Add(MessageLabel change)
        {
            var share = (left - EntryBytes - change.Name.Length) / 2;
            isCut |= share < Math.Max(change.Value.Length, EntryBytes);
            if (share < EntryBytes) return;
            changes.Add(change with { Value = CutText.Of(change.Value.Span, share).ToArray() });
            left -= EntryBytes + change.Name.Length + changes[^1].Value.Length;
        }
    }

    /// <summary>Adds the labels among the changes before the line is read, so that they keep their names.</summary>
    internal static void AddLabels(IReadOnlyList<MessageLabel> changes, EventDraft draft)
    {
        foreach (var (name, value) in changes)
        {
            var label = new MessageLabel(name[(name.Span.IndexOf((byte)'.') + 1)..], value).AsStated().Name.Span;
            if (label.IsEmpty || FieldNames.TryParse(EventText.Decode(name.Span), out _)) continue;
            if (name.Span.StartsWith("labels."u8)) draft.AddAttribute(label, value.Span);
            else if (name.Span.StartsWith("numbers."u8) && NumberOf(value.Span) is { } number) draft.AddAttribute(label, number);
        }
    }

    /// <summary>Applies the other changes. Any sender can claim to be an agent, so it ignores what only an edge may set.</summary>
    internal static void Apply(IReadOnlyList<MessageLabel> changes, EventDraft draft)
    {
        long? start = null;
        foreach (var (name, value) in changes)
        {
            switch (EventText.Decode(name.Span), NumberOf(value.Span))
            {
                case ("flags", { } flags): draft.Flags |= (EventFlags)flags & KnownFlags; break;
                case ("no_flags", { } flags): draft.Flags &= ~((EventFlags)flags & KnownFlags & ~EventFlags.Truncated); break;
                case ("count", > 0 and <= uint.MaxValue and var count): draft.Count = (uint)count; break;
                case ("start", >= 0 and var first): start = first; break;
                case ("end", { } last) when start <= last: draft.SetSpan(start.Value, last); break;
                case ("time", >= 0 and var time):
                    (draft.Time, draft.Flags) = (time, draft.Flags & ~(EventFlags.TimeZoneAssumed | EventFlags.TimeZoneName));
                    break;
                case ("pri", >= 0 and < 24 * 8 and var pri): (draft.Facility, draft.Severity) = Math.DivRem((int)pri, 8); break;
                case ("category", { } one) when Enum.IsDefined((EventCategory)one): draft.Category = (EventCategory)one; break;
                case ("outcome", { } one) when Enum.IsDefined((EventOutcome)one): draft.Outcome = (EventOutcome)one; break;
                case ("version", { } version): draft.ParserVersion = (byte)version; break;
                case ("action", _): draft.Action = WordOf(value.Span); break;
                case ("parser", _): draft.ParserName = WordOf(value.Span); break;
                case ("dataset", _) when WordOf(value.Span) is { } word && word.Text.Split('.')[0] is not ("massif" or "container_ledger"):
                    draft.Dataset = word.Text == Datasets.Generic.Text ? Datasets.Generic : word; // Words are compared by reference.
                    break;
                case (var other, _) when FieldNames.TryParse(other, out var field) && Fields.Contains(field):
                    if (value.IsEmpty) draft.Remove(field);
                    else AgentReport.Set(field, value.Span, draft);
                    break;
            }
        }
    }

    private static (string Name, string Value) TextOf(AttributeReader label) => label.IsNumber
        ? (NumberLabel + EventText.Decode(label.Name), label.Number.ToString(CultureInfo.InvariantCulture))
        : (TextLabel + EventText.Decode(label.Name), EventText.Decode(label.Value));

    private static long? NumberOf(ReadOnlySpan<byte> text) => long.TryParse(text, CultureInfo.InvariantCulture, out var one) ? one : null;

    private static EventWord? WordOf(ReadOnlySpan<byte> text) => EventWord.TryCreate(EventText.Decode(text), out var word) ? word : null;
}
