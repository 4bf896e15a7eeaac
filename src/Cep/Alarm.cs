using System.Buffers;
using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text;
using System.Text.Unicode;
using Massif.Events;
using Massif.Query;

namespace Massif.Cep;

/// <summary>A revision of an alarm, which is one attack: what one rule found for one key. It is immutable.</summary>
public sealed class Alarm
{
    private const int ListsMax = 32;
    private const byte Version = 3;
    private const byte WithDescription = 4; // The same, and the description at the end.
    private const byte WithTechniques = 5; // The same, then the description and the techniques. Only from feature level 2 on.
    private const byte Targeted = 6; // As 5, then the target. Only from feature level 2 on.
    private const byte OfProcess = 7; // As 5, then the finding, and the target if there is one. Only from feature level 2 on.
    private const byte Listed = 8; // The indicator lists, then one of the other forms. Only from feature level 3 on.
    private const byte Grouped = 9; // The incident, then one of the other forms. Only from feature level 3 on.
    private const byte Authored = 10; // The rule's author, then one of the other forms. Only from feature level 4 on.
    private const byte Timed = 11; // The lateness and the withdrawal, then one of the other forms. Only from feature level 5 on.
    private readonly byte[] _key;
    private readonly ImmutableArray<string> _keyFields;

    internal Alarm(Rule rule, ReadOnlySpan<byte> key)
        : this(rule.Definition, rule.KeyNames, key.ToArray())
    {
    }

    internal Alarm(RuleDefinition rule, ImmutableArray<string> keyFields, byte[] key)
        : this(keyFields, key)
    {
        (RuleId, RuleVersion, Title, Severity) = (rule.Id, rule.Version, rule.Title, rule.Severity);
        Description = rule.Description.Trim();
    }

    private Alarm(Alarm other, byte[]? key = null)
        : this(other._keyFields, key ?? other._key)
    {
        (Id, Revision, RuleId, RuleVersion, Title, Severity) =
            (other.Id, other.Revision, other.RuleId, other.RuleVersion, other.Title, other.Severity);
        (Stream, Edges, Channels, Replayed) = (other.Stream, other.Edges, other.Channels, other.Replayed);
        (First, Last, Closes, Count, Description) = (other.First, other.Last, other.Closes, other.Count, other.Description);
        (Techniques, Target, Process, Lists) = (other.Techniques, other.Target, other.Process, other.Lists);
        Incident = other.Incident;
        Author = other.Author;
        Timing = other.Timing;
        (Moves, Related, Links) = (other.Moves, other.Related, other.Links);
        (Events, EventsOmitted) = (other.Events, other.EventsOmitted);
    }

    private Alarm(ImmutableArray<string> keyFields, byte[] key)
    {
        _keyFields = keyFields;
        _key = key;
        Key = Decode(keyFields, key);
        RuleId = Title = Description = "";
    }

    /// <summary>Gets the identity: all revisions have that of the first one.</summary>
    public AlarmId Id { get; internal init; }

    /// <summary>Gets the number of the revision, from 1. Each has the whole count, and the events since the one before it.</summary>
    public int Revision { get; internal init; } = 1;

    /// <summary>Gets when the alarm closes if no further event comes, nanoseconds since 1970 UTC.</summary>
    public long Closes { get; internal init; }

    /// <summary>Gets the id of the rule.</summary>
    public string RuleId { get; private init; }

    /// <summary>Gets the version of the rule.</summary>
    public int RuleVersion { get; private init; }

    /// <summary>Gets the title of the rule.</summary>
    public string Title { get; private init; }

    /// <summary>
    /// Gets what an alarm of the rule means, and what to do about it, as the rule said when it raised the alarm. Empty if it says nothing,
    /// and for an alarm that was written without it.
    /// </summary>
    public string Description { get; private init; }

