using Massif.Events;
using Massif.Get.Parsers;
using Massif.Get.Parsers.Syslog;
using Massif.Get.Records;

namespace Massif.Get.Structured;

/// <summary>Makes an event of the fields of a structured line: message, level, time, origin, schema fields and labels.</summary>
internal static class LogRecord
{
    private const int Error = 3, Informational = 6, Debug = 7;

    /// <summary>Fills the draft. Of several names for the same thing, the best rank wins and the others become labels.</summary>
    public static void Fill(ref LogFields fields, bool isJson, scoped in ReceiveContext context, EventDraft draft)
    {
        Choice text = default, level = default, time = default, host = default, app = default, procId = default;
        // After a number that could be a syslog priority, the level stays a label too, as in Choice.Offer.
        var (severity, claimed, hasLevelName, hasNumber) = (0, default(StatedTime), false, false);
        for (var i = 0; i < fields.Count; i++)
        {
            var meaning = fields.Meaning(i).Fact;
            if (meaning.Fact == Fact.None) continue;
            var value = fields.Value(i);
            switch (meaning.Fact)
            {
                case Fact.Text when fields.IsText(i): text.Offer(i, meaning); break;
                case Fact.Time when FactValues.Time(value, context.DefaultOffsetMinutes, out var isUsual) is { Nanoseconds: not null } one:
                    if (time.Offer(i, meaning, isUsual)) claimed = one;
                    break;
                // The number in "priority" is that of a job or ticket.
                case Fact.Priority when meaning.IsVague && FactValues.Pri(value) is not null:
                    hasNumber |= !level.IsMade;
                    break;
                case Fact.Severity or Fact.Priority or Fact.Level or Fact.LevelWord or Fact.OtelSeverity:
                    hasLevelName = true;
                    if (FactNames.IsAmbiguous(meaning.Fact, value)) meaning = FactNames.Demote(meaning);
                    var code = FactValues.Level(meaning.Fact, value, out var isKnown);
                    if (code is null) hasNumber |= FactValues.Pri(value) is not null;
                    else if (level.Offer(i, meaning, isKnown && !hasNumber)) severity = code.Value;
                    break;
                // In what a program logs, "host" can be the web site that a visitor asked for.
                case Fact.Host when RecordFields.IsName(value) && (context.IsPublished || !fields.Name(i).SequenceEqual("host"u8)):
                    host.Offer(i, meaning);
                    break;
                case Fact.App when RecordFields.IsName(value) && !draft.Has(EventField.App): app.Offer(i, meaning); break;
                case Fact.ProcId when RecordFields.IsName(value) && !draft.Has(EventField.ProcId): procId.Offer(i, meaning); break;
            }
        }

        // A number without a message or time is a reading, such as the level of a tank.
        if (level.IsMade && !text.IsMade && !time.IsMade && Digits.Run(fields.Value(level.Index), 0) > 0) level = default;
        if (level.Name.Fact == Fact.Level && fields.Value(level.Index) is [_] digit) severity = OwnLevel(fields, digit) ?? severity;
        var found = level.IsMade ? severity : isJson && !hasLevelName ? ImpliedLevel(fields) : null;
        draft.Severity = found ?? draft.Severity;
        if (text.IsMade) SetMessage(fields, text.Index, draft);
        if (time.IsMade
            && !TrySetTime(WithFraction(claimed, fields, time), fields.Value(time.Index), time.Name.IsVague, context, draft, isJson))
            time = default;
        if (TrySet(EventField.Host, fields, host, draft)) draft.Flags &= ~EventFlags.NoHost;
        else host = default;
        TrySet(EventField.App, fields, app, draft);
        TrySet(EventField.ProcId, fields, procId, draft);

        // Outside the output of a JSON logger, "event", "app" and "pid" are also ordinary data.
        var isOfLogger = isJson && found is not null;
        var message = text.IsMade && !text.Name.IsLabelToo && (isOfLogger || !fields.Name(text.Index).SequenceEqual("event"u8));
        ReadOnlySpan<int> used = [message ? text.Index : -1, level.Used, time.Used, host.Used, app.Used, procId.Used];
        AddFields(ref fields, context.IsPublished ? [] : isOfLogger ? used : used[..3], context, draft);
    }

    /// <summary>Adds the fields as labels, except those with these indexes, and fills the schema.</summary>
    public static void AddFields(ref LogFields fields, scoped ReadOnlySpan<int> except, scoped in ReceiveContext context, EventDraft draft)
    {
        var excepted = 0UL; // Indexes beyond 63 share these bits.
        var hasMembers = false;
        foreach (var index in except) excepted |= 1UL << index;
        for (var i = 0; i < fields.Count; i++)
        {
            if ((((excepted >> i) & 1) != 0 && except.Contains(i)) || fields.Value(i) is not { IsEmpty: false } value) continue;
            var name = fields.Name(i);
            draft.AddAttribute(fields.Meaning(i).IsReserved ? LabelNames.Further(name, 2) : name, value);
            hasMembers |= value[0] == '[' && NestedLabels.MayHaveMembers(value);
        }

        if (hasMembers) AddMembers(fields, draft);
        if (fields.IsFull) draft.Flags |= EventFlags.FieldOverLimit;
        SchemaFields.Fill(ref fields, context, draft);
    }

