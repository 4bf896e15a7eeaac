using System.Text.Json;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Client;

/// <summary>Queries all replicas of a domain and accepts what f+1 of them report identically.</summary>
/// <remarks>
/// At most f replicas are Byzantine, so at least one of f+1 identical answers is correct. A single answer proves nothing.
/// </remarks>
public sealed class VotingClient : IDisposable
{
    private readonly ClientOptions _options;
    private readonly ReplicaConnection[] _replicas;
    private readonly SearchSlots _searching = new();
    private readonly string? _user;
    private readonly bool _isView;

    /// <summary>Creates a client. It connects at the first query.</summary>
    public VotingClient(ClientOptions options)
    {
        _options = options;
        _replicas = [.. options.Replicas.Select(address => new ReplicaConnection(address, options))];
    }

    private VotingClient(VotingClient client, string? user, ClientOptions options)
    {
        (_options, _searching, _user, _isView) = (options, client._searching, user, true);
        _replicas = [.. client._replicas.Select(replica => replica.For(user, options))];
    }

    /// <summary>Gets the options that the client was created with.</summary>
    public ClientOptions Options => _options;

    /// <summary>Gets the connections to the cores.</summary>
    internal ReplicaConnection[] Connections => _replicas;

    /// <summary>Returns a view of this client to which the cores apply the read limits of a console user. It needs no disposal.</summary>
    public VotingClient For(string user) => new(this, user, _options);

    /// <summary>Returns a view of this client that reads and signs in a tenant. It needs no disposal.</summary>
    public VotingClient In(string tenant) => new(this, _user, _options with { Tenant = tenant });

    /// <summary>Returns a view for a user whom the cores restrict to channels, so that it requests nothing that they deny.</summary>
    public VotingClient AsRestricted() => new(this, _user, _options with { IsRestricted = true });

    /// <summary>Returns a view for a token that reads only events, so that a stage that looks up more fails with the reason.</summary>
    public VotingClient AsEventReader() => new(this, _user, _options with { ReadsOnlyEvents = true });

    /// <summary>Returns the response that f + 1 cores send identically; of several, the latest. Null if there is none.</summary>
    public Task<TResponse?> QueryAsync<TRequest, TResponse>(
        ApiEndpoint<TRequest, TResponse> endpoint, TRequest request, CancellationToken cancel)
        where TRequest : class
        where TResponse : class =>
        VoteAsync(endpoint.PathFor(request), responses => _options.Votes.Latest(responses, endpoint.VersionOf), cancel);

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
            if (answers.Count(answer => answer.Refused || answer.Error is null) >= Options.AllCorrect) break;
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
            ? PeopleList.Parse("people", users.Text, new())?.WithVersion(users.Version, users.Accounts)
            : null;

    /// <summary>Runs a search when a slot is free.</summary>
    internal Task<T> InSearchSlotAsync<T>(Func<Task<T>> search, CancellationToken cancel) => _searching.RunAsync(_user, search, cancel);

    /// <inheritdoc />
    public void Dispose()
    {
        if (_isView) return;
        foreach (var replica in _replicas) replica.Dispose();
    }

    /// <summary>Sends a request to all cores and votes on the responses. A core without one is passed as null.</summary>
    internal async Task<T> VoteAsync<T>(string path, Func<IEnumerable<JsonElement?>, T> vote, CancellationToken cancel)
    {
        var timeout = new QuorumTimeout(_options);
        var answers = await Task.WhenAll(_replicas.Select(replica => replica.GetAsync(path, timeout, cancel)));
        var result = vote(answers.Select(answer => answer.Document?.RootElement));
        foreach (var answer in answers) answer.Document?.Dispose();
        return result;
    }
}
