using System.Text;
using System.Text.Json;
using Massif.Mis.Edge.Processing.LogFiles;

namespace Massif.Mis.Edge.Tests.Inputs.Files;

/// <summary>The reader that commands, standard input and compressed files share.</summary>
public sealed class LineReaderTests
{
    private const string Time = "2026-12-01T10:00:00.000000000Z";

    public static TheoryData<string> Archives =>
        [PackedLogs.Gzip, PackedLogs.Zstd, PackedLogs.Bzip2, PackedLogs.Xz, PackedLogs.XzBlocks];

    [Theory]
    [InlineData("utf-8", "\uFEFF", "\r\n")]
    [InlineData("utf-8", "", "\r")]
    [InlineData("utf-16", "\uFEFF", "\r\n")]
    [InlineData("utf-16", "", "\n")]
    [InlineData("utf-16", "\0\0\0", "\r")]
    [InlineData("utf-16BE", "\uFEFF", "\r")]
    [InlineData("utf-16BE", "", "\r\n")]
    public void Encodings_and_line_ends_give_the_same_lines(string encoding, string start, string end)
    {
        string[] lines = ["first line", "Gr\u00FC\u00DFe \u010A\u0A0D \U0001F600", "last"];
        var bytes = Encoding.GetEncoding(encoding).GetBytes(start + string.Join(end, lines));
        Assert.Equal(lines, Read(bytes));
        Assert.Equal(lines, Read(bytes, chunk: 1));
        Assert.Equal(lines, Read(PackedLogs.GzipOf(bytes)));
    }

    [Fact]
    public void A_first_line_with_many_NUL_bytes_does_not_make_a_log_UTF_16()
    {
        var first = string.Concat(Enumerable.Repeat("a\0", 450));
        Assert.Null(LogEncoding.Utf16Of(Encoding.UTF8.GetBytes($"{first}\nthe second line\nthe third line\n")));
        foreach (var encoding in new[] { Encoding.Unicode, Encoding.BigEndianUnicode })
            Assert.Equal(encoding, LogEncoding.Utf16Of(encoding.GetBytes("the first line, \u4e0a\nthe second line\n")));
    }

    [Fact]
    public void A_CR_in_a_log_with_LF_does_not_start_a_line() => Assert.Equal(["user a\rforged", "next"], Read("user a\rforged\nnext\n"));

    [Theory]
    [InlineData(64)]
    [InlineData(3_000_001)]
    public void NUL_holes_are_skipped(int length)
    {
        var hole = new string('\0', length);
        Assert.Equal(["one", "two", "cut", "a\0b"], Read($"{hole}one\n{hole}two\ncut{hole}a\0b\n{hole}"));
    }

    [Theory]
    [MemberData(nameof(Archives))]
    public void Concatenated_archives_are_read_completely(string archive)
    {
        var bytes = Convert.FromBase64String(archive);
        Assert.Equal(["one", "two"], Read(bytes, chunk: 1));
        Assert.Equal(["one", "two", "one", "two"], Read([.. bytes, .. bytes]));
    }

    [Theory]
    [MemberData(nameof(Archives))]
    public void An_archive_that_is_cut_at_any_byte_is_an_error(string archive)
    {
        var one = Convert.FromBase64String(archive);
        byte[] two = [.. one, .. one];
        foreach (var length in Enumerable.Range(4, two.Length - 4).Where(length => length != one.Length))
            Assert.Equal((length, "is truncated"), (length, Failure(two[..length])?.Split(':')[0]));
    }

    [Theory]
    [MemberData(nameof(Archives))]
    public void A_damaged_archive_gives_an_error_or_the_right_lines(string archive)
    {
        var bytes = Convert.FromBase64String(archive);
        Assert.NotNull(Failure([.. bytes, .. "more text that is not compressed\n"u8]));
        for (var at = Compression.MagicBytes; at < bytes.Length; at++)
        {
            bytes[at] ^= 4;
            if (Failure(bytes) is null) Assert.Equal((at, "one two"), (at, string.Join(' ', Read(bytes))));
            bytes[at] ^= 4;
        }
    }

    [Fact]
    public void An_archive_that_expands_to_100_GB_is_rejected_early()
    {
        using var zstd = new ZstdSharp.Compressor();
        var frame = zstd.Wrap(Encoding.ASCII.GetBytes(new string('a', 10_000_000))).ToArray();
        using var input = new MemoryStream(PackedLogs.GzipOf([.. Enumerable.Repeat(frame, 10_000).SelectMany(bytes => bytes)]));
        using var reader = new LineReader(input, 1000);
        Assert.True(reader.TryRead(out _));
        Assert.Contains("500", Assert.Throws<LogFileException>(() => reader.TryRead(out _)).Reason, StringComparison.Ordinal);
        Assert.InRange(reader.Bytes, 0, LogStream.FreeBytes);
    }

