using Massif.Admin;
using Massif.Configuration;
using Massif.Contracts;
using Massif.WebConsole;

namespace Massif.Cli;

/// <summary>The team's dashboards.</summary>
internal sealed class DashboardConfig(ConfigSet set) : WorkspaceConfig(set, "dashboards/", WorkspaceItemType.Dashboard)
{
    protected override string? Read(string file, ref string name, ConfigErrors errors)
    {
        if (YamlDocument.ReadText(file, errors) is not { } text) return null;
        Dashboard.Parse(file, text, errors, checkQueries: true);
        if (ShippedDashboards.Find(name) is not null) errors.Add(file, 0, "", $"{name} is built in; save a copy under another name");
        return Admit(file, name, text, errors);
    }

    protected override string Render(string name, string text) => LineDiff.Normalize(text);
}
