using Microsoft.Playwright;

namespace Massif.Tests.Support;

/// <summary>The width of a screen in pixels, and the color scheme that its user prefers.</summary>
public sealed record Screen(int Width, ColorScheme Colors)
{
    public const int Height = 900;

    private const int Phone = 390;
    private const int Desktop = 1440;

    public static Screen NarrowLight { get; } = new(Phone, ColorScheme.Light);

    public static Screen NarrowDark { get; } = new(Phone, ColorScheme.Dark);

    public static Screen WideLight { get; } = new(Desktop, ColorScheme.Light);

    public static Screen WideDark { get; } = new(Desktop, ColorScheme.Dark);

    /// <summary>
    /// Returns the screens to try in this tier. Each costs about a second for every page that is checked on it.
    /// </summary>
    public static Screen[] ForTier(Screen always, Screen inDeepTier) => Tier.IsDeep ? [always, inDeepTier] : [always];
}
