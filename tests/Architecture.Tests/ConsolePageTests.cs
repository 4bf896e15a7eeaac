using System.Text.RegularExpressions;

namespace Massif.Architecture.Tests;

/// <summary>A page that nothing links to cannot be found.</summary>
public sealed partial class ConsolePageTests
{
    [Fact]
    public void Every_top_level_page_is_in_the_navigation()
    {
        var console = Path.Combine(Repository.Root, "src", "WebConsole");
        var layout = File.ReadAllText(Path.Combine(console, "Shell", "MainLayout.razor"));
        var routes = Directory.EnumerateFiles(console, "*.razor", SearchOption.AllDirectories)
            .Where(file => Path.GetFileName(Path.GetDirectoryName(file)) is not ("Shell" or "SignIn"))
            .SelectMany(file => TopLevelRoute().Matches(File.ReadAllText(file))).Select(match => match.Groups[1].Value).ToList();
        Assert.True(routes.Count > 15);
        Assert.All(routes, route => Assert.True(layout.Contains(route, StringComparison.Ordinal), $"Add {route} to MainLayout.razor."));
    }

    [GeneratedRegex("""^@page ("/[^/"]*")""", RegexOptions.Multiline)]
    private static partial Regex TopLevelRoute();
}
