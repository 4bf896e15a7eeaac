using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.Json.Nodes;
using Massif.Client;

namespace Massif.Cli;

/// <summary>Runs one search in several tenants, and joins their results into pages. It serves one search, page after page.</summary>
/// <remarks>Events are merged by time, and counts are added. Stages and SQL run in each tenant alone, and their rows name it.</remarks>
/// <param name="tenants">The names of the tenants.</param>
/// <param name="ask">Requests a page in a tenant. It runs for several tenants at once.</param>
internal sealed class AllTenantsSearch(
    IReadOnlyList<string> tenants, Func<string, SearchRequest, CancellationToken, Task<SearchAnswer>> ask)
{
    private const int MaxValues = 10_000; // The most that a core returns.
    private const int MaxBufferedEvents = 100_000, MinPage = 50; // The merge holds one page of each tenant.

    private readonly Dictionary<string, JsonNode?> _columns = [];
    private readonly Dictionary<string, JsonNode> _notes = [];
    private IAsyncEnumerator<string>? _items;
    private bool _hasNext, _isTruncated;

    /// <summary>Returns the next page. A failure in any tenant fails it.</summary>
    public async Task<SearchAnswer> SearchAsync(SearchRequest page, CancellationToken cancel)
    {
        page = page with { OnProgress = null };
        try
        {
            var json = page.Kind switch
            {
                SearchKind.Count => await CountAsync(page, cancel),
                SearchKind.Values => await CountValuesAsync(page, cancel),
                _ => await ListAsync(page, cancel),
            };
            return new(JsonElement.Parse(json), new(1, 0), [], null);
        }
        catch (TenantFailedException failure)
        {
            return new(null, new(1, 0), [], failure.Message);
        }
    }

    // A stage or a tenant's lookup table can put any value into the field, and the row would then name another tenant.
    private static string WithTenant(JsonElement item, string tenant)
    {
        if (!item.TryGetProperty(TenantField.Name, out _)) return TenantField.AddTo(item.GetRawText(), tenant);
        var others = item.EnumerateObject().Where(member => !member.NameEquals(TenantField.Name));
        return TenantField.AddTo($"{{{string.Join(',', others)}}}", tenant);
    }

    private async Task<SearchAnswer> AskAsync(string tenant, SearchRequest page, CancellationToken cancel)
    {
        var answer = await ask(tenant, page, cancel);
        return answer.Json is null ? throw new TenantFailedException($"tenant {tenant}: {answer.Error}") : answer;
    }

    /// <summary>Returns the first page of each tenant, in their order. It asks a few at a time.</summary>
    private async IAsyncEnumerable<TenantPage> AskAllAsync(
        Func<string, SearchRequest> requestFor, [EnumeratorCancellation] CancellationToken cancel)
    {
        foreach (var some in tenants.Chunk(TenantReads.MaxAtOnce))
            foreach (var page in await Task.WhenAll(some.Select(tenant => AskOneAsync(tenant, requestFor(tenant))))) yield return page;

        async Task<TenantPage> AskOneAsync(string tenant, SearchRequest page) => new(tenant, page, await AskAsync(tenant, page, cancel));
    }

    private async Task<string> CountAsync(SearchRequest request, CancellationToken cancel)
    {
        var total = 0L;
        await foreach (var page in AskAllAsync(_ => request, cancel)) total += page.Answer.Read()!.Count!.Value;
        return new JsonObject { ["count"] = total }.ToJsonString();
    }

    private async Task<string> CountValuesAsync(SearchRequest request, CancellationToken cancel)
    {
        var counts = new Dictionary<string, long>();

        // A value that is rare in each tenant can be the most frequent one in all.
        await foreach (var (tenant, _, answer) in AskAllAsync(_ => request with { Limit = MaxValues }, cancel))
        {
            var own = answer.Read()!;
            if (own.Different > own.Values!.Count)
                throw new TenantFailedException($"tenant {tenant} has too many values to add them up; use a stage such as: | top FIELD");
            foreach (var (value, count) in own.Values) counts[value] = counts.GetValueOrDefault(value) + count;
        }

        var top = counts.OrderByDescending(one => one.Value).ThenBy(one => one.Key, StringComparer.Ordinal).Take(request.Limit)
            .Select(one => new JsonObject { ["value"] = one.Key, ["count"] = one.Value });
        return new JsonObject { ["values"] = new JsonArray([.. top]), ["different"] = counts.Count }.ToJsonString();
    }

    private async Task<string> ListAsync(SearchRequest page, CancellationToken cancel)
    {
        var isEvents = page.Kind == SearchKind.Events;
        if (_items is null)
        {
            _items = (isEvents ? MergeEventsAsync(page, cancel) : JoinRowsAsync(page, cancel)).GetAsyncEnumerator(cancel);
            _hasNext = await _items.MoveNextAsync();
        }

        var items = new List<string>();
        for (; _hasNext && items.Count < page.Limit; _hasNext = await _items.MoveNextAsync()) items.Add(_items.Current);
        var rest = new JsonObject { ["more"] = _hasNext || _isTruncated };
        if (_hasNext) rest["next"] = "all"; // This object keeps the place.
        if (page.Kind == SearchKind.Table)
        {
            rest["columns"] = new JsonArray([.. _columns.Values.Select(column => column?.DeepClone())]);
            rest["notes"] = new JsonArray([.. _notes.Values.Select(note => note.DeepClone())]);
        }

        // The items stay as the cores wrote them.
        return $$"""{"{{(isEvents ? "events" : "rows")}}":[{{string.Join(',', items)}}],{{rest.ToJsonString()[1..]}}""";
    }

    private async IAsyncEnumerable<string> MergeEventsAsync(SearchRequest request, [EnumeratorCancellation] CancellationToken cancel)
    {
        request = request with { Limit = Math.Min(request.Limit, Math.Max(MinPage, MaxBufferedEvents / tenants.Count)) };
        var heads = new PriorityQueue<(int Tenant, IAsyncEnumerator<JsonElement> Events), (long Time, int Tenant)>();
        var number = 0;
        await foreach (var first in AskAllAsync(_ => request, cancel))
            await AdvanceAsync(number++, ReadAsync(first, cancel).GetAsyncEnumerator(cancel));
        while (heads.TryDequeue(out var head, out _))
        {
            yield return WithTenant(head.Events.Current, tenants[head.Tenant]);
            await AdvanceAsync(head.Tenant, head.Events);
        }

        async Task AdvanceAsync(int tenant, IAsyncEnumerator<JsonElement> events)
        {
            if (!await events.MoveNextAsync()) return;
            var ticks = SearchWarnings.OrderTimeOf(events.Current, request.Clock).UtcTicks;
            heads.Enqueue((tenant, events), (request.NewestFirst ? -ticks : ticks, tenant));
        }
    }

    private async IAsyncEnumerable<string> JoinRowsAsync(SearchRequest request, [EnumeratorCancellation] CancellationToken cancel)
    {
        _columns[TenantField.Name] = new JsonObject { ["name"] = TenantField.Name, ["role"] = "group" };
        var stages = request.Stages?.TrimStart().TrimStart('|') ?? "";
        var usesField = stages.Contains(TenantField.Name, StringComparison.Ordinal);
        await foreach (var first in AskAllAsync(RequestFor, cancel))
            await foreach (var row in ReadAsync(first, cancel)) yield return WithTenant(row, first.Tenant);

        SearchRequest RequestFor(string tenant) =>
            usesField ? request with { Stages = $"eval {TenantField.Name} = \"{tenant}\" | {stages}" } : request;
    }

    /// <summary>Returns the events or rows of all pages of one tenant.</summary>
    private async IAsyncEnumerable<JsonElement> ReadAsync(TenantPage first, [EnumeratorCancellation] CancellationToken cancel)
    {
        var (tenant, request, answer) = first;
        for (var page = request; page is not null;)
        {
            if (!ReferenceEquals(page, request)) answer = await AskAsync(tenant, page, cancel);
            var json = answer.Json!.Value;
            Collect(tenant, json);
            var items = json.GetProperty(request.Kind == SearchKind.Events ? "events" : "rows");
            foreach (var item in items.EnumerateArray()) yield return item;
            page = json.TryGetProperty("next", out var next) ? page with { From = next.GetString(), Scope = answer.Scope } : null;
            _isTruncated |= page is null && json.TryGetProperty("more", out var more) && more.GetBoolean();
        }
    }

    private void Collect(string tenant, JsonElement page)
    {
        foreach (var column in ListOf("columns")) _columns.TryAdd((string)column["name"]!, column);
        foreach (var note in ListOf("notes"))
        {
            note["text"] = $"tenant {tenant}: {note["text"]}";
            _notes.TryAdd((string)note["text"]!, note);
        }

        IEnumerable<JsonNode> ListOf(string name) =>
            page.TryGetProperty(name, out var list) ? list.EnumerateArray().Select(item => JsonNode.Parse(item.GetRawText())!) : [];
    }

    private sealed record TenantPage(string Tenant, SearchRequest Request, SearchAnswer Answer);

    private sealed class TenantFailedException(string message) : Exception(message);
}
