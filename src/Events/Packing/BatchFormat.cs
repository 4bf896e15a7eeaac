namespace Massif.Events;

/// <summary>The encodings of a batch that all cores of a domain accept.</summary>
/// <param name="AllowsColumns">Whether the columnar encoding is valid, which cores of release 0.1.0 cannot read.</param>
/// <param name="HasStrictFrames">Whether Massif's own check decides which zstd frames are valid, and not the library.</param>
/// <param name="AllowsShapes">Whether shaped columns are valid, which cores of release 0.2.0 cannot read.</param>
public readonly record struct BatchFormat(bool AllowsColumns, bool HasStrictFrames = false, bool AllowsShapes = false)
{
    /// <summary>Returns whether packed bytes must not be decompressed. This reads all of them, so the total order asks once.</summary>
    public bool Rejects(ReadOnlySpan<byte> packed, int unpackedLength) =>
        HasStrictFrames && PackedBatch.HasInvalidFrame(packed, unpackedLength);

    /// <summary>Returns packed bytes as replicated code may read them: empty, and so unreadable, in any other encoding.</summary>
    public ReadOnlyMemory<byte> Readable(ReadOnlyMemory<byte> packed, int unpackedLength) =>
        PackedBatch.IsColumnar(packed.Span, unpackedLength)
        && !(PackedBatch.IsShaped(packed.Span, unpackedLength) ? AllowsShapes : AllowsColumns) ? default : packed;
}
