using System.IO.Compression;
using System.Text;

namespace Massif.Integration.Tests.Erasures;

/// <summary>Finds a name in files of any format: in any letter case, encoded, and in compressed streams at any offset.</summary>
/// <remarks>LZ4 is not decompressed, so the name must not repeat four bytes of the text before it.</remarks>
internal sealed class NameScan(string name)
{
    private const int MaxDepth = 2;

    private static readonly (byte[] Magic, Func<Stream, Stream> Open)[] Formats =
    [
        ([0x28, 0xb5, 0x2f, 0xfd], stream => new ZstdSharp.DecompressionStream(stream)),
        ([0x1f, 0x8b, 0x08], stream => new GZipStream(stream, CompressionMode.Decompress)),
        ([0x78, 0x01], OpenZLib),
        ([0x78, 0x5e], OpenZLib),
        ([0x78, 0x9c], OpenZLib),
        ([0x78, 0xda], OpenZLib),
    ];

    private readonly string[] _forms =
    [
        name,
        Encoding.Latin1.GetString(Encoding.Unicode.GetBytes(name)),
        Convert.ToHexString(Encoding.UTF8.GetBytes(name)),
        .. Enumerable.Range(0, 3).Select(skipped => Base64Of(name[skipped..])),
    ];

    /// <summary>Returns the files below a directory that have the name, relative to it.</summary>
    public List<string> FindBelow(string directory) =>
    [
        .. Directory.GetFiles(directory, "*", SearchOption.AllDirectories).Order(StringComparer.Ordinal)
            .Where(file => IsIn(TryRead(file))).Select(file => Path.GetRelativePath(directory, file)),
    ];

    public bool IsIn(byte[] bytes, int depth = 0)
    {
        var text = Encoding.Latin1.GetString(bytes);
        return _forms.Any(form => text.Contains(form, StringComparison.OrdinalIgnoreCase))
            || (depth < MaxDepth && StreamsIn(bytes).Any(inner => IsIn(inner, depth + 1)));
    }

    // Only whole groups of three bytes are independent of their neighbors.
    private static string Base64Of(string text) => Convert.ToBase64String(Encoding.UTF8.GetBytes(text[..^(text.Length % 3)]));

    private static ZLibStream OpenZLib(Stream stream) => new(stream, CompressionMode.Decompress);

    private static IEnumerable<byte[]> StreamsIn(byte[] bytes)
    {
        foreach (var (magic, open) in Formats)
        {
            for (var start = 0; bytes.AsSpan(start).IndexOf(magic) is >= 0 and var offset; start += offset + 1)
                yield return Decompress(open(new MemoryStream(bytes, start + offset, bytes.Length - start - offset)));
        }
    }

    private static byte[] Decompress(Stream stream)
    {
        using var output = new MemoryStream();
        try
        {
            using (stream) stream.CopyTo(output);
        }
        catch (Exception e) when (e is InvalidDataException or IOException or ZstdSharp.ZstdException)
        {
            // The bytes only looked like a stream, or other data follows it.
        }

        return output.ToArray();
    }

    private static byte[] TryRead(string file)
    {
        try
        {
            return new FileInfo(file).Length == 0 ? [] : File.ReadAllBytes(file); // A lock is empty.
        }
        catch (Exception e) when (e is FileNotFoundException or DirectoryNotFoundException)
        {
            return []; // It was replaced meanwhile.
        }
    }
}
