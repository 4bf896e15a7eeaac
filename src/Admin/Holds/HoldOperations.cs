using Massif.Client;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Admin;

/// <summary>Reads and changes legal holds.</summary>
internal static class HoldOperations
{
    private const int VisibleAttempts = 25;

    private static readonly TimeSpan VisiblePause = TimeSpan.FromMilliseconds(200);

    /// <summary>Returns the tenant of a session, or all that its key may read.</summary>
    public static IEnumerable<DomainTenant> ChosenTenants(this DomainSession session, bool isAll) =>
        isAll && session.Tenant == DomainTenant.DefaultName ? session.Domain.PresentTenants() : [session.View!.Tenant];

    /// <summary>Returns why a proposal's signatures cannot lift its hold; null if they may, or it lifts none.</summary>
    public static async Task<string?> FindMissingForLiftAsync(this OperationContext context, SignedText proposal, CancellationToken cancel)
    {
        if (proposal.Kind != DecisionKind.Holds || HoldDecision.Parse(proposal.Text, new())?.Lift is not { } name) return null;
        var hold = (await context.ReadHoldsAsync(cancel)).FirstOrDefault(one => one.Name == name);
        if (hold is null || hold.ProtectedUntil <= DateTimeOffset.UtcNow) return null;
        var earlier = hold.Administrators.Select(one => one.Id).ToList();
        if (earlier.Count(proposal.Signers.Contains) >= 2) return null;
        return $"the hold needs two signatures of those who were administrators when it was added: {string.Join(", ", earlier)}";
    }

    /// <summary>Returns the holds that are in effect.</summary>
    public static Task<IReadOnlyList<LegalHold>> ReadHoldsAsync(this OperationContext context, CancellationToken cancel) =>
        context.ReadHoldsAsync(context.Tenant, cancel);

    /// <summary>Returns the holds of a tenant.</summary>
    public static async Task<IReadOnlyList<LegalHold>> ReadHoldsAsync(
        this OperationContext context, string tenant, CancellationToken cancel)
    {
        if (!context.Has(Feature.Holds)) return [];
        var response = await context.Cores.In(tenant).QueryAsync(HoldApi.List, Empty.Value, cancel);
        return response?.Holds ?? throw context.Unknown("the list of holds");
    }

    /// <summary>Returns a hold that has just been added. The first cores to respond may not have applied it yet.</summary>
    public static async Task<LegalHold> AwaitHoldAsync(this OperationContext context, string name, CancellationToken cancel)
    {
        for (var attempt = 0; attempt < VisibleAttempts; attempt++)
        {
            var response = await context.Cores.QueryAsync(HoldApi.List, Empty.Value, cancel);
            if (response?.Holds.FirstOrDefault(one => one.Name == name) is { } hold) return hold;
            await Task.Delay(VisiblePause, context.Time, cancel);
        }

        throw Failure.NotDone($"The cores have accepted the hold {name}, but too few list it. See: massif hold ls");
    }

    /// <summary>Counts the stored events whose arrival or own time is in the period of a hold.</summary>
    /// <returns>Their number, or else why it is unknown.</returns>
    public static async Task<(long? Events, string? Error)> CountHeldAsync(
        this OperationContext context, LegalHold hold, CancellationToken cancel)
    {
        var channel = hold.Channel is null ? "" : $" and massif.channel == \"{hold.Channel}\"";
        var where = $"({InPeriod("event.created")} or {InPeriod("@timestamp")}){channel}";
        var answer = await context.Cores.SearchAsync(new() { Kind = SearchKind.Count, Where = where }, cancel);
        return answer.Read()?.Count is { } count ? (count, null) : (null, $"{answer.Error}");

        string InPeriod(string field) => FormattableString.Invariant($"({field} >= \"{hold.Since.UtcDateTime:O}\"")
            + (hold.Until is { } until ? FormattableString.Invariant($" and {field} < \"{until.UtcDateTime:O}\")") : ")");
    }

    /// <summary>Adds or lifts a hold. The text is checked first, because no core sees a proposal until it is approved.</summary>
    public static async Task ChangeHoldsAsync(this OperationContext context, HoldDecision change, CancellationToken cancel)
    {
        context.Require(Feature.Holds, HoldApi.Requires);
        var errors = new ConfigErrors();
        if (HoldDecision.Parse(change.ToText(), errors) is null) throw Failure.OfRequest(errors);
        await context.DecideAsync(DecisionKind.Holds, change.ToText(), cancel);
    }
}
