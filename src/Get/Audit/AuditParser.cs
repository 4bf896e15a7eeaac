using Massif.Events;
using Massif.Get.Parsers;
using Massif.Get.Parsers.Syslog;

namespace Massif.Get.Audit;

/// <summary>Reads an event of the Linux audit system: one record, or those that <see cref="AuditJoiner{T}"/> or Wazuh has joined.</summary>
/// <param name="isOfJournal">Whether it reads the form of systemd-journald, which has neither the time nor the serial number.</param>
public sealed class AuditParser(bool isOfJournal) : IMessageParser
{
    private static readonly EventWord Dataset = EventWord.Of("auditd"), Incomplete = EventWord.Of("incomplete");

    /// <inheritdoc cref="AuditFields.Names" />
    public static IReadOnlyList<string> Fields => AuditFields.Names;

    /// <inheritdoc cref="AuditAction.All" />
    public static IEnumerable<string> Actions => AuditAction.All.Select(action => action.Text);

    /// <inheritdoc />
    public IReadOnlyList<string> Applications { get; } = isOfJournal ? ["audit"] : [];

    /// <inheritdoc />
    public IReadOnlyList<byte[]> Keywords { get; } = isOfJournal ? [] : ["audit("u8.ToArray()];

    /// <inheritdoc />
    public bool MayBegin(byte first) => isOfJournal ? char.IsAsciiLetterUpper((char)first) : "tna["u8.Contains(first);

    /// <inheritdoc />
    public IEnumerable<ushort> PunctuationFor(byte first) => [Punctuation.Of(isOfJournal ? "="u8 : "=(:)"u8)];

    /// <inheritdoc />
    public bool TryRead(ReadOnlySpan<byte> app, ReadOnlySpan<byte> message, scoped in ReceiveContext context, EventDraft draft)
    {
        if (!RecordText.TryRead(message, isOfJournal, out var first) || (isOfJournal && !first.Rest.Contains((byte)'='))) return false;
        draft.Dataset = Dataset;
        AuditFields.Set(EventField.Host, first.Node, draft);
        var audit = new AuditEvent(message, first);
        draft.AddAttribute("audit_type"u8, audit.Types);
        if (!isOfJournal) FillStamp(first, context, draft);
        var values = audit.Values;
        var call = SystemCall.Of(values);
        AuditAction.Fill(audit, call, draft);
        AuditFields.Fill(values, audit.Subject?.Role, draft);
        AuditFields.Add("syscall_name"u8, SystemCall.NameIn(values) is { IsEmpty: false } name ? name : call?.Utf8, draft);
        var hasArguments = FillCommand(audit, draft);
        var isCut = (draft.Flags & EventFlags.Truncated) != 0;
        if (audit.LacksRecords || !hasArguments || isCut) draft.AddTag(Incomplete);
        return true;
    }

    /// <summary>Returns false if the arguments of a new program are missing, or some of them.</summary>
    private static bool FillCommand(scoped in AuditEvent audit, EventDraft draft)
    {
        if (audit.Arguments is { } arguments) return arguments.Fill(draft);
        var values = audit.Values;
        var isNewProgram = audit.HasCall && draft.Action == EventActions.Command;
        // The title has only the first 128 bytes, and after a failed execve it is that of the caller.
        var title = isNewProgram && draft.Outcome == EventOutcome.Failure ? [] : values[AuditKey.Proctitle];
        var line = values.Has(AuditKey.Cmd) ? values[AuditKey.Cmd] : AuditFields.With(title, (byte)' ', inPlaceOf: 0);
        AuditFields.Set(EventField.ProcessCommandLine, line, draft);
        if (isNewProgram) return draft.Outcome == EventOutcome.Failure;
        for (var register = 0; register < 4; register++)
            AuditFields.Add([(byte)'a', (byte)('0' + register)], values[AuditKey.A0 + (byte)register], draft);
        return true;
    }

    private static void FillStamp(scoped in RecordText record, scoped in ReceiveContext context, EventDraft draft)
    {
        var colon = record.Stamp.LastIndexOf((byte)':');
        AuditFields.Add("audit_id"u8, record.Stamp[(colon + 1)..], draft);
        var text = record.Stamp[..colon];
        var time = record.IsInterpreted ? ReadLocalTime(text, context.DefaultOffsetMinutes) : IsoTimestamp.ReadEpoch(text);
        if (time.Length == 0) return;
        draft.Flags &= ~EventFlags.NoTimestamp;
        (time with { Length = text.Length }).Set(text, draft);
    }

    /// <summary>ausearch writes the date of its locale. With slashes, the month is first unless that is impossible.</summary>
    private static StatedTime ReadLocalTime(ReadOnlySpan<byte> text, int offsetMinutes)
    {
        if (text is [_, _, (byte)'/', _, _, (byte)'/', _, _, (byte)' ', ..]) text = (byte[])[.. text[..6], .. "20"u8, .. text[6..]];
        var isMonthFirst = text is [_, _, (byte)'/', ..] && Digits.Two(text, 0) <= 12;
        return WrittenDate.Read(text, offsetMinutes, isMonthFirst ? DateOrder.MonthFirst : DateOrder.DayFirst);
    }
}
