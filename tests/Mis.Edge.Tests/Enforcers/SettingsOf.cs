using Massif.Configuration;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Tests.Enforcers;

/// <summary>Reads the settings of one enforcer as the section <c>edge.commands</c> does.</summary>
internal static class SettingsOf
{
    /// <summary>Returns the settings and the mistakes in them, each with its line.</summary>
    public static (EnforcerOptions Options, IReadOnlyList<string> Errors) Kind(string section, string yaml)
    {
        var errors = new ConfigErrors();
        var map = YamlDocument.Parse("node.yaml", yaml, errors)!;
        var options = EnforcerKinds.All.Single(kind => kind.Section == section).Read(map);
        map.End();
        return (options, [.. errors.Items.Select(error => error.ToString())]);
    }
}
