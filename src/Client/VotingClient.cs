using System.Text.Json;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Client;

/// <summary>One alarm with its events.</summary>
/// <param name="Alarm">The alarm; null if f+1 replicas do not report it identically.</param>
/// <param name="Events">JSON of the events that f+1 replicas report identically, in the order of the alarm.</param>
/// <param name="Missing">Ids of the other events: deleted by retention, or not confirmed.</param>
/// <param name="Trouble">Why there is no alarm; null if there is one.</param>
public sealed record AlarmDetail(AlarmInfo? Alarm, IReadOnlyList<string> Events, IReadOnlyList<string> Missing, string? Trouble)
{
    /// <summary>Gets the replicas that report the alarm, byte for byte the same.</summary>
    public IReadOnlyList<string> Agreeing { get; init; } = [];
}

/// <summary>Queries all replicas of a domain and accepts what f+1 of them report identically.</summary>
/// <remarks>
/// At most f replicas are Byzantine, so at least one of f+1 identical answers is correct. A single answer proves nothing.
/// </remarks>
public sealed class VotingClient : IDisposable
{
    private const int PageSize = 1_000;
    private const int PathAttempts = 3, PathPauseMs = 100;
    private const int PagesMax = 1_000; // Of one replica, which may be faulty.
    private const string TooSlow = "timed out while listing alarms";

    private readonly ClientOptions _options;
    private readonly ReplicaConnection[] _replicas;
    private readonly SearchSlots _searching = new();
    private readonly string? _user; // Set in a view.

    /// <summary>Creates a client. It connects at the first query.</summary>
    public VotingClient(ClientOptions options)
    {
        ArgumentNullException.ThrowIfNull(options);
        _options = options;
        _replicas = [.. options.Replicas.Select(address => new ReplicaConnection(address, options))];
    }

    private VotingClient(VotingClient client, string user) => (_options, _replicas, _searching, _user) =
        (client._options, [.. client._replicas.Select(replica => replica.For(user))], client._searching, user);

    /// <summary>Gets the options that the client was created with.</summary>
    public ClientOptions Options => _options;

    /// <summary>Gets the connections to the cores.</summary>
    internal IReadOnlyList<ReplicaConnection> Connections => _replicas;

    /// <summary>Returns a view of this client to which the cores apply the read limits of a console user. It needs no disposal.</summary>
    public VotingClient For(string user) => new(this, user);

    /// <summary>Returns the response that f + 1 cores send identically; of several, the latest. Null if there is none.</summary>
    public Task<TResponse?> QueryAsync<TRequest, TResponse>(
        ApiEndpoint<TRequest, TResponse> endpoint, TRequest request, CancellationToken cancel)
        where TRequest : class
        where TResponse : class =>
        VoteAsync(endpoint.PathFor(request), responses => _options.Votes.Latest(responses, endpoint.VersionOf), cancel);

    /// <summary>Returns how many cases each process has; null if too few cores respond.</summary>
    public Task<ProcessesResponse?> GetProcessesAsync(CancellationToken cancel) =>
        VoteAsync(ProcessApi.List.Path, responses => ProcessVote.Count(_options, [.. responses]), cancel);

    /// <summary>Returns the state of the domain and of each replica.</summary>
    public Task<DomainStatus> GetStatusAsync(CancellationToken cancel) => StatusAsync(null, cancel);

    /// <summary>Returns the status with the feature level, and compares the cores' state digests. Too costly for polling.</summary>
    public Task<DomainStatus> GetFullStatusAsync(CancellationToken cancel) => StatusAsync(GetFeaturesAsync(cancel), cancel);

    /// <summary>Returns what the cores report about feature levels and their state.</summary>
    public async Task<DomainFeatures> GetFeaturesAsync(CancellationToken cancel)
    {
        var timeout = new QuorumTimeout(_options with { OnSlow = null });
        var responses = await Task.WhenAll(_replicas.Select(async replica =>
            FeatureResponse.Read(replica.Address.Id, await replica.GetAsync(StatusApi.Features.Path, timeout, cancel))));
        return new(responses, _options.OneCorrect);
    }

    /// <summary>Returns the paths from the edges to the cores. Retries briefly while a new report has reached only some cores.</summary>
    public async Task<DomainPaths> GetPathsAsync(CancellationToken cancel)
    {
        for (var attempt = 1; ; attempt++)
        {
            var timeout = new QuorumTimeout(_options);
            var responses = await Task.WhenAll(_replicas.Select(async replica =>
            {
                var answer = await replica.GetAsync(StatusApi.Paths.Path, timeout, cancel);
                using var document = answer.Document;
                return answer.Absent ? new(FeatureLevels.Level1, [], []) : ApiJson.TryRead<PathsResponse>(document?.RootElement);
            }));
            var paths = new DomainPaths([.. responses.OfType<PathsResponse>()], _options.OneCorrect);
            if (!paths.IsSplit || attempt == PathAttempts) return paths;
            await Task.Delay(PathPauseMs, cancel);
        }
    }

