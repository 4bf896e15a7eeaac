using System.Text;
using Massif.Events;

namespace Massif.Get.Parsers;

/// <summary>What an input knows of a message without reading it, for example from which program it came. Texts are UTF-8.</summary>
public sealed record MessageFacts
{
    private const long Minute = 60_000_000_000;

    /// <summary>
    /// Gets whether the message can begin with a syslog header, as in <c>/var/log/auth.log</c>. If it does, the header counts. Otherwise
    /// the message is read without one, because its author must not choose another host or program.
    /// </summary>
    public bool MayHaveHeader { get; init; }

    /// <summary>Gets the host where the event happened; empty if it is unknown.</summary>
    public ReadOnlyMemory<byte> Host { get; init; }

    /// <summary>
    /// Gets whether <see cref="Host"/> also counts if the message has a header with another host, which becomes <c>labels.claimed_host</c>.
    /// </summary>
    public bool HostCounts { get; init; }

    /// <summary>Gets the subject of the sender's TLS certificate; empty if it has shown none.</summary>
    public ReadOnlyMemory<byte> PeerSubject { get; init; }

    /// <summary>Gets the program; empty if it is unknown. It selects the parsers of the message.</summary>
    public ReadOnlyMemory<byte> App { get; init; }

    /// <summary>Gets whether a log shipper has named the program. It may have the name from a syslog header that it has read.</summary>
    public bool IsShipped { get; init; }

    /// <summary>
    /// Gets the text for the parsers if the message is a whole record, whose other fields did not fit into labels; otherwise empty.
    /// </summary>
    public ReadOnlyMemory<byte> Text { get; init; }

    /// <summary>Gets the id of the process; empty if it is unknown.</summary>
    public ReadOnlyMemory<byte> ProcId { get; init; }

    /// <summary>Gets the time that the sender gives, nanoseconds since 1970 UTC; null if there is none.</summary>
    public long? Time { get; init; }

    /// <summary>Gets whether <see cref="Time"/> was written without a zone, and has been read as UTC until the zone is known.</summary>
    public bool IsTimeLocal { get; init; }

    /// <summary>Gets whether <see cref="Time"/> also counts if the message has a time, which in an export lacks year or zone.</summary>
    public bool TimeCounts { get; init; }

    /// <summary>
    /// Gets until when the message was written at the latest, nanoseconds since 1970 UTC; null if it comes as it is written. It gives the
    /// year of a time without one.
    /// </summary>
    public long? WrittenUntil { get; init; }

    /// <summary>Gets the years of its log, which only the reader of the message may use; null if the first one is not known.</summary>
    public LogYears? Years { get; init; }

    /// <summary>Gets the syslog facility, 0 to 23; null if there is none.</summary>
    public int? Facility { get; init; }

    /// <summary>Gets the syslog severity, 0 to 7; null if there is none.</summary>
    public int? Severity { get; init; }

    /// <summary>Gets the file, unit or container from which the message comes; empty if it came from a network.</summary>
    public ReadOnlyMemory<byte> Origin { get; init; }

    /// <summary>Gets further names and values, which the event has as <c>labels.NAME</c>.</summary>
    public IReadOnlyList<MessageLabel> Labels { get; init; } = [];

    /// <summary>Gets the values that the pipeline of an agent has given the event, where its line yields others.</summary>
    public IReadOnlyList<MessageLabel> Changes { get; init; } = [];

    /// <summary>Gets the fields that the input of an agent forbids the message to set.</summary>
    public ForbiddenFields Forbidden { get; init; }

    /// <summary>Gets the ledger channel of a record that the edge has signed, which is not parsed; empty for other messages.</summary>
    public ReadOnlyMemory<byte> RecordChannel { get; init; }

    /// <summary>Gets the ECS record of a message that another domain has parsed; empty for other messages.</summary>
    public ReadOnlyMemory<byte> Forwarded { get; init; }

    /// <summary>Gets how many bytes of a message that was too long the input has not passed on.</summary>
    public int LeftOutBytes { get; init; }

    /// <summary>Gets whether the message is from the own log of a program that the input names, so no syslog server wrote it.</summary>
    internal bool IsOwnLog => !MayHaveHeader && !IsShipped && !App.IsEmpty;

    /// <summary>Gets <see cref="Time"/> if no zone can change it.</summary>
    internal long? FixedTime => IsTimeLocal ? null : Time;

    private bool KnowsNothing =>
        Host.IsEmpty && App.IsEmpty && ProcId.IsEmpty && Time is null && Facility is null && Severity is null;

    /// <summary>Returns about how much memory it needs, in bytes.</summary>
    public int EstimateBytes()
    {
        var bytes = 400 + Host.Length + PeerSubject.Length + App.Length + Text.Length + ProcId.Length + Origin.Length + Forwarded.Length;
        for (var i = 0; i < Labels.Count; i++) bytes += 128 + Labels[i].Name.Length + Labels[i].Value.Length;
        for (var i = 0; i < Changes.Count; i++) bytes += 128 + Changes[i].Name.Length + Changes[i].Value.Length;
        return bytes;
    }

