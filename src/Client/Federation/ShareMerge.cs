using System.Text.Json;
using Massif.Contracts;
using Massif.Domain;
using Massif.Query;
using Massif.Query.Intel;
using Massif.Query.Results;
using Massif.Query.Stages;

namespace Massif.Client;

/// <summary>Merges the partial states of several domains, pass by pass, as a client merges those of one domain's slices.</summary>
/// <remarks>Its methods throw <see cref="SearchException"/> where one domain with all the events might answer differently.</remarks>
internal sealed class ShareMerge(List<DomainSearch> domains, SearchRequest request, bool isByTime)
{
    private const int MinExportRows = 1_000;

    private readonly Lock _gate = new();
    private readonly double[] _progress = new double[domains.Count];

    private bool HasFailure => domains.Exists(one => one.HasFailed);

    /// <summary>Refuses a search that has read a table with other rows in one domain than in another.</summary>
    public static void RequireSameTables(List<DomainSearch> domains) =>
        RequireSame(domains.ConvertAll(one => (one.Name, VersionsOf(one.Answer.Scope.Tables))));

    /// <summary>Returns the result; null if a domain has failed.</summary>
    public async Task<JsonElement?> RunAsync(CancellationToken cancel)
    {
        var readsDomain = request.Kind == SearchKind.Table && Check(request.Stages ?? "");
        var found = await Task.WhenAll(domains.Select(one => one.BindAsync(one.RequestFor(For(one, readsDomain)), cancel)));
        if (HasFailure) return null;
        BoundSearch[] bound = [.. found.OfType<BoundSearch>()];
        RequireSame([.. domains.Zip(bound, (one, search) => (one.Name, InputsOf(search)))]);
        try
        {
            var (result, pass) = (await CreateAsync(bound[0], cancel), 0);
            do
            {
                pass++;
                Array.Clear(_progress);
                var earlier = Task.CompletedTask; // Only partial rows of SQL depend on their order.
                await Task.WhenAll(bound.Select((search, i) =>
                    earlier = AddShareAsync(result, i, search, pass, result is SqlParts ? earlier : Task.CompletedTask, cancel)));
                if (result is SqlParts && domains.Exists(one => one.IsTooLarge)) await MergeSqlAsync(default, cancel); // For its error.
                if (HasFailure) return null;
            }
            while (result.NextPass() is not null);
            return result is SqlParts parts ? await MergeSqlAsync(parts.Rows, cancel) : SliceResults.ToJson(result);
        }
        catch (InsufficientMemoryException)
        {
            throw new SearchException("the results of the domains are too large to merge. Narrow the search");
        }
    }

    private static void RequireSame(List<(string Domain, IEnumerable<(string What, string Version)> Inputs)> all)
    {
        var (first, expected) = all[0];
        foreach (var (domain, inputs) in all.Skip(1))
        {
            if (inputs.Except(expected).Concat(expected.Except(inputs)).FirstOrDefault().What is not { } what) continue;
            throw new SearchException(
                $"the query reads {what}, in which domain {domain} differs from domain {first}. Make them equal, or search them apart");
        }
    }

    private static IEnumerable<(string, string)> VersionsOf(IReadOnlyList<TableInfo>? tables) =>
        (tables ?? []).Select(table => ($"the table {table.Name}", table.Revision));

    // A list that is read for each event is that of the event's domain: feeds are never updated everywhere at once.
    private static IEnumerable<(string, string)> InputsOf(BoundSearch search) =>
    [
        .. VersionsOf(search.Request.Tables),
        .. search.Lists.Where(list => search.Plan?.ListsOfMerge.Any(name => IndicatorList.Selects(name, list.Name)) == true)
            .Select(list => ($"the indicator list {list.Name}", list.Revision)),
        ("the assets", search.Assets?.Text ?? ""),
    ];

    private static string WithDomain(string stages, string name) =>
        $"eval {DomainField.Name} = \"{name}\" | {stages.TrimStart().TrimStart('|')}";

