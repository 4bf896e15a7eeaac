using System.Text;
using System.Xml;
using Massif.Mis.Edge.Processing.LogFiles;

namespace Massif.Admin;

/// <summary>Opens models and event logs, which may be compressed and encoded as UTF-8, UTF-16 or Windows-1252.</summary>
internal static class ProcessFile
{
    private const int DepthMax = 64;
    private static readonly Encoding Lenient = Encoding.GetEncoding("utf-8", EncoderFallback.ReplacementFallback, new AnsiFallback());

    // A DOCTYPE is skipped, so a reference to one of its entities is an error.
    private static readonly XmlReaderSettings Settings = new() { DtdProcessing = DtdProcessing.Ignore, XmlResolver = null };

    /// <summary>Reads a file, or standard input for <c>-</c>.</summary>
    /// <exception cref="InvalidDataException">It is unreadable or invalid. The message names the file.</exception>
    public static T Read<T>(string path, Func<TextReader, T> read)
    {
        try
        {
            if (!File.Exists(path) && path != "-") throw new FormatException(Directory.Exists(path) ? "is a directory" : "does not exist");
            using var file = path == "-" ? Console.OpenStandardInput() : File.OpenRead(path);
            using var text = new StreamReader(LineReader.OpenText(file, path), Lenient, detectEncodingFromByteOrderMarks: false);
            while (text.Peek() == '\uFEFF') text.Read();
            return read(text);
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

    /// <summary>Decodes bytes that are invalid in UTF-8 as Windows-1252, which covers Excel's CSV and ProM's ISO-8859-1.</summary>
    private sealed class AnsiFallback : DecoderFallback
    {
        public override int MaxCharCount => 4;

        public override DecoderFallbackBuffer CreateFallbackBuffer() => new AnsiBuffer();
    }

    private sealed class AnsiBuffer : DecoderFallbackBuffer
    {
        private string _text = "";
        private int _next;

        public override int Remaining => _text.Length - _next;

        public override bool Fallback(byte[] bytesUnknown, int index)
        {
            (_text, _next) = (CodePagesEncodingProvider.Instance.GetEncoding(1252)!.GetString(bytesUnknown), 0);
            return true;
        }

        public override char GetNextChar() => Remaining > 0 ? _text[_next++] : '\0';

        public override bool MovePrevious() => _next > 0 && --_next >= 0;
    }
}
