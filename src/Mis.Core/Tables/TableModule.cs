using Massif.Contracts;
using Massif.Mis.Core.Api;
using Massif.Query.Tables;
using Massif.Replicated.Tables;

namespace Massif.Mis.Core;

internal sealed class TableModule : CoreModule
{
    // JSON can take six bytes for a character.
    private const int PageCharacters = 128 * 1024;

    public override IEnumerable<ApiEndpoint> Polls => [TableApi.List, TableApi.Rows];

    public override void Map(ApiRouter api)
    {
        api.MapQuery(TableApi.List, (state, _) => state.Get<AgreedTables>().Current.Summary);
        api.MapJson(TableApi.Rows, async call =>
        {
            var request = call.Request;
            var table = await call.Model.QueryAsync(state => state.Get<AgreedTables>().Find(request.Name, request.Revision), call.Cancel);
            return table is null ? null : PageOf(table, request.From);
        });
    }

    private static TablePage PageOf(LookupTable table, int from)
    {
        var rows = new List<IReadOnlyList<string>>();
        var next = from;
        for (var characters = 0; next < table.Count && characters < PageCharacters; next++)
        {
            rows.Add(table.RowAt(next));
            characters += rows[^1].Sum(cell => cell.Length + 1);
        }

        return new(rows, next < table.Count ? next : null);
    }
}
