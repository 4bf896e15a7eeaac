using System.Text;

namespace Massif.Admin;

/// <summary>A file is no backup, or a damaged one. The message says why and begins with a lower-case letter.</summary>
internal sealed class BadBackupException(string message) : Exception(message);

/// <summary>Reads a tar archive that has only regular files (POSIX ustar), one file at a time.</summary>
/// <remarks>
/// The reader of .NET also accepts links, devices and extended headers of any length. A backup has none of them, so everything but a
/// file of limited length is refused before its contents are read.
/// </remarks>
/// <param name="source">The unpacked archive.</param>
/// <param name="fileBytesMax">Longest file, in bytes.</param>
internal sealed class TarFileReader(Stream source, int fileBytesMax)
{
    private const int BlockBytes = 512;
    private const int PaddingBytesMax = 64 * 1024; // tar fills its last record of 10 KiB with zeros.
    private const int NameBytes = 100;
    private const int SizeOffset = 124;
    private const int NumberBytes = 12;
    private const int CheckOffset = 148;
    private const int CheckBytes = 8;
    private const int KindOffset = 156;
    private const int MagicOffset = 257;
    private const int PrefixOffset = 345;
    private const int PrefixBytes = 155;

    private static readonly UTF8Encoding Utf8 = new(encoderShouldEmitUTF8Identifier: false, throwOnInvalidBytes: true);

    /// <summary>Returns the next file; null at the end of the archive.</summary>
    /// <exception cref="BadBackupException">The archive is damaged, or has something other than a file.</exception>
    /// <exception cref="EndOfStreamException">The archive ends too early.</exception>
    public (string Name, byte[] Contents)? Next()
    {
        var header = new byte[BlockBytes];
        source.ReadExactly(header);
        if (!header.AsSpan().ContainsAnyExcept((byte)0))
        {
            ReadPadding();
            return null;
        }

        var sum = header.Sum(one => one) - header.AsSpan(CheckOffset, CheckBytes).ToArray().Sum(one => one) + (CheckBytes * ' ');
        if (!header.AsSpan(MagicOffset).StartsWith("ustar"u8) || Number(header.AsSpan(CheckOffset, CheckBytes)) != sum)
            throw new BadBackupException("it has a damaged header");
        var name = NameIn(header);
        if (header[KindOffset] is not ((byte)'0' or 0)) throw new BadBackupException($"{name} is not a regular file");
        var length = Number(header.AsSpan(SizeOffset, NumberBytes));
        if (length < 0 || length > fileBytesMax) throw new BadBackupException($"{name} is longer than {fileBytesMax} bytes");

        var contents = new byte[length];
        source.ReadExactly(contents);
        source.ReadExactly(header.AsSpan(0, (int)(-length & (BlockBytes - 1))));
        return (name, contents);
    }

    /// <summary>Reads to the end, because gzip has its check value there.</summary>
    private void ReadPadding()
    {
        var rest = new byte[PaddingBytesMax];
        var length = source.ReadAtLeast(rest, rest.Length, throwOnEndOfStream: false);
        if (length == rest.Length || rest.AsSpan(0, length).ContainsAnyExcept((byte)0))
            throw new BadBackupException("it has trailing data");
    }

    private static string NameIn(byte[] header)
    {
        try
        {
            var (prefix, name) = (Text(header.AsSpan(PrefixOffset, PrefixBytes)), Text(header.AsSpan(0, NameBytes)));
            return prefix.Length == 0 ? name : $"{prefix}/{name}";
        }
        catch (DecoderFallbackException)
        {
            throw new BadBackupException("it has a name that is not text");
        }
    }

    private static string Text(ReadOnlySpan<byte> field)
    {
        var end = field.IndexOf((byte)0);
        return Utf8.GetString(end < 0 ? field : field[..end]);
    }

    /// <summary>Returns an octal number; -1 if it is none.</summary>
    private static long Number(ReadOnlySpan<byte> field)
    {
        long number = 0;
        foreach (var digit in field.Trim("\0 "u8))
        {
            if (digit is < (byte)'0' or > (byte)'7') return -1;
            number = (number * 8) + digit - '0';
        }

        return number;
    }
}
