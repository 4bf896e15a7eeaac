using System.Collections.Concurrent;
using Deque.AxeCore.Commons;
using Microsoft.Playwright;

namespace Massif.WebConsole.Tests;

/// <summary>A page in a browser, and what the browser complained about.</summary>
internal sealed class OpenPage : IAsyncDisposable
{
    private static readonly string Axe = new BundledAxeScriptProvider().GetScript();

    private readonly IBrowserContext _context;

    public OpenPage(IBrowserContext context, IPage page)
    {
        (_context, Page) = (context, page);
        page.Console += (_, message) =>
        {
            if (message.Type is "error" or "warning") Complaints.Enqueue(message.Text);
        };
        page.PageError += (_, error) => Complaints.Enqueue(error);
        page.Response += (_, response) =>
        {
            if (response.Status >= 400) Complaints.Enqueue($"{response.Status} {response.Url}");
        };
    }

    public IPage Page { get; }

    /// <summary>Gets errors and warnings of scripts, refusals of the policy, and missing files.</summary>
    public ConcurrentQueue<string> Complaints { get; } = [];

    /// <summary>Checks that everybody can use the page as it is now, also without a mouse and on a narrow screen.</summary>
    public async Task CheckAsync(string what)
    {
        // Scripts have no time limit of their own.
        await ColoursSettleAsync().WaitAsync(Wait.Hang);
        var found = await FindViolationsAsync().WaitAsync(Wait.Hang);
        Assert.True(found.Length == 0, $"{what}: {string.Join('\n', found)}"); // Assert.Empty would cut off the elements.
        Assert.False(
            await Page.EvaluateAsync<bool>("document.documentElement.scrollWidth > document.documentElement.clientWidth"),
            $"{what} is wider than the screen");
        Assert.True(Complaints.IsEmpty, $"{what}: {string.Join("; ", Complaints)}");
    }

    /// <summary>Runs all default rules of axe. Its adapter for Playwright would open a second page for each run.</summary>
    private async Task<string[]> FindViolationsAsync()
    {
        if (!await Page.EvaluateAsync<bool>("'axe' in window")) await Page.EvaluateAsync(Axe);
        return await Page.EvaluateAsync<string[]>(
            """
            async () => (await axe.run({ resultTypes: ["violations"] })).violations
              .map(rule => `${rule.id}: ${rule.help}: ${rule.nodes.slice(0, 3).map(node => node.html).join(" | ")}`)
            """);
    }

    /// <summary>
    /// Waits until the page has its final colours. What is measured on the way from light to dark has no contrast. Style sheets follow the
    /// system at once, but a script gives the buttons their colours, some frames later on a busy machine. It marks the body when it has.
    /// </summary>
    private Task<bool> ColoursSettleAsync() => Page.EvaluateAsync<bool>(
        """
        async () => {
          // Without transitions. Waiting for their end is no way: inside of closed details they never end (CSS Containment Level 2).
          const sheet = new CSSStyleSheet();
          sheet.replaceSync("* { transition: none !important; }");
          document.adoptedStyleSheets.push(sheet);
          const { dataset } = document.body;
          const isLate = () => (dataset.theme === "dark") !== matchMedia("(prefers-color-scheme: dark)").matches;
          while (dataset.fluent && isLate()) await new Promise(requestAnimationFrame);
          return true;
        }
        """);

    /// <summary>Checks it on a wide and dark screen, and on a narrow and light one.</summary>
    public async Task CheckBothAsync(string what)
    {
        foreach (var (width, colours) in new[] { (390, ColorScheme.Light), (1440, ColorScheme.Dark) })
        {
            await Page.SetViewportSizeAsync(width, 900);
            await Page.EmulateMediaAsync(new() { ColorScheme = colours });
            await CheckAsync($"{what} at {width}");
        }
    }

    /// <summary>Gives the browser a device that has passkeys, and whose owner agrees to everything.</summary>
    public async Task AddPasskeyDeviceAsync()
    {
        var browser = await _context.NewCDPSessionAsync(Page);
        await browser.SendAsync("WebAuthn.enable");
        var device = new Dictionary<string, object>
        {
            ["protocol"] = "ctap2",
            ["transport"] = "internal",
            ["hasResidentKey"] = true,
            ["hasUserVerification"] = true,
            ["isUserVerified"] = true,
        };
        await browser.SendAsync("WebAuthn.addVirtualAuthenticator", new() { ["options"] = device });
    }

    public async ValueTask DisposeAsync()
    {
        // Closing a context can drop the page's last request, and the console then keeps its live stream for three minutes.
        if (Page.Url.Contains("/live", StringComparison.Ordinal))
        {
            await TestBrowser.CloseAsync(() =>
                Page.RunAndWaitForResponseAsync(() => Page.EvaluateAsync("Blazor.disconnect()"), "**/_blazor/disconnect"));
        }

        await TestBrowser.CloseAsync(() => _context.CloseAsync());
    }
}
