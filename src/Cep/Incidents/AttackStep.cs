using System.Buffers;
using System.Collections.Immutable;
using Massif.Query;

namespace Massif.Cep;

/// <summary>Which other alarms about the same entity an alarm joins. The numbers are part of the replicated state.</summary>
internal enum TieReach : byte
{
    /// <summary>None: it met the entity by chance, or failed against it.</summary>
    None,

    /// <summary>Those within a day.</summary>
    Day,

    /// <summary>Those within an hour.</summary>
    Hour,

    /// <summary>Those that follow: it got into the machine.</summary>
    Later,

    /// <summary>Those that follow within minutes and have no other cause: it may have got in.</summary>
    Soon,

    /// <summary>Serious ones that precede it: it came from there.</summary>
    Earlier,
}

/// <summary>An entity through which an alarm joins others.</summary>
/// <param name="Name">The entity.</param>
/// <param name="Reach">Which others.</param>
/// <param name="IsSubject">Whether it is the entity that the alarm is about.</param>
/// <param name="IsReplayed">Whether only replayed events show it, so that it joins no live alarm. Only below feature level 5.</param>
internal readonly record struct Tie(EntityName Name, TieReach Reach, bool IsSubject, bool IsReplayed);

/// <summary>What grouping remembers of a recent alarm.</summary>
internal sealed class AttackStep(long number, IncidentAlarm alarm, AlarmId id, RaisingEvent raising, bool isReplayed, string edge)
{
    public long Number => number;

    public AlarmId Id => id;

    /// <summary>Gets or sets the revision that was placed. Late events can change its times.</summary>
    public IncidentAlarm Alarm { get; set; } = alarm;

    public RaisingEvent Raising { get; } = raising;

    /// <summary>Gets or sets the later events that named other entities.</summary>
    public ImmutableArray<RaisingEvent> Further { get; set; } = [];

    public bool IsReplayed => isReplayed;

    public string Edge => edge;

    public ImmutableArray<AlarmKeyField> Fields { get; } = [.. alarm.Key, .. raising.Related];

    /// <summary>Gets what it is about: the source in its key, or else the machine, or else the account.</summary>
    public AlarmKeyField? Subject { get; } =
        AlarmRoles.SourceOf(alarm.Key) ?? AlarmRoles.TargetOf(alarm.Key) ?? AlarmRoles.UserOf(alarm.Key);

    public bool HasSource { get; } = AlarmRoles.SourceOf(alarm.Key) is not null;

    public bool HasEntered => Raising.Result == EventResult.LoggedIn || Alarm.Severity == AlarmSeverity.Critical;

    public bool HasFailed => Raising.Result == EventResult.Failed && !HasEntered;

    /// <summary>Gets whether it only shows that a source tried something.</summary>
    public bool IsAttempt => HasSource && !HasEntered;

    public long Last { get; set; } = alarm.Last;

    /// <summary>Gets or sets the agreed time of its latest revision. Only feature level 5 stores and uses it.</summary>
    public long Revised { get; set; }

    public bool IsInFlood { get; set; }

    public int Moves { get; set; }

    public ImmutableArray<Tie> Ties { get; set; } = [];

    /// <summary>Gets or sets its incident; null while it is being placed.</summary>
    public AlarmId? Incident { get; set; }

    /// <summary>Gets about how much memory it takes, in bytes.</summary>
    public int Bytes => BytesOf(Fields) + Further.Sum(one => BytesOf(one.Related));

    public static AttackStep Read(ref BinaryFormReader reader) => new(
        reader.ReadInt64(),
        new(
            "", reader.ReadText(), "", (AlarmSeverity)reader.ReadByte(), reader.ReadList(Cep.Alarm.ReadField),
            reader.ReadInt64(), reader.ReadInt64(), 0),
        reader.ReadId(),
        ReadEvent(ref reader),
        reader.ReadFlag(),
        reader.ReadText())
    {
        Further = reader.ReadList(ReadEvent),
        Last = reader.ReadInt64(),
        IsInFlood = reader.ReadFlag(),
        Moves = reader.ReadInt32(),
        Ties = reader.ReadList((ref from) =>
            new Tie(new(from.ReadText(), from.ReadText()), (TieReach)from.ReadByte(), from.ReadFlag(), from.ReadFlag())),
    };

    /// <summary>Returns what it would be if another event had raised it.</summary>
    public AttackStep RaisedBy(RaisingEvent other) => new(Number, Alarm, Id, other, IsReplayed, Edge) { Last = Last };

    public bool IsNear(AttackStep other, long reach = Incidents.Near) =>
        Alarm.First - reach <= other.Last && other.Alarm.First - reach <= Last;

    /// <summary>Returns whether one of its ties extends to another alarm.</summary>
    public bool Reaches(Tie tie, AttackStep other) => (!tie.IsReplayed || other.IsReplayed) && tie.Reach switch
    {
        TieReach.Day => true,
        TieReach.Hour => IsNear(other, Incidents.Hour),
        TieReach.Later => other.Alarm.Last >= Alarm.Last,
        TieReach.Soon => other.Alarm.Last >= Alarm.Last && IsNear(other, Incidents.Hour / 4),
        TieReach.Earlier => other.Alarm.First <= Last && (other.HasSource || other.Alarm.Severity >= AlarmSeverity.High),
        _ => false,
    };

    public void Write(IBufferWriter<byte> to)
    {
        to.WriteInt64(Number);
        to.WriteText(Alarm.Rule);
        to.WriteByte((byte)Alarm.Severity);
        to.WriteList(Alarm.Key, one => Cep.Alarm.WriteField(to, one));
        to.WriteInt64(Alarm.First);
        to.WriteInt64(Alarm.Last);
        to.WriteId(Id);
        WriteEvent(Raising);
        to.WriteFlag(IsReplayed);
        to.WriteText(Edge);
        to.WriteList(Further, WriteEvent);
        to.WriteInt64(Last);
        to.WriteFlag(IsInFlood);
        to.WriteInt32(Moves);
        to.WriteList(Ties, tie =>
        {
            to.WriteText(tie.Name.Key);
            to.WriteText(tie.Name.Realm);
            to.WriteByte((byte)tie.Reach);
            to.WriteFlag(tie.IsSubject);
            to.WriteFlag(tie.IsReplayed);
        });

        void WriteEvent(RaisingEvent seen)
        {
            to.WriteList(seen.Related, one => Cep.Alarm.WriteField(to, one));
            to.WriteByte((byte)seen.Result);
        }
    }

    private static RaisingEvent ReadEvent(ref BinaryFormReader reader) =>
        new(reader.ReadList(Cep.Alarm.ReadField), (EventResult)reader.ReadByte());

    private static int BytesOf(ImmutableArray<AlarmKeyField> fields) => 1_024 + (8 * fields.Sum(one => one.Value.Length));
}
