using System.Net;
using Massif.Archive;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Mis.Core.Cold;

/// <summary>Reads the cold catalogs of a domain's cores, and accepts what f + 1 of them list identically.</summary>
/// <param name="client">The connections to the cores.</param>
/// <param name="domain">The domain.</param>
internal sealed class ColdPeers(VotingClient client, DomainDescription domain)
{
    private readonly Votes _votes = new(domain.Quorums.Faults);

    /// <summary>Gets what requests a page from a core in place of the client; null except in the simulation.</summary>
    public Func<string, ColdListRequest, Task<BackupResponse>>? Transport { get; init; }

    /// <summary>Merges the entries of f + 1 or more cores for one object.</summary>
    /// <remarks>Their names and versions can all differ. Whoever adopts the object then searches the store for it.</remarks>
    public static ColdObject Merge(Votes votes, List<ColdObject> alike)
    {
        var intact = alike.FindAll(entry => !entry.IsDamaged);
        var isDamaged = intact.Count <= votes.Faults || alike.Count - intact.Count > votes.Faults;
        return (votes.Identical(intact).FirstOrDefault() ?? alike[0].Unplaced()) with { IsDamaged = isDamaged };
    }

    /// <summary>Returns whether another core needs objects that have expired for this one more than a day ago.</summary>
    public static bool HoldsBack(IReadOnlyDictionary<string, DateTimeOffset> other, IReadOnlyDictionary<string, DateTimeOffset> own) =>
        own.Keys.Union(other.Keys).Any(channel =>
            own.GetValueOrDefault(channel, own[""]) - other.GetValueOrDefault(channel, other.GetValueOrDefault("")) > TimeSpan.FromDays(1));

    /// <summary>Returns <see cref="ColdListResponse.Unneeded"/>.</summary>
    public static IReadOnlyList<ObjectPeriod>? ListUnneeded(ColdTier tier, DateTimeOffset now) =>
        tier.ListUnneeded(now).Select(one => new ObjectPeriod(one.Channel, one.Since, one.Until))
            .ToList() is [_, ..] all ? all : null;

    /// <summary>Returns the next confirmed objects up to a position, newest first, and the position to continue at, or else 0.</summary>
    /// <exception cref="IOException">More than f cores do not respond.</exception>
    public Task<(List<ColdObject> Objects, ulong Next)> ListAsync(string channel, ulong last, CancellationToken cancel) =>
        ListAsync(channel, last, null, cancel);

    /// <inheritdoc cref="ColdComparison.RunAsync"/>
    public Task<ColdConfirmation> ConfirmAsync(CancellationToken cancel) => new ColdComparison(client).RunAsync(cancel);

    /// <summary>The same listing, but an object counts as damaged unless f + 1 cores of a confirmation list it as intact.</summary>
    /// <exception cref="IOException">More than f cores do not respond.</exception>
    public async Task<(List<ColdObject> Objects, ulong Next)> ListAsync(
        string channel, ulong last, ColdConfirmation? confirmation, CancellationToken cancel)
    {
        var replies = await RequestAsync(new((long)last, channel.Length == 0 ? null : channel), cancel);
        if (replies.Count(one => one.Error is not null) > _votes.Faults)
            throw new IOException($"too few cores list their cold objects ({ErrorsIn(replies)})");
        var lists = replies.Select(one => (one.Page?.Objects ?? []).Take(ColdApi.PageSize).Select(ColdObject.Parse).OfType<ColdObject>()
            .Where(entry => entry.Channel == channel && entry.Last <= last).ToList()).ToList();
        var objects = new List<ColdObject>();
        foreach (var alike in _votes.GroupItems(lists, entry => entry.Unplaced()).OrderByDescending(alike => alike.Key.Last))
            if (objects is not [.., var newer] || alike.Key.Last < newer.First) objects.Add(Merge(_votes, [.. alike]));

        if (confirmation is not null)
        {
            var fresh = lists.Where((_, core) => confirmation.Cores.Contains(domain.Replicas[core].Id));
            var intact = _votes.Items(fresh.Select(list => list.Where(entry => !entry.IsDamaged).Select(entry => entry.Hash))).ToHashSet();
            objects = objects.ConvertAll(entry => intact.Contains(entry.Hash) ? entry : entry with { IsDamaged = true });
        }

        var next = _votes.Highest(lists.Select(list => list.Count < ColdApi.PageSize ? 0 : list.Min(entry => entry.First) - 1));
        return (objects, objects is [.., var oldest] ? Math.Min(next, oldest.First - 1) : next);
    }