    /// <summary>Adds the labels to an event before its text is read, so that the text cannot take their names or their room.</summary>
    internal void AddLabelsTo(EventDraft draft)
    {
        for (var i = 0; i < Labels.Count; i++) draft.AddAttribute(Labels[i].Name.Span, Labels[i].Value.Span);
    }

    /// <summary>Adds the other facts to an event whose header was read, if there was one.</summary>
    /// <param name="draft">The event.</param>
    /// <param name="offsetMinutes">The zone of a time that names none.</param>
    internal void AddTo(EventDraft draft, int offsetMinutes)
    {
        Set(EventField.PeerSubject, PeerSubject, draft);
        if (draft.Parser != EventParser.Raw)
        {
            if (HostCounts || !draft.Has(EventField.Host)) ReplaceHost(draft);
            return;
        }

        if (MayHaveHeader && KnowsNothing) return;
        (draft.Parser, draft.ConfidencePercent) = (EventParser.Input, 100);
        draft.Flags &= ~(EventFlags.NoPri | EventFlags.BadPri);
        (draft.Facility, draft.Severity) = (Facility ?? draft.Facility, Severity ?? draft.Severity);
        if (Time is not null) (draft.Time, draft.Flags) = (Time, draft.Flags & ~EventFlags.NoTimestamp);
        else if (draft.Time is null) draft.Flags |= EventFlags.NoTimestamp; // Otherwise the text begins with one.
        if (IsTimeLocal) (draft.Time, draft.Flags) = (Time - (offsetMinutes * Minute), draft.Flags | EventFlags.TimeZoneAssumed);
        if (Host.IsEmpty) draft.Flags |= EventFlags.NoHost;
        else draft.Flags &= ~EventFlags.NoHost;
        Set(EventField.Host, Host, draft);
        Set(EventField.App, App, draft);
        Set(EventField.ProcId, ProcId, draft);
    }

    /// <summary>Adds a shipper's level as a label to a parsed event whose own level does not show that it was sent.</summary>
    internal void KeepLevelIn(EventDraft draft)
    {
        const int Assumed = 5; // The level of an event without one.
        if (Severity is not { } sent || IsOwnLog) return;
        if (sent == Assumed || sent != draft.Severity || draft.Parser != EventParser.Input)
            draft.AddAttribute("shipper_level"u8, EventWords.OfSeverity(sent));
    }

    /// <summary>Replaces the time of a parsed event if <see cref="TimeCounts"/>.</summary>
    internal void KeepTimeIn(EventDraft draft)
    {
        const EventFlags OfLine = EventFlags.TimeZoneAssumed | EventFlags.YearAssumed | EventFlags.TimeZoneName | EventFlags.NoTimestamp;
        if (!TimeCounts || Time is null) return;
        (draft.Time, draft.TimeOffsetMinutes) = (Time, null);
        draft.Flags &= ~OfLine;
    }

    private void ReplaceHost(EventDraft draft)
    {
        var claimed = draft.Text(EventField.Host);
        if (Host.IsEmpty || claimed.SequenceEqual(Host.Span)) return;
        if (!claimed.IsEmpty) draft.AddAttribute("claimed_host"u8, claimed);
        draft.Flags &= ~EventFlags.NoHost;
        Set(EventField.Host, Host, draft);
    }

    private static void Set(EventField field, ReadOnlyMemory<byte> value, EventDraft draft)
    {
        if (!value.IsEmpty) draft.SetText(field, value.Span);
    }
}

/// <summary>A name and a value that an input adds to a message.</summary>
/// <param name="Name">1 to 255 bytes of UTF-8.</param>
/// <param name="Value">The value, UTF-8.</param>
public readonly record struct MessageLabel(ReadOnlyMemory<byte> Name, ReadOnlyMemory<byte> Value)
{
    /// <summary>Makes a label of texts.</summary>
    public static MessageLabel Of(string name, string value) => new(Encoding.UTF8.GetBytes(name), Encoding.UTF8.GetBytes(value));

    /// <summary>Returns the label as a sender may have it: with another name if only an agent or an edge sets this one.</summary>
    /// <remarks>It also means something if such a label is missing.</remarks>
    public MessageLabel AsStated() => IsReserved(Name.Span) ? this with { Name = LabelNames.Further(Name.Span, 2) } : this;

    /// <summary>Returns whether only an agent or an edge sets the label with this name.</summary>
    internal static bool IsReserved(ReadOnlySpan<byte> name) =>
        name.SequenceEqual("sender"u8) || name.SequenceEqual("sender_subject"u8) || name.SequenceEqual("claimed_host"u8);
}
