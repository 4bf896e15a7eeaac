using System.Buffers;
using System.Text.RegularExpressions;

namespace Massif.Admin;

/// <summary>Reads a file with one indicator per line, on its own or in the syntax of a program that blocks it.</summary>
internal sealed class IndicatorLines(IndicatorImport import)
{
    private const int LineMax = 64 * 1024;

    // The first alternative that matches counts. One without a named group is a line that has no indicator.
    private static readonly Regex Layouts = new(
        """
        ^(?: (?<exception> @@ | !\S+\.\w+(/\d+)?$ | server=/.*/[^/]+$ | local-zone:\s*\S+\s+\w*transparent )
        | ! | \[Adblock | :[\d.]+: | \$(TTL|SOA|NS|TIMESTAMP|DATASET|MAXRANGE4|\d|=)\s | server:$
        | (ExitNode|Published|LastStatus)\ [\dA-F]{4}                                          # Tor
        | (ExitAddress | (ipset\s+)?add\s+\S+) \s+ (?<value>\S+)
        | \|\| (?<value>[\w.-]+(/[^\s^$*|]*)?) \^?\|? (\$(all|important|doc(ument)?|(?<options>(?!.*(=|badfilter)).+)))? $   # Adblock
        | (?<filter> \|\|[^\s|]*[$^*] | [\w.,~*-]+\#[@?$%]?\# )
        | (address|server|local)=/ ((?<value>[^/\s]+)/)+                                       # dnsmasq
        | (local-zone:|local-data:|zone) \s* "(?<value>[^"\s]+)                                # Unbound, BIND
        | \\?(?<value>[0-9a-f]{32,128}) \ [ *]? (?![0-9a-f]{32,128}(\s|$)) [^\s,;|]            # sha256sum
        | \\?(MD5|SHA[\d-]+) \ ?\(.*\) \ ?=\ (?<value>\w+)$                                    # sha256sum --tag, openssl dgst
        | (?<value>[\w.*/-]+) (\s+:\d | :127\.)                                                # rbldnsd
        | ([^:,;|]+:)? (?<value>\d[\d.]{6,14}\ *-\ *\d[\d.]{6,14}) $
        | \$ORIGIN\s+(?<origin>\S+)
        | ((?<owner>[\w.*@-]+)\s+)?? (\d+[smhdw]?\s+|IN\s+){0,2} (?-i:(?<type>SOA|NS|TXT|CNAME|A|AAAA)) \s+ (?<data>\S*[.:"@]\S*|rpz-\S+) )
        """,
        RegexOptions.IgnorePatternWhitespace | RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture);

    private static readonly SearchValues<char> Syntax = SearchValues.Create(" !#:=@[|"); // Each layout but a range has one.

    private string _origin = "";
    private string? _zone;
    private bool _isInSoa, _isAdblock;

    /// <summary>Returns whether the first entry has the syntax of a program, whose punctuation must not be taken for CSV.</summary>
    public static bool HasLayout(Func<TextReader> open)
    {
        using var lines = open();
        while (lines.ReadLine() is { Length: <= LineMax } line)
            if (WordsOf(line).Length > 0) return Layouts.IsMatch(line.Trim()) || CdbKeyOf(line.Trim()) is not null;
        return false;
    }

    /// <summary>Returns the words of a line before its comment.</summary>
    public static string[] WordsOf(string line) =>
    [
        .. line.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries)
            .TakeWhile(word => word is not (['#' or ';', ..] or ['/', '/', ..])),
    ];

    /// <summary>Returns whether the words are a dead address followed by names.</summary>
    public static bool IsHostsEntry(string[] words) =>
        words is ["0.0.0.0" or "127.0.0.1" or "::" or "::1", var name, ..] && !name.All(char.IsAsciiDigit);

    /// <summary>Reads the file.</summary>
    public void Read(Func<TextReader> open)
    {
        import.Format = "a plain list";
        using var lines = open();
        for (var number = 1; lines.ReadLine() is { } line; number++)
        {
            if (line.Length > LineMax) import.Reject(number, line, $"a line of at most {LineMax:N0} characters");
            else if (WordsOf(line) is [_, ..] words) Read(number, string.Join(' ', words), words);
        }
    }

    /// <summary>Returns the indicator in a line of a Wazuh list. Digits after the colon are a port, as in any other file.</summary>
    private static string? CdbKeyOf(string line) =>
        CdbLine.Parse(line) is { Key: var key, Value: var value } && IndicatorImport.IsIndicator(key)
        && (value is not [>= '0' and <= '9', ..] || line[0] == '"' || key.Contains('/', StringComparison.Ordinal)
            || !IndicatorImport.IsIndicator(line.Split([' ', ',', ';', '\t', '|'])[0]))
            ? key
            : null;

    private void Read(int number, string line, string[] words)
    {
        if (_isInSoa) _isInSoa = !line.Mentions(")");
        else if (words is [_, "localhost" or "localhost.localdomain" or "local" or "broadcasthost" or ['i', 'p', '6', '-', ..], ..])
            import.Skip("local entry of a hosts file");
        else if (IsHostsEntry(words))
            foreach (var name in words[1..].Where(name => name != words[0])) import.Add(number, name);
        else if (line.AsSpan().ContainsAny(Syntax) && Layouts.Match(line) is { Success: true } match) Read(number, line, match.Groups);
        else if (_isAdblock && (line.AsSpan().ContainsAny("*$^") || !char.IsLetterOrDigit(line[0]))) import.Skip("unsupported pattern");
        else if (CdbKeyOf(line) is { } key) import.Add(number, key);
        else if (words is [_, "-", _]) import.Add(number, line);
        else if (words.Skip(1).Any(IndicatorImport.IsIndicator))
            import.Reject(number, line, "a single indicator; write a range as FIRST-LAST, and begin a comment with #");
        else import.Add(number, words[0]);
    }

    private void Read(int number, string line, GroupCollection parts)
    {
        _isAdblock |= line is ['[', ..] or ['|', '|', ..];
        if (parts["exception"].Success) import.Skip("exception");
        if (parts["filter"].Success) import.Skip("unsupported pattern");
        if (parts["options"].Success) import.Warn("filters that were widened by ignoring their options");
        if (parts["origin"].Success) _origin = parts["origin"].Value.TrimEnd('.');
        if (parts["type"].Success) ReadZone(number, parts["owner"].Value, parts["type"].Value, parts["data"].Value);
        _isInSoa = parts["type"].Value == "SOA" && line.Mentions("(") && !line.Mentions(")");
        foreach (Capture value in parts["value"].Captures) import.Add(number, value.Value);
    }

    /// <summary>Reads a record of a response policy zone. Its owner, without the name of the zone, is the indicator.</summary>
    private void ReadZone(int number, string owner, string type, string data)
    {
        var name = (owner is "@" or "" ? _origin : owner.EndsWith('.') ? owner : $"{owner}.{_origin}").TrimEnd('.');
        _zone ??= type == "SOA" ? name : _origin;
        if (type is "SOA" or "NS" or "TXT" || owner is "@" or "") return;
        if (name.EndsWith($".{_zone}", StringComparison.OrdinalIgnoreCase)) name = name[..^(_zone.Length + 1)];
        if (data.Mentions("rpz-passthru") || data == $"{name}.") import.Skip("exception");
        else if (name.Split('.') is [var bits, var d, var c, var b, var a, "rpz-ip"] && !name.Mentions("zz"))
            import.Add(number, $"{a}.{b}.{c}.{d}/{bits}");
        else if (name.Split('.')[^1].Mentions("rpz-")) import.Skip("unsupported pattern");
        else import.Add(number, name);
    }
}
