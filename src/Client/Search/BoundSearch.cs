using Massif.Contracts;
using Massif.Domain;
using Massif.Query;
using Massif.Query.Intel;
using Massif.Query.Stages;

namespace Massif.Client;

/// <summary>A search with the versions of what it reads besides events, so that a lagging core and a faulty one cannot agree.</summary>
/// <param name="Client">The client, with the reader's rights.</param>
/// <param name="Request">The search, with the versions.</param>
internal sealed record BoundSearch(VotingClient Client, SearchRequest Request)
{
    private const string ListsChanged = "the indicator lists have changed; search again";
    private const string AssetsChanged = "the assets have changed; search again";

    /// <summary>Gets why the search cannot run; null if it can.</summary>
    public SearchAnswer? Failure { get; private init; }

    /// <summary>Gets its stages, if it has any.</summary>
    public StagePlan? Plan { get; private init; }

    /// <summary>Gets the assets, if the stages read them.</summary>
    public AssetsResponse? Assets { get; private init; }

    /// <summary>Gets all indicator lists, if it reads any.</summary>
    public IReadOnlyList<IntelList> Lists { get; private init; } = [];

    /// <summary>Gets the lookups of the stages; null if they have none.</summary>
    public MergeLookups? Lookups => Plan is { HasLookups: true } ? new(Client, Request, Plan, Assets, Lists) : null;

    public static SearchAnswer Failed(string error) => new(null, new(0, 0), [], error);

    public static SearchAnswer Invalid(string error) => Failed(error) with { IsInvalid = true };

    /// <summary>Checks a search, and asks the cores for the versions that it needs.</summary>
    public static async Task<BoundSearch> BindAsync(VotingClient client, SearchRequest request, CancellationToken cancel)
    {
        var plan = default(StagePlan);
        if (request.Kind == SearchKind.Table && !StagePlan.TryParse(request.Stages ?? "", request.StageContext, out plan, out var error))
        {
            var isNewer = StagePlan.TryParse(request.Stages ?? "", request.StageContext with { IsExact = true }, out _, out _);
            return End(Invalid(isNewer ? Feature.ExactStages.UpgradeMessage("these stages require") : error));
        }

        if (client.Options.ReadsOnlyEvents && plan is not null && (plan.HasLookups || plan.Lookups.Any()))
            return End(Invalid(TokenApi.ReadsOnlyEvents));
        var inFilter = request.Where is { } where && EventFilter.TryParseSearch(where, out var filter, out _) ? filter.Lists : [];
        List<string> names = [.. plan?.Lookups ?? []];
        List<string> listed = client.Options is { IsRestricted: false, ReadsOnlyEvents: false }
            ? [.. inFilter.Union(plan?.Lists ?? []).Except([IndicatorList.Any])]
            : [];
        if (names.Count + listed.Count > 0)
        {
            var (tables, failure) = await SearchTables.ChooseAsync(client, request, names, listed, cancel);
            if (failure is not null) return End(failure);
            request = request with { Tables = tables };
            if (plan is not null && !StagePlan.TryParse(request.Stages!, request.StageContext, out plan, out var withColumns))
                return End(Invalid(withColumns));
        }

        if (plan is not null) request = request with { Now = request.Scope?.Now ?? TimeProvider.System.GetUtcNow() };
        if (plan is { HasOtherInputs: true } && FindWiderSubsearch(request) is { } wider) return End(Invalid(wider));
        var assets = default(AssetsResponse);
        if (plan is { ReadsAssets: true })
        {
            // A core denies a restricted reader both this and the search, whose error says why.
            assets = await client.QueryAsync(AssetApi.Get, Empty.Value, cancel);
            request = request with { Assets = assets?.Revision ?? 0 };
            if (request.Scope?.Assets is { } first && first != request.Assets) return End(Failed(AssetsChanged));
        }

        var lists = plan?.Lists.ToList() ?? [];
        IReadOnlyList<IntelList> known = [];
        lists.AddRange(inFilter.Except(request.Tables?.Select(table => table.Name) ?? []));
        if (lists.Count > 0)
        {
            if (await new IntelClient(client).ListAsync(cancel) is not { } current) return End(Failed(IntelClient.Unavailable));
            if (IndicatorList.CheckKnown(lists, [.. current.Lists.Select(list => list.Name)]) is { } unknown) return End(Invalid(unknown));
            (request, known) = (request with { Intel = current.Version }, current.Lists);
            if (request.Scope?.Intel is { } first && first != request.Intel) return End(Failed(ListsChanged));
        }

        return new(client, request) { Plan = plan, Assets = assets, Lists = known };

        BoundSearch End(SearchAnswer failure) => new(client, request) { Failure = failure };
    }

    /// <summary>Returns an answer whose scope keeps the versions for the next pages.</summary>
    public SearchAnswer WithVersions(SearchAnswer answer) => answer with
    {
        Scope = answer.Scope with { Intel = Request.Intel, Assets = Request.Assets, Tables = Request.Tables, Now = Request.Now },
    };

    /// <summary>Returns the error for a failed search whose tables, lists or assets have changed since; null if none has.</summary>
    public async Task<string?> FindChangeAsync(SearchAnswer failed, CancellationToken cancel)
    {
        if (!failed.IsInvalid && await SearchTables.HaveChangedAsync(Client, Request, cancel)) return "a table has changed; search again";
        if (Request.Intel is { } version && (await new IntelClient(Client).ListAsync(cancel))?.Version > version) return ListsChanged;
        if (Request.Assets is not { } revision || !failed.Scope.Plan.HasCuts) return null;
        return (await Client.QueryAsync(AssetApi.Get, Empty.Value, cancel))?.Revision > revision ? AssetsChanged : null;
    }

    private static string? FindWiderSubsearch(SearchRequest request) =>
        StagePlan.Parse(request.Stages!, request.StageContext).FindWiderSubsearch(
            request.Since is { } since ? SearchMoment.At(since).Now!.Value : long.MinValue,
            request.Until is { } until ? SearchMoment.At(until).Now!.Value : long.MaxValue);
}
