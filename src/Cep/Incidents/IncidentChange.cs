using System.Buffers;
using System.Collections.Immutable;
using Massif.Query;

namespace Massif.Cep;

/// <summary>What happened to an incident. The numbers are part of the feed's format.</summary>
public enum IncidentChangeKind : byte
{
    /// <summary>It took all alarms of the other incident, whose ID became an alias.</summary>
    Merged,

    /// <summary>Some of its alarms left it, and form the other incident.</summary>
    Split,

    /// <summary>It got the text as a note.</summary>
    Noted,

    /// <summary>The text names its owner, or is empty for none.</summary>
    Assigned,

    /// <summary>It was closed.</summary>
    Closed,

    /// <summary>It was reopened.</summary>
    Reopened,

    /// <summary>The outage of one of its alarms has ended, which closed that alarm. Requires feature level 5.</summary>
    Recovered,
}

/// <summary>The feed's entry for a change of an incident. Only outputs with the content <c>incidents</c> receive it.</summary>
/// <param name="Incident">The incident.</param>
/// <param name="Kind">What happened.</param>
/// <param name="Other">The other incident of a merge or split.</param>
/// <param name="Alarms">The alarms that a split moved, or whose outage has ended.</param>
/// <param name="By">Who did it; empty for the cores.</param>
/// <param name="Text">The note, owner or reason; may be empty.</param>
/// <param name="Time">Agreed time, in nanoseconds since 1970 UTC.</param>
public sealed record IncidentChange(
    AlarmId Incident, IncidentChangeKind Kind, AlarmId? Other, ImmutableArray<AlarmId> Alarms, string By, string Text, long Time)
{
    /// <summary>Reads what <see cref="ToBytes"/> wrote.</summary>
    /// <exception cref="FormatException">The bytes are something else.</exception>
    public static IncidentChange Read(ReadOnlySpan<byte> bytes)
    {
        var reader = new BinaryFormReader(bytes);
        return new(
            reader.ReadId(), (IncidentChangeKind)reader.ReadByte(), reader.ReadFlag() ? reader.ReadId() : null,
            reader.ReadList((ref from) => from.ReadId()), reader.ReadText(), reader.ReadText(), reader.ReadInt64());
    }

    /// <summary>Returns the binary form.</summary>
    public byte[] ToBytes()
    {
        var bytes = new ArrayBufferWriter<byte>();
        bytes.WriteId(Incident);
        bytes.WriteByte((byte)Kind);
        bytes.WriteFlag(Other is not null);
        if (Other is { } other) bytes.WriteId(other);
        bytes.WriteList(Alarms, bytes.WriteId);
        bytes.WriteText(By);
        bytes.WriteText(Text);
        bytes.WriteInt64(Time);
        return bytes.WrittenSpan.ToArray();
    }
}
