using Massif.Events;
using Massif.Get.Parsers;
using Massif.Get.Parsers.Syslog;

namespace Massif.Get.Audit;

/// <summary>Reads an event of the Linux audit system: one record, or those that <see cref="AuditJoiner{T}"/> or Wazuh has joined.</summary>
/// <param name="isOfJournal">Whether it reads the form of systemd-journald, which has neither the time nor the serial number.</param>
public sealed class AuditParser(bool isOfJournal) : IMessageParser
{
    private static readonly EventWord Dataset = EventWord.Of("auditd"), Incomplete = EventWord.Of("incomplete");
    private static readonly EventWord OfParts = EventWord.Of("auditd.part");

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
        var isPart = message.EndsWith(GatheredRecords.PartEnd);
        if (isPart) message = message[..^GatheredRecords.PartEnd.Length];
        if (!RecordText.TryRead(message, isOfJournal, out var first) || (isOfJournal && !first.Rest.Contains((byte)'='))) return false;
        draft.Dataset = isPart ? OfParts : Dataset;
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
        var lacksDirectory = !values.Has(AuditKey.Cwd) && audit.Paths.File.Has(AuditKey.Name)
            && !audit.Paths.File[AuditKey.Name].StartsWith("/"u8);
        if (audit.LacksRecords || lacksDirectory || !hasArguments || isCut || isPart) draft.AddTag(Incomplete);
        if (isPart) (draft.Category, draft.Action) = (EventCategory.None, null); // Rules count the whole event.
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
        var time = record.IsInterpreted ? ReadLocalTime(text, context) : IsoTimestamp.ReadEpoch(text);
        if (time.Length == 0) return;
        draft.Flags &= ~EventFlags.NoTimestamp;
        (time with { Length = text.Length }).Set(text, draft);
    }

    /// <summary>ausearch writes the date of its locale. With slashes, the month is first unless that is in the future.</summary>
    private static StatedTime ReadLocalTime(ReadOnlySpan<byte> text, scoped in ReceiveContext context)
    {
        const long Day = 86_400_000_000_000;
        if (text is [_, _, (byte)'/', _, _, (byte)'/', _, _, (byte)' ', ..]) text = (byte[])[.. text[..6], .. "20"u8, .. text[6..]];
        var dayFirst = WrittenDate.Read(text, context.DefaultOffsetMinutes, DateOrder.DayFirst);
        if (text is not [_, _, (byte)'/', ..] || Digits.Two(text, 0) > 12) return dayFirst;
        var monthFirst = WrittenDate.Read(text, context.DefaultOffsetMinutes, DateOrder.MonthFirst);
        var latest = context.ReceivedWallNanoseconds + Day;
        return monthFirst.Nanoseconds > latest && dayFirst.Nanoseconds <= latest ? dayFirst : monthFirst;
    }
}
