using Massif.Contracts;
using Massif.Mis.Core.Api;

namespace Massif.Mis.Core;

/// <summary>Serves <see cref="CustodyApi"/>.</summary>
internal static class CustodyRoutes
{
    public static void Map(ApiRouter api)
    {
        api.MapJson(CustodyApi.State, async call =>
        {
            var custody = await api.Model.QueryAsync(state => state.Custody.State, call.Cancel);
            return custody with { Reads = [.. custody.Reads.Select(WithoutValues)] };
        });
        api.MapQuery(CustodyApi.Answers, (state, read) => state.Custody.AnswersTo(read.Id));
    }

    private static CustodyRead WithoutValues(CustodyRead read) =>
        read with { Answers = [.. read.Answers.Select(answer => answer with { Value = [] })] };
}
