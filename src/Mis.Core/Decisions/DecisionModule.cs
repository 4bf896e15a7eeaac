using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Core.Api;
using Microsoft.AspNetCore.Http;

namespace Massif.Mis.Core;

/// <summary>A decision needs an operator's signature; a certificate alone changes nothing.</summary>
internal sealed class DecisionModule : CoreModule
{
    public override IEnumerable<ApiEndpoint> Polls => [DecisionApi.Receipt, DecisionApi.History];

    public override void Map(ApiRouter api)
    {
        var slow = new SlowDecisions(api.Model);
        api.Map(DecisionApi.Submit, call => SubmitAsync(api, slow, call.Context, call.Scope, call.Cancel));
        api.MapQuery(DecisionApi.Receipt, (state, request) => state.Decisions.FindReceipt(request.Digest));
        api.MapJson(DecisionApi.History, async call =>
            new([.. (await call.Model.QueryAsync(state => state.History.Decisions, call.Cancel)).Where(call.Scope.Allows)]));
    }

    private static async Task SubmitAsync(
        ApiRouter api, SlowDecisions slow, HttpContext context, ReadScope scope, CancellationToken cancel)
    {
        if (await RequestBody.TryReadAsync(context, SignedText.BytesMax, cancel) is not { } body)
        {
            await ApiAnswers.ErrorAsync(context, StatusCodes.Status413PayloadTooLarge, "a decision must not exceed 512 KiB");
            return;
        }

        var decision = body.ToArray();
        var foreign = TenantAccess.CheckSubmission(decision, scope, api.Trust.Description)
            ?? GatewayAccess.CheckSubmission(decision, ApiClients.Of(context));
        if (foreign is null && !await slow.TryPrepareAsync(decision, cancel))
        {
            await ApiAnswers.ErrorAsync(context, StatusCodes.Status409Conflict, "the core is compiling rules", RejectionCodes.Busy);
            return;
        }

        // Not the API client, which stands for all cores.
        var sender = DomainTrust.NameOf(context.Connection.ClientCertificate!)!;
        if ((foreign ?? await api.Model.DecideAsync(decision, sender, cancel)) is { } rejection)
        {
            if (rejection.Code != RejectionCodes.Recorded) api.CountRejection("decision");
            await ApiAnswers.ErrorAsync(context, StatusCodes.Status409Conflict, rejection.Message, rejection.Code);
            return;
        }

        context.Response.StatusCode = StatusCodes.Status202Accepted;
    }
}
