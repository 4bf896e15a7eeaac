using Massif.RuleLanguages.Ossim.Plugins;
using Massif.RuleLanguages.Ossim.Reading;

namespace Massif.RuleLanguages.Ossim;

/// <summary>Translates correlation directives of OSSIM into Massif's own language.</summary>
/// <param name="plugins">Which events the plugins mean.</param>
/// <param name="home">The networks that <c>HOME_NET</c> means, such as <c>10.0.0.0/8</c>.</param>
public sealed class OssimTranslator(OssimPlugins plugins, IReadOnlyList<string> home)
{
    private readonly DirectiveTranslation _translation = new(new(plugins, home));

    /// <summary>Gets the private networks (RFC 1918, RFC 4193), which are <c>HOME_NET</c> if nobody names others.</summary>
    public static IReadOnlyList<string> PrivateNetworks { get; } = ["10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "fc00::/7"];

    /// <summary>Translates files. A mistake concerns only its directive. After wrong XML, the rest of the file is not read.</summary>
    /// <returns>For each directive in the files what became of it, in their order.</returns>
    public IReadOnlyList<TranslatedRule> Translate(IEnumerable<RuleText> files)
    {
        var (results, seen) = (new List<TranslatedRule>(), new Dictionary<string, string>(StringComparer.Ordinal));
        foreach (var file in files)
        {
            foreach (var entry in DirectiveReader.Read(file))
            {
                var error = entry.Directive is { } one && !seen.TryAdd(one.Id, file.File)
                    ? $"duplicates the ID of a directive in {seen[one.Id]}"
                    : entry.Error;
                results.Add(entry.Directive is { } directive && error.Length == 0
                    ? _translation.Translate(file.File, directive) with { Origin = file.Origin }
                    : new(file.File, entry.Title, "", RuleState.NotUnderstood, error, null));
            }
        }

        return results;
    }
}
