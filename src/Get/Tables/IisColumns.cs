using System.Text;

namespace Massif.Get.Tables;

/// <summary>The fields that the header of a W3C log of IIS declares.</summary>
internal sealed class IisColumns
{
    private const string Request = "s-ip cs-method cs-uri-stem cs-uri-query s-port cs-username c-ip";
    private const string Status = "sc-status sc-substatus sc-win32-status";
    private const int DateLength = 10;

    // The selections that configs/parsers/iis.yaml reads as text.
    private static readonly string[] Usual =
    [
        $"s-sitename {Request} cs(User-Agent) {Status}",
        $"{Request} cs(User-Agent) {Status} time-taken",
        $"{Request} cs(User-Agent) cs(Referer) {Status} time-taken",
        $"{Request} cs(User-Agent) cs(Referer) {Status} time-taken X-Forwarded-For",
        $"s-sitename s-computername {Request} cs-version cs(User-Agent) cs(Cookie) cs(Referer) cs-host {Status} sc-bytes cs-bytes "
        + "time-taken",
    ];

    private readonly TableColumns _columns;

    private IisColumns(string names) => _columns = new(["timestamp", .. names.Split(' ')], (byte)' ', hasEscapes: false);

    /// <summary>Gets how the first line of such a log begins.</summary>
    public static ReadOnlySpan<byte> Software => "#Software: Microsoft Internet Information Se"u8;

    /// <summary>Gets how the line with the names begins.</summary>
    public static ReadOnlySpan<byte> Directive => "#Fields: "u8;

    /// <summary>Reads the line with the names; null if its rows need no conversion, or lack the time or the path.</summary>
    public static IisColumns? Of(ReadOnlySpan<byte> line) =>
        Encoding.UTF8.GetString(line[Directive.Length..]).Trim().Split(' ', 3) is ["date", "time", var names]
        && names.Contains("cs-uri-stem", StringComparison.Ordinal) && !Usual.Contains(names)
            ? new(names)
            : null;

    /// <summary>Returns a row as JSON, and any other line as it is.</summary>
    public ReadOnlyMemory<byte> Convert(ReadOnlyMemory<byte> line)
    {
        var row = line.Span.TrimEnd((byte)' ').ToArray();
        if (row.Length <= DateLength || row[DateLength] != ' ') return line;
        row[DateLength] = (byte)'T';
        return _columns.Matches(row) ? _columns.ToJson(row) : line;
    }
}
