using Massif.Client;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Admin;

/// <summary>Reads who created the tokens, and which of them a change of users or operators ends.</summary>
internal static class TokenCreators
{
    /// <summary>Returns the known creators of one kind of token, by its name or ID.</summary>
    public static async Task<Dictionary<string, string>> ReadAsync(OperationContext context, TokenKind kind, CancellationToken cancel) =>
        (await QueryAsync(context, context.Cores, cancel) ?? throw context.Unknown("the creators of tokens"))
            .Where(one => one.Kind == kind).ToDictionary(one => one.Token, one => one.Creator);

    /// <summary>Returns a line for each token of an administrator whom the next list of users removes or demotes.</summary>
    public static async Task<IReadOnlyList<string>> DescribeEndingAsync(
        OperationContext context, PeopleList present, PeopleList next, CancellationToken cancel)
    {
        var lost = present.People.Where(user => user.Role == PersonRole.Administrator && next.Find(user.Name)?.Role != user.Role)
            .Select(user => (context.Tenant, user.Name)).ToHashSet();
        return lost.Count == 0 ? [] : await DescribeAsync(context, context.Has(Feature.Accounts), IsLost, cancel);

        bool IsLost(string creator)
        {
            if (creator.Split('/', 2) is not [var console, var account]) return false;
            var (tenant, name) = DomainTenant.Split(account);
            return lost.Contains((context.Domain?.AllOperators().FirstOrDefault(one => one.Id == console)?.Tenant ?? tenant, name));
        }
    }

    /// <summary>Returns a line for each token whose key the next description lacks, or no longer allows to create it.</summary>
    public static async Task<IReadOnlyList<string>> DescribeEndingAsync(
        OperationContext context, DomainDescription next, CancellationToken cancel)
    {
        var kept = next.AllOperators().Where(MayCreate).ToDictionary(one => one.Id, one => one.Key);
        var signers = context.Domain!.AllOperators().Where(MayCreate).ToList();
        var staying = signers.Where(one => one.Key.Equals(kept.GetValueOrDefault(one.Id))).Select(one => one.Id).ToHashSet();
        var ends = next.Has(Feature.Accounts);
        if (staying.Count == signers.Count && ends == context.Has(Feature.Accounts)) return [];
        return await DescribeAsync(context, ends, creator => !staying.Contains(creator.Split('/')[0]), cancel);

        static bool MayCreate(DomainOperator one) =>
            one.Role == OperatorRole.Console || DecisionKinds.RoleOf(one) == PersonRole.Administrator;
    }

    // A failure to read must not prevent the removal.
    private static async Task<IReadOnlyList<string>> DescribeAsync(
        OperationContext context, bool ends, Func<string, bool> isLost, CancellationToken cancel)
    {
        if (!context.Has(Feature.Tokens)) return [];
        var tenants = context.Cores.InAllTenants();
        var creators = await tenants.ReadEachAsync(cores => QueryAsync(context, cores, cancel), cancel);
        return [.. tenants.Zip(creators).SelectMany(one => LinesOf(one.First.Options.Tenant, one.Second))];

        IEnumerable<string> LinesOf(string tenant, IReadOnlyList<TokenCreator>? all)
        {
            var place = tenant == context.Tenant ? "" : $" in the tenant {tenant}";
            var outcome = ends ? "ends with that access" : "stays valid at this feature level, so revoke it";
            return all is null
                ? [$"Too few cores responded to list the affected tokens{place}. Check: massif token ls, and massif agent tokens"]
                : all.Where(one => isLost(one.Creator))
                    .Select(one => $"The {YamlMap.Word(one.Kind)} token {one.Token}{place}, created by {one.Creator}, {outcome}.");
        }
    }

    private static async Task<IReadOnlyList<TokenCreator>?> QueryAsync(
        OperationContext context, VotingClient cores, CancellationToken cancel)
    {
        if (context.Has(Feature.Accounts)) return (await cores.QueryAsync(TokenApi.Creators, Empty.Value, cancel))?.Creators;
        return await cores.QueryAsync(TokenApi.Get, Empty.Value, cancel) is { } tokens
            && await cores.QueryAsync(FleetApi.Get, Empty.Value, cancel) is { } fleet
            && await cores.GetHistoryAsync(cancel) is { } history
                ? [.. TokenCreator.FindIn(history, TokenCreator.TokensIn(tokens, fleet))]
                : null;
    }
}