    /// <summary>Gets the ATT&amp;CK techniques of the rule. Only alarms in the feed have them; see <see cref="WithAttack"/>.</summary>
    public ImmutableArray<string> Techniques { get; private init; } = [];

    /// <summary>Gets who wrote the rule, or an empty text. Like <see cref="Techniques"/>, only alarms in the feed have it.</summary>
    public string Author { get; private init; } = "";

    /// <summary>Gets the severity.</summary>
    public AlarmSeverity Severity { get; private init; }

    /// <summary>Gets the stream of the last event; other events can be of other edges. Without events, its edge is empty.</summary>
    public SourceStream Stream { get; internal init; }

    /// <summary>Gets all edges with events in the window, ordered by name.</summary>
    public ImmutableArray<string> Edges { get; internal init; }

    /// <summary>Gets the channels of all events in the window, ordered by name.</summary>
    public ImmutableArray<string> Channels { get; internal init; }

    /// <summary>Gets whether the events came from an input in mode replay.</summary>
    public bool Replayed { get; internal init; }

    /// <summary>Gets how late this revision is, and whether it withdraws the alarm.</summary>
    public AlarmTiming Timing { get; internal init; }

    /// <summary>Gets whether this revision can start a reaction. That of an import can, because it is only simulated.</summary>
    public bool CanReact => !Timing.IsWithdrawn && (Replayed || !Timing.IsOver);

    /// <summary>Gets the key, in the order of the rule, without fields that the events do not have.</summary>
    public ImmutableArray<AlarmKeyField> Key { get; }

    /// <summary>Gets the attacked machine, if the key names none; see <see cref="AlarmTargets"/>.</summary>
    public AlarmKeyField? Target { get; private init; }

    /// <summary>Gets the indicator lists that matched, ordered by name.</summary>
    public ImmutableArray<string> Lists { get; private init; } = [];

    /// <summary>Gets the ID of its incident; null below feature level 3.</summary>
    public AlarmId? Incident { get; private init; }

    /// <summary>Gets how often this revision has changed its incident, links or dates. It is 0 in the feed and in the ledger.</summary>
    public int Moves { get; private init; }

    /// <summary>Gets the addresses, hosts and accounts of the event that raised it, other than those in the key.</summary>
    public ImmutableArray<AlarmKeyField> Related { get; private init; } = [];

    /// <summary>Gets the links of its entities when it was raised. They can come from other channels than its events.</summary>
    public ImmutableArray<EntityLink> Links { get; private init; } = [];

    /// <summary>Gets the finding, if the rule is a process.</summary>
    public ProcessFinding? Process { get; internal init; }

    /// <summary>Gets the event time of the first event, nanoseconds since 1970 UTC.</summary>
    public long First { get; internal init; }

    /// <summary>Gets the event time of the last event, nanoseconds since 1970 UTC.</summary>
    public long Last { get; internal init; }

    /// <summary>Gets what the rule measured: how many events or different values there are, or the sum.</summary>
    public long Count { get; internal init; }

    /// <summary>Gets the ids of the events of this revision. If there are too many, only the first ones are listed.</summary>
    public ImmutableArray<EventId> Events { get; internal init; }

    /// <summary>Gets how many further events of this revision are not in <see cref="Events"/>.</summary>
    public int EventsOmitted { get; internal init; }

    /// <summary>Returns the alarm of a built-in rule that no event caused.</summary>
    /// <param name="rule">The rule.</param>
    /// <param name="host">The value of the key.</param>
    /// <param name="time">When it is raised, nanoseconds since 1970 UTC.</param>
    public static Alarm Of(BuiltInRule rule, string host, long time) => Of(rule, host, time, new SourceStream("", 0, 0), []);