    /// <summary>Sets the message. If fields were left out, it stays the whole line, which has them.</summary>
    public static void SetMessage(in LogFields fields, int index, EventDraft draft)
    {
        if (!fields.IsFull) draft.SetText(EventField.Message, fields.Value(index));
        ControlCharacters.Mark(fields.Value(index), draft);
    }

    /// <summary>Sets a line's own time, and returns whether the event has it.</summary>
    /// <remarks>
    /// It replaces that of a header or wrapper only if it is unambiguous, and never one that the input knows. Outside JSON, it can be part
    /// of a visitor's text, so it only refines the time of a header.
    /// </remarks>
    public static bool TrySetTime(
        StatedTime time, ReadOnlySpan<byte> text, bool isVague, in ReceiveContext context, EventDraft draft, bool isJson = false)
    {
        const EventFlags OfHeader = EventFlags.NoTimestamp | EventFlags.TimeZoneName;
        if (time.Nanoseconds is null) return false;
        var isLocal = (time.Flags & EventFlags.TimeZoneAssumed) != 0;
        if (draft.Time is not null && (isLocal || isVague || context.Known?.Time is not null)) return draft.Time == time.Nanoseconds;
        var hasHeader = !isJson && draft is { Time: not null, Parser: EventParser.Rfc3164 or EventParser.Rfc5424 or EventParser.Cisco };
        if (hasHeader && Int128.Abs((Int128)time.Nanoseconds.Value - draft.Time!.Value) > EventTimes.AheadMax) return false;
        (draft.Time, draft.Flags) = (time.Nanoseconds, draft.Flags & ~OfHeader);
        if (isLocal || draft.Has(EventField.TimestampText) || (time.Flags & EventFlags.TimeZoneName) != 0) time.Set(text, draft);
        return true;
    }

    // Not those of a string, whose text an outsider may have chosen.
    private static void AddMembers(in LogFields fields, EventDraft draft)
    {
        for (var i = 0; i < fields.Count; i++)
        {
            var hasMembers = !fields.IsText(i) && NestedLabels.MayHaveMembers(fields.Value(i));
            if (hasMembers && !NestedLabels.TryAdd(fields.Name(i), fields.Value(i), draft)) return;
        }
    }

    // A digit is a syslog severity, except in the records of Nextcloud, and of logr, where it is a verbosity.
    private static int? OwnLevel(in LogFields fields, ReadOnlySpan<byte> digit)
    {
        if (fields.Has("facility"u8)) return null;
        if (fields.Has("reqId"u8)) return FactValues.OfNextcloud(digit);
        if (!fields.Has("msg"u8)) return null;
        return digit[0] == '0' ? Informational : fields.Has("logger"u8) || fields.BeginsWithQuote ? Debug : null;
    }

    // Serilog's compact format omits Information. Kubernetes components write a verbosity, except for errors.
    private static int? ImpliedLevel(in LogFields fields)
    {
        if (!fields.Find("@t"u8).IsEmpty) return Informational;
        if (fields.Find("ts"u8).IsEmpty || fields.Find("msg"u8).IsEmpty) return null;
        return !fields.Find("v"u8).IsEmpty ? Informational : !fields.Find("err"u8).IsEmpty ? Error : null;
    }

    // Log4j and Google's libraries write seconds and nanoseconds apart.
    private static StatedTime WithFraction(StatedTime time, in LogFields fields, Choice choice)
    {
        if (!choice.Name.IsLabelToo) return time;
        var fraction = FactNames.FractionOf(fields.Name(choice.Index));
        return time with { Nanoseconds = time.Nanoseconds + FactValues.Nanoseconds(fields.Find(fraction)) };
    }

    private static bool TrySet(EventField field, in LogFields fields, Choice choice, EventDraft draft)
    {
        if (!choice.IsMade) return false;
        if (!draft.Has(field)) draft.SetText(field, fields.Value(choice.Index));
        return draft.Text(field).SequenceEqual(fields.Value(choice.Index));
    }

    /// <summary>The best field so far for one purpose.</summary>
    private struct Choice
    {
        private bool _isLabelToo;

        public int Index { get; private set; }

        public FactName Name { get; private set; }

        public readonly bool IsMade => Name.Fact != Fact.None;

        /// <summary>Gets the index of the field if it needs no label; otherwise -1.</summary>
        public readonly int Used => IsMade && !_isLabelToo ? Index : -1;

        /// <summary>Returns whether a field wins. One that replaces another is a label too, on which released queries rely.</summary>
        public bool Offer(int index, FactName name, bool isUsual = true)
        {
            if (IsMade && Name.Rank <= name.Rank) return false;
            (_isLabelToo, Index, Name) = (IsMade || name.IsLabelToo || !isUsual, index, name);
            return true;
        }
    }
}
