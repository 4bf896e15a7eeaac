using System.Text.Encodings.Web;
using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Http;

namespace Massif.WebConsole.SignIn;

/// <summary>The page that somebody wanted before signing in.</summary>
internal static partial class LocalPath
{
    /// <summary>Returns the address of a page of this console; the first page for anything that could lead elsewhere.</summary>
    /// <remarks>
    /// The paths of pages are letters, digits and hyphens. Everything else is refused: browsers read some signs as others, for example
    /// <c>%2e%2e</c> as the way to the folder above.
    /// </remarks>
    public static string Of(string? wanted) => wanted is not null && Page().IsMatch(wanted) ? wanted : "/";

    /// <summary>
    /// Sends a page that goes on to another one by itself. The browser keeps back the cookie when another site leads here, and sends it
    /// with this second step.
    /// </summary>
    public static Task GoOnAsync(HttpContext context, string path) => LeadAsync(context, Of(path));

    /// <summary>Sends a page that goes on to any address by itself.</summary>
    public static Task LeadAsync(HttpContext context, string address)
    {
        context.Response.ContentType = "text/html; charset=utf-8";
        var next = HtmlEncoder.Default.Encode(address);
        return context.Response.WriteAsync($"""
            <!doctype html>
            <html lang="en">
            <head><title>Massif</title><meta http-equiv="refresh" content="0;url={next}"></head>
            <body><a href="{next}">Continue</a></body>
            </html>
            """);
    }

    [GeneratedRegex(@"^/(?:[A-Za-z0-9-]+(?:/[A-Za-z0-9-]+)*/?)?(?:[?#]\P{Cc}*)?\z")]
    private static partial Regex Page();
}
