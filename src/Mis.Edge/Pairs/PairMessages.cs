using System.Buffers.Binary;
using Massif.Reb.Protocol;

namespace Massif.Mis.Edge.Pairs;

/// <summary>The kinds of messages between the machines of a paired edge.</summary>
public enum PairMessageKind : byte
{
    /// <summary>A <see cref="PairState"/>; its number grows with each one.</summary>
    State = 1,

    /// <summary>A batch of the sender's spool; its number is the seq.</summary>
    Batch = 2,

    /// <summary>A file with the state of an input that runs on one machine at a time.</summary>
    File = 3,

    /// <summary>The name of an agent that is up (number 0) or reported as down (1). Requires feature level 2.</summary>
    Agent = 4,

    /// <summary>A <see cref="Batch"/> whose INITIAL follows the source marks that it advances.</summary>
    MarkedBatch = 5,

    /// <summary>The name of an agent, whose queue has nothing from before the Unix time in the number. Requires feature level 5.</summary>
    AgentPurged = 6,
}

/// <summary>The connection to the other machine.</summary>
public interface IPartner
{
    /// <summary>Gets whether the cluster's failure detector finds the other machine unreachable. It only affects warnings.</summary>
    bool IsUnreachable => false;

    /// <summary>
    /// Sends a message, or drops it if there is no connection or no room. It never waits. Messages arrive in order or not at all.
    /// </summary>
    void Send(PairMessageKind kind, ulong number, ReadOnlyMemory<byte> body);

    /// <summary>Writes to the log of this machine what is also an event.</summary>
    void Log(string news, bool isError);
}

/// <summary>Where a machine stands with one stream.</summary>
/// <param name="Incarnation">Its own present incarnation; 0 if it has no such stream.</param>
/// <param name="Released">The highest seq of it that the replicas have.</param>
/// <param name="Copy">What it has of the other machine's.</param>
public readonly record struct PairedStreamState(ulong Incarnation, ulong Released, CopyState Copy);

/// <summary>What a machine of a paired edge tells the other one, at every change and twice in a second.</summary>
/// <param name="Machine">Which one it is: 1 or 2.</param>
/// <param name="Run">A number that is new at each start.</param>
/// <param name="HoldsTurn">Whether it runs the inputs that must run once.</param>
/// <param name="Bulk">The stream of ordinary events.</param>
/// <param name="Urgent">The stream of urgent events.</param>
public sealed record PairState(byte Machine, ulong Run, bool HoldsTurn, PairedStreamState Bulk, PairedStreamState Urgent)
{
    private const byte Version = 2;
    private const int StreamLength = 4 * sizeof(ulong);
    private const int Length = 3 + sizeof(ulong) + (2 * StreamLength);

    /// <summary>Returns the bytes.</summary>
    public byte[] ToBytes()
    {
        var bytes = new byte[Length];
        (bytes[0], bytes[1], bytes[2]) = (Version, Machine, HoldsTurn ? (byte)1 : (byte)0);
        BinaryPrimitives.WriteUInt64LittleEndian(bytes.AsSpan(3), Run);
        Write(Bulk, bytes.AsSpan(11));
        Write(Urgent, bytes.AsSpan(11 + StreamLength));
        return bytes;
    }

    /// <summary>Returns whether the bytes are of another version of the program.</summary>
    public static bool IsOfOtherVersion(ReadOnlySpan<byte> bytes) => bytes is [not Version, ..];

    /// <summary>Reads the bytes; null if they are no state of this version.</summary>
    public static PairState? Read(ReadOnlySpan<byte> bytes) => bytes.Length != Length || bytes[0] != Version || bytes[1] is not (1 or 2)
        ? null
        : new(bytes[1], BinaryPrimitives.ReadUInt64LittleEndian(bytes[3..]), bytes[2] == 1, ReadStream(bytes[11..]),
            ReadStream(bytes[(11 + StreamLength)..]));

    private static void Write(in PairedStreamState stream, Span<byte> bytes)
    {
        BinaryPrimitives.WriteUInt64LittleEndian(bytes, stream.Incarnation);
        BinaryPrimitives.WriteUInt64LittleEndian(bytes[8..], stream.Released);
        BinaryPrimitives.WriteUInt64LittleEndian(bytes[16..], stream.Copy.Incarnation);
        BinaryPrimitives.WriteUInt64LittleEndian(bytes[24..], stream.Copy.Kept);
    }

    private static PairedStreamState ReadStream(ReadOnlySpan<byte> bytes) => new(
        BinaryPrimitives.ReadUInt64LittleEndian(bytes),
        BinaryPrimitives.ReadUInt64LittleEndian(bytes[8..]),
        new(BinaryPrimitives.ReadUInt64LittleEndian(bytes[16..]), BinaryPrimitives.ReadUInt64LittleEndian(bytes[24..])));
}

/// <summary>The head of a batch on its way to the other machine; the INITIAL follows.</summary>
/// <param name="Class">The class of its stream.</param>
/// <param name="Incarnation">Its incarnation.</param>
/// <param name="Released">The highest seq that the replicas have.</param>
public readonly record struct PairedBatch(StreamClass Class, ulong Incarnation, ulong Released)
{
    /// <summary>Its length in bytes.</summary>
    public const int Length = 1 + (2 * sizeof(ulong));

    /// <summary>Returns the message.</summary>
    public byte[] With(ReadOnlySpan<byte> initial)
    {
        var bytes = GC.AllocateUninitializedArray<byte>(Length + initial.Length);
        bytes[0] = (byte)Class;
        BinaryPrimitives.WriteUInt64LittleEndian(bytes.AsSpan(1), Incarnation);
        BinaryPrimitives.WriteUInt64LittleEndian(bytes.AsSpan(9), Released);
        initial.CopyTo(bytes.AsSpan(Length));
        return bytes;
    }

    /// <summary>Reads the head; false if it is none.</summary>
    public static bool TryRead(ReadOnlySpan<byte> bytes, out PairedBatch batch)
    {
        batch = default;
        if (bytes.Length <= Length || bytes[0] > (byte)StreamClass.Urgent) return false;
        batch = new(
            (StreamClass)bytes[0],
            BinaryPrimitives.ReadUInt64LittleEndian(bytes[1..]),
            BinaryPrimitives.ReadUInt64LittleEndian(bytes[9..]));
        return true;
    }
}