    private async Task<DomainStatus> StatusAsync(Task<DomainFeatures>? features, CancellationToken cancel)
    {
        var patience = new QuorumTimeout(_options);
        var answers = await Task.WhenAll(_replicas.Select(async replica =>
        {
            var asked = DateTimeOffset.UtcNow;
            var answer = await replica.GetAsync(StatusApi.Status.Path, patience, cancel);
            var answered = DateTimeOffset.UtcNow;
            using (answer.Document)
            {
                if (answer.Document is null) return (null, ReplicaState.Silent, answer.Trouble);
                return ClientJsonContext.TryRead(answer.Document) is { } report
                    ? (report with { Measured = ReplicaMeasurement.Of(asked, report.Time, answered, replica.CertificateEnds) },
                        ReplicaState.Agrees, null)
                    : ((ReplicaReport?)null, ReplicaState.Differs, "invalid status response");
            }
        }));
        return StatusVote.Count(_options, answers, features is null ? null : await features);
    }

    /// <summary>Returns the alarms of the domain.</summary>
    public Task<AlarmList> GetAlarmsAsync(CancellationToken cancel) => GetAlarmsAsync(new(), cancel);

    /// <summary>Returns the alarms of the domain that are not in the memory yet, and remembers them.</summary>
    public async Task<AlarmList> GetAlarmsAsync(AlarmMemory memory, CancellationToken cancel)
    {
        ArgumentNullException.ThrowIfNull(memory);
        var patience = new QuorumTimeout(_options);
        memory.Begin(_options);
        using var end = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        var began = TimeProvider.System.GetTimestamp();
        var lists = _replicas.Select((replica, i) => ListAsync(replica, i, memory, patience, end.Token)).ToList();
        // Each list is looked at once per round: it may end at any moment.
        for (var running = lists; running.Count > _options.Faults; running = [.. running.Where(list => !list.IsCompleted)])
            await Task.WhenAny(running);
        // The others get as much time again. A faulty one could send page after page for half an hour.
        end.CancelAfter(_options.Timeout + TimeProvider.System.GetElapsedTime(began));
        var troubles = await Task.WhenAll(lists);
        cancel.ThrowIfCancellationRequested();
        return memory.End(_options, troubles);
    }

    /// <summary>Returns one alarm with its events.</summary>
    public async Task<AlarmDetail> GetAlarmAsync(string id, CancellationToken cancel)
    {
        var path = AlarmApi.Get.PathFor(new(id));
        var (patience, forEvents) = (new QuorumTimeout(_options), new QuorumTimeout(_options));
        var eventsAsked = Task.WhenAll(
            _replicas.Select(replica => EventsAsync(replica, AlarmApi.Events.PathFor(new(id)), forEvents, cancel)));
        var answers = await Task.WhenAll(_replicas.Select(replica => replica.GetAsync(path, patience, cancel)));
        var told = await eventsAsked;
        var texts = answers.Select(answer => answer.Document?.RootElement.GetRawText()).ToArray();
        // Of several revisions, the latest: replicas that are behind and a faulty one that repeats their answer can be f+1 too.
        var info = _options.Votes.Identical(texts).Select(text => AlarmInfo.Parse(text!)).MaxBy(alarm => alarm.Revision);
        foreach (var answer in answers) answer.Document?.Dispose();
        if (info is null)
        {
            var absent = answers.Count(answer => answer.Absent);
            return new(null, [], [], absent >= _options.OneCorrect
                ? "no such alarm"
                : $"fewer than {_options.OneCorrect} cores report it identically");
        }

        var events = new List<string>();
        var missing = new List<string>();
        foreach (var wanted in info.Events)
        {
            if (_options.Votes.Identical(told.Select(one => one.GetValueOrDefault(wanted))).FirstOrDefault() is { } json)
                events.Add(json);
            else
                missing.Add(wanted);
        }

        var agreeing = _replicas.Where((_, i) => texts[i] == info.Json).Select(replica => replica.Address.Id);
        return new(info, events, missing, null) { Agreeing = [.. agreeing] };
    }

