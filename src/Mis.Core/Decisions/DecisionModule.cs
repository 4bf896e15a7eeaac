using System.Text;
using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Core.Api;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;

namespace Massif.Mis.Core;

/// <summary>Serves <see cref="DecisionApi"/>. A decision needs an operator's signature; a certificate alone changes nothing.</summary>
internal static class DecisionRoutes
{
    public static void Map(ApiRouter api)
    {
        api.Map(DecisionApi.Submit, call => SubmitAsync(api, call.Context, call.Cancel));
        api.MapQuery(DecisionApi.Receipt, (state, request) => state.Decisions.FindReceipt(request.Digest));
        api.MapJson(DecisionApi.History, async call =>
            new([.. (await api.Model.QueryAsync(state => state.History.Decisions, call.Cancel)).Where(call.Scope.Allows)]));
        api.MapQuery(DecisionApi.Outputs, (state, _) => new(state.Feed.Outputs.Text, state.Feed.OutputsVersion));
        api.MapQuery(DecisionApi.Rules, (state, _) => new(state.Correlation.DecidedRules.Text, state.Correlation.DecidedRules.Version));
        api.MapQuery(DecisionApi.EarlierRules, (state, _) => new(state.EarlierRules.Text, state.Correlation.DecidedRules.Version));
        api.MapQuery(DecisionApi.RuleHistory, (state, _) => new(state.EarlierRules.Versions, state.Correlation.DecidedRules.Version));
        api.MapQuery(DecisionApi.RuleVersion, (state, request) =>
            state.EarlierRules.Find(request.Number) is { } text ? new(text, state.Correlation.DecidedRules.Version) : null);
        api.MapQuery(DecisionApi.Users, (state, _) => new(state.People.List.Text, state.People.List.Version));
        api.MapQuery(AttestationApi.Get, (state, _) => state.Attestations?.Current ?? new(0, []));
        api.MapQuery(RenewalApi.State, (state, _) => state.Renewals?.Current ?? new(0, 0, []));
        api.MapJson(RenewalApi.Permit, call => api.Model.GetPermitAsync(call.Request.Core, call.Cancel));
        api.MapQuery(DiversityApi.Get, (state, _) => state.Diversity.Current);
        api.MapQuery(AssetApi.Get, (state, _) => state.Assets.Source);
        api.MapQuery(SigningApi.Get, (state, _) => state.Signing.Current);
        api.MapQuery(WorkspaceApi.Get, (state, _) => state.Workspace.Current);
        api.MapQuery(PolicyApi.Get, (state, _) => state.Policy.Current);
        api.MapQuery(TopicApi.Get, (state, _) =>
            state.Topics?.Table is { } table ? new(table.Version, table.Clients, table.Topics) : new(0, [], []));
        api.MapJson(DecisionApi.NextDescription, call => Task.FromResult(DescriptionAfter(api.Model, call.Request.Epoch)));
        api.MapJson(DecisionApi.Chain, call => Task.FromResult<ChainResponse?>(
            new([.. ChainPage.Read(api.Model.DescriptionAfter, call.Request.Epoch).Select(one => Encoding.UTF8.GetString(one.Span))])));
    }

    private static async Task SubmitAsync(ApiRouter api, HttpContext context, CancellationToken cancel)
    {
        context.Features.GetRequiredFeature<IHttpMaxRequestBodySizeFeature>().MaxRequestBodySize = SignedText.BytesMax;
        using var body = new MemoryStream();
        try
        {
            await context.Request.Body.CopyToAsync(body, cancel);
        }
        catch (BadHttpRequestException)
        {
            await ApiAnswers.ErrorAsync(context, StatusCodes.Status413PayloadTooLarge, "a decision must not exceed 512 KiB");
            return;
        }

        // Not the API client, which stands for all cores.
        var sender = DomainTrust.NameOf(context.Connection.ClientCertificate!)!;
        if (await api.Model.DecideAsync(body.ToArray(), sender, cancel) is { } rejection)
        {
            if (rejection.Code != RejectionCodes.Recorded) api.CountRejection("decision");
            await ApiAnswers.ErrorAsync(context, StatusCodes.Status409Conflict, rejection.Message, rejection.Code);
            return;
        }

        context.Response.StatusCode = StatusCodes.Status202Accepted;
    }

    // Without the cores' signatures for the end of the epoch: each core may have different ones, and f + 1 responses must be equal.
    private static DescriptionResponse? DescriptionAfter(ICoreReadModel model, uint epoch) => model.DescriptionAfter(epoch) is { } bytes
        ? new(SignedText.TryParse(bytes.Span, out var signed) ? signed.ToString() : Encoding.UTF8.GetString(bytes.Span))
        : null;
}
