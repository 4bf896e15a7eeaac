using System.Globalization;

namespace Massif.Storage;

/// <summary>The position of a record: the index of its file and the offset of its header in bytes.</summary>
public readonly record struct RecordAddress(long FileIndex, int Offset) : IComparable<RecordAddress>
{
    /// <inheritdoc />
    public int CompareTo(RecordAddress other) =>
        FileIndex != other.FileIndex ? FileIndex.CompareTo(other.FileIndex) : Offset.CompareTo(other.Offset);

    /// <summary>Before it in the log.</summary>
    public static bool operator <(RecordAddress left, RecordAddress right) => left.CompareTo(right) < 0;

    /// <summary>After it in the log.</summary>
    public static bool operator >(RecordAddress left, RecordAddress right) => left.CompareTo(right) > 0;

    /// <summary>Not after it in the log.</summary>
    public static bool operator <=(RecordAddress left, RecordAddress right) => left.CompareTo(right) <= 0;

    /// <summary>Not before it in the log.</summary>
    public static bool operator >=(RecordAddress left, RecordAddress right) => left.CompareTo(right) >= 0;

    /// <inheritdoc />
    public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"{FileIndex}@{Offset}");
}

/// <summary>Damage in the middle of a log: bytes that differ from those written.</summary>
/// <param name="File">The file.</param>
/// <param name="FileIndex">Its index in the log.</param>
/// <param name="Offset">Offset of the first damaged byte.</param>
/// <param name="Bytes">Number of bytes lost up to the next valid record, or missing at the end of the file.</param>
/// <param name="Reason">One sentence for the operator.</param>
public sealed record LogDamage(string File, long FileIndex, long Offset, long Bytes, string Reason);

/// <summary>
/// An incomplete end: the rest of appends that were not confirmed before a crash. It was removed when the log was opened.
/// </summary>
/// <param name="File">The file.</param>
/// <param name="Offset">Offset at which the file was cut.</param>
/// <param name="Bytes">Number of bytes removed.</param>
public sealed record LogCut(string File, long Offset, long Bytes);

/// <summary>Receives one record of a scan. The body is valid only during the call.</summary>
public delegate void RecordVisitor(RecordAddress address, byte kind, ReadOnlySpan<byte> body);

/// <summary>The result of reading one record.</summary>
public enum LogReadResult : byte
{
    /// <summary>The record was read, and its check value is correct.</summary>
    Read,

    /// <summary>Its file was deleted, or no record was written there.</summary>
    Gone,

    /// <summary>The bytes differ from those written; the damage was added to <see cref="RecordLog.Damage"/>.</summary>
    Damaged,
}

/// <summary>A file has another format version, so this program must not use it.</summary>
public sealed class StorageFormatException(string message) : Exception(message);
