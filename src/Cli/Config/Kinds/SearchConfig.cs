using System.Text.RegularExpressions;
using Massif.Configuration;
using Massif.Contracts;
using Massif.WebConsole.Reports;
using Microsoft.AspNetCore.WebUtilities;

namespace Massif.Cli;

/// <summary>The team's saved searches. A file has the name, and the parameters of the Search page's URL.</summary>
internal sealed partial class SearchConfig(ConfigSet set) : WorkspaceConfig(set, "searches/", WorkspaceItemType.Search)
{
    private const string NameKey = "name", PageKey = "search", QueryKey = "where";

    protected override string? Read(string file, ref string name, ConfigErrors errors)
    {
        if (YamlDocument.Load(file, errors) is not { } root) return null;
        name = root.Text(NameKey, name);
        var page = root.Has(PageKey) ? root.Map(PageKey) : null;
        var parameters = new List<string>();
        foreach (var (key, node) in page?.Entries ?? new Dictionary<string, YamlNode>())
        {
            foreach (var value in node is YamlList list ? list.Items : [node])
            {
                if (value is not YamlScalar { Text: var text }) page!.Error(value, "is not a single value");
                else if (key == QueryKey && SearchReport.ErrorIn(text) is { } error) page!.Error(value, error);
                else parameters.Add($"{Uri.EscapeDataString(key)}={Uri.EscapeDataString(text)}");
            }
        }

        root.End();
        return Admit(file, name, string.Join('&', parameters), errors);
    }

    protected override string Render(string name, string text)
    {
        var lines = from one in QueryHelpers.ParseQuery(text).OrderBy(one => one.Key == QueryKey ? "" : one.Key, StringComparer.Ordinal)
                    let values = one.Value.Select(value => YamlText.Quoted(value ?? "")).ToList()
                    select $"  {YamlText.Value(one.Key)}: {(values is [var only] ? only : $"[{string.Join(", ", values)}]")}\n";
        return $"{NameKey}: {YamlText.Quoted(name)}\n{PageKey}:{(string.Concat(lines) is [_, ..] all ? $"\n{all}" : " {}\n")}";
    }

    protected override string StemOf(string name) =>
        Punctuation().Replace(name.ToLowerInvariant(), "-").Trim('-') is [_, ..] stem ? stem : PageKey;

    [GeneratedRegex(@"[^\p{L}\p{Nd}]+")]
    private static partial Regex Punctuation();
}
