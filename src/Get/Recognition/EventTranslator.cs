using System.Text.Unicode;
using Massif.Events;
using Massif.Get.Parsers;
using Massif.Get.Parsers.Syslog;
using Massif.Get.Records;
using Massif.Get.Structured;
using Massif.Get.Unwrapping;

namespace Massif.Get.Recognition;

/// <summary>
/// Converts one received message into a generic event. It recognises the format, lets its parser read the header, and then reads the
/// body. It is a pure function without allocation. Any bytes give an event, and nothing is dropped because it is malformed.
/// </summary>
/// <remarks>If a parser has an error, <see cref="ParserFailedException"/> names it. The line can be read again without it.</remarks>
/// <param name="parsers">The parsers to try.</param>
public sealed class EventTranslator(ParserList parsers)
{
    private const byte RawVersion = 1; // The version for events that no parser recognised.

    private readonly HeaderReader _headers = new(parsers.Headers);
    private readonly MessageReader _messages = new(parsers);
    private readonly Versioned<IMessageParser>[] _passes = [.. parsers.Messages.Where(one => one.Parser is IEventPass)];

    /// <summary>Gets the translator with the standard parsers.</summary>
    public static EventTranslator Standard { get; } = new(ParserList.Standard);

    /// <summary>Fills the draft from one datagram or frame.</summary>
    /// <param name="frame">The bytes as received, which the event stores, except for what <see cref="SecretMask"/> hides.</param>
    /// <param name="context">Information of the receiver.</param>
    /// <param name="draft">The event to fill; its old contents are removed.</param>
    /// <param name="frameFlags">Flags set by the framing.</param>
    public void Translate(
        ReadOnlySpan<byte> frame, in ReceiveContext context, EventDraft draft, EventFlags frameFlags = EventFlags.None)
    {
        draft.Reset(SecretMask.Apply(frame));
        draft.Flags |= frameFlags;
        var known = context.Known is null ? null : SecretMask.Apply(context.Known);
        if (ReferenceEquals(known, context.Known)) Parse(context, draft);
        else Parse(context with { Known = known }, draft);
    }

    /// <summary>Fills the draft from a published message. If a parser fails, the payload is parsed again without it.</summary>
    public void TranslatePublished(scoped in PublishedMessage message, in ReceiveContext context, EventDraft draft)
    {
        for (var hasFailed = false; ; hasFailed = true)
        {
            try
            {
                draft.Reset(message.Payload);
                TopicEvent.Mark(draft, message);
                if (message.Continues) SetSeen(draft, context);
                else Parse(context with { IsPublished = true }, draft);
                if (hasFailed) context.Failures!.EndLine();
                break;
            }
            catch (ParserFailedException failure) when (context.Failures is { } failures)
            {
                failures.Add(failure, context);
            }
        }

        if (!draft.Text(EventField.Host).IsEmpty) return;
        draft.SetText(EventField.Host, message.Client);
        draft.Flags &= ~EventFlags.NoHost;
    }

    private void Parse(in ReceiveContext context, EventDraft draft)
    {
        draft.ParserVersion = RawVersion;
        SetSeen(draft, context);
        context.Known?.AddLabelsTo(draft);
        if (context.Known is { Changes.Count: > 0 }) AgentChanges.AddLabels(context.Known.Changes, draft);
        var isPlain = !draft.Raw.ContainsAnyExceptInRange((byte)' ', (byte)'~'); // Most lines are, which saves two other passes.
        if (!isPlain && !Utf8.IsValid(draft.Raw)) draft.Flags |= EventFlags.InvalidUtf8;
        if (context.Known is { Forwarded.IsEmpty: false } forwarded)
        {
            ForwardedEvent.Fill(forwarded, draft);
            if (context.Replay) draft.Demote("import"u8); // It chooses its transport too, so it could pose as a part of an import.
            ForbiddenFields.Enforce(draft, context);
            if (!context.DefersTime) AdjustTime(draft, context);
            return;
        }

        var text = draft.Raw[..SyslogTrailer.Strip(draft.Raw)];
        if (text.Length < draft.Raw.Length) draft.Flags |= EventFlags.TrailerStripped;
        if (text.IsEmpty)
        {
            draft.Flags |= EventFlags.Empty;
            draft.SetText(EventField.Message, text);
            context.Known?.AddTo(draft, context.DefaultOffsetMinutes);
            SchemaFields.Fill(context, draft);
            context.Known?.KeepLevelIn(draft);
            NestedLabels.Add(context.Known, draft);
            if (context.Known is { Changes.Count: > 0 }) AgentChanges.Apply(context.Known.Changes, draft);
            ForbiddenFields.Enforce(draft, context);
            return;
        }

        var record = text;
        var isInRecord = context.Known is { Text.IsEmpty: false };
        if (isInRecord) text = TextIn(record, context.Known!.Text.Span);
        if (!isPlain) text = HeaderReader.StripByteOrderMark(text.TrimStart((byte)0), EventFlags.LeadingBom, draft);
        text = ColorCodes.Trim(HeaderReader.Unwrap(SyslogEscapes.TrimLineEnd(text), draft));
        var message = context.Known is { MayHaveHeader: false } known
            ? ReadTime(text, known, context, draft)
            : HeaderReader.Unwrap(_headers.Read(text, context, draft), draft);
        message = HeaderReader.StripByteOrderMark(message, EventFlags.Bom, draft);
        context.Known?.AddTo(draft, context.DefaultOffsetMinutes);
        var pod = PodFields.Reserve(context.Known, draft);
        draft.SetText(EventField.Message, message);
        if (!isPlain || isInRecord) ControlCharacters.Mark(message, draft);
        _messages.Read(message.TrimStart((byte)' '), context, draft);
        if (context.IsPublished && draft.ParserName is null) JsonLogParser.ReadPublished(context, draft);
        if (context.Known is not null && draft.ParserName is null) SchemaFields.Fill(context, draft);
        if (isInRecord) draft.SetText(EventField.Message, record);
        if (context.Known is not null) draft.RenameAttributesLikeFields();
        context.Known?.KeepLevelIn(draft);
        context.Known?.KeepTimeIn(draft);
        NestedLabels.Add(context.Known, draft);
        if (pod is { } reserved) PodFields.Restore(reserved, context.Known!, draft);
        if (context.Known is { Changes.Count: > 0 }) AgentChanges.Apply(context.Known.Changes, draft);
        foreach (var pass in _passes) Run(pass, text, context, draft);
        ForbiddenFields.Enforce(draft, context);
        context.Earlier?.Complete(draft, context.PeerAddress);
        ForbiddenFields.Enforce(draft, context); // Twice, as when another thread completes the record.
        if (!context.DefersTime) AdjustTime(draft, context);
    }

