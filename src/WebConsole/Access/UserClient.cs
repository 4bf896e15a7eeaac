using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.Query;

namespace Massif.WebConsole.Access;

/// <summary>What a visitor may ask the replicas. Pages have no other way to events, so that none can forget the limit.</summary>
/// <remarks>
/// Who is limited to channels gets events of these, and an alarm only if all its events are in them. A test of the sources keeps
/// <see cref="VotingClient"/> out of the pages. Answers are read and compared outside of the context of the page, which answers its reader
/// meanwhile.
/// </remarks>
internal sealed class UserClient(VotingClient client, CurrentUser user)
{
    private const string Nothing = "not exists massif.channel"; // Every event has one.

    // The cores enforce the limit as well. The name is sent for users without a limit too, for the cores' audit records.
    private VotingClient Cores => user.Name is { } name ? client.For(name) : client;

    /// <inheritdoc cref="CurrentUser.Name"/>
    public string? Name => user.Name;

    /// <summary>Gets the condition that limits the visitor; null if there is none.</summary>
    public string? Limit => user.Channels switch
    {
        null => null,
        [] => Nothing,
        var some => $"massif.channel in ({string.Join(", ", some.Select(name => $"\"{name}\""))})",
    };

    /// <summary>Gets this domain as a part of a search over several.</summary>
    internal NamedDomain Named => new(client.Options.Domain, Cores) { Narrow = Limited };

    /// <inheritdoc cref="SearchClient.HasExactStagesAsync"/>
    public Task<bool> HasExactStagesAsync(CancellationToken cancel) => Cores.HasExactStagesAsync(cancel);

    /// <summary>Returns a condition for what the visitor may see of the events that fulfil another one; null for all events.</summary>
    /// <exception cref="ArgumentException">The other one has a mistake, which could end the limit.</exception>
    public string? Narrow(string? where)
    {
        if (string.IsNullOrWhiteSpace(where)) return Limit;
        if (Limit is not { } limit) return where;
        if (Subsearches.In(where) is [_, ..] && UserSearch.TryRead(where, out var condition, out _)) return $"{limit} and ({condition})";
        return EventFilter.TryParseSearch(where, out var filter, out var error)
            ? $"{limit} and ({filter.Sources[0]})"
            : throw new ArgumentException(error, nameof(where));
    }

    /// <summary>Returns the agreed response of any endpoint, as far as the visitor may read it; null if there is none.</summary>
    public async Task<TResponse?> QueryAsync<TRequest, TResponse>(
        ApiEndpoint<TRequest, TResponse> endpoint, TRequest request, CancellationToken cancel)
        where TRequest : class
        where TResponse : class => user.Channels is [] ? null : await Cores.QueryAsync(endpoint, request, cancel);

    /// <inheritdoc cref="StatusClient.GetPathsAsync"/>
    public Task<DomainPaths> GetPathsAsync(CancellationToken cancel) => Task.Run(() => Cores.GetPathsAsync(cancel), cancel);

    /// <summary>Returns the counts of cases; null if they are unconfirmed, or the visitor is limited to channels.</summary>
    public async Task<ProcessesResponse?> GetProcessesAsync(CancellationToken cancel) =>
        user.Channels is null ? await Cores.GetProcessesAsync(cancel) : null;

    /// <summary>Searches in the events that the replicas keep.</summary>
    public Task<SearchAnswer> SearchAsync(SearchRequest request, CancellationToken cancel)
    {
        var narrowed = Limited(request);
        return Task.Run(() => Cores.SearchAsync(narrowed, cancel), cancel);
    }

    /// <inheritdoc cref="SearchClient.KeptSinceAsync"/>
    public async Task<IReadOnlyList<KeptSince>> KeptSinceAsync(SearchAnswer answer, CancellationToken cancel)
    {
        var kept = await Task.Run(() => Cores.KeptSinceAsync(answer, cancel), cancel);
        return [.. kept.Where(one => one.Channel is null || user.Channels is not { } channels || channels.Contains(one.Channel))];
    }

    /// <inheritdoc cref="ArchiveClient.FindSingleCoreEventsAsync"/>
    public Task<SingleCoreEvents?> FindSingleCoreEventsAsync(SearchAnswer answer, DateTimeOffset? since, CancellationToken cancel) =>
        Task.Run(() => new ArchiveClient(Cores).FindSingleCoreEventsAsync(answer, since, cancel), cancel);

    /// <summary>Returns why a search may have missed recent events; null if it is up to date.</summary>
    public async Task<SearchLag?> GetLagAsync(SearchAnswer answer, DateTimeOffset? until, CancellationToken cancel)
    {
        var lag = await Task.Run(() => Cores.GetLagAsync(answer, until, cancel), cancel);
        return lag is null || user.Channels is null ? lag : lag with { Events = null }; // The count includes all channels.
    }

    /// <summary>Returns one alarm with its events.</summary>
    public async Task<AlarmDetail> GetAlarmAsync(string id, CancellationToken cancel)
    {
        var alarm = await Task.Run(() => Cores.GetAlarmAsync(id, cancel), cancel);
        return user.Channels is not { } channels || alarm.Alarm is null || IsIn(alarm.Alarm, channels)
            ? alarm
            : new(null, [], [], "you do not have permission to view all of its events");
    }

    /// <summary>
    /// Returns the decisions of operators. Who is limited gets none about alarms, commands and outputs: they name values of
    /// events.
    /// </summary>
    public async Task<IReadOnlyList<PastDecision>?> GetHistoryAsync(CancellationToken cancel)
    {
        if (await Cores.GetHistoryAsync(cancel) is not { } history) return null;
        return [.. history.Where(one => user.Channels is null || DecisionKinds.Find(one.Kind) is { IsForAllReaders: true })];
    }

    /// <summary>Returns whether all events of an alarm are in some channels.</summary>
    public static bool IsIn(AlarmInfo alarm, IReadOnlyList<string> channels) => alarm.Channels.All(channels.Contains);

    private SearchRequest Limited(SearchRequest request) => request with { Where = Narrow(request.Where), SubsearchLimit = Limit };
}
