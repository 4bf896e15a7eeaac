using System.Text;
using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Core.Api;

namespace Massif.Mis.Core;

internal sealed class EpochModule : CoreModule
{
    public override IEnumerable<ApiEndpoint> Polls =>
        [DecisionApi.NextDescription, DecisionApi.Chain, DecisionApi.Copy, RestartApi.Point];

    public override void Open(CoreContext core)
    {
        if (core.Domain.Has(Feature.EpochChains))
            core.Services.Add(new ChainKeeper(core.Config, core.Runtime.Links.IsUp, core.Runtime.Adopt).Service);
    }

    public override void Map(ApiRouter api)
    {
        api.MapJson(DecisionApi.NextDescription, call => Task.FromResult(DescriptionAfter(api.Model, call.Request.Epoch)));
        api.MapJson(DecisionApi.Chain, call => Task.FromResult<ChainResponse?>(
            new([.. ChainPage.Read(api.Model.DescriptionAfter, call.Request.Epoch).Select(one => Encoding.UTF8.GetString(one.Span))])));
        api.MapJson(DecisionApi.Copy, call => Task.FromResult(CopyFor(api.Trust.Description, call.Scope.Tenant.Name)));
        new RestartRoutes(api).Map();
    }

    private static TenantCopyResponse? CopyFor(DomainDescription domain, string name) =>
        domain.FindTenant(name) is { IsDefault: false } tenant
            ? new(
                domain.Epoch,
                DomainText.Of(TenantCopy.IsUsedIn(domain) ? TenantCopy.Of(domain, tenant) : domain),
                AgentToken.PinOf(domain))
            : null;

    // Without the cores' signatures for the end of the epoch: each core may have different ones, and f + 1 responses must be equal.
    private static DescriptionResponse? DescriptionAfter(ICoreReadModel model, uint epoch) => model.DescriptionAfter(epoch) is { } bytes
        ? new(SignedText.TryParse(bytes.Span, out var signed) ? signed.ToString() : Encoding.UTF8.GetString(bytes.Span))
        : null;
}
