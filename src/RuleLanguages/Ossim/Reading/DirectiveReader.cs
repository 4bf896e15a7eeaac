using System.Xml;
using System.Xml.Linq;
using Massif.RuleLanguages.Ossim.Model;

namespace Massif.RuleLanguages.Ossim.Reading;

/// <summary>A directive in a file, or the mistake in its place.</summary>
/// <param name="Title">Its name; that of the file if it could not be read.</param>
/// <param name="Directive">The directive; null after a mistake.</param>
/// <param name="Error">The mistake; empty for none.</param>
internal sealed record DirectiveEntry(string Title, Directive? Directive, string Error);

/// <summary>
/// Reads files with directives: one after the other, with or without a root <c>directives</c>. A DTD and its entities are refused, because
/// they can name other files and make a text very long.
/// </summary>
internal static class DirectiveReader
{
    private static readonly XmlReaderSettings Settings = new()
    {
        ConformanceLevel = ConformanceLevel.Fragment,
        DtdProcessing = DtdProcessing.Prohibit,
        XmlResolver = null,
        IgnoreComments = true,
        IgnoreProcessingInstructions = true,
    };

    /// <summary>Reads a file. After wrong XML, nothing more can be read of it; another mistake concerns only its directive.</summary>
    public static IReadOnlyList<DirectiveEntry> Read(RuleText file)
    {
        var entries = new List<DirectiveEntry>();
        var name = Path.GetFileName(file.File);
        try
        {
            using var reader = XmlReader.Create(new StringReader(file.Text), Settings);
            while (reader.Read())
            {
                if (reader.NodeType != XmlNodeType.Element || reader.Name == "directives") continue;
                var element = Load(reader);
                if (element.Name == "groups") continue; // They only sort the directives for people.
                entries.Add(element.Name == "directive" ? Read(element) : new(name, null, Misplaced(element, "expected <directive>")));
            }
        }
        catch (XmlException wrong)
        {
            var line = file.Text.Split('\n').ElementAtOrDefault(wrong.LineNumber - 1) ?? "";
            var reason = line.Contains("<!DOCTYPE", StringComparison.Ordinal)
                ? $"line {wrong.LineNumber}: a DTD (<!DOCTYPE) is not allowed, because its entities can reference other files; remove it"
                : $"is not valid XML: {wrong.Message}";
            entries.Add(new(name, null, reason));
        }

        return entries;
    }

    /// <summary>Returns the message for an element that is in the wrong place.</summary>
    public static string Misplaced(XElement element, string allowed) =>
        $"line {((IXmlLineInfo)element).LineNumber}: <{element.Name}> is not allowed here: {allowed}";

    private static XElement Load(XmlReader reader)
    {
        using var part = reader.ReadSubtree();
        return XElement.Load(part, LoadOptions.SetLineInfo);
    }

    private static DirectiveEntry Read(XElement element)
    {
        var title = element.Attribute("name")?.Value ?? "";
        try
        {
            var rules = element.Elements().ToList();
            if (rules.Find(rule => rule.Name != "rule") is { } other)
                throw new DirectiveException(Misplaced(other, "a directive contains one <rule>, which may contain <rules>"));
            if (rules.Count != 1)
                throw new DirectiveException($"line {((IXmlLineInfo)element).LineNumber}: a directive must contain exactly one <rule>");
            var id = RuleReader.Number(element, "id", 1, int.MaxValue);
            if (title.Length == 0) throw new DirectiveException($"line {((IXmlLineInfo)element).LineNumber}: the directive has no name");
            var priority = RuleReader.Number(element, "priority", 0, 5);
            return new(title, new($"{id}", title, priority, RuleReader.Read(rules[0], 1, 0)), "");
        }
        catch (DirectiveException wrong)
        {
            return new(title, null, wrong.Message);
        }
    }
}
