using System.Buffers;
using System.Buffers.Text;
using System.Globalization;
using System.Text;
using System.Text.Unicode;
using Massif.Events;
using Massif.Get.Parsers;
using Massif.Get.Parsers.Syslog;

namespace Massif.Get.Records;

/// <summary>What an agent knows of a message besides its text.</summary>
/// <param name="Facts">What its input knows.</param>
/// <param name="OffsetMinutes">The time zone for times in the text that have none, in minutes east of UTC.</param>
/// <param name="IsCut">Whether the text was longer.</param>
public readonly record struct AgentFacts(MessageFacts Facts, int OffsetMinutes = 0, bool IsCut = false)
{
    /// <summary>Gets when the agent read a message without <see cref="MessageFacts.Time"/>, nanoseconds since 1970 UTC.</summary>
    public long? ReadAt { get; init; }

    /// <summary>Gets the zones that replace <see cref="OffsetMinutes"/> at an edge that knows them; null if there are none.</summary>
    public LogZones? Zones { get; init; }

    /// <summary>Gets whether no setting names the zone, so that it is that of the agent's machine.</summary>
    public bool IsZoneAssumed { get; init; }

    /// <summary>Gets the values of a loss or an alert of the agent; null for the message of an input.</summary>
    public IReadOnlyList<MessageLabel>? Report { get; init; }

    /// <summary>Returns the context in which the text is translated.</summary>
    /// <param name="receiver">What the receiver knows itself.</param>
    public ReceiveContext ContextAt(in ReceiveContext receiver) => receiver with
    {
        Known = Facts,
        DefaultOffsetMinutes = (short)OffsetMinutes,
        Zones = IsZoneAssumed ? Zones?.Before(receiver.Zones?.OfSenders) ?? receiver.Zones?.OfSenders
            : Zones ?? (OffsetMinutes == 0 ? receiver.Zones?.OfSenders : null), // The agent's own setting takes precedence.
        IsZoneAssumed = IsZoneAssumed,
        ReceivedWallNanoseconds = ReadAt ?? receiver.ReceivedWallNanoseconds, // The time in the queue must not change an assumed year.
    };
}

/// <summary>
/// The form in which an agent sends a message: RFC 5424, with what a header cannot say in the element <c>agent@32473</c>. So any receiver
/// of syslog can read it, and an edge makes the same event of it as if the message had come from an input of its own.
/// </summary>
/// <remarks>
/// An edge reads this form only from agents. Otherwise every program that can write to a log could choose the host of its messages.
/// Parameters that are not known are passed over, so agents and edges of different versions work together.
/// </remarks>
public static class AgentMessage
{
    /// <summary>
    /// Most bytes of labels as they are written. The fields of a record always fit, even the shortest ones with escapes. With
    /// <see cref="MessageFacts.Text"/> they stay below the 64 KiB that an edge takes by default.
    /// </summary>
    private const int LabelBytesMax = 44 * 1024;

    /// <summary>Most bytes of <see cref="MessageFacts.Text"/>, which is sent besides the message.</summary>
    private const int TextBytesMax = 8 * 1024;

    private const int HostBytesMax = 255; // RFC 5424 section 6.
    private const int AppBytesMax = 48;
    private const int ProcIdBytesMax = 128;
    private const int NameBytesMax = 31; // The names of parameters have 32, with the underscore.
    private const int PriDefault = 13; // RFC 3164 section 4.3.3.
    private const int Microsecond = 1000;
    private const long WrittenUntilMax = 9_000_000_000_000_000_000; // The year 2255. Calculations with it cannot overflow.

    private static readonly SearchValues<byte> Escaped = SearchValues.Create("\"\\]"u8);

    private static ReadOnlySpan<byte> Element => " - [agent@32473"u8;

