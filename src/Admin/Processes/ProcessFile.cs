using System.Text;
using System.Xml;
using Massif.Configuration;
using Massif.Mis.Edge.Processing.LogFiles;

namespace Massif.Admin;

/// <summary>Opens models and event logs, which may be compressed.</summary>
internal static class ProcessFile
{
    private const int DepthMax = 64;

    // A DOCTYPE is skipped, so a reference to one of its entities is an error.
    private static readonly XmlReaderSettings Settings = new() { DtdProcessing = DtdProcessing.Ignore, XmlResolver = null };

    /// <summary>Reads a file, or standard input for <c>-</c>.</summary>
    /// <exception cref="InvalidDataException">It is unreadable or invalid. The message names the file.</exception>
    public static T Read<T>(string path, Encoding? encoding, Func<TextReader, T> read) => ReadBytes(path, bytes =>
    {
        // The reader of logs has already converted UTF-16.
        using var text = TextEncodings.Open(bytes, encoding is null or UnicodeEncoding ? TextEncodings.StrictUtf8 : encoding);
        while (text.Peek() == '\uFEFF') text.Read();
        return read(text);
    });

    /// <inheritdoc cref="Read"/>
    public static T ReadBytes<T>(string path, Func<Stream, T> read)
    {
        try
        {
            if (!File.Exists(path) && path != "-") throw new FormatException(Directory.Exists(path) ? "is a directory" : "does not exist");
            using var file = path == "-" ? Console.OpenStandardInput() : File.OpenRead(path);
            using var bytes = LineReader.OpenText(file, path);
            return read(bytes);
        }
        catch (DecoderFallbackException error)
        {
            throw new InvalidDataException($"{path}: is not UTF-8; {TextEncodings.Remedy}", error);
        }
        catch (Exception error) when (error is FormatException or XmlException)
        {
            throw new InvalidDataException($"{path}: {(error is XmlException ? "invalid XML: " : "")}{error.Message.TrimEnd('.')}", error);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw new InvalidDataException(error.Message.TrimEnd('.'), error);
        }
    }

    /// <summary>Creates a reader that neither expands entities nor resolves references.</summary>
    public static XmlReader OpenXml(TextReader text) => XmlReader.Create(XmlGuard.Checked(text), Settings);

    /// <summary>Moves to the next node, within a limit on nesting.</summary>
    public static bool Next(XmlReader xml) =>
        xml.Depth <= DepthMax ? xml.Read() : throw new FormatException($"elements are nested more than {DepthMax} levels deep");

    /// <summary>Collapses white space, such as the line breaks that editors put into labels.</summary>
    public static string Normalize(string name)
    {
        var text = name.Replace('\0', ' ').Replace('\uFFFE', ' '); // Some exports pad with NUL, and U+FFFE cannot be normalized.
        return string.Join(' ', text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries)).Normalize();
    }
}