    [Fact]
    public void Nesting_dictionaries_and_unsupported_formats_are_rejected()
    {
        var nested = PackedLogs.GzipOf(PackedLogs.GzipOf(Convert.FromBase64String(PackedLogs.Xz)));
        Assert.Equal(["one", "two"], Read(nested));
        Assert.Contains("3 nested", Failure(PackedLogs.GzipOf(nested)), StringComparison.Ordinal);
        Assert.Contains("128 MiB", Failure(Convert.FromBase64String(PackedLogs.XzHugeDictionary)), StringComparison.Ordinal);
        Assert.Contains("ZIP", Failure([.. "PK\u0003\u0004 and more"u8]), StringComparison.Ordinal);
        Assert.Contains("UTF-16", Failure(Encoding.Unicode.GetBytes("one\ntwo\n")[..^1]), StringComparison.Ordinal);
        Assert.Equal(["BZh9 is text"], Read("BZh9 is text\n"));
    }

    [Theory]
    [InlineData("out P a|out P b|out F c|out F d", "out F abc|out F d")]
    [InlineData("out P a|err P x|out P  b|err F y|out F|err F z", "out F a b|err F xy|err F z")]
    [InlineData("out P a|err F x|out P b", "out P ab|err F x")]
    public void Partial_CRI_lines_are_joined_per_stream(string lines, string expected)
    {
        var text = string.Concat(lines.Split('|').Select(line => $"{Time} std{line}\n"));
        Assert.Equal(expected.Split('|').Select(line => $"{Time} std{line}"), Read(text));
        Assert.Equal(Read(text), Read(Encoding.UTF8.GetBytes(text), chunk: 1));
    }

    [Fact]
    public void Partial_Docker_lines_are_joined_per_stream()
    {
        static string Line(string log, string stream) => $$"""{"log":"{{log}}","stream":"{{stream}}","time":"{{Time}}"}""";
        Assert.Equal(
            [Line(@"say \""C:\\new\""\n", "stdout"), Line(@"x\n", "stderr"), Line(@"next\n", "stdout")],
            Read(string.Join(
                '\n', Line(@"say \""C:\\n", "stdout"), Line(@"x\n", "stderr"), Line(@"ew\""\n", "stdout"), Line(@"next\n", "stdout"))));
    }

    [Fact]
    public void A_partial_line_beyond_the_limit_is_cut_and_its_rest_is_skipped()
    {
        var parts = string.Concat(Enumerable.Repeat($"{Time} stdout P {new string('a', 300)}\n", 10_000));
        Assert.Equal(
            [$"{Time} stdout F ".PadRight(1001, 'a'), $"{Time} stderr F x", $"{Time} stdout F next"],
            Read($"{parts}{Time} stderr F x\n{parts}{Time} stdout F end\n{Time} stdout F next\n"));
    }

    [Theory]
    [InlineData(@"\u003c", '<')]
    [InlineData(@"\\", '\\')]
    [InlineData("\u20AC", '\u20AC')]
    public void A_cut_Docker_line_stays_valid_JSON(string escaped, char character)
    {
        var part = $$"""{"log":"{{string.Concat(Enumerable.Repeat(escaped, 50))}}","stream":"stdout","time":"{{Time}}"}""";
        var line = Assert.Single(Read(string.Join('\n', Enumerable.Repeat(part, 100))));
        Assert.Equal(1001, Encoding.UTF8.GetByteCount(line));
        Assert.Equal([character], JsonSerializer.Deserialize<JsonElement>(line[..^1]).GetProperty("log").GetString()!.Distinct());
    }

    private static string? Failure(byte[] bytes)
    {
        try
        {
            Read(bytes);
            return null;
        }
        catch (LogFileException failure)
        {
            return failure.Reason;
        }
    }

    private static List<string> Read(string text) => Read(Encoding.UTF8.GetBytes(text));

    private static List<string> Read(byte[] bytes, int chunk = int.MaxValue)
    {
        using var input = new Pipe(bytes, chunk);
        using var reader = new LineReader(input, 1000);
        var lines = new List<string>();
        while (reader.TryRead(out var line)) lines.Add(Encoding.UTF8.GetString(line.Span));
        return lines;
    }

    private sealed class Pipe(ReadOnlyMemory<byte> bytes, int chunk) : ReadOnlyStream
    {
        public override int Read(Span<byte> buffer)
        {
            var count = Math.Min(chunk, Math.Min(buffer.Length, bytes.Length));
            bytes.Span[..count].CopyTo(buffer);
            bytes = bytes[count..];
            return count;
        }
    }
}