    /// <summary>Returns the alarm of a built-in rule for one event in the default channel.</summary>
    /// <param name="rule">The rule.</param>
    /// <param name="host">The value of the key; it is truncated to 255 bytes.</param>
    /// <param name="time">The time of the event, nanoseconds since 1970 UTC.</param>
    /// <param name="stream">The stream of the event.</param>
    /// <param name="seq">Its batch.</param>
    /// <param name="index">Its position in the batch.</param>
    public static Alarm Of(BuiltInRule rule, string host, long time, SourceStream stream, ulong seq, int index) =>
        Of(rule, host, time, stream, [new(stream.Edge, stream.Incarnation, seq, index)]);

    /// <summary>Returns the alarm of a built-in rule for one event, with the same ID for all events of an edge in a period.</summary>
    /// <param name="rule">The rule.</param>
    /// <param name="host">The value of the key.</param>
    /// <param name="time">When it is raised, nanoseconds since 1970 UTC.</param>
    /// <param name="cause">The event.</param>
    /// <param name="stream">Its stream.</param>
    /// <param name="period">The length of the periods in nanoseconds.</param>
    public static Alarm OncePer(BuiltInRule rule, string host, long time, EventId cause, SourceStream stream, long period) =>
        Of(rule, host, time, stream, [cause], FormattableString.Invariant($"{rule.Id} {time / period} {stream.Edge} {host}"));

    /// <summary>Returns the alarm of a case that an analyst opens. Only those who may read all its channels see it.</summary>
    public static Alarm OfCase(AlarmId id, string title, AlarmSeverity severity, long time, IEnumerable<string> channels) =>
        new(Of(BuiltInRule.Manual, host: "", time))
        {
            Id = id,
            Title = title,
            Severity = severity,
            Channels = [.. channels.Append(EventChannel.DefaultName).Distinct().Order(StringComparer.Ordinal)],
        };

    /// <summary>Returns the last of several revisions of an alarm, with the events of all.</summary>
    /// <param name="revisions">The revisions, oldest first; at least one.</param>
    /// <param name="eventsMax">Most events that it lists.</param>
    public static Alarm Join(ImmutableArray<Alarm> revisions, int eventsMax)
    {
        var last = revisions[^1];
        if (revisions.Length == 1) return last;
        var events = revisions.SelectMany(one => one.Events).Distinct().ToArray();
        var omitted = revisions.Sum(one => (long)one.EventsOmitted) + Math.Max(0, events.Length - eventsMax);
        return new(last) { Events = [.. events.Take(eventsMax)], EventsOmitted = int.CreateSaturating(omitted) };
    }

    /// <summary>Returns this revision as the first one, for those who were told of none before.</summary>
    public Alarm AsFirst() => new(this) { Revision = 1 };

    /// <summary>Returns this revision as one of another alarm.</summary>
    internal Alarm WithId(AlarmId id) => new(this) { Id = id };

    /// <summary>Returns this revision as part of an incident.</summary>
    public Alarm In(AlarmId incident, ImmutableArray<AlarmKeyField> related, ImmutableArray<EntityLink> links) =>
        new(this) { Incident = incident, Related = related, Links = links };

    /// <summary>Returns this revision after it has moved to another incident or gained links.</summary>
    public Alarm MovedTo(AlarmId incident, ImmutableArray<EntityLink> links) =>
        new(this) { Incident = incident, Links = links, Moves = Moves + 1 };

    /// <summary>Returns this revision with no time after a limit, in nanoseconds since 1970 UTC. That counts as a move.</summary>
    public Alarm DatedBackTo(long time) =>
        new(this) { First = Math.Min(First, time), Last = Math.Min(Last, time), Closes = Math.Min(Closes, time), Moves = Moves + 1 };

    /// <summary>Returns this revision without erased events, and without any value that they may have supplied.</summary>
    /// <param name="isErased">Returns whether an event is erased.</param>
    /// <param name="keepsAddresses">Whether the IP addresses in the key stay, because each of its events has them.</param>
    public Alarm Without(Func<EventId, bool> isErased, bool keepsAddresses) => new(this, BlankKey(keepsAddresses))
    {
        Title = RuleId == BuiltInRule.Manual.Id && Edges.IsEmpty ? BuiltInRule.Manual.Title : Title, // Its own is an analyst's text.
        Events = [.. Events.Where(id => !isErased(id))],
        Target = null,
        Related = [],
        Links = [],
    };

