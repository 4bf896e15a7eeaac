using System.Text.RegularExpressions;

namespace Massif.Cli;

/// <summary>Decides which log lines of the nodes <c>massif up</c> shows without <c>--verbose</c>. Not thread-safe.</summary>
/// <remarks>
/// Errors, recoveries and anything that is not a log entry pass. While the nodes start, a warning that several repeat is shown once,
/// and "cannot be reached" is held back, because nodes start in any order. It is dropped only if that link then comes up.
/// </remarks>
internal sealed partial class QuietFilter
{
    private readonly List<(string Id, string Peer, string Line)> _held = [];
    private readonly HashSet<(string Id, string Peer)> _shownAsDown = [];
    private readonly HashSet<string> _warned = new(StringComparer.Ordinal);
    private readonly Dictionary<string, List<string>> _startupWarnings = new(StringComparer.Ordinal);
    private bool _isStarting = true;

    /// <summary>Gets or sets whether all nodes are being stopped, so that links are expected to go down.</summary>
    public bool IsStopping { get; set; }

    /// <summary>Returns whether a line of a node is shown now.</summary>
    public bool Shows(string id, string line)
    {
        if (Entry().Match(line) is not { Success: true } entry)
        {
            _warned.Add(id);
            return true;
        }

        var link = Link().Match(line);
        var (change, peer) = (link.Groups["change"].Value, link.Groups["peer"].Value);
        if (change == "up")
        {
            _held.RemoveAll(held => held.Id == id && held.Peer == peer);
            return _shownAsDown.Remove((id, peer));
        }

        var text = entry.Groups["text"].Value;
        if (entry.Groups["level"].Value != "warn") return _warned.Contains(id) && Recovery().IsMatch(text);
        if (!link.Success) _warned.Add(id);
        if (!link.Success) return !_isStarting || IsFirstReport(id, text);
        if (IsStopping) return false;
        if (_isStarting && change == "unreachable")
        {
            _held.Add((id, peer, line));
            return false;
        }

        _shownAsDown.Add((id, peer));
        return true;
    }

    /// <summary>Ends the startup phase. Returns the links that have not come up, and who else had each warning.</summary>
    public IReadOnlyList<(string Id, string Line)> EndStartup()
    {
        _isStarting = false;
        _shownAsDown.UnionWith(_held.Select(held => (held.Id, held.Peer)));
        (string, string)[] lines =
        [
            .. _held.Select(held => (held.Id, held.Line)),
            .. from warning in _startupWarnings
               where warning.Value.Count > 1
               select (warning.Value[0], $"also reported by {string.Join(", ", warning.Value.Skip(1))}: {warning.Key}"),
        ];
        _held.Clear();
        _startupWarnings.Clear();
        return lines;
    }

    private bool IsFirstReport(string id, string text)
    {
        if (_startupWarnings.TryAdd(text, [id])) return true;
        if (!_startupWarnings[text].Contains(id)) _startupWarnings[text].Add(id);
        return false;
    }

    // The lines with which a node reports that a fault has ended.
    [GeneratedRegex(@"\bagain\b|^clock: sync|^connected to |^the spool has had free space|^enforcer \S+ has recovered")]
    private static partial Regex Recovery();

    // The format of NodeLog, for the levels below error.
    [GeneratedRegex(@"^\S+Z (?<level>debug|info|warn) +\S+: (?<text>.*)")]
    private static partial Regex Entry();

    [GeneratedRegex(@"^\S+Z \w+ +\S+: (?:link to \S+:|\S+ cannot be reached) .*? event=(?<change>up|down|unreachable) peer=(?<peer>\S+)")]
    private static partial Regex Link();
}
