using Massif.Contracts;
using Massif.WebConsole.Assets;
using Microsoft.JSInterop;

namespace Massif.WebConsole;

/// <summary>A search in the browser's local storage, in the format of release 0.1.0.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Address">The path and query string.</param>
internal sealed record BrowserSearch(string Name, string Address)
{
    /// <summary>Returns all searches; null if the storage is unavailable.</summary>
    public static async Task<IReadOnlyList<BrowserSearch>?> ReadAsync(IJSRuntime browser, SiteRoot root)
    {
        try
        {
            await using var module = await browser.InvokeAsync<IJSObjectReference>("import", AssetFiles.AddressOf("browser-searches.js"));
            await using var reference = await module.InvokeAsync<IJSStreamReference>("read", KeyOf(root));
            await using var stream = await reference.OpenReadStreamAsync(); // At most 500 KiB.
            var json = new byte[reference.Length];
            await stream.ReadExactlyAsync(json);
            return [.. (ApiJson.TryRead<BrowserSearch?[]>(json) ?? []).OfType<BrowserSearch>()];
        }
        catch (Exception error) when (IsUnavailable(error))
        {
            return null;
        }
    }

    /// <summary>Changes the stored searches. Returns the error; null on success.</summary>
    public static async Task<string?> ChangeAsync(
        IJSRuntime browser, SiteRoot root, Func<IEnumerable<BrowserSearch>, IEnumerable<BrowserSearch>> change)
    {
        const string Unavailable = "The browser's local storage is disabled or full.";
        if (await ReadAsync(browser, root) is not { } current) return Unavailable;
        try
        {
            await browser.InvokeVoidAsync("localStorage.setItem", KeyOf(root), ApiJson.Write(change(current)));
            return null;
        }
        catch (Exception error) when (IsUnavailable(error))
        {
            return Unavailable;
        }
    }

    // All tenants of a console share the storage, which is per origin.
    private static string KeyOf(SiteRoot root) => $"searches{root}";

    private static bool IsUnavailable(Exception error) =>
        error is JSException or JSDisconnectedException or OperationCanceledException or TimeoutException or ArgumentOutOfRangeException;
}