    /// <summary>Sends the signed decision of an operator to all replicas. It is ordered once f+1 of them have it.</summary>
    public async Task<IReadOnlyList<PostAnswer>> DecideAsync(ReadOnlyMemory<byte> decision, CancellationToken cancel) =>
        await Task.WhenAll(_replicas.Select(replica => replica.PostAsync(DecisionApi.Submit.Path, decision, cancel)));

    /// <summary>Submits a claim to all cores, and returns once n - f have responded, so that a core that hangs delays nothing.</summary>
    public async Task<IReadOnlyList<PostAnswer>> ClaimAsync(ReadOnlyMemory<byte> claim, CancellationToken cancel)
    {
        var answers = new List<PostAnswer>();
        await foreach (var next in Task.WhenEach(_replicas.Select(replica => replica.PostAsync(DecisionApi.Submit.Path, claim, cancel))))
        {
            answers.Add(await next);
            if (answers.Count(answer => answer.Refused || answer.Trouble is null) >= Options.AllCorrect) break;
        }

        return answers;
    }

    /// <summary>Returns the receipt for a decision; null until f+1 replicas return the same one.</summary>
    public Task<Receipt?> GetReceiptAsync(SignedText decision, CancellationToken cancel) =>
        QueryAsync(DecisionApi.Receipt, new(decision.Digest.ToString()), cancel);

    /// <summary>Returns the signed description that follows an epoch; null if f + 1 cores do not have the same.</summary>
    public async Task<string?> GetDescriptionAfterAsync(uint epoch, CancellationToken cancel) =>
        (await QueryAsync(DecisionApi.NextDescription, new(epoch), cancel))?.Description;

    /// <summary>Returns the decisions of operators, oldest first; null if f + 1 cores do not agree.</summary>
    public async Task<IReadOnlyList<PastDecision>?> GetHistoryAsync(CancellationToken cancel) =>
        (await QueryAsync(DecisionApi.History, Empty.Value, cancel))?.Decisions;

    /// <summary>Returns the definitions of all outputs; null if f + 1 cores do not agree.</summary>
    public async Task<string?> GetOutputsAsync(CancellationToken cancel) =>
        (await QueryAsync(DecisionApi.Outputs, Empty.Value, cancel))?.Text;

    /// <summary>Returns the decided rules, which are empty while the cores use their own files; null if f + 1 do not agree.</summary>
    public async Task<string?> GetRulesAsync(CancellationToken cancel) => (await QueryAsync(DecisionApi.Rules, Empty.Value, cancel))?.Text;

    /// <summary>Returns the latest table of the broker on which f + 1 cores agree; null if there is none.</summary>
    public async Task<TopicTable?> GetTopicsAsync(CancellationToken cancel) =>
        await QueryAsync(TopicApi.Get, Empty.Value, cancel) is { } table ? new(table.Version, table.Clients, table.Topics) : null;

    /// <summary>Like <see cref="GetRulesAsync"/>, for the rules before the last change.</summary>
    public async Task<string?> GetEarlierRulesAsync(CancellationToken cancel) =>
        (await QueryAsync(DecisionApi.EarlierRules, Empty.Value, cancel))?.Text;

    /// <summary>Returns the retained versions of the rules, oldest first; null if f + 1 cores do not agree.</summary>
    public async Task<IReadOnlyList<RuleVersion>?> GetRuleHistoryAsync(CancellationToken cancel) =>
        (await QueryAsync(DecisionApi.RuleHistory, Empty.Value, cancel))?.Versions;

    /// <summary>Returns the rules of one of these versions; null if f + 1 cores do not have it.</summary>
    public async Task<string?> GetRuleVersionAsync(long number, CancellationToken cancel) =>
        (await QueryAsync(DecisionApi.RuleVersion, new(number), cancel))?.Text;

    /// <summary>
    /// Returns the users and their roles; null if f + 1 cores do not agree. The list can be older than one that was returned before, which
    /// <see cref="PeopleList.Version"/> shows.
    /// </summary>
    public async Task<PeopleList?> GetPeopleAsync(CancellationToken cancel) =>
        await QueryAsync(DecisionApi.Users, Empty.Value, cancel) is { } users
            ? PeopleList.Parse("people", users.Text, new())?.WithVersion(users.Version)
            : null;

    /// <summary>Returns what people did with alarms.</summary>
    /// <param name="before">An earlier answer, so that only later changes are asked for; null for none.</param>
    /// <param name="cancel">Ends the question.</param>
    public Task<AlarmWork> GetAlarmWorkAsync(AlarmWork? before, CancellationToken cancel)
    {
        var known = before is { Change: >= 0 } ? before : AlarmWork.None;
        return VoteAsync(AlarmApi.Cases.PathFor(new(known.Change)), responses => AlarmWorkVote.Count(_options, responses, known), cancel);
    }

