using System.Globalization;
using System.Text.RegularExpressions;
using System.Xml;
using System.Xml.Linq;
using Massif.Events;

namespace Massif.Mis.Edge.Inputs.Idmef;

/// <summary>Reads RFC 4765 documents in any namespace.</summary>
internal static class IdmefXml
{
    private const int DepthMax = 64;

    // Finds where a document ends, and entity declarations, outside comments and CDATA sections.
    private static readonly Regex Markup = new(
        @"<!--.*?(?:-->|\z)|<!\[CDATA\[.*?(?:\]\]>|\z)|<!ENTITY|</(?:[A-Za-z0-9_.-]+:)?IDMEF-Message\s*>(?:\s*<!--.*?(?:-->|\z))*",
        RegexOptions.Singleline | RegexOptions.NonBacktracking);

    private static readonly XmlReaderSettings Settings = new()
    {
        DtdProcessing = DtdProcessing.Ignore,
        XmlResolver = null,
        IgnoreWhitespace = true,
        IgnoreComments = true,
    };

    /// <summary>Reads one or more concatenated documents.</summary>
    /// <exception cref="XmlException">The XML is malformed.</exception>
    /// <exception cref="FormatException">It is not IDMEF.</exception>
    public static IEnumerable<IdmefMessage> Read(string text) =>
        Split(text).SelectMany(document => Load(document).Elements()).Select(ReadMessage);

    private static IEnumerable<string> Split(string text)
    {
        var start = 0;
        for (var match = Markup.Match(text); match.Success; match = match.NextMatch())
        {
            if (match.ValueSpan is "<!ENTITY") throw new FormatException("XML entities are not allowed");
            if (text[match.Index + 1] != '/') continue;
            yield return text[start..(match.Index + match.Length)].TrimStart();
            start = match.Index + match.Length;
        }

        if (text[start..].TrimStart() is { Length: > 0 } rest) yield return rest;
    }

    private static XElement Load(string document)
    {
        // Checked first, because building a deep tree takes quadratic time.
        using (var check = XmlReader.Create(new StringReader(document), Settings))
        {
            check.MoveToContent();
            if (check.LocalName != "IDMEF-Message") throw new FormatException($"the root element is {check.Name}, not IDMEF-Message");
            do
            {
                if (check.Depth > DepthMax) throw new FormatException($"elements are nested more than {DepthMax} levels deep");
                if (check.AttributeCount > DepthMax) throw new FormatException($"an element has more than {DepthMax} attributes");
            }
            while (check.Read());
        }

        using var reader = XmlReader.Create(new StringReader(document), Settings);
        return XElement.Load(reader);
    }

    private static IdmefMessage ReadMessage(XElement message)
    {
        var kind = message.Name.LocalName switch
        {
            "Heartbeat" => "heartbeat",
            "Alert" => Find(message, "Assessment", "Action").Any(one => Text(one) == "prediction-withdrawn") ? "withdrawn" : "alert",
            var other => throw new FormatException($"expected Alert or Heartbeat, but found {other}"),
        };
        var classification = Attribute(message, "text", "Classification") ?? Text(message, "Classification", "name"); // As in the drafts.
        if (classification is null && kind != "heartbeat") throw new FormatException("an Alert has no Classification text");
        return new(message.ToString(SaveOptions.DisableFormatting), kind)
        {
            Id = Attribute(message, "messageid"),
            Classification = classification,
            Description = Text(message, "Assessment", "Impact"),
            Severity = Attribute(message, "severity", "Assessment", "Impact"),
            Completion = Attribute(message, "completion", "Assessment", "Impact"),
            Time = IdmefMessage.ParseTime(Text(message, "DetectTime") ?? Text(message, "CreateTime")),
            Analyzer = Attribute(message, "name", "Analyzer") ?? Attribute(message, "analyzerid", "Analyzer"),
            AnalyzerHost = Text(message, "Analyzer", "Node", "name"),
            Sources = [.. Find(message, "Source").Select(ReadEndpoint).Distinct()],
            Targets = [.. Find(message, "Target").Select(ReadEndpoint).Distinct()],
        };
    }

    private static IdmefEndpoint ReadEndpoint(XElement endpoint) => new(
        First(Find(endpoint, "Node", "Address").Select(ReadAddress)),
        Text(endpoint, "Node", "name"),
        Text(endpoint, "Service", "port"),
        First(Find(endpoint, "User", "UserId")
            .Where(id => Attribute(id, "type") is not ("current-group" or "group-privs" or "other-privs")).Select(id => Text(id, "name"))),
        IsSpoofed: Attribute(endpoint, "spoofed") == "yes");

    private static string? ReadAddress(XElement address)
    {
        var (category, text) = (Attribute(address, "category"), Text(address, "address") ?? "");
        if (category is not ("ipv4-addr-hex" or "ipv6-addr-hex")) return IpAddress.TryParse(text, out _) ? text : null;
        var digits = text.AsSpan(text.StartsWith("0x", StringComparison.OrdinalIgnoreCase) ? 2 : 0);
        if (!UInt128.TryParse(digits, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out var bits)) return null;
        if (category == "ipv6-addr-hex") return new IpAddress(bits).ToString();
        return bits <= uint.MaxValue ? IpAddress.FromIPv4((uint)bits).ToString() : null;
    }

    private static IEnumerable<XElement> Find(XElement parent, params string[] path) =>
        path.Aggregate(Enumerable.Repeat(parent, 1), (found, name) => found.Elements().Where(child => child.Name.LocalName == name));

    private static string? Text(XElement parent, params string[] path) => First(Find(parent, path).Select(one => one.Value));

    private static string? Attribute(XElement parent, string name, params string[] path) =>
        First(Find(parent, path).Select(one => one.Attribute(name)?.Value));

    private static string? First(IEnumerable<string?> values) => values.FirstOrDefault(value => !string.IsNullOrWhiteSpace(value))?.Trim();
}
