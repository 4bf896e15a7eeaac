using System.Buffers;
using System.Text;

namespace Massif.Get.Tables;

/// <summary>Follows the header of one log of Zeek, IIS or VPC flows, and converts rows with unusual columns to JSON.</summary>
/// <remarks>
/// The conversion happens where the log is read, because later steps see each line alone, possibly on another machine. Rows that they
/// understand without the header pass unchanged, so that custom parsers, outputs and proofs have what the source wrote.
/// </remarks>
public sealed class TableReader
{
    /// <summary>The longest header in bytes. Zeek's widest logs need under half of it.</summary>
    public const int MaxHeaderBytes = 4096;

    private static readonly SearchValues<byte> FlowHeaderBytes = SearchValues.Create("abcdefghijklmnopqrstuvwxyz- "u8);

    private static readonly string[] ZeekDirectives =
        ["#set_separator", "#empty_field", "#unset_field", "#path", "#open", "#fields", "#types", "#close"];

    private static readonly string[] DefaultFlowColumns =
        "version account-id interface-id srcaddr dstaddr srcport dstport protocol packets bytes start end action log-status".Split(' ');

    private Format _format;
    private TableColumns? _columns;
    private IisColumns? _iis;

    private enum Format
    {
        Undecided,
        Other,
        Zeek,
        Flows,
        Iis,
    }

    /// <summary>Returns a reader that continues in the middle of a log.</summary>
    /// <param name="start">The first bytes of the log, which were already read once.</param>
    public static TableReader After(ReadOnlyMemory<byte> start)
    {
        var reader = new TableReader();
        while (start.Span.IndexOf((byte)'\n') is >= 0 and var length)
        {
            reader.Read(start[..length].TrimEnd((byte)'\r'));
            start = start[(length + 1)..];
        }

        if (reader._format == Format.Undecided) reader._format = Format.Other;
        return reader;
    }

    /// <summary>Returns the message for the next line; empty for a line of the header.</summary>
    public ReadOnlyMemory<byte> Read(ReadOnlyMemory<byte> line)
    {
        var text = line.Span;
        if (text.IsEmpty) return line;
        if (_format == Format.Undecided && text.StartsWith(IisColumns.Software)) _format = Format.Iis;
        if (_format == Format.Iis) return ReadOfIis(line);
        if (text.Length <= MaxHeaderBytes && (TryReadZeekHeader(text) || TryReadFlowHeader(text))) return default;
        if (_format == Format.Undecided) _format = Format.Other;
        if (_columns?.Matches(text) != true) return line;
        if (NeedsNoHeader(_columns, text)) return line;

        // The test of the time prevents an injected header from disguising the lines of another log.
        return _format == Format.Flows || ZeekRows.StartsWithTime(_columns.ValueOf(text, "ts")) ? _columns.ToJson(text) : line;
    }

    // IIS writes a new header into the same file whenever it starts or its settings change.
    private ReadOnlyMemory<byte> ReadOfIis(ReadOnlyMemory<byte> line)
    {
        if (line.Span[0] != '#') return _iis?.Convert(line) ?? line;
        if (line.Length <= MaxHeaderBytes && line.Span.StartsWith(IisColumns.Directive)) _iis = IisColumns.Of(line.Span);
        return line;
    }

    private bool NeedsNoHeader(TableColumns columns, ReadOnlySpan<byte> row) => _format == Format.Flows
        ? row.StartsWith("2 "u8) && columns.Names.SequenceEqual(DefaultFlowColumns)
        : ZeekRows.NeedsNoHeader(columns, row);

    private bool TryReadZeekHeader(ReadOnlySpan<byte> line)
    {
        if (line[0] != '#') return false;
        if (line.SequenceEqual(@"#separator \x09"u8))
        {
            _format = Format.Zeek;
            _columns = null;
            return true;
        }

        if (line.StartsWith("#fields\tts\t"u8)) _format = Format.Zeek;
        if (_format != Format.Zeek) return false;
        var words = Encoding.UTF8.GetString(line).Split('\t');
        if (words[0] == "#fields") _columns = new(words[1..], (byte)'\t');
        if (words[0] == "#types" && _columns?.Names.Length == words.Length - 1) _columns = new(_columns.Names, (byte)'\t', words[1..]);
        return ZeekDirectives.Contains(words[0]);
    }

    // Any line could pass for a row, so only a log that starts with such a header has them.
    private bool TryReadFlowHeader(ReadOnlySpan<byte> line)
    {
        if (_format is not (Format.Undecided or Format.Flows) || line.ContainsAnyExcept(FlowHeaderBytes)) return false;
        var names = Encoding.ASCII.GetString(line).Split(' ');
        if (!names.Contains("srcaddr") || !names.Contains("dstaddr")) return false;
        _format = Format.Flows;
        _columns = new(names, (byte)' ');
        return true;
    }
}
