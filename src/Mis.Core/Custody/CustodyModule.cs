using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Core.Api;

namespace Massif.Mis.Core;

internal sealed class CustodyModule : CoreModule
{
    /// <summary>Gets the custodian; null without the feature.</summary>
    public CoreCustody? Custody { get; private set; }

    public override IEnumerable<ApiEndpoint> Polls => [CustodyApi.State, CustodyApi.Answers];

    public override void Open(CoreContext core)
    {
        if (!core.Domain.Has(Feature.Custody)) return;
        var custody = Custody = new(core.Config, core.Logger);
        core.Services.Add(custody.Service);
        core.AfterTurn.Add(state => custody.Publish(state.Custody.State));
    }

    public override void Map(ApiRouter api)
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
