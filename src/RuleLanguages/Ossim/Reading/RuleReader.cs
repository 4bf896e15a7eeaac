using System.Collections.Frozen;
using System.Globalization;
using System.Text.RegularExpressions;
using System.Xml;
using System.Xml.Linq;
using Massif.RuleLanguages.Ossim.Model;

namespace Massif.RuleLanguages.Ossim.Reading;

/// <summary>Reads the rules of directives.</summary>
internal static partial class RuleReader
{
    private const int LevelsMax = 16, ReliabilityMax = 10;

    // Without influence on alarms, or read by name below.
    private static readonly FrozenSet<string> OfRule = new[]
    {
        "type", "name", "plugin_id", "plugin_sid", "occurrence", "time_out", "reliability", "sticky", "sticky_different", "suppress",
    }.ToFrozenSet(StringComparer.Ordinal);

    /// <summary>Reads a rule and those after it.</summary>
    /// <param name="element">The element.</param>
    /// <param name="level">Its level, from 1.</param>
    /// <param name="before">The reliability of the rule before it, to which <c>+2</c> adds.</param>
    /// <exception cref="DirectiveException">There is a mistake.</exception>
    public static DirectiveRule Read(XElement element, int level, int before)
    {
        if (level > LevelsMax) throw new DirectiveException($"{At(element)} there are more than {LevelsMax} levels");
        if (Text(element, "type") is not ("" or "detector"))
            throw new DirectiveException($"{At(element)} unsupported rule type '{Text(element, "type")}'; use 'detector'");
        var reliability = ReliabilityOf(element, before);
        var (plugins, kinds) = (Values(element, "plugin_id"), Values(element, "plugin_sid"));
        if (plugins.Find(plugin => plugin.IsNot || plugin.Level > 0) is { Text: not null } wrong)
            throw new DirectiveException($"{At(element)} plugin_id is not a number: '{wrong.Text}'");
        return new(level, Text(element, "name"), [.. plugins.Select(plugin => plugin.Text)], [.. kinds.Where(kind => kind.Level == 0)])
        {
            Occurrence = Has(element, "occurrence") ? Number(element, "occurrence", 1, int.MaxValue) : 1,
            Seconds = Has(element, "time_out") ? Number(element, "time_out", 0, int.MaxValue) : 0,
            Reliability = reliability,
            Different = Has(element, "sticky_different") ? Text(element, "sticky_different") : "",
            Tests = TestsOf(element, level),
            Next = NextOf(element, level, reliability),
        };
    }

    /// <summary>Returns the number in an attribute.</summary>
    /// <exception cref="DirectiveException">There is none, or it is out of range.</exception>
    public static int Number(XElement element, string name, int least, int most) =>
        int.TryParse(Text(element, name), NumberStyles.None, CultureInfo.InvariantCulture, out var number)
        && number >= least && number <= most
            ? number
            : throw new DirectiveException(
                $"{At(element)} {name} is '{Text(element, name)}', not a number from {least}{(most < int.MaxValue ? $" to {most}" : "")}");

    private static List<DirectiveRule> NextOf(XElement element, int level, int reliability)
    {
        var groups = element.Elements().ToList();
        if (groups.Find(group => group.Name != "rules") is { } other)
            throw new DirectiveException(DirectiveReader.Misplaced(other, "nested rules must be inside <rules>"));
        var rules = groups.SelectMany(group => group.Elements()).ToList();
        if (rules.Find(rule => rule.Name != "rule") is { } wrong)
            throw new DirectiveException(DirectiveReader.Misplaced(wrong, "<rules> may contain only <rule>"));
        return [.. rules.Select(rule => Read(rule, level + 1, reliability))];
    }

    private static int ReliabilityOf(XElement element, int before)
    {
        var text = Text(element, "reliability");
        if (text.Length == 0) return before;
        if (text[0] != '+') return Number(element, "reliability", 0, ReliabilityMax);
        return int.TryParse(text[1..], NumberStyles.None, CultureInfo.InvariantCulture, out var more)
            ? (int)Math.Min((long)before + more, ReliabilityMax)
            : throw new DirectiveException($"{At(element)} reliability is '{text}', not a number such as 5 or +2");
    }

    private static Dictionary<string, IReadOnlyList<DirectiveValue>> TestsOf(XElement element, int level)
    {
        var tests = new Dictionary<string, IReadOnlyList<DirectiveValue>>(StringComparer.Ordinal);
        foreach (var name in element.Attributes().Select(attribute => attribute.Name.LocalName).Where(name => !OfRule.Contains(name)))
        {
            var variable = VariableOf(name) ?? throw new DirectiveException($"{At(element)} unknown rule attribute '{name}'");
            if (Values(element, name) is { Count: > 0 } values) tests.Add(variable, values);
        }

        // A kind of event that an earlier one names is compared like an address.
        if (Values(element, "plugin_sid") is { Count: 1 } kinds && kinds[0].Level > 0) tests.Add("PLUGIN_SID", kinds);
        foreach (var value in tests.Values.SelectMany(values => values).Where(value => value.Level >= level))
            throw new DirectiveException($"{At(element)} '{value.Level}:{value.Text}' does not refer to an earlier level");
        return tests;
    }

    private static string? VariableOf(string attribute) => attribute switch
    {
        "from" => "SRC_IP",
        "to" => "DST_IP",
        "port_from" => "SRC_PORT",
        "port_to" => "DST_PORT",
        "from_rep" => "SRC_REPUTATION",
        "to_rep" => "DST_REPUTATION",
        "protocol" or "username" or "password" or "filename" or "sensor" or "interface" or "entity" => attribute.ToUpperInvariant(),
        "product" or "category" or "subcategory" => attribute.ToUpperInvariant(),
        _ => UserData().IsMatch(attribute) ? attribute.ToUpperInvariant() : null,
    };

    /// <summary>Returns the values of an attribute; empty if all are allowed.</summary>
    private static List<DirectiveValue> Values(XElement element, string name)
    {
        var values = Text(element, name).Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
        return values.Contains("ANY") ? [] : [.. values.Select(Read)];

        static DirectiveValue Read(string text)
        {
            var isNot = text.StartsWith('!');
            if (isNot) text = text[1..];
            return Reference().Match(text) is { Success: true } match
                ? new(match.Groups[2].Value, isNot, int.Parse(match.Groups[1].ValueSpan, CultureInfo.InvariantCulture))
                : new(text, isNot);
        }
    }

    private static bool Has(XElement element, string name) => Text(element, name) is not ("" or "ANY" or "None" or "none");

    private static string Text(XElement element, string name) => element.Attribute(name)?.Value.Trim() ?? "";

    private static string At(XElement element) => $"line {((IXmlLineInfo)element).LineNumber}:";

    [GeneratedRegex("^([0-9]{1,3}):([A-Z0-9_]+)$", RegexOptions.CultureInvariant)]
    private static partial Regex Reference();

    [GeneratedRegex("^userdata[1-9]$", RegexOptions.CultureInvariant)]
    private static partial Regex UserData();
}
