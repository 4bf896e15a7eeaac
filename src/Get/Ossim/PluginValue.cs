using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;

namespace Massif.Get.Ossim;

/// <summary>The value of an option: text with the groups of the expression, as in <c>{resolv($src)}</c> or <c>user {$2}</c>.</summary>
internal sealed partial class PluginValue
{
    private readonly List<Part> _parts = [];

    private delegate string? Function(IReadOnlyList<string> values);

    // What the functions of the agent do. Those for times are here because the time is read elsewhere.
    private static readonly Dictionary<string, Function> Functions = new(StringComparer.Ordinal)
    {
        ["resolv"] = Same, // Massif asks no DNS server: a name stays a name.
        ["resolv_ip"] = Same,
        ["sanitize"] = Same,
        ["normalize_date"] = Same,
        ["normalize_date_american"] = Same,
        ["normalize_protocol"] = static values => PluginNumbers.ProtocolOf(values[0]),
        ["resolv_port"] = static values => PluginNumbers.PortOf(values[0]),
        ["upper"] = static values => values[0].ToUpperInvariant(),
#pragma warning disable CA5351 // The plug-in asks for this sum as a name of the line. It protects nothing.
        ["md5sum"] = static values => Convert.ToHexStringLower(MD5.HashData(Encoding.UTF8.GetBytes(values[0]))),
#pragma warning restore CA5351
        ["intrushield_sid"] = static values => values is [var attack, var name] ? PluginNumbers.IntrushieldOf(attack, name) : null,
        ["hextoint"] = static values =>
            long.TryParse(values[0], NumberStyles.HexNumber, CultureInfo.InvariantCulture, out var number) ? $"{number}" : null,
        ["snort_id"] = static values => // Numbers of generators begin at 1000.
            uint.TryParse(values[0], NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? $"{1000L + number}" : null,
    };

    /// <summary>Gets the text of a value without groups; null if it has some.</summary>
    public string? Constant => _parts.TrueForAll(part => part.Function is null && part.Groups.Length == 0)
        ? string.Concat(_parts.Select(part => part.Text))
        : null;

    /// <summary>Reads a value. Null if it cannot be used, and why.</summary>
    /// <param name="text">The value as written.</param>
    /// <param name="pattern">The expression with its groups.</param>
    /// <param name="tables">The sections of the file, which translate values.</param>
    /// <param name="reason">Why it cannot be used.</param>
    public static PluginValue? Parse(
        string text, PythonPattern pattern, IReadOnlyDictionary<string, PluginSection> tables, out string? reason)
    {
        var value = new PluginValue();
        var at = 0;
        if (Concatenation().Match(text) is { Success: true } all) text = string.Concat(all.Groups[1].Value.Split(',').Select(Braced));
        foreach (Match place in Place().Matches(text))
        {
            value.AddText(text[at..place.Index]);
            reason = value.Add(place.Groups["function"].Value, place.Groups["values"].Value, pattern, tables);
            if (reason is not null) return null;
            at = place.Index + place.Length;
        }

        value.AddText(text[at..]);
        reason = value._parts.Exists(part => BrokenPlace().IsMatch(part.Text)) ? "its value has a misplaced bracket" : null;
        return reason is null ? value : null;

        static string Braced(string one) => one.StartsWith('$') ? $"{{{one}}}" : one;
    }

    /// <summary>Returns the value for a line; empty if there is none.</summary>
    public string Of(PatternMatcher match)
    {
        if (_parts.Count == 1) return _parts[0].Of(match);
        var text = new StringBuilder();
        foreach (var part in _parts) text.Append(part.Of(match));
        return text.ToString();
    }

    private static string Same(IReadOnlyList<string> values) => values[0];

    private void AddText(string text)
    {
        if (text.Length > 0) _parts.Add(new(text, [], null));
    }

    private string? Add(string function, string values, PythonPattern pattern, IReadOnlyDictionary<string, PluginSection> tables)
    {
        var names = values.Split(',', StringSplitOptions.TrimEntries);
        if (!names[0].StartsWith('$'))
        {
            _parts.Add(new(names[0].Trim('\'', '"'), [], function.Length == 0 ? null : Functions.GetValueOrDefault(function)));
            return null;
        }

        Function? apply = null;
        if (function is "translate" or "translate2")
        {
            var table = function == "translate" ? "translation" : names[^1].TrimStart('$');
            if (!tables.TryGetValue(table, out var section)) return $"there is no section [{table}]";
            apply = found => section.Options.GetValueOrDefault(found[0])
                ?? section.Options.GetValueOrDefault("_DEFAULT_") ?? found[0];
            names = [names[0]];
        }
        else if (function.Length > 0 && !Functions.TryGetValue(function, out apply))
        {
            return function is "netscreen_idp_sid" or "iss_siteprotector_sid"
                ? $"the table for '{function}' is built into the OSSIM agent"
                : $"unknown function '{function}'";
        }

        var groups = new int[names.Length];
        for (var i = 0; i < names.Length; i++)
        {
            if (pattern.GroupOf(names[i].TrimStart('$')) is not { } group) return $"its regexp has no group '{names[i].TrimStart('$')}'";
            groups[i] = group;
        }

        _parts.Add(new("", groups, apply));
        return null;
    }

    [GeneratedRegex(@"\{(?:(?<function>\w+)\((?<values>[^{}()]*)\)|(?<values>\$[^{}()]*))\}", RegexOptions.CultureInvariant)]
    private static partial Regex Place();

    [GeneratedRegex(@"\$\{\w|\{\w+\(\$", RegexOptions.CultureInvariant)]
    private static partial Regex BrokenPlace();

    [GeneratedRegex(@"^\$CONCAT\((.*)\)$", RegexOptions.CultureInvariant)]
    private static partial Regex Concatenation();

    /// <summary>A text, or a function of groups.</summary>
    private sealed record Part(string Text, int[] Groups, Function? Function)
    {
        public string Of(PatternMatcher match)
        {
            if (Groups.Length == 0) return Function is null ? Text : Function([Text]) ?? "";
            if (Function is null) return match.Group(Groups[0]);
            return Function([.. Groups.Select(match.Group)]) ?? "";
        }
    }
}
