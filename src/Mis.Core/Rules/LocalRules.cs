using Massif.Cep;
using Massif.Configuration;
using Massif.RuleFiles;

namespace Massif.Mis.Core;

/// <summary>Loads rules from this machine's disk, which replicated code must not read.</summary>
public static class LocalRules
{
    /// <summary>Reads a rule file. Returns null if it has errors, which are added to <paramref name="errors"/>.</summary>
    public static RuleSet? Load(string path, ConfigErrors errors) => RuleFile.Read(YamlDocument.Load(path, errors), errors);
}
