using System.Text.Encodings.Web;
using Microsoft.AspNetCore.Http;

namespace Massif.WebConsole.Access;

/// <summary>A page that says why there is no other one. It needs no file, because those need a session.</summary>
internal static class RefusalPage
{
    /// <summary>The advice of a personal console to whoever lacks its link.</summary>
    public const string StartConsole =
        "Start a console with <code>massif console</code>. If you have just followed a link to this page, reload it.";

    /// <summary>Sends it.</summary>
    public static Task SendAsync(HttpContext context, int status, string title, string help, string nextHtml = "")
    {
        context.Response.StatusCode = status;
        context.Response.ContentType = "text/html; charset=utf-8";
        var (heading, text) = (HtmlEncoder.Default.Encode(title), HtmlEncoder.Default.Encode(help));
        return context.Response.WriteAsync($"""
            <!doctype html>
            <html lang="en">
            <head>
            <title>Massif</title><meta name="viewport" content="width=device-width"><meta name="color-scheme" content="light dark">
            </head>
            <body style="font: 16px/1.5 system-ui, sans-serif; max-width: 36rem; margin: 15vh auto; padding: 0 1.5rem">
            <main>
            <h1 style="font-size: 1.5rem">{heading}</h1>
            <p>{text}</p>
            <p>{nextHtml}</p>
            </main>
            </body>
            </html>
            """);
    }
}