    /// <summary>Writes a message.</summary>
    /// <param name="to">Receives it.</param>
    /// <param name="text">The text, as the input read it.</param>
    /// <param name="known">What is known of it.</param>
    public static void Write(IBufferWriter<byte> to, ReadOnlySpan<byte> text, in AgentFacts known)
    {
        var facts = known.Facts;
        var pri = facts is { Facility: null, Severity: null } ? PriDefault : ((facts.Facility ?? 1) * 8) + (facts.Severity ?? 5);
        var header = to.GetSpan(64);
        Utf8.TryWrite(header, CultureInfo.InvariantCulture, $"<{pri}>1 {Time(facts.Time ?? known.ReadAt)}", out var length);
        to.Advance(length);
        var isHost = WriteField(to, facts.Host.Span, HostBytesMax);
        var isApp = WriteField(to, facts.App.Span, AppBytesMax);
        var isProcId = WriteField(to, facts.ProcId.Span, ProcIdBytesMax);
        to.Write(Element);
        if (facts.Facility is null || facts.Severity is null)
            WriteParameter(to, "pri"u8, facts.Facility is not null ? "facility"u8 : facts.Severity is not null ? "severity"u8 : "none"u8);
        if (facts.MayHaveHeader) WriteParameter(to, "header"u8, "yes"u8);
        if (facts.HostCounts) WriteParameter(to, "fixed"u8, "host"u8);
        if (facts.TimeCounts) WriteParameter(to, "dated"u8, "yes"u8);
        if (facts.IsTimeLocal) WriteParameter(to, "zoneless"u8, "yes"u8);
        if (facts.IsShipped) WriteParameter(to, "shipped"u8, "yes"u8);
        if (!facts.Forbidden.IsEmpty) WriteParameter(to, "forbidden"u8, Encoding.ASCII.GetBytes(facts.Forbidden.ToString()));
        if (!facts.Text.IsEmpty) WriteParameter(to, "text"u8, CutText.Of(facts.Text.Span, TextBytesMax));
        if (!isHost) WriteParameter(to, "host"u8, facts.Host.Span);
        if (!isApp) WriteParameter(to, "app"u8, facts.App.Span);
        if (!isProcId) WriteParameter(to, "procid"u8, facts.ProcId.Span);
        WriteTimes(to, known);
        var isCut = known.IsCut || facts.Text.Length > TextBytesMax;
        if (isCut) WriteParameter(to, "cut"u8, "yes"u8);
        if (!facts.Origin.IsEmpty) WriteParameter(to, "origin"u8, facts.Origin.Span);
        var left = LabelBytesMax;
        foreach (var (name, value) in facts.Changes)
        {
            WriteParameter(to, "set"u8, [.. name.Span, (byte)'=', .. value.Span]);
            left -= WrittenLength(name.Span) + WrittenLength(value.Span) + " set='='".Length;
        }

        if (!WriteLabels(to, facts.Labels, left) && !isCut) WriteParameter(to, "cut"u8, "yes"u8);
        foreach (var (name, value) in known.Report ?? []) WriteParameter(to, "report"u8, [.. name.Span, (byte)'=', .. value.Span]);
        to.Write("] "u8);
        to.Write(text);
    }

    /// <summary>Reads a message; false if it has another form.</summary>
    /// <param name="message">What an agent has sent.</param>
    /// <param name="text">The text, as the input of the agent read it.</param>
    /// <param name="known">What the agent knows of it.</param>
    public static bool TryRead(ReadOnlySpan<byte> message, out ReadOnlySpan<byte> text, out AgentFacts known)
    {
        text = default;
        known = default;
        var at = message.IndexOf(Element);
        if (at < 0 || !message.StartsWith("<"u8)) return false;
        Span<Range> fields = stackalloc Range[6];
        var header = message[..at];
        if (header.Count((byte)' ') != 4) return false;
        var count = 0;
        foreach (var field in header.Split((byte)' ')) fields[count++] = field;
        var close = header.IndexOf((byte)'>');
        if (close < 0 || FactValues.Pri(header[1..close]) is not { } pri) return false;

        var reader = new StructuredDataReader(message[(at + " - "u8.Length)..]);
        var facts = new MessageFacts
        {
            Time = IsoTimestamp.Read(header[fields[1]], defaultOffsetMinutes: 0).Nanoseconds,
            Host = Field(header[fields[2]]),
            App = Field(header[fields[3]]),
            ProcId = Field(header[fields[4]]),
            Facility = pri >> 3,
            Severity = pri & 7,
        };
        if (!reader.NextElement() || !TryReadParameters(ref reader, new(facts), out known)) return false;
        var end = at + " - "u8.Length + reader.Position;
        if (end >= message.Length || message[end] != ' ') return false;
        text = message[(end + 1)..];
        return true;
    }

