using System.Globalization;
using System.Runtime.InteropServices;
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
    private const int PagesMax = 1_000; // Of one replica, which may be faulty.
    private const string TooSlow = "timed out while listing alarms";

    private readonly ClientOptions _options;
    private readonly ReplicaConnection[] _replicas;
    private readonly SemaphoreSlim _searching = new(2); // As many as a replica answers at once; the time of a search begins after the wait.

    /// <summary>Creates a client. It connects at the first query.</summary>
    public VotingClient(ClientOptions options)
    {
        ArgumentNullException.ThrowIfNull(options);
        _options = options;
        _replicas = [.. options.Replicas.Select(address => new ReplicaConnection(address, options))];
    }

    /// <summary>Returns the state of the domain and of each replica.</summary>
    public Task<DomainStatus> GetStatusAsync(CancellationToken cancel) => StatusAsync(null, cancel);

    /// <summary>Returns the status with the feature level, and compares the cores' state digests. Too costly for polling.</summary>
    public Task<DomainStatus> GetFullStatusAsync(CancellationToken cancel) => StatusAsync(GetFeaturesAsync(cancel), cancel);

    /// <summary>Returns what the cores report about feature levels and their state.</summary>
    public async Task<DomainFeatures> GetFeaturesAsync(CancellationToken cancel)
    {
        var timeout = new QuorumTimeout(_options with { OnSlow = null });
        var responses = await Task.WhenAll(_replicas.Select(async replica =>
            FeatureResponse.Read(replica.Address.Id, await replica.GetAsync("/v1/features", timeout, cancel))));
        return new(responses, _options.OneCorrect);
    }

    private async Task<DomainStatus> StatusAsync(Task<DomainFeatures>? features, CancellationToken cancel)
    {
        var patience = new QuorumTimeout(_options);
        var answers = await Task.WhenAll(_replicas.Select(async replica =>
        {
            var asked = DateTimeOffset.UtcNow;
            var answer = await replica.GetAsync("/v1/status", patience, cancel);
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
        var path = $"/v1/alarms/{Uri.EscapeDataString(id)}";
        var (patience, forEvents) = (new QuorumTimeout(_options), new QuorumTimeout(_options));
        var eventsAsked = Task.WhenAll(_replicas.Select(replica => EventsAsync(replica, path + "/events", forEvents, cancel)));
        var answers = await Task.WhenAll(_replicas.Select(replica => replica.GetAsync(path, patience, cancel)));
        var told = await eventsAsked;
        var texts = answers.Select(answer => answer.Document?.RootElement.GetRawText()).ToArray();
        // Of several revisions, the latest: replicas that are behind and a faulty one that repeats their answer can be f+1 too.
        var info = AllAgreed(texts).Select(AlarmInfo.Parse).MaxBy(alarm => alarm.Revision);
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
            if (Agreed(told.Select(one => one.GetValueOrDefault(wanted))) is { } json) events.Add(json);
            else missing.Add(wanted);
        }

        var agreeing = _replicas.Where((_, i) => texts[i] == info.Json).Select(replica => replica.Address.Id);
        return new(info, events, missing, null) { Agreeing = [.. agreeing] };
    }

    /// <summary>Sends the signed decision of an operator to all replicas. It is ordered once f+1 of them have it.</summary>
    public async Task<IReadOnlyList<PostAnswer>> DecideAsync(ReadOnlyMemory<byte> decision, CancellationToken cancel) =>
        await Task.WhenAll(_replicas.Select(replica => replica.PostAsync("/v1/decisions", decision, cancel)));

    /// <summary>Returns the receipt for a decision; null until f+1 replicas return the same one.</summary>
    public async Task<Receipt?> GetReceiptAsync(SignedText decision, CancellationToken cancel)
    {
        ArgumentNullException.ThrowIfNull(decision);
        var digest = decision.Digest.ToString();
        return await AgreedAsync($"/v1/decisions/{digest}", cancel) is { } receipt
            ? new(digest, Property(receipt, "number")?.GetInt64(), Property(receipt, "code")?.GetString())
            : null;
    }

    /// <summary>Returns <see cref="GetHistoryAsync"/> as records.</summary>
    public async Task<IReadOnlyList<PastDecision>?> GetDecisionsAsync(CancellationToken cancel) =>
        (await GetHistoryAsync(cancel))?.EnumerateArray().Select(one => PastDecision.FromJson(JsonMarshal.GetRawUtf8Value(one))).ToList();

    /// <summary>Returns the signed description that follows an epoch; null if f+1 replicas do not have the same.</summary>
    public async Task<string?> GetDescriptionAfterAsync(uint epoch, CancellationToken cancel)
    {
        var path = string.Create(CultureInfo.InvariantCulture, $"/v1/domain/{epoch}");
        return await AgreedAsync(path, cancel) is { } answer ? Property(answer, "description")?.GetString() : null;
    }

    /// <summary>
    /// Returns the JSON of the decisions of operators, oldest first; null if f+1 replicas do not have the same. Of several lists that f+1
    /// replicas have, the one with the latest decision.
    /// </summary>
    public async Task<JsonElement?> GetHistoryAsync(CancellationToken cancel)
    {
        var agreed = await AllAgreedAsync("/v1/history", cancel);
        return agreed.Select(answer => Property(answer, "decisions")).MaxBy(decisions => decisions?.EnumerateArray()
            .Select(one => one.GetProperty("number").GetInt64()).LastOrDefault());
    }

    /// <summary>
    /// Returns the definitions of all outputs; null if f+1 replicas do not have the same. Of several that f+1 replicas have, the latest:
    /// replicas that are behind and a faulty one that repeats their answer can be f+1 too.
    /// </summary>
    public Task<string?> GetOutputsAsync(CancellationToken cancel) => LatestTextAsync("/v1/outputs", cancel);

    /// <summary>
    /// Returns the rules as an operator decided them, empty while those of the nodes' own files hold; null if f+1 replicas do not have the
    /// same. Of several that f+1 replicas have, the latest.
    /// </summary>
    public Task<string?> GetRulesAsync(CancellationToken cancel) => LatestTextAsync("/v1/rules", cancel);

    /// <summary>Returns the rules before the last decision about them, as <see cref="GetRulesAsync"/> returns the present ones.</summary>
    public Task<string?> GetEarlierRulesAsync(CancellationToken cancel) => LatestTextAsync("/v1/rules/earlier", cancel);

    /// <summary>
    /// Returns the JSON of the versions of the rules that replicas keep, oldest first; null if f+1 replicas do not have the same.
    /// </summary>
    public Task<JsonElement?> GetRuleHistoryAsync(CancellationToken cancel) => LatestAsync("/v1/rules/history", "versions", cancel);

    /// <summary>Returns the rules of one of these versions; null if f+1 replicas do not have it.</summary>
    public Task<string?> GetRuleVersionAsync(long number, CancellationToken cancel) =>
        LatestTextAsync(string.Create(CultureInfo.InvariantCulture, $"/v1/rules/history/{number}"), cancel);

    /// <summary>
    /// Returns the people of the domain and their roles; null if f+1 replicas do not have the same list. It may be an earlier list than one
    /// that was returned before: <see cref="PeopleList.Version"/> shows it.
    /// </summary>
    public async Task<PeopleList?> GetPeopleAsync(CancellationToken cancel)
    {
        // Of several, because replicas that are behind and a faulty one that repeats their answer can be f+1 too.
        var agreed = await AllAgreedAsync("/v1/people", cancel);
        return agreed.Select(ReadPeople).MaxBy(list => list?.Version);
    }

    /// <summary>Returns what people did with alarms.</summary>
    /// <param name="before">An earlier answer, so that only later changes are asked for; null for none.</param>
    /// <param name="cancel">Ends the question.</param>
    public async Task<AlarmWork> GetAlarmWorkAsync(AlarmWork? before, CancellationToken cancel)
    {
        if (before is null or { Change: < 0 }) before = AlarmWork.None;
        var path = string.Create(CultureInfo.InvariantCulture, $"/v1/alarm-cases?after={before.Change}");
        var patience = new QuorumTimeout(_options);
        var answers = await Task.WhenAll(_replicas.Select(replica => replica.GetAsync(path, patience, cancel)));
        var work = AlarmWorkVote.Count(_options, answers.Select(answer => answer.Document?.RootElement), before);
        foreach (var answer in answers) answer.Document?.Dispose();
        return work;
    }

    /// <summary>Returns the commands to edges.</summary>
    /// <param name="before">An earlier answer, so that only later changes are asked for; null for none.</param>
    /// <param name="cancel">Ends the question.</param>
    public async Task<CommandList> GetCommandsAsync(CommandList? before, CancellationToken cancel)
    {
        before ??= CommandList.None;
        var path = string.Create(CultureInfo.InvariantCulture, $"/v1/commands?after={before.Change}");
        var patience = new QuorumTimeout(_options);
        var answers = await Task.WhenAll(_replicas.Select(replica => replica.GetAsync(path, patience, cancel)));
        var list = CommandVote.Count(_options, answers.Select(answer => answer.Document?.RootElement), before);
        foreach (var answer in answers) answer.Document?.Dispose();
        return list;
    }

    /// <summary>Searches in the events that the replicas keep.</summary>
    public async Task<SearchAnswer> SearchAsync(SearchRequest request, CancellationToken cancel)
    {
        ArgumentNullException.ThrowIfNull(request);
        await _searching.WaitAsync(cancel);
        try
        {
            return await new SearchVote(_options, _replicas).AskAsync(request, cancel);
        }
        finally
        {
            _searching.Release();
        }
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
        var (scope, kept) = (answer.Scope, new List<KeptSince>());
        if (answer.Json is null) return kept;
        if (scope.First > scope.Last)
        {
            // New replicas have nothing yet. If no replica has ever had anything, the domain is new.
            var have = answer.Claims.Count(claim => claim.First <= claim.Last);
            var startLater = answer.Claims.Count(claim => claim.First > 1);
            if (have > 0 || startLater >= (answer.Silent > 0 ? 1 : _options.OneCorrect))
                kept.Add(new(null, null, have, answer.Silent, _options.OneCorrect));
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
            return new(channel, time, have, answer.Silent, _options.OneCorrect);
        }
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
        foreach (var replica in _replicas) replica.Dispose();
        _searching.Dispose();
    }

    private async Task<string?> LatestTextAsync(string path, CancellationToken cancel) =>
        (await LatestAsync(path, "text", cancel))?.GetString();

    private async Task<JsonElement?> LatestAsync(string path, string property, CancellationToken cancel)
    {
        var agreed = await AllAgreedAsync(path, cancel);
        return agreed.MaxBy(answer => Property(answer, "version")?.GetInt64()) is { } latest ? Property(latest, property) : null;
    }

    private async Task<string?> AgreedAsync(string path, CancellationToken cancel) => (await AllAgreedAsync(path, cancel)).FirstOrDefault();

    private async Task<IEnumerable<string>> AllAgreedAsync(string path, CancellationToken cancel)
    {
        var patience = new QuorumTimeout(_options);
        var answers = await Task.WhenAll(_replicas.Select(replica => replica.GetAsync(path, patience, cancel)));
        string[] agreed = [.. AllAgreed(answers.Select(answer => answer.Document?.RootElement.GetRawText()))];
        foreach (var answer in answers) answer.Document?.Dispose();
        return agreed;
    }

    private static PeopleList? ReadPeople(string answer) =>
        Property(answer, "text")?.GetString() is { } text && Property(answer, "version")?.GetInt64() is { } version
            ? PeopleList.Parse("people", text, new())?.WithVersion(version)
            : null;

    private static JsonElement? Property(string json, string name)
    {
        using var document = JsonDocument.Parse(json);
        return document.RootElement.TryGetProperty(name, out var value) ? value.Clone() : null;
    }

    private string? Agreed(IEnumerable<string?> texts) => AllAgreed(texts).FirstOrDefault();

    private IEnumerable<string> AllAgreed(IEnumerable<string?> texts) => texts
        .OfType<string>()
        .GroupBy(text => text, StringComparer.Ordinal)
        .Where(same => same.Count() >= _options.OneCorrect)
        .Select(same => same.Key);

    /// <summary>Reads what is new in the list of one replica. Returns why it cannot be read; null if it can.</summary>
    private static async Task<string?> ListAsync(
        ReplicaConnection replica, int number, AlarmMemory memory, QuorumTimeout patience, CancellationToken cancel)
    {
        for (var page = 0; page < PagesMax; page++)
        {
            var path = string.Create(CultureInfo.InvariantCulture, $"/v1/alarms?{memory.QueryFor(number)}&limit={PageSize}");
            if (cancel.IsCancellationRequested) return TooSlow;
            var answer = await WithoutEndAsync(replica.GetAsync(path, patience, cancel));
            using (answer.Document)
            {
                if (answer.Document is null) return answer.Trouble;
                try
                {
                    if (memory.Take(number, answer.Document.RootElement, out var isLast) is { } trouble) return trouble;
                    if (isLast) return null;
                }
                catch (Exception exception) when (exception is InvalidOperationException or KeyNotFoundException or FormatException)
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
