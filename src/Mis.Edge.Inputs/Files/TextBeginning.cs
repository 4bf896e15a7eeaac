using Massif.Storage;
using Microsoft.Win32.SafeHandles;
using static System.FormattableString;

namespace Massif.Mis.Edge.Inputs.Files;

/// <summary>Identifies the beginning of a text by a checksum for each of its first lines, because many texts share a header.</summary>
/// <remarks>The result for a text starts with the result for any shorter copy of it.</remarks>
internal static class TextBeginning
{
    /// <summary>Most bytes that it covers.</summary>
    public const int BytesMax = 4096;

    private const int LinesMax = 16;

    /// <summary>Returns it for up to <see cref="BytesMax"/> bytes; empty if they have no whole line, or are a hole in the file.</summary>
    public static string Of(ReadOnlySpan<byte> text)
    {
        if (!text.ContainsAnyExcept((byte)0)) return "";
        var (sums, rest) = ("", text.Length);
        for (var line = 0; line < LinesMax && rest > 0; line++)
        {
            var length = text[^rest..].IndexOf((byte)'\n') + 1;
            if (length == 0 && text.Length < BytesMax) break;
            if (length == 0) length = rest;
            sums += Invariant($"{Crc32C.Of(text[^rest..][..length]):x8}");
            rest -= length;
        }

        return sums;
    }

    /// <summary>Returns it for the bytes of a file before an offset.</summary>
    public static string Of(SafeFileHandle file, long end)
    {
        Span<byte> text = stackalloc byte[(int)Math.Min(end, BytesMax)];
        return Of(text[..RandomAccess.Read(file, text, 0)]);
    }
}
