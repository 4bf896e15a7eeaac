using System.Collections.Frozen;
using System.Reflection;
using System.Security.Cryptography;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace Massif.WebConsole.Assets;

/// <summary>The files for the browser, which are part of this assembly.</summary>
internal static class AssetFiles
{
    private static readonly Assembly Own = typeof(AssetFiles).Assembly;

    // The style sheets are one file for the browser: the common ones, then those of pages, then those of the parts that pages use.
    private static readonly FrozenDictionary<string, AssetFile> Files = Own.GetManifestResourceNames()
        .GroupBy(name => name.EndsWith(".css", StringComparison.Ordinal) && name != "fluent.css" ? "console.css" : name)
        .ToFrozenDictionary(files => files.Key, files => Join(files.Key, [.. files.OrderBy(PositionOf, StringComparer.Ordinal)]));

    /// <summary>Returns the address of a file, with its digest, so that a browser can keep it until it changes.</summary>
    public static string AddressOf(string name) => $"/assets/{name}?{Files[name].Digest}";

    /// <summary>Serves the files. Fluent UI imports the script of its grid from a fixed path.</summary>
    public static void Map(IEndpointRouteBuilder routes)
    {
        routes.MapGet("/assets/{name}", Send);
        routes.MapGet(
            "/_content/Microsoft.FluentUI.AspNetCore.Components/Components/DataGrid/FluentDataGrid.razor.js",
            (HttpContext context) => Send("fluent-grid.js", context));
    }

    private static string PositionOf(string path) =>
        (path.StartsWith("Assets", StringComparison.Ordinal) ? 0 : path.Contains("Pages", StringComparison.Ordinal) ? 1 : 2)
        + Path.GetFileName(path);

    private static IResult Send(string name, HttpContext context)
    {
        if (!Files.TryGetValue(name, out var file)) return Results.NotFound();
        if (context.Request.QueryString.Value == $"?{file.Digest}")
            context.Response.Headers.CacheControl = "private, max-age=31536000, immutable";
        return Results.Bytes(file.Bytes, file.Type);
    }

    private static AssetFile Join(string name, string[] parts)
    {
        using var all = new MemoryStream();
        foreach (var part in parts)
        {
            using var bytes = Own.GetManifestResourceStream(part)!;
            bytes.CopyTo(all);
        }

        var type = name.EndsWith(".css", StringComparison.Ordinal) ? "text/css; charset=utf-8" : "text/javascript; charset=utf-8";
        return new(all.ToArray(), type, Convert.ToHexStringLower(SHA256.HashData(all.ToArray()).AsSpan(0, 8)));
    }

    private sealed record AssetFile(byte[] Bytes, string Type, string Digest);
}