    /// <summary>Returns this revision with another timing.</summary>
    public Alarm WithTiming(AlarmTiming timing) => new(this) { Timing = timing };

    /// <summary>Returns this revision without links.</summary>
    public Alarm WithoutLinks() => new(this) { Links = [] };

    /// <summary>Returns this revision with the techniques and the author of its rule, for readers that do not know the rules.</summary>
    public Alarm WithAttack(RuleSet rules) =>
        rules.Find(RuleId)?.Definition is { } rule ? new(this) { Techniques = [.. rule.Attack], Author = rule.Author } : this;

    /// <summary>Returns this revision with a target, or unchanged for null.</summary>
    public Alarm WithTarget(AlarmKeyField? target) => target is null ? this : new(this) { Target = target };

    /// <summary>Returns this revision with further indicator lists.</summary>
    public Alarm WithLists(IReadOnlyCollection<string> lists) => lists.Count == 0 ? this : new(this)
    {
        Lists = [.. Lists.Union(lists).Take(ListsMax).Order(StringComparer.Ordinal)],
    };

    /// <summary>Writes the binary form; equal alarms give equal bytes.</summary>
    /// <param name="destination">Gets the bytes.</param>
    /// <param name="isDescribed">Whether to include <see cref="Description"/> and <see cref="Techniques"/>.</param>
    public void Write(IBufferWriter<byte> destination, bool isDescribed = false)
    {
        var (description, techniques) = isDescribed ? (Description, Techniques) : ("", []);
        var version = Process is not null ? OfProcess
            : Target is not null ? Targeted
            : !techniques.IsEmpty ? WithTechniques
            : description.Length > 0 ? WithDescription
            : Version;
        if (isDescribed && Author.Length > 0)
        {
            destination.WriteByte(Authored);
            destination.WriteText(Author);
        }

        if (this is { Incident: { } incident })
        {
            destination.WriteByte(Grouped);
            destination.WriteId(incident);
            destination.WriteInt32(Moves);
            destination.WriteList(Related, one => WriteField(destination, one));
            destination.WriteList(Links, link => link.Write(destination));
        }

        if (!Lists.IsEmpty)
        {
            destination.WriteByte(Listed);
            destination.WriteTexts(Lists);
        }

        if (Timing != default)
        {
            destination.WriteByte(Timed);
            Timing.Write(destination);
        }

        destination.WriteByte(version);
        destination.WriteId(Id);
        destination.WriteInt32(Revision);
        destination.WriteInt64(Closes);
        destination.WriteText(RuleId);
        destination.WriteInt32(RuleVersion);
        destination.WriteText(Title);
        destination.WriteByte((byte)Severity);
        destination.WriteInt32(Edges.Length);
        foreach (var edge in Edges) destination.WriteText(edge);
        destination.WriteInt32(Edges.IndexOf(Stream.Edge));
        destination.WriteByte(Stream.Class);
        destination.WriteUInt64(Stream.Incarnation);
        destination.WriteByte(Replayed ? (byte)1 : (byte)0);
        destination.WriteInt32(Channels.Length);
        foreach (var channel in Channels) destination.WriteText(channel);
        destination.WriteInt32(_keyFields.Length);
        foreach (var field in _keyFields) destination.WriteText(field);
        destination.WriteBytes(_key);
        destination.WriteInt64(First);
        destination.WriteInt64(Last);
        destination.WriteInt64(Count);
        destination.WriteInt32(EventsOmitted);
        WriteEvents(destination, Events, Edges);
        if (version >= WithDescription) destination.WriteText(description);
        if (version >= WithTechniques) destination.WriteTexts(techniques);
        Process?.Write(destination);
        if (Process is not null) destination.WriteFlag(Target is not null);
        if (Target is { } target) WriteField(destination, target);
    }