    /// <summary>Checks stages, and returns whether they read the domain. The domains report the errors of invalid ones.</summary>
    private bool Check(string stages)
    {
        var context = domains[0].RequestFor(request).StageContext;
        if (!StagePlan.TryParse(stages, context, out var plan, out _)) return false;
        if (!isByTime && !plan.GroupsFirst)
        {
            var remedy = request.Clock == SearchClock.Arrival ? "search by event time" : $"run in each: {Features.UpgradeCommand}";
            throw new SearchException(
                $"the order of arrival holds only within one domain, so begin these stages with stats, top or timechart, or {remedy}");
        }

        if (plan.SubsearchReadsEvents && domains.Find(one => one.Copies is not []) is { } upper)
        {
            throw new SearchException(
                $"domain {upper.Name} has copies of events from {upper.Copies[0].Path}, which a subsearch would count twice");
        }

        if (!plan.Fields.Any(DomainFilter.IsDomain)) return false;
        if (StagePlan.TryParse(WithDomain(stages, "x"), context, out var named, out _) && !named.Fields.Any(DomainFilter.IsDomain))
            return true;
        throw new SearchException($"only the filter and the stages of the main query can read {DomainField.Name}");
    }

    private SearchRequest For(DomainSearch domain, bool readsDomain) =>
        request with { Stages = readsDomain ? WithDomain(request.Stages!, domain.Name) : request.Stages, OnProgress = null };

    /// <summary>Returns the empty result of all domains, with what its stages look up after the merge.</summary>
    private async Task<PartialResult> CreateAsync(BoundSearch first, CancellationToken cancel)
    {
        if (request.Kind == SearchKind.Rows) return new SqlParts();
        if (request.Kind != SearchKind.Table) return SliceResults.For(request, SlicePlan.Unknown, null, cancel)!;
        var context = first.Lookups is { } lookups ? await lookups.ReadAsync(isLong: true, cancel) : first.Request.StageContext;
        if (context is null)
            throw new SearchException($"the tables, lists or assets of domain {domains[0].Name} are absent, too large or unreadable");
        var plan = StagePlan.Parse(first.Request.Stages!, context);
        return new StageTable(plan, request.Limit, request.From, _ => cancel.ThrowIfCancellationRequested())
        {
            MayAbridge = true,

            // Each page of an export would otherwise discard most of what the domains have sent.
            ShareLimit = plan.IsStreaming && request.Limit > MinExportRows ? Math.Max(request.Limit / domains.Count, 1) : null,
        };
    }

    private async Task AddShareAsync(PartialResult result, int index, BoundSearch bound, int pass, Task turn, CancellationToken cancel)
    {
        var (domain, scope) = (domains[index], domains[index].Answer.Scope);
        var own = bound.Request with { Scope = scope, OnProgress = one => Report(index, (double)one.Done / one.Slices, pass) };
        if (result is StageTable table) own = own with { From = table.CursorIn(domain.Mark), Limit = table.ShareLimit ?? own.Limit };
        if (await domain.ShareAsync(bound with { Request = own }, NewShare, cancel) is not { } share) return;
        await turn;
        if (pass > 1 && domain.Answer.Scope != scope) domain.Fail("it has deleted events during the search; search again");
        else lock (_gate) result.Add(share, domain.Mark);

        PartialResult NewShare()
        {
            lock (_gate) return result.ShareOf(domain.Mark);
        }
    }

    private void Report(int index, double done, int pass)
    {
        lock (_gate)
        {
            _progress[index] = done;
            request.OnProgress?.Invoke(new(Math.Max(1, (int)(100 * _progress.Average())), 100, pass, null));
        }
    }

    // Cores would have to see the rows of other domains, and could change them.
    private Task<JsonElement> MergeSqlAsync(ReadOnlyMemory<byte> rows, CancellationToken cancel) =>
        domains[0].Domain.Client.Options.MergeSql?.Invoke(request.Sql ?? "", rows, request.Limit, cancel)
        ?? throw new SearchException("this client cannot merge the SQL results of several domains; use stages");
}
