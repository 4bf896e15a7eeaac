using Microsoft.Playwright;

namespace Massif.Tests.Support;

/// <summary>
/// Debian's Chromium. A start takes seconds, so all tests share it. Playwright closes it when this process ends.
/// </summary>
public static class TestBrowser
{
    private const string HeadlessShell = "/usr/bin/chromium-headless-shell";

    // Playwright checks only where the mouse button goes down. If data arrives and moves the control before the button goes up,
    // the click is silently lost, unless the control has captured the pointer.
    private const string CapturePointer =
        """
        addEventListener("pointerdown", ({ target, pointerId }) => {
          if (target.closest("a, button, summary, label, fluent-button")) target.setPointerCapture(pointerId);
        }, true);
        """;

    // Without a GPU, a spinner that is drawn 60 times per second slows down the very work that it waits for.
    private const string HideSpinners =
        """
        {
          const sheet = new CSSStyleSheet();
          sheet.replaceSync("fluent-spinner { display: none !important; }");
          document.adoptedStyleSheets.push(sheet);
        }
        """;

    private static readonly Lazy<Task<IBrowser>> Shared = new(() => Task.Run(LaunchAsync));

    /// <summary>Opens an empty page that shares nothing with others.</summary>
    /// <param name="origin">The address that relative URLs refer to.</param>
    /// <param name="screen">Its screen; wide and light by default.</param>
    public static async Task<OpenPage> OpenAsync(Uri origin, Screen? screen = null)
    {
        screen ??= Screen.WideLight;
        var browser = await Shared.Value;
        var context = await browser.NewContextAsync(new()
        {
            BaseURL = origin.GetLeftPart(UriPartial.Authority),
            ViewportSize = new() { Width = screen.Width, Height = Screen.Height },
            ColorScheme = screen.Colors,
        });
        context.SetDefaultTimeout((float)Wait.Hang.TotalMilliseconds);
        await context.AddInitScriptAsync(CapturePointer);
        await context.AddInitScriptAsync(HideSpinners);
        return new(await context.NewPageAsync());
    }

    private static async Task<IBrowser> LaunchAsync()
    {
        Assertions.SetDefaultExpectTimeout((float)Wait.Hang.TotalMilliseconds);
        var playwright = await Playwright.CreateAsync();
        return await playwright.Chromium.LaunchAsync(new()
        {
            // The full browser also builds a window with its own pages for each context, which takes a second.
            ExecutablePath = File.Exists(HeadlessShell) ? HeadlessShell : "/usr/bin/chromium",

            // A page lives for seconds. With 16 MiB for new objects, it collects less garbage in that time.
            Args = ["--disable-gpu", "--js-flags=--min-semi-space-size=16"],
        });
    }
}
