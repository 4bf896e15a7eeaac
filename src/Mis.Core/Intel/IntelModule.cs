using System.Buffers;
using System.Text;
using Massif.Archive.Search;
using Massif.Contracts;
using Massif.Mis.Core.Api;
using Massif.Query.Intel;
using Massif.Replicated.Intel;
using Microsoft.AspNetCore.Http;

namespace Massif.Mis.Core;

internal sealed class IntelModule : CoreModule
{
    private const int PageBytes = 384 * 1024;

    public override IEnumerable<ApiEndpoint> Polls => [IntelApi.Lists, IntelApi.Entries, IntelApi.Lookup];

    public override void Map(ApiRouter api)
    {
        api.MapQuery(IntelApi.Lists, (state, _) => state.Intel.Table.Summary);
        api.MapJson(IntelApi.Entries, async call => PageOf(await TableAsync(call.Model, call.Cancel), call.Request));
        api.MapJson(IntelApi.Lookup, async call => Find(await TableAsync(call.Model, call.Cancel), call.Request));
    }

    /// <summary>Gives a search the lists and tables that its filter tests. Returns null after sending an error.</summary>
    public static async Task<SearchQuestion?> BindAsync(SearchQuestion question, ApiCall<SearchParameters> call, ICoreReadModel model)
    {
        if (question.Where is not { } where || !where.Lists.Any()) return question;
        var table = await TableAsync(model, call.Cancel);
        var listed = await TableBinder.ChooseListedAsync(call, model);
        var names = listed?.Select(one => one.Name).ToList() ?? [];
        if (listed is not { } tables || (call.Request.Intel ?? table.Version) != table.Version)
            await ApiAnswers.ErrorAsync(call.Context, StatusCodes.Status409Conflict, "this core has another version of the lists");
        else if ((table.CheckKnown(where.Lists, names) ?? IndicatorList.CheckTables(where.Tables, names)) is { } unknown)
            await ApiAnswers.ErrorAsync(call.Context, StatusCodes.Status400BadRequest, $"where: {unknown}");
        else
            return question with { Where = where.With([.. table.Lists, .. tables.Select(one => one.AsList())]), IsSelfContained = false };
        return null;
    }

    private static Task<IntelTable> TableAsync(ICoreReadModel model, CancellationToken cancel) =>
        model.QueryAsync(state => state.Intel.Table, cancel);

    private static IntelPage? PageOf(IntelTable table, IntelPageRequest request)
    {
        if (table.All.FirstOrDefault(list => list.Info.Revision == request.Revision) is not { Entries: var entries }) return null;
        var (records, next) = (new ArrayBufferWriter<byte>(), request.From);
        while (next < IndicatorSet.Buckets && records.WrittenCount < PageBytes) records.Write(entries.RecordsOf(next++));
        return new(Convert.ToBase64String(records.WrittenSpan), next < IndicatorSet.Buckets ? next : null);
    }

    private static IntelMatches Find(IntelTable table, IntelLookup request)
    {
        var (value, matches) = (Encoding.UTF8.GetBytes(request.Value), new List<IntelMatch>());
        foreach (var list in table.All)
            if ((list.Entries.Find(value, request.At) ?? list.Entries.Find(value, 0)) is { } entry) matches.Add(list.Describe(entry));
        return new(table.Version, matches);
    }
}
