namespace Massif.Reb.Protocol;

/// <summary>The timestamp of a register's value. Timestamps are ordered by generation, then writer, then revision.</summary>
/// <param name="Generation">A writer takes a register over by writing a higher generation than it has read.</param>
/// <param name="Writer">The position of the writing node in the domain description.</param>
/// <param name="Revision">Rises with each write of that writer in that generation.</param>
public readonly record struct RegisterStamp(ulong Generation, ushort Writer, ulong Revision)
{
    /// <summary>Returns whether this timestamp is higher than another.</summary>
    public bool IsAfter(RegisterStamp other) =>
        (Generation, Writer, Revision).CompareTo((other.Generation, other.Writer, other.Revision)) > 0;
}

/// <summary>The value of a register.</summary>
/// <param name="Stamp">Its timestamp.</param>
/// <param name="Expires">When replicas may delete it, in nanoseconds since 1970 UTC.</param>
/// <param name="Data">At most <see cref="DataBytesMax"/> bytes.</param>
public sealed record RegisterValue(RegisterStamp Stamp, long Expires, ReadOnlyMemory<byte> Data)
{
    /// <summary>The longest data in bytes.</summary>
    public const int DataBytesMax = 4 * 1024;
}

/// <summary>How an operation on a register ended.</summary>
public enum RegisterOutcome : byte
{
    /// <summary>A quorum has the value.</summary>
    Done,

    /// <summary>The register has a value with a higher timestamp than the written one.</summary>
    Superseded,

    /// <summary>No quorum responded in time, or the replicas have no room. A write may still take effect.</summary>
    Unavailable,
}

/// <summary>Quorum registers, as a writer uses them. Each callback is called once, and never from within these methods.</summary>
public interface IRegisters
{
    /// <summary>Reads a register. The value is null if it has none, or if the outcome is not <see cref="RegisterOutcome.Done"/>.</summary>
    void Read(Digest key, Action<RegisterOutcome, RegisterValue?> done);

    /// <summary>Writes a register.</summary>
    void Write(Digest key, RegisterValue value, Action<RegisterOutcome> done);
}
