using System.Globalization;
using Microsoft.AspNetCore.Http;

namespace Massif.WebConsole.SignIn;

/// <summary>The cookie with the secret of a session.</summary>
internal sealed class SessionCookie(Sessions sessions)
{
    // What a browser calls itself, the most particular first: Edge also says that it is Chrome, and Chrome that it is Safari.
    private static readonly (string Sign, string Name)[] Browsers =
        [("Edg/", "Edge"), ("Firefox/", "Firefox"), ("Chrome/", "Chrome"), ("Safari/", "Safari")];

    private static readonly (string Sign, string Name)[] Systems =
        [("Android", "Android"), ("iPhone", "iPhone"), ("iPad", "iPad"), ("Windows", "Windows"), ("Mac OS", "Mac"), ("Linux", "Linux")];

    /// <summary>Returns the session of a request; null if there is none.</summary>
    public Session? Read(HttpContext context) => sessions.Find(context.Request.Cookies[NameOf(context)]);

    /// <summary>Signs a person in, and ends the session that the browser had before.</summary>
    /// <param name="context">The request.</param>
    /// <param name="person">The person.</param>
    /// <param name="proved">When the person showed who it is; null for now.</param>
    public void Begin(HttpContext context, string person, DateTimeOffset? proved = null)
    {
        Read(context)?.End();
        var address = context.Connection.RemoteIpAddress!;
        var secret = sessions.Begin(
            person, BrowserOf(context.Request), (address.IsIPv4MappedToIPv6 ? address.MapToIPv4() : address).ToString(), proved);
        context.Response.Cookies.Append(
            NameOf(context),
            secret,
            new() { HttpOnly = true, Secure = context.Request.IsHttps, SameSite = SameSiteMode.Strict, Path = "/" });
    }

    // Cookies do not know ports, and several consoles may run on one machine. A browser takes __Host- only from this host and over HTTPS.
    private static string NameOf(HttpContext context) => string.Create(
        CultureInfo.InvariantCulture,
        $"{(context.Request.IsHttps ? "__Host-" : "")}massif-console-{context.Connection.LocalPort}");

    private static string BrowserOf(HttpRequest request)
    {
        var agent = request.Headers.UserAgent.ToString();
        var browser = Browsers.FirstOrDefault(one => agent.Contains(one.Sign, StringComparison.Ordinal)).Name ?? "Another program";
        var system = Systems.FirstOrDefault(one => agent.Contains(one.Sign, StringComparison.Ordinal)).Name;
        return system is null ? browser : $"{browser} on {system}";
    }
}