    /// <summary>Returns the commands to edges.</summary>
    /// <param name="before">An earlier answer, so that only later changes are asked for; null for none.</param>
    /// <param name="cancel">Ends the question.</param>
    public Task<CommandList> GetCommandsAsync(CommandList? before, CancellationToken cancel)
    {
        var known = before ?? CommandList.None;
        return VoteAsync(CommandApi.List.PathFor(new(known.Change)), responses => CommandVote.Count(_options, responses, known), cancel);
    }

    /// <summary>Searches in the events that the replicas keep.</summary>
    public async Task<SearchAnswer> SearchAsync(SearchRequest request, CancellationToken cancel)
    {
        ArgumentNullException.ThrowIfNull(request);
        return await _searching.RunAsync(
            _user, () => new IntelClient(this).SearchAsync(request, new(_options, _replicas), cancel), cancel);
    }

    /// <summary>
    /// Returns since when a search had events to look at, if older ones were deleted or too few replicas answered for them. So a reader
    /// knows that an answer about an earlier time is not complete.
    /// </summary>
    /// <param name="answer">The answer of the search; of one with pages, the first.</param>
    /// <param name="cancel">Ends the question.</param>
    public async Task<IReadOnlyList<KeptSince>> KeptSinceAsync(SearchAnswer answer, CancellationToken cancel)
    {
        ArgumentNullException.ThrowIfNull(answer);
        var kept = await FindLimitsAsync(answer, cancel);
        if (!kept.Exists(one => one.Have + one.Silent == 0)) return kept;
        var gaps = (await GetStatusAsync(cancel)).Replicas.Select(core => core.Report?.Archive?.Gaps ?? []).ToList();
        return kept.ConvertAll(one =>
            one with { IsLost = one.Have + one.Silent == 0 && EndsInGap(answer.Scope.FirstOf(one.Channel ?? "")) });

        bool EndsInGap(ulong first) => gaps.Count(own => own.Any(gap => gap.Last + 1 >= first)) >= _options.OneCorrect;
    }

    private async Task<List<KeptSince>> FindLimitsAsync(SearchAnswer answer, CancellationToken cancel)
    {
        var (scope, kept) = (answer.Scope, new List<KeptSince>());
        if (answer.Json is null) return kept;
        if (scope.First > scope.Last)
        {
            // New replicas have nothing yet. If no replica has ever had anything, the domain is new.
            var have = answer.Claims.Count(claim => claim.First <= claim.Last);
            var startLater = answer.Claims.Count(claim => claim.First > 1);
            if (have > 0 || startLater >= (answer.Silent > 0 ? 1 : _options.OneCorrect))
                kept.Add(new(null, null, have, answer.Silent, _options.OneCorrect) { IsEvicted = IsEvicted("") });
            return kept;
        }

        if (scope.First > 1)
        {
            var names = string.Join(", ", scope.Channels.Keys.Select(name => $"\"{name}\""));
            var time = await OldestAsync(scope, names.Length == 0 ? null : $"not massif.channel in ({names})", cancel);
            var others = Since(null, time, range => range.First) with { What = names.Length == 0 ? "Events" : "Events in other channels" };
            if (time is null && others.IsIncomplete)
            {
                // Without a time, searches for the last minutes would be incomplete too. An event of any channel gives one.
                var later = scope.Channels.RemoveRange(scope.Channels.Keys.Where(name => scope.FirstOf(name) < scope.First));
                others = others with { Time = await OldestAsync(scope with { Channels = later }, null, cancel) };
            }

            if (time is not null || names.Length == 0 || others.Have + others.Silent > 0) kept.Add(others);
        }

        foreach (var (name, first) in scope.Channels)
            if (first > 1 && await OldestAsync(scope, $"massif.channel == \"{name}\"", cancel) is { } own)
                kept.Add(Since(name, own, range => range.FirstOf(name)) with { What = $"Events in channel {name}" });
        return kept;

        KeptSince Since(string? channel, DateTimeOffset? time, Func<SearchScope, ulong> firstOf)
        {
            var have = answer.Claims.Count(claim => firstOf(claim) < firstOf(scope) && firstOf(claim) <= claim.Last);
            return new(channel, time, have, answer.Silent, _options.OneCorrect) { IsEvicted = IsEvicted(channel ?? "") };
        }

        // Once expiry has passed the last evicted position, the earlier events would be gone anyway.
        bool IsEvicted(string channel) => _options.OneCorrect <= answer.Claims.Count(claim =>
            claim.Evicted?.GetValueOrDefault(channel) is > 0 and var last && last + 1 >= claim.FirstOf(channel));
    }

