using System.Buffers.Binary;
using System.Security.Cryptography;
using Massif.Query;

namespace Massif.Cep;

/// <summary>Maps a text to the first eight bytes of its SHA-256, so that nobody can find two texts with the same number.</summary>
/// <remarks>User and host names repeat, and a lookup is much faster than SHA-256, so it caches up to 2 MiB. Not thread-safe.</remarks>
internal sealed class TextNumbers
{
    private const int TextsMax = 16_384;
    private const int LengthMax = 64; // In bytes; longer texts are rare.

    private readonly Dictionary<byte[], long>.AlternateLookup<ReadOnlySpan<byte>> _known =
        new Dictionary<byte[], long>(new KeyComparer()).GetAlternateLookup<ReadOnlySpan<byte>>();

    /// <summary>Gets or sets whether the current event has names whose letter case does not count.</summary>
    public bool FoldsNames { get; set; }

    /// <summary>Returns the number of a name in the current event.</summary>
    public long OfName(ReadOnlySpan<byte> name)
    {
        if (!FoldsNames) return Of(name);
        var room = CaseFolding.BytesMaxFor(name.Length);
        var folded = room <= 2 * LengthMax ? stackalloc byte[room] : new byte[room];
        return Of(folded[..WindowsNames.Fold(name, folded)]);
    }

    /// <summary>Returns the number of a text.</summary>
    public long Of(ReadOnlySpan<byte> text)
    {
        if (text.Length > LengthMax) return Compute(text);
        if (_known.TryGetValue(text, out var number)) return number;
        if (_known.Dictionary.Count == TextsMax) _known.Dictionary.Clear();
        return _known[text] = Compute(text);
    }

    /// <summary>Returns the number of a text without the cache.</summary>
    public static long Compute(ReadOnlySpan<byte> text)
    {
        Span<byte> hash = stackalloc byte[SHA256.HashSizeInBytes];
        SHA256.HashData(text, hash);
        return BinaryPrimitives.ReadInt64LittleEndian(hash);
    }
}
