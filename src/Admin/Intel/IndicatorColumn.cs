using System.Text.RegularExpressions;
using Massif.Query.Intel;

namespace Massif.Admin;

/// <summary>A CSV column or JSON field, and what the whole file has in it. Only a CSV column has a number.</summary>
internal sealed class IndicatorColumn(string title, int number = 0)
{
    private static readonly Regex ValueName = new("^((indicator|ioc|observable)(s|value)?|value)$");

    private static readonly Regex TypedName = new(
        "^(?!sourceurl)(src|source|dst|dest|destination|c2|malicious|exit|file)?(ip(v[46])?(addr|address|prefix|range)?|address|cidr"
        + "|network|subnet|prefix|range|domain(name)?|fqdn|host(name)?|url|hash|(md5|sha(1|256|512))(hash|sum)?)(e?s)?$");

    private static readonly Regex ReferenceName = new(
        "^refs?(url)?$|reference|link|reporter|report(url)?$|^source(url)?$|^feed(url)?$|detail|document|terms|licen[sc]e|contact|author"
        + "|^meta|^next|^previous|^file(name)?$|^tags$|whitelist|allowlist");

    /// <summary>Gets the title in lower case and without punctuation.</summary>
    public string Name { get; } = NameOf(title);

    /// <summary>Gets whether the name says that it has the indicators, whatever their type.</summary>
    public bool IsValue { get; } = ValueName.IsMatch(NameOf(title));

    /// <summary>Gets whether the name is one that columns with indicators have.</summary>
    public bool IsKnown { get; } = ValueName.IsMatch(NameOf(title)) || TypedName.IsMatch(NameOf(title));

    /// <summary>Gets whether the name says that its values only look like indicators, such as the link to a report.</summary>
    public bool IsReference => !IsKnown && ReferenceName.IsMatch(Name);

    public int Values { get; private set; }

    public int Indicators { get; private set; }

    public bool IsFull => Indicators > 0 && 2 * Indicators >= Values;

    public IndicatorType? Type { get; private set; }

    public string? FirstHost { get; private set; }

    public bool HasSeveralHosts { get; private set; }

    public static string NameOf(string title) => new([.. title.Where(char.IsLetterOrDigit).Select(char.ToLowerInvariant)]);

    public bool IsCalled(string name) => name == $"{number}" || (Name != "" && NameOf(name) == Name);

    public void Count(string value)
    {
        Values++;
        if (IndicatorImport.TypeOf(value) is not { } type) return;
        (Indicators, Type) = (Indicators + 1, Type ?? type);
        if (HasSeveralHosts) return;
        var host = value.Split("://", 2)[^1].Split('/', 2)[0];
        HasSeveralHosts = (FirstHost ??= host) != host;
    }

    public override string ToString() =>
        Name == "" ? $"{number}" : Events.EventText.Printable(string.Concat(title.Trim('#', ';', ' ').Take(60)));
}