    /// <inheritdoc cref="SearchLagCheck.RunAsync"/>
    public Task<SearchLag?> GetLagAsync(SearchAnswer answer, DateTimeOffset? until, CancellationToken cancel) =>
        new SearchLagCheck(_options, _replicas).RunAsync(answer, until, cancel);

    private async Task<DateTimeOffset?> OldestAsync(SearchScope scope, string? where, CancellationToken cancel)
    {
        var answer = await SearchAsync(new() { Limit = 1, Scope = scope, Where = where }, cancel);
        return answer.Json?.GetProperty("events").EnumerateArray().FirstOrDefault() is { ValueKind: JsonValueKind.Object } oldest
            ? oldest.GetProperty("event.created").GetDateTimeOffset()
            : null;
    }

    /// <summary>
    /// Follows new events or alarms, as <see cref="OpenTail"/> does.
    /// </summary>
    /// <param name="kind">Events or alarms.</param>
    /// <param name="cancel">Ends it.</param>
    /// <param name="connected">Called with the id of each replica from which items arrive from now on.</param>
    public IAsyncEnumerable<TailEntry> TailAsync(TailKind kind, CancellationToken cancel, Action<string>? connected = null) =>
        OpenTail(new(kind) { Connected = connected }).RunAsync(cancel);

    /// <summary>
    /// Returns a reader of events or alarms from any place on. Each comes once, in the one order of the domain, when f+1 replicas have sent
    /// identical bytes for it. If connections break or the caller is slow, nothing is missed.
    /// </summary>
    public Tail OpenTail(TailRequest request) => new(request, _options, _replicas);

    /// <inheritdoc />
    public void Dispose()
    {
        if (_user is not null) return;
        foreach (var replica in _replicas) replica.Dispose();
    }

    /// <summary>Sends a request to all cores and votes on the responses. A core without one is passed as null.</summary>
    private async Task<T> VoteAsync<T>(string path, Func<IEnumerable<JsonElement?>, T> vote, CancellationToken cancel)
    {
        var timeout = new QuorumTimeout(_options);
        var answers = await Task.WhenAll(_replicas.Select(replica => replica.GetAsync(path, timeout, cancel)));
        var result = vote(answers.Select(answer => answer.Document?.RootElement));
        foreach (var answer in answers) answer.Document?.Dispose();
        return result;
    }

    /// <summary>Reads what is new in the list of one replica. Returns why it cannot be read; null if it can.</summary>
    private static async Task<string?> ListAsync(
        ReplicaConnection replica, int number, AlarmMemory memory, QuorumTimeout patience, CancellationToken cancel)
    {
        for (var page = 0; page < PagesMax; page++)
        {
            var path = AlarmApi.List.PathFor(memory.RequestFor(number, PageSize));
            if (cancel.IsCancellationRequested) return TooSlow;
            var answer = await WithoutEndAsync(replica.GetAsync(path, patience, cancel));
            using (answer.Document)
            {
                if (answer.Document is null) return answer.Trouble;
                if (ApiJson.TryRead<AlarmsResponse>(answer.Document.RootElement) is not { } response) return "invalid alarm list";
                try
                {
                    if (memory.Take(number, response, out var isLast) is { } trouble) return trouble;
                    if (isLast) return null;
                }
                catch (FormatException)
                {
                    return "invalid alarm list";
                }
            }
        }

        return "too many alarms in the response";
    }

    private static async Task<Answer> WithoutEndAsync(Task<Answer> question)
    {
        try
        {
            return await question;
        }
        catch (OperationCanceledException)
        {
            return new(null, false, TooSlow);
        }
    }

    private static async Task<Dictionary<string, string>> EventsAsync(
        ReplicaConnection replica, string path, QuorumTimeout patience, CancellationToken cancel)
    {
        var byId = new Dictionary<string, string>(StringComparer.Ordinal);
        var answer = await replica.GetAsync(path, patience, cancel);
        using (answer.Document)
        {
            try
            {
                if (answer.Document is null) return byId;
                foreach (var one in answer.Document.RootElement.GetProperty("events").EnumerateArray())
                {
                    if (one.GetProperty("event.id").GetString() is { } id) byId.TryAdd(id, one.GetRawText());
                }
            }
            catch (Exception exception) when (exception is InvalidOperationException or KeyNotFoundException)
            {
                // An invalid answer is not a vote.
            }
        }

        return byId;
    }
}
