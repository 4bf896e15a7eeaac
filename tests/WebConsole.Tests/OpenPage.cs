using System.Collections.Concurrent;
using Deque.AxeCore.Playwright;
using Microsoft.Playwright;

namespace Massif.WebConsole.Tests;

/// <summary>A page in a browser, and what the browser complained about.</summary>
internal sealed class OpenPage : IAsyncDisposable
{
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
        var found = (await Page.RunAxe().WaitAsync(Wait.Hang)).Violations
            .Select(rule => $"{what}: {rule.Id}: {rule.Help}: {string.Join(" | ", rule.Nodes.Take(3).Select(node => node.Html))}")
            .ToList();
        Assert.True(found.Count == 0, string.Join('\n', found)); // Assert.Empty would cut off the elements.
        Assert.False(
            await Page.EvaluateAsync<bool>("document.documentElement.scrollWidth > document.documentElement.clientWidth"),
            $"{what} is wider than the screen");
        Assert.True(Complaints.IsEmpty, $"{what}: {string.Join("; ", Complaints)}");
    }

    /// <summary>
    /// Ends all changes of colour. After a change from light to dark, buttons fade for a tenth of a second, and what is measured on the
    /// way has no contrast. Waiting is no way: inside of closed details a transition never ends (CSS Containment Level 2).
    /// </summary>
    private Task<bool> ColoursSettleAsync() => Page.EvaluateAsync<bool>(
        """
        async () => {
          // A script gives the buttons their colours. It learns of the change in the next frame, before this callback runs
          // (HTML section 8.1.7.3, "update the rendering"). Until then there is no transition that could be ended.
          await new Promise(requestAnimationFrame);
          const fading = () => document.getAnimations().filter(one => one instanceof CSSTransition);
          // The end of one can start another one in a child that inherits the colour.
          for (let depth = 0; depth < 100 && fading().length > 0; depth++) fading().forEach(one => one.finish());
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

    public async ValueTask DisposeAsync() => await TestBrowser.CloseAsync(() => _context.CloseAsync());
}
