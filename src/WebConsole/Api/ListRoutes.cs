using System.ComponentModel.DataAnnotations;
using Massif.Admin;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Query.Intel;
using Massif.WebConsole.Tokens;
using Microsoft.AspNetCore.Http;

namespace Massif.WebConsole.Api;

/// <summary>Names an indicator list.</summary>
/// <param name="Name">Its name.</param>
internal sealed record ListRequest(string Name);

/// <summary>Selects a page of an indicator list.</summary>
/// <param name="Name">The list.</param>
/// <param name="After">The <c>next</c> value of the previous page.</param>
/// <param name="Limit">The most items.</param>
internal sealed record ListPageRequest(string Name, string? After = null, [Range(1, 10_000)] int Limit = Cursors.LimitMax);

/// <summary>The entries of a list, including expired ones.</summary>
/// <param name="Items">The entries.</param>
/// <param name="Next">Pass it as <c>after</c>. Absent on the last page.</param>
internal sealed record ListPage(IReadOnlyList<IntelMatch> Items, string? Next);

/// <summary>An edit of a list. Its other entries stay, also those that somebody adds at the same time.</summary>
/// <param name="Add">Addresses, networks, domains, URLs, email addresses or hashes.</param>
/// <param name="Remove">The entries to remove. They need not exist.</param>
/// <param name="For">After how long the added entries expire, such as <c>7d</c>. Default: never.</param>
internal sealed record ListBody(IReadOnlyList<string>? Add = null, IReadOnlyList<string>? Remove = null, string? For = null);

/// <summary>The routes that read and edit indicator lists.</summary>
internal static class ListRoutes
{
    private static readonly TimeSpan LengthMin = TimeSpan.FromSeconds(10), LengthMax = TimeSpan.FromDays(3_660);

    public static IEnumerable<ApiRoute> All =>
    [
        new ApiRoute("getList", HttpMethods.Get, "/lists/{name}", $"{TokenScopes.ListsRead}:{{name}}", "Get the entries of a list")
            .Reads<ListPageRequest, ListPage>(ShowAsync),
        new ApiRoute("editList", HttpMethods.Patch, "/lists/{name}", $"{TokenScopes.ListsWrite}:{{name}}", "Add and remove entries")
            .Changes<ListRequest, ListBody>(Edit),
    ];

    private static async Task<ListPage> ShowAsync(TokenContext context, ListPageRequest request, CancellationToken cancel)
    {
        var list = await IntelOperations.FindAsync(context, request.Name, cancel);
        var entries = (await IntelOperations.DownloadAsync(context, list, cancel)).Entries;
        // The key is unique, which the text of a URL and a domain need not be.
        var keyed = entries.Select(entry => (Entry: entry, Key: Convert.ToHexStringLower(entry.Key.Span)));
        var (items, next) = Cursors.Take(keyed, one => one.Key, request.After, request.Limit);
        return new([.. items.Select(one => Describe(one.Entry))], next);

        IntelMatch Describe(Indicator entry) =>
            new(list.Name, YamlMap.Word(entry.Type), entry.ToString(), new[] { list.Expires, entry.ExpiresAt }.Min());
    }

    private static PlannedChange Edit(ListRequest request, ListBody body)
    {
        var now = TimeProvider.System.GetUtcNow();
        DateTimeOffset? expires = body.For is { } text ? now + ApiInput.LengthOf(text, LengthMin, LengthMax) : null;
        var (added, removed) = (Read("add", body.Add, now, expires), Read("remove", body.Remove, now, null));
        if (added.Count + removed.Count == 0) throw QueryException.BadRequest("Specify add, remove, or both.");
        if (added.With(removed.Entries).Count < added.Count + removed.Count)
            throw QueryException.BadRequest("An entry cannot be both added and removed.");
        return new(new("edit", ActionResult.Applied, request.Name), async (context, cancel) =>
        {
            var list = await IntelOperations.FindAsync(context, request.Name, cancel);
            await IntelOperations.EditAsync(context, list.Name, added, removed, cancel);
        });
    }

    // A file may have entries that are left out with a warning. A program would not read that.
    private static IndicatorSet Read(string member, IReadOnlyList<string>? values, DateTimeOffset now, DateTimeOffset? expires)
    {
        var import = new IndicatorImport(now);
        foreach (var value in values ?? [])
        {
            import.Add(member, value, expires);
            if (import.Errors is [var error, ..]) throw QueryException.BadRequest($"{error}.");
            if (import.Skipped.Keys.FirstOrDefault() is { } reason) throw QueryException.BadRequest($"{member}: '{value}': {reason}.");
        }

        return import.Set;
    }
}
