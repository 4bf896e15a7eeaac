using Massif.Cep;
using Massif.Configuration;
using Massif.RuleFiles;

namespace Massif.Mis.Core;

/// <summary>Loads rules from this machine's disk, which replicated code must not read.</summary>
public static class LocalRules
{
    /// <summary>Reads a rule file. Returns null if it has errors, which are added to <paramref name="errors"/>.</summary>
    /// <remarks>A pod's copy can be a <see cref="PackedText"/>.</remarks>
    public static RuleSet? Load(string path, ConfigErrors errors)
    {
        var file = YamlDocument.Load(path, errors);
        return file?.Has("packed") == true ? RuleFile.Parse(path, File.ReadAllText(path), errors) : RuleFile.Read(file, errors);
    }
}
