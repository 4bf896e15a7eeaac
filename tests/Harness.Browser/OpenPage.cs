using System.Collections.Concurrent;
using Microsoft.Playwright;

namespace Massif.Tests.Support;

/// <summary>A page in its own browser context, and what the browser complained about.</summary>
public sealed class OpenPage : IAsyncDisposable
{
    // How the browser ends is not what is tested, so a test does not wait longer for it.
    private static readonly TimeSpan CloseTimeout = TimeSpan.FromMinutes(1);

    internal OpenPage(IPage page)
    {
        Page = page;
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

    /// <summary>Checks that everybody can use the page as it is now, also without a mouse, and that it fits its screen.</summary>
    public async Task CheckAsync(string what)
    {
        var found = await Wait.ForAsync(Accessibility.FindViolationsAsync(Page)); // Scripts have no time limit of their own.
        Assert.True(found.Length == 0, $"{what}: {string.Join('\n', found)}"); // Assert.Empty would cut off the elements.
        await CheckWidthAsync(what);
        Assert.True(Complaints.IsEmpty, $"{what}: {string.Join("; ", Complaints)}");
    }

    /// <summary>
    /// Checks the page on a narrow and on a wide screen. The deep tier scans it narrow and light, and wide and dark. Other
    /// tiers scan it once, in its current colors.
    /// </summary>
    public async Task CheckBothAsync(string what)
    {
        if (Tier.IsDeep)
        {
            await CheckOnAsync(Screen.NarrowLight, what);
            await CheckOnAsync(Screen.WideDark, what);
            return;
        }

        await Page.SetViewportSizeAsync(Screen.NarrowLight.Width, Screen.Height);
        await CheckWidthAsync($"{what} on a narrow screen");
        await Page.SetViewportSizeAsync(Screen.WideLight.Width, Screen.Height);
        await CheckAsync(what);
    }

    public async Task ShowOnAsync(Screen screen)
    {
        await Page.SetViewportSizeAsync(screen.Width, Screen.Height);
        await Page.EmulateMediaAsync(new() { ColorScheme = screen.Colors });
    }

    /// <summary>
    /// Complains whenever the HTML of the main part matches, even for a moment, until another document is loaded.
    /// </summary>
    public Task ForbidAsync(string pattern) => Page.RunAsync(
        """
        pattern => {
          const check = () => {
            const found = new RegExp(`.{0,80}(${pattern}).{0,80}`).exec(document.querySelector("main").innerHTML);
            if (found) console.error(`${location.pathname} shows ${found[0]}`);
          };
          const changes = { subtree: true, childList: true, attributes: true, characterData: true };
          new MutationObserver(check).observe(document.body, changes);
          check();
        }
        """,
        pattern);

    /// <summary>Gives the browser a device that has passkeys, and whose owner agrees to everything.</summary>
    public async Task AddPasskeyDeviceAsync()
    {
        var browser = await Page.Context.NewCDPSessionAsync(Page);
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
        if (Page.Url.Contains("/live", StringComparison.Ordinal)) await CloseAsync(DisconnectAsync);
        await CloseAsync(() => Page.Context.CloseAsync());
    }

    private static async Task CloseAsync(Func<Task> close) =>
        await Task.Run(close).WaitAsync(CloseTimeout).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

    private async Task DisconnectAsync() =>
        await Page.RunAndWaitForResponseAsync(() => Page.RunAsync("Blazor.disconnect()"), "**/_blazor/disconnect");

    private async Task CheckOnAsync(Screen screen, string what)
    {
        await ShowOnAsync(screen);
        await CheckAsync($"{what} on {screen}");
    }

    // A chart follows a change of the size some frames later.
    private Task CheckWidthAsync(string what) => Wait.UntilAsync(
        () => Page.EvaluateAsync<bool>("document.documentElement.scrollWidth <= document.documentElement.clientWidth"),
        () => $"{what} is wider than the screen");
}