    /// <summary>Applies the time zones and years of a context to the time of an event. It is the last step of a translation.</summary>
    public static void AdjustTime(EventDraft draft, in ReceiveContext context)
    {
        if (context.Known is { Forwarded.IsEmpty: false })
        {
            if (context.Replay) FutureTime.Limit(draft);
            return; // The first edge has applied its zones.
        }

        if ((draft.Flags & EventFlags.Empty) != 0) return;
        context.Zones?.Apply(draft, context);
        if ((draft.Flags & EventFlags.TimeZoneName) != 0) AmbiguousZones.Apply(draft, context);
        context.Years?.Take(draft);
        if (context.Replay) FutureTime.Limit(draft);
    }

    /// <summary>Like <see cref="Translate"/>, but if a parser has an error, the frame is read again without it.</summary>
    /// <exception cref="ArgumentException">The context has no <see cref="ReceiveContext.Failures"/>, which get the errors.</exception>
    public void TranslateDespiteFailures(ReadOnlySpan<byte> frame, in ReceiveContext context, EventDraft draft, EventFlags frameFlags)
    {
        var failures = context.Failures ?? throw new ArgumentException("The context has no failures.", nameof(context));
        for (var hasFailed = false; ; hasFailed = true)
        {
            try
            {
                Translate(frame, context, draft, frameFlags);
                if (hasFailed) failures.EndLine();
                return;
            }
            catch (ParserFailedException failure)
            {
                failures.Add(failure, context);
            }
        }
    }

    /// <summary>Reads the message of a draft whose header was already read.</summary>
    internal void ReadMessage(ReadOnlySpan<byte> message, in ReceiveContext context, EventDraft draft) =>
        _messages.Read(message, context, draft);

    private static void Run(Versioned<IMessageParser> pass, ReadOnlySpan<byte> line, scoped in ReceiveContext context, EventDraft draft)
    {
        if (context.Failures is { Any: true } failures && failures.LeavesOut(pass.Name, context)) return;
        try
        {
            ((IEventPass)pass.Parser).Complete(line, context, draft);
        }
        catch (Exception error) when (error is not ParserFailedException)
        {
            throw new ParserFailedException(pass.Name!, error);
        }
    }

    // A part of the record needs no room in the event. A text with escapes is not such a part.
    private static ReadOnlySpan<byte> TextIn(ReadOnlySpan<byte> record, ReadOnlySpan<byte> text)
    {
        if (SyslogTrailer.Strip(text) is > 0 and var length) text = text[..length];
        return record.IndexOf(text) is >= 0 and var at ? record.Slice(at, text.Length) : text;
    }

    /// <summary>Sets what the receiver has seen itself: the time and the sender.</summary>
    internal static void SetSeen(EventDraft draft, in ReceiveContext context)
    {
        var trusted = context.Trusted;
        (draft.TimeObserved, draft.Quality, draft.ErrorMicros) = (trusted.Nanoseconds, trusted.Quality, trusted.ErrorMicros);
        draft.Transport = context.Transport;
        if (trusted.ClockStep) draft.Flags |= EventFlags.ClockStep;
        if (context.Replay) draft.Flags |= EventFlags.Replayed;
        if (context.PeerAddress is not { } address) return;
        draft.SetAddress(EventField.PeerAddress, address);
        draft.SetNumber(EventField.PeerPort, context.PeerPort);
        if (!context.PeerSubject.IsEmpty) draft.SetText(EventField.PeerSubject, context.PeerSubject.Span);
    }

    // The text is the message of a program that is known. A time at its start stays in it, for the parser of the program.
    private static ReadOnlySpan<byte> ReadTime(
        ReadOnlySpan<byte> text, MessageFacts known, scoped in ReceiveContext context, EventDraft draft)
    {
        if (known.Time is not null) return text;
        var time = Rfc3164Parser.ReadTime(text, context);
        if (time.Nanoseconds is not null) time.SetInWrapper(text, draft);
        return text;
    }
}
