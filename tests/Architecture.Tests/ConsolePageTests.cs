using System.Text.RegularExpressions;

namespace Massif.Architecture.Tests;

/// <summary>A page that nothing links to cannot be found.</summary>
public sealed partial class ConsolePageTests
{
    [Fact]
    public void Every_top_level_page_is_in_the_navigation()
    {
        var console = Path.Combine(Repository.Root, "src", "WebConsole");
        var layout = File.ReadAllText(Path.Combine(console, "Shell", "MainLayout.razor"))
            .Replace("\"@Root/", "\"/", StringComparison.Ordinal);
        var routes = Directory.EnumerateFiles(console, "*.razor", SearchOption.AllDirectories)
            .Where(file => Path.GetFileName(Path.GetDirectoryName(file)) is not ("Shell" or "SignIn"))
            .SelectMany(file => TopLevelRoute().Matches(File.ReadAllText(file))).Select(match => match.Groups[1].Value).ToList();
        Assert.True(routes.Count > 15);
        Assert.All(routes, route => Assert.True(layout.Contains(route, StringComparison.Ordinal), $"Add {route} to MainLayout.razor."));
    }

    /// <summary>On the provider's console, a link without the root would lead from a tenant's page to the provider's.</summary>
    [Fact]
    public void Every_link_stays_in_its_tenant() => Assert.Empty(
        from file in Directory.EnumerateFiles(
            Path.Combine(Repository.Root, "src", "WebConsole"), "*.razor", SearchOption.AllDirectories)
        where Path.GetFileName(Path.GetDirectoryName(file)) != "SignIn"
            && Path.GetFileName(file) is not ("App.razor" or "TenantLink.razor")
        from link in LinkWithoutRoot().Matches(File.ReadAllText(file))
        select $"{Path.GetFileName(file)}: {link.Value}: begin it with @Root, or pass it to Root.Of");

    [GeneratedRegex(
        """
        (?: (?:href|action)=" | NavigateTo\( )
        (?! @?Root\b | \$"\{Root\} | @?Navigation\. | https: | data: | /sign-in | @SkipTarget | @OpenIdSignIn\. ) .{1,40}
        """,
        RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex LinkWithoutRoot();

    [GeneratedRegex("""^@page ("/[^/"]*")""", RegexOptions.Multiline)]
    private static partial Regex TopLevelRoute();
}
