using System.Buffers.Binary;
using System.IO.Compression;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Xml;
using Massif.Configuration;

namespace Massif.Admin;

/// <summary>A report or rating list as UTF-8, whether it is a file or a pipe, gzipped, or in another encoding.</summary>
internal sealed class ScanInput
{
    /// <summary>The maximum size after unpacking.</summary>
    public const int BytesMax = 768 * 1024 * 1024;

    private static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web)
    {
        AllowTrailingCommas = true,
        ReadCommentHandling = JsonCommentHandling.Skip,
    };

    private readonly Stream _file;
    private readonly bool _isGzip;
    private readonly Encoding? _encoding; // Null for UTF-8.

    /// <summary>Inspects a seekable stream.</summary>
    public ScanInput(Stream file, DateTimeOffset modified, Encoding? encoding = null)
    {
        (_file, Modified) = (file, modified);
        CheckSize(file.Length);
        _isGzip = Peek() is [0x1F, 0x8B, ..];
        if (_isGzip) CheckGzip();
        if (Peek() is [(byte)'P', (byte)'K', 3, 4, ..]) throw new FormatException("it is a ZIP archive or a workbook; unpack it first");
        _encoding = TextEncodings.Of(Peek(), encoding) is not UTF8Encoding and var other ? other : null;
        Head = Encoding.UTF8.GetString(Peek()).TrimStart('\uFEFF').TrimStart();
        if (Head == "") throw new FormatException("it is empty");
        if (Head is ['\0', ..] or [_, '\0', ..]) throw new FormatException($"it is damaged or not UTF-8; {TextEncodings.Remedy}");
    }

    /// <summary>Gets the start of the text, without leading white space.</summary>
    public string Head { get; }

    /// <summary>Gets the time of the file, for content that has none.</summary>
    public DateTimeOffset Modified { get; }

    /// <summary>Reads a file.</summary>
    /// <exception cref="FormatException">It cannot be read. The message names the file and the cause.</exception>
    public static T Read<T>(string path, Func<ScanInput, T> read, Encoding? encoding = null)
    {
        try
        {
            if (!File.Exists(path)) throw new IOException(Directory.Exists(path) ? "it is a directory" : "there is no such file");
            using var file = File.OpenRead(path);
            if (file.CanSeek) return read(new(file, File.GetLastWriteTimeUtc(file.SafeFileHandle), encoding));
            using var copy = File.Open(Path.GetTempFileName(), FileMode.Open);
            File.Delete(copy.Name);
            Copy(file, copy);
            return read(new(copy, TimeProvider.System.GetUtcNow(), encoding));
        }
        catch (Exception failed) when (CauseOf(failed) is { } cause)
        {
            throw new FormatException($"{path}: {cause}", failed);
        }
    }

    /// <summary>Starts reading from the beginning.</summary>
    public BoundedStream Open()
    {
        _file.Position = 0;
        var bytes = _isGzip ? new GZipStream(_file, CompressionMode.Decompress, leaveOpen: true) : _file;
        return _encoding is null
            ? new(bytes, leaveOpen: !_isGzip)
            : new(Encoding.CreateTranscodingStream(bytes, _encoding, Encoding.UTF8, leaveOpen: !_isGzip), leaveOpen: false);
    }

    /// <summary>Streams the JSON into a type, which keeps only the properties that it declares.</summary>
    public T ReadJson<T>()
    {
        using var stream = Open();
        return JsonSerializer.Deserialize<T>(stream, Json) ?? throw new JsonException();
    }

    /// <summary>Returns the property names of the JSON object, with their case.</summary>
    public HashSet<string> ReadKeys() => [.. ReadJson<Dictionary<string, Skipped>>().Keys];

    /// <summary>Returns the header, which begins at this index of <see cref="Head"/>, and the rows, which must be as wide.</summary>
    public IEnumerable<(int Line, string[] Cells)> ReadCsv(int headerAt)
    {
        var (titles, width) = (Head[headerAt..].Split('\r', '\n')[0].Trim(), 0);
        using var stream = Open();
        stream.BeginItem();
        foreach (var (_, line, cells, raw, _) in Csv.Read(new StreamReader(stream), Csv.DelimiterOf(titles)))
        {
            stream.BeginItem();
            if (width == 0 && raw.Mentions(titles)) width = Array.FindLastIndex(cells, cell => cell.Trim() != "") + 1;
            if (width == 0 || cells.All(string.IsNullOrWhiteSpace) || cells[0].StartsWith('#')) continue;
            if (cells.Length < width) throw Invalid("columns are missing, so the file is truncated or damaged");
            if (raw.AsSpan().Count('"') % 2 == 1) throw Invalid("a quote is not closed, so the file is truncated or damaged");
            if (!cells.Skip(width).All(string.IsNullOrWhiteSpace)) throw Invalid("it has more columns than the header");
            yield return (line, cells);

            FormatException Invalid(string cause) => new($"line {line}: {cause}");
        }
    }

    private static string? CauseOf(Exception failed) => failed switch
    {
        XmlException => $"the XML is truncated or invalid: {ScanText.Clean(failed.Message).TrimEnd('.')}",
        JsonException json => $"line {json.LineNumber + 1}: the JSON is truncated or invalid at {ScanText.Clean(json.Path)}",
        InvalidDataException => "the gzip data is damaged",
        FormatException or IOException or UnauthorizedAccessException => failed.Message.TrimEnd('.'),
        _ => null,
    };

    private static void CheckSize(long bytes)
    {
        if (bytes > BytesMax) throw new FormatException($"its content is larger than {BytesMax >> 20} MiB; export fewer hosts at a time");
    }

    private static long Copy(Stream source, Stream destination)
    {
        var (buffer, total) = (new byte[64 * 1024], 0L);
        for (int read; (read = source.Read(buffer, 0, buffer.Length)) > 0; destination.Write(buffer, 0, read)) CheckSize(total += read);
        return total;
    }

    // GZipStream treats a truncated file as a shorter one, so compare the length with the trailer.
    private void CheckGzip()
    {
        using var content = Open();
        var (length, trailer) = (Copy(content, Stream.Null), new byte[sizeof(uint)]);
        _file.Position = Math.Max(0, _file.Length - trailer.Length);
        if (_file.Read(trailer) < trailer.Length || BinaryPrimitives.ReadUInt32LittleEndian(trailer) != length)
            throw new FormatException("the gzip data is truncated, or consists of several files");
    }

    private byte[] Peek()
    {
        using var stream = Open();
        var head = new byte[16 * 1024];
        return head[..stream.ReadAtLeast(head, head.Length, throwOnEndOfStream: false)];
    }

    [JsonConverter(typeof(Skipper))]
    private readonly struct Skipped;

    private sealed class Skipper : JsonConverter<Skipped>
    {
        public override Skipped Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
            reader.TrySkip() ? default : throw new JsonException();

        public override void Write(Utf8JsonWriter writer, Skipped value, JsonSerializerOptions options) => writer.WriteNullValue();
    }
}
