using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace Massif.WebConsole.Shell;

/// <summary>Redirects the page URLs of version 0.1.0, which users have in bookmarks and notifications.</summary>
internal static class PathAliases
{
    private static readonly (string Alias, string Path)[] All =
        [("/map", "/topology"), ("/commands", "/blocks"), ("/changes", "/audit"), ("/people", "/users")];

    public static void Map(IEndpointRouteBuilder routes)
    {
        foreach (var (alias, path) in All)
        {
            routes.MapGet(alias + "/{**rest}", (HttpRequest request) => Results.Redirect(
                request.PathBase + path + request.Path.ToUriComponent()[alias.Length..] + request.QueryString, permanent: true));
        }
    }
}
