using Deque.AxeCore.Commons;
using Microsoft.Playwright;

namespace Massif.Tests.Support;

/// <summary>
/// Scans a page with all default rules of axe. Its adapter for Playwright would open a second page for each scan.
/// </summary>
internal static class Accessibility
{
    private static readonly string Axe = new BundledAxeScriptProvider().GetScript();

    /// <summary>
    /// Returns the violations. A scan that overlaps a change of the page can see half of it, so a finding is checked again.
    /// </summary>
    public static async Task<string[]> FindViolationsAsync(IPage page)
    {
        await WaitForColorsAsync(page);
        if (!await page.EvaluateAsync<bool>("'axe' in window")) await page.EvaluateAsync(Axe);
        var found = await ScanAsync(page);
        return found.Length == 0 ? found : await ScanAsync(page);
    }

    private static Task<string[]> ScanAsync(IPage page) => page.EvaluateAsync<string[]>(
        """
        async () => (await axe.run({ resultTypes: ["violations"] })).violations
          .map(rule => `${rule.id}: ${rule.help}: ${rule.nodes.slice(0, 3).map(node => node.html).join(" | ")}`)
        """);

    /// <summary>
    /// Waits until the page has its final colors. What is measured on the way from light to dark has no contrast. Style sheets
    /// follow the system at once, but a script gives the buttons their colors, some frames later on a busy machine. It marks
    /// the body when it has.
    /// </summary>
    private static Task WaitForColorsAsync(IPage page) => page.RunAsync(
        """
        async () => {
          // Transitions are turned off, because inside of closed details they never end (CSS Containment Level 2).
          if (!window.noTransitions) {
            window.noTransitions = new CSSStyleSheet();
            noTransitions.replaceSync("* { transition: none !important; }");
            document.adoptedStyleSheets.push(noTransitions);
          }
          const { dataset } = document.body;
          const isLate = () => (dataset.theme === "dark") !== matchMedia("(prefers-color-scheme: dark)").matches;
          while (dataset.fluent && isLate()) await new Promise(requestAnimationFrame);
        }
        """);
}