    /// <summary>Returns the length of a binary form, less the fixed part that an incident adds.</summary>
    public static int LengthWithoutIncident(ReadOnlySpan<byte> bytes) =>
        bytes.Length - (bytes is [Grouped, ..] ? 1 + AlarmId.Length + (3 * sizeof(int)) : 0);

    /// <summary>Returns the binary form.</summary>
    /// <param name="isDescribed">Whether with <see cref="Description"/>.</param>
    public byte[] ToBytes(bool isDescribed = false)
    {
        var bytes = new ArrayBufferWriter<byte>();
        Write(bytes, isDescribed);
        return bytes.WrittenSpan.ToArray();
    }

    /// <summary>Reads an alarm written by <see cref="Write"/>.</summary>
    /// <exception cref="FormatException">The bytes are not an alarm of this version.</exception>
    public static Alarm Read(ReadOnlySpan<byte> bytes)
    {
        var reader = new BinaryFormReader(bytes);
        var version = reader.ReadByte();
        var author = version == Authored ? reader.ReadText() : "";
        if (author.Length > 0) version = reader.ReadByte();
        var incident = version == Grouped ? reader.ReadId() : default(AlarmId?);
        var moves = incident is null ? 0 : reader.ReadInt32();
        var related = incident is null ? [] : reader.ReadList(ReadField);
        var links = incident is null ? [] : reader.ReadList(EntityLink.Read);
        if (incident is not null) version = reader.ReadByte();
        var lists = version == Listed ? reader.ReadTexts() : [];
        if (!lists.IsEmpty) version = reader.ReadByte();
        var timing = version == Timed ? AlarmTiming.Read(ref reader) : default;
        if (timing != default) version = reader.ReadByte();
        if (version is < Version or > OfProcess)
            throw new FormatException($"Unsupported alarm version {version}; this program reads {Version} to {Timed}.");
        var id = reader.ReadId();
        var (revision, closes) = (reader.ReadInt32(), reader.ReadInt64());
        var (rule, ruleVersion, title, severity) =
            (reader.ReadText(), reader.ReadInt32(), reader.ReadText(), (AlarmSeverity)reader.ReadByte());
        var edges = reader.ReadTexts();
        var last = reader.ReadInt32();
        var stream = new SourceStream(last == -1 ? "" : EdgeAt(edges, (uint)last), reader.ReadByte(), reader.ReadUInt64());
        var replayed = reader.ReadByte() != 0;
        var channels = reader.ReadTexts();
        var alarm = new Alarm(reader.ReadTexts(), reader.ReadBytes().ToArray())
        {
            Id = id,
            Author = author,
            Incident = incident,
            Moves = moves,
            Related = related,
            Links = links,
            Revision = revision,
            Closes = closes,
            RuleId = rule,
            RuleVersion = ruleVersion,
            Title = title,
            Severity = severity,
            Stream = stream,
            Edges = edges,
            Channels = channels,
            Replayed = replayed,
            Timing = timing,
            Lists = lists,
            First = reader.ReadInt64(),
            Last = reader.ReadInt64(),
            Count = reader.ReadInt64(),
            EventsOmitted = reader.ReadInt32(),
            Events = ReadEvents(ref reader, edges),
            Description = version >= WithDescription ? reader.ReadText() : "",
            Techniques = version >= WithTechniques ? reader.ReadTexts() : [],
            Process = version == OfProcess ? ProcessFinding.Read(ref reader) : null,
            Target = version == Targeted || (version == OfProcess && reader.ReadFlag()) ? ReadField(ref reader) : null,
        };
        return reader.AtEnd ? alarm : throw new FormatException("There are extra bytes after the alarm.");
    }