    private static bool TryReadParameters(ref StructuredDataReader reader, AgentFacts read, out AgentFacts known)
    {
        var (facts, labels, name) = (read.Facts, new List<MessageLabel>(), Array.Empty<byte>());
        var (report, zone, hostZones) = (default(List<MessageLabel>), default(TimeZoneInfo), default(List<SenderZone>));
        List<MessageLabel>? changes = null;
        while (reader.NextParameter())
        {
            var value = new byte[reader.Value.Length];
            Array.Resize(ref value, StructuredDataReader.Unescape(reader.Value, value));
            if (reader.Name.StartsWith("_"u8)) labels.Add(new(reader.Name[1..].ToArray(), value));
            else if (reader.Name.SequenceEqual("name"u8)) name = value;
            else if (reader.Name.SequenceEqual("value"u8) && name.Length > 0) labels.Add(new(name, value));
            else if (reader.Name.SequenceEqual("header"u8)) facts = facts with { MayHaveHeader = true };
            else if (reader.Name.SequenceEqual("fixed"u8)) facts = facts with { HostCounts = true };
            else if (reader.Name.SequenceEqual("dated"u8)) facts = facts with { TimeCounts = true };
            else if (reader.Name.SequenceEqual("zoneless"u8)) facts = facts with { IsTimeLocal = facts.Time is not null };
            else if (reader.Name.SequenceEqual("shipped"u8)) facts = facts with { IsShipped = true };
            else if (reader.Name.SequenceEqual("forbidden"u8))
                facts = facts with { Forbidden = ForbiddenFields.Parse(Encoding.Latin1.GetString(value)) };
            else if (reader.Name.SequenceEqual("text"u8)) facts = facts with { Text = value };
            else if (reader.Name.SequenceEqual("host"u8)) facts = facts with { Host = value };
            else if (reader.Name.SequenceEqual("app"u8)) facts = facts with { App = value };
            else if (reader.Name.SequenceEqual("procid"u8)) facts = facts with { ProcId = value };
            else if (reader.Name.SequenceEqual("cut"u8)) read = read with { IsCut = true };
            else if (reader.Name.SequenceEqual("local"u8)) read = read with { IsZoneAssumed = true };
            else if (reader.Name.SequenceEqual("offset"u8)) read = read with { OffsetMinutes = Offset(value) };
            else if (reader.Name.SequenceEqual("zone"u8)) zone = TimeZones.Find(Encoding.Latin1.GetString(value));
            else if (reader.Name.SequenceEqual("hostzone"u8) && (hostZones ??= []).Count < LogZones.ForwardedHostsMax)
                hostZones.AddRange(HostZone(value));
            else if (reader.Name.SequenceEqual("pri"u8)) facts = WithoutPri(facts, value);
            else if (reader.Name.SequenceEqual("origin"u8)) facts = facts with { Origin = value };
            else if (reader.Name.SequenceEqual("written"u8)) facts = facts with { WrittenUntil = Number(value, WrittenUntilMax) };
            else if (reader.Name.SequenceEqual("ns"u8)) facts = facts with { Time = facts.Time + (Number(value, Microsecond - 1) ?? 0) };
            else if (reader.Name.SequenceEqual("time"u8)) (read, facts) = (read with { ReadAt = facts.Time }, facts with { Time = null });
            else if (reader.Name.SequenceEqual("report"u8) && value.AsSpan().IndexOf((byte)'=') is > 0 and var equals)
                (report ??= []).Add(new(value.AsMemory(0, equals), value.AsMemory(equals + 1)));
            else if (reader.Name.SequenceEqual("set"u8) && value.AsSpan().IndexOf((byte)'=') is > 0 and var end)
                (changes ??= []).Add(new(value.AsMemory(0, end), value.AsMemory(end + 1)));
        }

        var zones = zone is null && hostZones is null ? null : new LogZones(zone, hostZones);
        known = read with { Facts = facts with { Labels = labels, Changes = changes ?? facts.Changes }, Report = report, Zones = zones };
        return !reader.IsBroken;
    }

    /// <summary>Parses HOST=ZONE. The result is empty if this machine does not know the zone.</summary>
    private static SenderZone[] HostZone(byte[] value) =>
        Encoding.Latin1.GetString(value).Split('=') is [var host, var name] && TimeZones.Find(name) is { } zone
        && SenderZone.Of(host, zone) is { IsHost: true } sender
            ? [sender]
            : [];

    /// <summary>Removes the part of the PRI that the agent did not know.</summary>
    private static MessageFacts WithoutPri(MessageFacts facts, ReadOnlySpan<byte> known) => facts with
    {
        Facility = known.SequenceEqual("facility"u8) ? facts.Facility : null,
        Severity = known.SequenceEqual("severity"u8) ? facts.Severity : null,
    };

