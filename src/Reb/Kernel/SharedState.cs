using System.Buffers;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using Massif.Storage;

namespace Massif.Reb.Kernel;

/// <summary>Appends successive versions of a state to the journal. A part that the last version has too is only referred to.</summary>
/// <remarks>
/// A part ends where a rolling hash of the last 64 bytes has a certain form. So an insertion or removal changes only the parts around it,
/// although it shifts all later bytes.
/// </remarks>
/// <param name="journal">The journal.</param>
/// <param name="partKind">The kind of the records with parts.</param>
/// <param name="referenceKind">The kind of the records that refer to one.</param>
internal sealed class SharedState(Journal journal, byte partKind, byte referenceKind)
{
    private const int PartBytesMin = 8 * 1024;
    private const int PartBytesMax = 256 * 1024;
    private const int BoundaryBits = 14; // A part has about 24 KiB.

    private static readonly ulong[] Mixers = [.. Enumerable.Range(0, 256).Select(value => new WireReader(Hash((byte)value)).UInt64())];

    private readonly ArrayBufferWriter<byte> _part = new();
    private Dictionary<Digest, RecordAddress> _last = [], _next = [];
    private ulong _hash;

    /// <summary>Receives a part of a state and the address of the record that has it.</summary>
    public delegate void PartCallback(ReadOnlySpan<byte> part, RecordAddress address);

    /// <summary>Returns the body of a record that refers to a part.</summary>
    public static byte[] Reference(RecordAddress address, int length) =>
        RecordFormat.Encode(16, (address, length), static (ref WireWriter writer, in (RecordAddress Address, int Length) part) =>
        {
            RecordFormat.Write(ref writer, part.Address);
            writer.UInt32((uint)part.Length);
        });

    /// <summary>Reads what <see cref="Reference"/> wrote.</summary>
    public static (RecordAddress Address, int Length) ReadReference(ReadOnlySpan<byte> body)
    {
        var reader = new WireReader(body);
        var part = (RecordFormat.ReadAddress(ref reader), (int)reader.UInt32());
        return RecordFormat.Checked(reader, part);
    }

    /// <summary>Appends a state, or one section of it. An empty one is one empty part.</summary>
    public void Write(Action<IBufferWriter<byte>> write, PartCallback? visit = null)
    {
        var pieces = new PartWriter(piece => Split(piece, visit));
        var before = journal.LastRecord;
        write(pieces);
        pieces.End();
        if (_part.WrittenCount > 0 || journal.LastRecord == before) EndPart(default, visit);
    }

    /// <summary>All sections of this version are written.</summary>
    public void EndVersion() => (_last, _next) = (_next, []);

    private static byte[] Hash(byte value) => System.Security.Cryptography.SHA256.HashData([value]);

    private void Split(ReadOnlyMemory<byte> piece, PartCallback? visit)
    {
        while (!piece.IsEmpty)
        {
            var bytes = piece.Span;
            var (mixers, hash, isBoundary) = (Mixers, _hash, false);
            var end = Math.Min(bytes.Length, PartBytesMax - _part.WrittenCount);
            var count = Math.Clamp(PartBytesMin - _part.WrittenCount, 0, end);
            while (count < end && !isBoundary)
            {
                hash = (hash << 1) + mixers[bytes[count++]];
                isBoundary = hash >> (64 - BoundaryBits) == 0;
            }

            _hash = hash;
            if (isBoundary || _part.WrittenCount + count == PartBytesMax) EndPart(piece[..count], visit);
            else _part.Write(bytes[..count]);
            piece = piece[count..];
        }
    }

    private void EndPart(ReadOnlyMemory<byte> end, PartCallback? visit)
    {
        var part = _part.WrittenCount == 0 ? end : (byte[])[.. _part.WrittenSpan, .. end.Span];
        var digest = Digest.Of(StripeHashes.Of(part.Span));
        if (part.Length >= PartBytesMin && _last.TryGetValue(digest, out var address) && journal.MayReferTo(address))
            journal.Append(referenceKind, Reference(address, part.Length));
        else address = journal.Append(partKind, part);
        _next[digest] = address;
        visit?.Invoke(part.Span, address);
        _part.ResetWrittenCount();
        _hash = 0;
    }
}