    /// <summary>Returns the bytes of a key field; empty if the alarm lacks it.</summary>
    internal ReadOnlySpan<byte> KeyValue(string name)
    {
        var key = _key.AsSpan();
        foreach (var field in _keyFields)
        {
            if (field == name) return key.Slice(1, key[0]);
            key = key[(1 + key[0])..];
        }

        return [];
    }

    private byte[] BlankKey(bool keepsAddresses)
    {
        var key = new List<byte>();
        foreach (var field in _keyFields)
        {
            var value = keepsAddresses && field.EndsWith(".ip", StringComparison.Ordinal) ? KeyValue(field) : [];
            key.Add((byte)value.Length);
            key.AddRange(value);
        }

        return [.. key];
    }

    private static Alarm Of(
        BuiltInRule rule, string host, long time, SourceStream stream, ImmutableArray<EventId> events, string? identity = null)
    {
        Span<byte> key = stackalloc byte[1 + byte.MaxValue];
        Utf8.FromUtf16(host, key[1..], out _, out var length);
        key[0] = (byte)length;
        identity ??= FormattableString.Invariant($"{rule.Id} {time} {string.Join(' ', events)} {host}");
        return new([BuiltInRule.KeyField], key[..(1 + length)].ToArray())
        {
            Id = AlarmId.Read(SHA256.HashData(Encoding.UTF8.GetBytes(identity))),
            RuleId = rule.Id,
            RuleVersion = 1,
            Title = rule.Title,
            Description = rule.Description,
            Severity = AlarmSeverity.High,
            Stream = stream,
            Edges = events.IsEmpty ? [] : [stream.Edge],
            Channels = [EventChannel.DefaultName],
            First = time,
            Last = time,
            Closes = time,
            Count = 1,
            Events = events,
        };
    }

    internal static void WriteEvents(IBufferWriter<byte> destination, ImmutableArray<EventId> events, ImmutableArray<string> edges)
    {
        destination.WriteInt32(events.Length);
        foreach (var listed in events)
        {
            destination.WriteVariable((uint)edges.IndexOf(listed.Edge));
            destination.WriteUInt64(listed.Incarnation);
            destination.WriteVariable(listed.Seq);
            destination.WriteVariable((uint)listed.Index);
        }
    }

    internal static ImmutableArray<EventId> ReadEvents(ref BinaryFormReader reader, ImmutableArray<string> edges)
    {
        var count = reader.ReadCount(sizeof(ulong) + 3);
        var events = ImmutableArray.CreateBuilder<EventId>(count);
        for (; count > 0; count--)
        {
            events.Add(new(
                EdgeAt(edges, reader.ReadVariable()), reader.ReadUInt64(), reader.ReadVariable(), (int)reader.ReadVariable()));
        }

        return events.MoveToImmutable();
    }

    internal static AlarmKeyField ReadField(ref BinaryFormReader reader) => new(reader.ReadText(), reader.ReadText());

    internal static void WriteField(IBufferWriter<byte> destination, AlarmKeyField field)
    {
        destination.WriteText(field.Field);
        destination.WriteText(field.Value);
    }

    private static string EdgeAt(ImmutableArray<string> edges, ulong index) =>
        index < (ulong)edges.Length ? edges[(int)index] : throw new FormatException("An alarm does not list one of its edges.");

    private static ImmutableArray<AlarmKeyField> Decode(ImmutableArray<string> fields, ReadOnlySpan<byte> key)
    {
        var decoded = ImmutableArray.CreateBuilder<AlarmKeyField>(fields.Length);
        foreach (var field in fields)
        {
            if (key.IsEmpty || key.Length <= key[0]) throw new FormatException("An alarm key is truncated.");
            if (key[0] > 0) decoded.Add(new(field, EventText.Decode(key.Slice(1, key[0]))));
            key = key[(1 + key[0])..];
        }

        return decoded.DrainToImmutable();
    }
}
