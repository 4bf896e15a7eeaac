using System.Buffers.Binary;
using System.Text;

namespace Massif.Reb.Protocol;

/// <summary>What a command makes an edge do.</summary>
public enum CommandKind : byte
{
    /// <summary>Lets nothing from the target through.</summary>
    Deny = 1,

    /// <summary>Lets the target through, also if it is part of a network that is denied.</summary>
    Allow,

    /// <summary>Changes a setting of the edge: the target is its name.</summary>
    Set,

    /// <summary>Answers a question about the edge, and ends with that.</summary>
    Query,

    /// <summary>Switches on the detail that the local configuration has under a name. The value is the agent; empty for the edge.</summary>
    Detail,

    /// <summary>Runs, once, a collection that the local configuration names. The value is as for <see cref="Detail"/>.</summary>
    Collect,

    /// <summary>Blocks a flow. The value is the flow, a line feed and the reason.</summary>
    Restrict,

    /// <summary>Suspends an account. The value is its name, a line feed and the reason.</summary>
    Suspend,
}

/// <summary>One command as an edge gets it: everything that replicas sign of it (K1).</summary>
/// <param name="Id">Its number, which no other command has.</param>
/// <param name="Kind">What it does.</param>
/// <param name="Target">
/// To what: the one text of a range of addresses, or the name of a setting. A target has one command at a time.
/// </param>
/// <param name="Value">The value of a setting, or the reason of a block; may be empty.</param>
/// <param name="Until">When it ends, in agreed time, nanoseconds since 1970 UTC.</param>
/// <param name="IsConfirmed">Whether the replicas know that it is in force, so that it has not cut the edge off (K6).</param>
public sealed record EdgeCommand(ulong Id, CommandKind Kind, string Target, string Value, long Until, bool IsConfirmed)
{
    /// <summary>Longest target, in bytes of UTF-8.</summary>
    public const int TargetBytesMax = 64;

    /// <summary>Longest value, in bytes of UTF-8.</summary>
    public const int ValueBytesMax = 1_024;

    private const int FixedLength = 8 + 1 + 1 + 8 + 1 + 2;

    /// <summary>Gets whether it blocks an address, a flow or an account, so that K6 and the limits of K7 apply.</summary>
    public bool IsBlock => Kind is CommandKind.Deny or CommandKind.Restrict or CommandKind.Suspend;

    /// <summary>Gets the length of its bytes.</summary>
    public int Length => FixedLength + Encoding.UTF8.GetByteCount(Target) + Encoding.UTF8.GetByteCount(Value);

    /// <summary>Writes its bytes, and returns how many there are.</summary>
    public int Write(Span<byte> destination)
    {
        BinaryPrimitives.WriteUInt64LittleEndian(destination, Id);
        destination[8] = (byte)Kind;
        destination[9] = (byte)(IsConfirmed ? 1 : 0);
        BinaryPrimitives.WriteInt64LittleEndian(destination[10..], Until);
        var target = Encoding.UTF8.GetBytes(Target, destination[FixedLength..]);
        var value = Encoding.UTF8.GetBytes(Value, destination[(FixedLength + target)..]);
        destination[18] = checked((byte)target);
        BinaryPrimitives.WriteUInt16LittleEndian(destination[19..], checked((ushort)value));
        return FixedLength + target + value;
    }

    /// <summary>Reads a command and removes it from the bytes; null if they do not begin with one.</summary>
    public static EdgeCommand? Read(ref ReadOnlySpan<byte> bytes)
    {
        if (bytes.Length < FixedLength) return null;
        var (kind, flag) = ((CommandKind)bytes[8], bytes[9]);
        int target = bytes[18], value = BinaryPrimitives.ReadUInt16LittleEndian(bytes[19..]);
        if (kind is < CommandKind.Deny or > CommandKind.Suspend || flag > 1 || target is 0 or > TargetBytesMax || value > ValueBytesMax
            || bytes.Length < FixedLength + target + value)
            return null;
        var command = new EdgeCommand(
            BinaryPrimitives.ReadUInt64LittleEndian(bytes),
            kind,
            Encoding.UTF8.GetString(bytes.Slice(FixedLength, target)),
            Encoding.UTF8.GetString(bytes.Slice(FixedLength + target, value)),
            BinaryPrimitives.ReadInt64LittleEndian(bytes[10..]),
            flag == 1);
        bytes = bytes[(FixedLength + target + value)..];
        return command;
    }
}