    /// <summary>Returns the channels that f + 1 cores store in separate objects, with the time from which they need each.</summary>
    public async Task<Dictionary<string, DateTimeOffset>> ListChannelsAsync(CancellationToken cancel) =>
        _votes.GroupItems((await RequestAsync(new(0), cancel)).Select(one => one.Page?.Needs), need => need.Key)
            .ToDictionary(needs => needs.Key, needs => _votes.Highest(needs.Select(need => need.Value)));

    /// <summary>Returns what each core with a cold tier needs, by its ID.</summary>
    /// <exception cref="IOException">One core does not respond, so it may need anything.</exception>
    public async Task<Dictionary<string, IReadOnlyDictionary<string, DateTimeOffset>>> GetNeedsAsync(CancellationToken cancel)
    {
        var replies = await RequestAsync(new(0), cancel);
        return ErrorsIn(replies) is { Length: > 0 } errors
            ? throw new IOException($"a core may still need them ({errors})")
            : domain.Replicas.Zip(replies, (core, reply) => (core.Id, reply.Page)).Where(one => one.Page is not null)
                .ToDictionary(one => one.Id, one => one.Page!.Needs);
    }

    /// <summary>Returns the periods that each core with a cold tier does not need. One that does not respond has none.</summary>
    public async Task<IEnumerable<IEnumerable<ColdInterval>>> GetUnneededAsync(CancellationToken cancel) =>
        from reply in await RequestAsync(new(0), cancel)
        where reply is not (null, null)
        select (reply.Page?.Unneeded ?? []).Select(one => new ColdInterval(one.Channel, one.Since, one.Until));

    /// <summary>Returns the cores that list an object, and those that do not respond.</summary>
    public IReadOnlyList<string> FindUsers(ColdObject entry, CancellationToken cancel)
    {
        var request = new ColdListRequest((long)entry.Last, entry.Channel.Length == 0 ? null : entry.Channel);
        var name = entry.Unplaced().Name;
        return
        [
            .. from one in domain.Replicas.Zip(RequestAsync(request, cancel).GetAwaiter().GetResult())
               let newest = ColdObject.Parse(one.Second.Page?.Objects is [var line, ..] ? line : null)
               where one.Second.Error is not null || newest?.Unplaced().Name == name
               select one.First.Id,
        ];
    }

    /// <summary>Returns the objects of a core that fewer than f other cores list too.</summary>
    /// <exception cref="IOException">More than f cores do not respond.</exception>
    public IEnumerable<ColdObject> FindUnconfirmed(ColdTier own, Func<ColdObject, bool> isSuspect, CancellationToken cancel)
    {
        foreach (var channel in own.Needs(TimeProvider.System.GetUtcNow()).Keys)
        {
            foreach (var page in own.List(channel, long.MaxValue).Where(isSuspect).Chunk(ColdApi.PageSize / 2))
            {
                // This core's own response is one of the f + 1, and it is one of the f faulty cores if its state was wrong.
                var confirmed = ListAsync(channel, page[0].Last, cancel).GetAwaiter().GetResult().Objects;
                foreach (var entry in page.ExceptBy(confirmed.Select(one => one.Hash), one => one.Hash)) yield return entry;
            }
        }
    }

    private static string ErrorsIn((ColdListResponse? Page, string? Error)[] replies) =>
        string.Join("; ", replies.Select(one => one.Error).OfType<string>());

    private Task<(ColdListResponse? Page, string? Error)[]> RequestAsync(ColdListRequest request, CancellationToken cancel) =>
        Task.WhenAll(domain.Replicas.Select(async core =>
        {
            var response = await (Transport?.Invoke(core.Id, request)
                ?? new BackupClient(client).GetAsync(core.Id, ColdApi.Objects.PathFor(request), cancel));
            var page = response.As<ColdListResponse>();
            var hasFailed = page is null && response.Status != HttpStatusCode.NotFound;
            return (page, hasFailed ? $"{core.Id}: {response.Error ?? "its response is malformed"}" : null);
        }));
}