    private static int Offset(ReadOnlySpan<byte> text) =>
        Utf8Parser.TryParse(text, out int minutes, out var length) && length == text.Length && minutes is >= -14 * 60 and <= 14 * 60
            ? minutes
            : 0;

    private static long? Number(ReadOnlySpan<byte> text, long most) =>
        long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) && number <= most ? number : null;

    private static byte[] Field(ReadOnlySpan<byte> field) => field.SequenceEqual("-"u8) ? [] : field.ToArray();

    // Six digits are the most that RFC 5424 allows.
    private static string Time(long? nanoseconds) => nanoseconds is { } time
        ? DateTime.UnixEpoch.AddTicks((time - BelowMicrosecond(time)) / 100)
            .ToString("yyyy-MM-dd'T'HH:mm:ss.ffffff'Z'", CultureInfo.InvariantCulture)
        : "-";

    private static long BelowMicrosecond(long nanoseconds) => ((nanoseconds % Microsecond) + Microsecond) % Microsecond;

    private static void WriteTimes(IBufferWriter<byte> to, in AgentFacts known)
    {
        if (known.Facts.Time is { } time && BelowMicrosecond(time) is > 0 and var rest) WriteParameter(to, "ns"u8, rest);
        // The header has the time of reading, which a time in the text replaces.
        if (known is { Facts.Time: null, ReadAt: not null }) WriteParameter(to, "time"u8, "read"u8);
        if (known.Facts.WrittenUntil is { } written) WriteParameter(to, "written"u8, written);
        if (known.IsZoneAssumed) WriteParameter(to, "local"u8, "1"u8);
        if (known.OffsetMinutes != 0) WriteParameter(to, "offset"u8, known.OffsetMinutes);
        if (known.Zones?.Zone is { } zone) WriteParameter(to, "zone"u8, Encoding.ASCII.GetBytes(zone.Id));
        foreach (var host in known.Zones?.Senders ?? [])
            WriteParameter(to, "hostzone"u8, Encoding.ASCII.GetBytes($"{host.Sender}={host.TimeZone.Id}"));
    }

    /// <summary>Writes a field of the header. Returns false if it cannot have this value.</summary>
    private static bool WriteField(IBufferWriter<byte> to, ReadOnlySpan<byte> value, int most)
    {
        var fits = value.Length <= most && !value.ContainsAnyExceptInRange((byte)33, (byte)126) && !value.SequenceEqual("-"u8);
        to.Write(" "u8);
        to.Write(fits && !value.IsEmpty ? value : "-"u8);
        return fits;
    }

    /// <summary>Writes the labels. Returns false if one was left out.</summary>
    private static bool WriteLabels(IBufferWriter<byte> to, IReadOnlyList<MessageLabel> labels, int left)
    {
        var isWhole = true;
        foreach (var label in labels)
        {
            var name = label.Name.Span;
            var value = label.Value.Span[..Math.Min(label.Value.Length, EventDraft.AttributeBytesMax)]; // The edge cuts it further.
            var isName = name.Length <= NameBytesMax && !name.ContainsAnyExceptInRange((byte)33, (byte)126) && !name.ContainsAny("=]\""u8);
            var length = WrittenLength(value) + (isName ? name.Length + " _=''".Length : WrittenLength(name) + " name='' value=''".Length);
            isWhole &= length <= left;
            if (length > left) continue;
            left -= length;
            if (!isName) WriteParameter(to, "name"u8, name);
            WriteParameter(to, isName ? [(byte)'_', .. name] : "value"u8, value);
        }

        return isWhole;
    }

    private static int WrittenLength(ReadOnlySpan<byte> value) => value.Length + value.CountAny(Escaped);

    private static void WriteParameter(IBufferWriter<byte> to, ReadOnlySpan<byte> name, long value)
    {
        Span<byte> digits = stackalloc byte[20];
        Utf8Formatter.TryFormat(value, digits, out var length);
        WriteParameter(to, name, digits[..length]);
    }

    private static void WriteParameter(IBufferWriter<byte> to, ReadOnlySpan<byte> name, ReadOnlySpan<byte> value)
    {
        to.Write(" "u8);
        to.Write(name);
        to.Write("=\""u8);
        for (var at = value.IndexOfAny(Escaped); at >= 0; at = value.IndexOfAny(Escaped))
        {
            to.Write(value[..at]);
            to.Write([(byte)'\\', value[at]]);
            value = value[(at + 1)..];
        }

        to.Write(value);
        to.Write("\""u8);
    }
}
