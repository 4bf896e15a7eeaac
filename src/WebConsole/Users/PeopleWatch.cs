using System.Text.Json;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.WebConsole.Access;
using Microsoft.Extensions.Hosting;

namespace Massif.WebConsole;

/// <summary>Knows who may do what, as f + 1 replicas say, and ends the sessions of people who may do nothing any more.</summary>
/// <remarks>The last list is kept in a file: people need the console most when the replicas do not answer.</remarks>
internal sealed class PeopleWatch : BackgroundService
{
    private const string FileName = "people.json";

    // If the file is lost, the first answer can be an earlier list, without somebody who is new.
    private static readonly TimeSpan SurelyGone = TimeSpan.FromMinutes(1);

    private static readonly TimeSpan RefreshTimeout = TimeSpan.FromSeconds(5);

    private readonly VotingClient _client;
    private readonly AccountStore _accounts;
    private readonly Sessions _sessions;
    private readonly TimeSpan _pause;
    private readonly TimeProvider _time;
    private readonly Action<string>? _log;
    private readonly string _file;
    private readonly Dictionary<string, DateTimeOffset> _missing = new(StringComparer.Ordinal);
    private readonly SemaphoreSlim _gate = new(1);
    private volatile PeopleList? _now;
    private volatile GroupsResponse? _groups;
    private volatile bool _hasAsked;
    private long _polls;

    /// <summary>Reads the last list.</summary>
    public PeopleWatch(
        VotingClient client, AccountStore accounts, Sessions sessions, string directory, TimeSpan pause, TimeProvider time,
        Action<string>? log)
    {
        (_client, _accounts, _sessions, _pause, _time, _log) = (client, accounts, sessions, pause, time, log);
        _file = Path.Combine(directory, FileName);
        _now = ReadKept(directory);
    }

    /// <summary>Raised when the list is another one.</summary>
    public event Action? Changed;

    /// <summary>Gets the list; null until the replicas have answered for the first time.</summary>
    public PeopleList? Now => _now;

    /// <summary>Gets whether it has queried the replicas since the console started, with or without a response.</summary>
    public bool HasAsked => _hasAsked;

    /// <summary>Gets the tenant that precedes the names of these users' accounts. It ignores other accounts.</summary>
    public required string Tenant { get; init; }

    /// <summary>Gets the ID of this console if it takes roles from groups.</summary>
    public string? GroupConsole { get; init; }

    /// <summary>Gets the roles of groups; null while they are unknown.</summary>
    public GroupsResponse? Groups => _groups;

    /// <summary>Returns the last list that a console with this directory knew; null if there is none.</summary>
    /// <exception cref="IOException">The file cannot be read.</exception>
    /// <exception cref="JsonException">The file is damaged.</exception>
    public static PeopleList? ReadKept(string directory)
    {
        var file = Path.Combine(directory, FileName);
        if (!File.Exists(file)) return null;
        var kept = JsonSerializer.Deserialize(File.ReadAllBytes(file), FileJsonContext.Default.KeptPeople)!;
        return PeopleList.Parse(file, kept.Text, new())?.WithVersion(kept.Version, kept.Accounts);
    }

    /// <summary>Returns the user of an account; null if there is no such account, or it may not use this console.</summary>
    public Person? Find(string name) => Find(name, _now, _groups);

    /// <summary>Asks the replicas for a request that is waiting. If they hang, the last list holds.</summary>
    public async Task RefreshAsync()
    {
        if (_now is null) await AskAsync(default);
        else await AskAsync(default).WaitAsync(RefreshTimeout).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    /// <summary>Asks the replicas now. Callers that are waiting share the next query.</summary>
    public async Task AskAsync(CancellationToken cancel)
    {
        var begunBefore = Interlocked.Read(ref _polls);
        await _gate.WaitAsync(cancel);
        try
        {
            if (_polls != begunBefore) return;
            Interlocked.Increment(ref _polls);

            // f + 1 replicas that are behind can agree on an earlier list, and one of them may even be a faulty one that repeats it.
            if (await _client.GetPeopleAsync(cancel) is not { } list || list.Version < _now?.Version) return;
            var (before, earlier, isNew) = (_now, _groups, list.Text != _now?.Text || list.Version != _now.Version);
            var groups = GroupConsole is null ? null : await _client.QueryAsync(GroupApi.Get, Empty.Value, cancel);
            (_now, _groups) = (list, groups?.Version > (earlier?.Version ?? -1) ? groups : earlier);
            if (isNew) Keep(list);
            // Also of who may see other channels now: an open page still has what it has shown.
            _sessions.EndWhere(name =>
                IsOwn(name) && (Find(name) is not { } person || HasOtherChannels(person, Find(name, before, earlier))));
            RemoveAccounts(list, before);
            if (isNew || _groups != earlier) Changed?.Invoke();
        }
        finally
        {
            _hasAsked |= !cancel.IsCancellationRequested;
            _gate.Release();
        }
    }

    /// <inheritdoc />
    public override void Dispose()
    {
        _gate.Dispose();
        base.Dispose();
    }

    /// <inheritdoc />
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        while (true)
        {
            await AskAsync(stoppingToken);
            await Task.Delay(_pause, _time, stoppingToken);
        }
    }

    private static bool HasOtherChannels(Person now, Person? before) => before is not null && !before.Channels.SequenceEqual(now.Channels);

    private bool IsOwn(string account) => DomainTenant.Split(account).Tenant == Tenant;

    private Person? FindListed(string account, PeopleList? list) =>
        IsOwn(account) ? list?.Find(DomainTenant.Split(account).Name) : null;

    private Person? Find(string name, PeopleList? list, GroupsResponse? groups) => _accounts.Find(name) switch
    {
        { IsFromGroups: true } => list?.Find(name) is null ? groups?.FindUser(GroupConsole, name) : null,
        { } account when FindListed(name, list) is { } user && list!.VersionsOf(user.Name).Added == account.Added => user,
        _ => null,
    };

    private void Keep(PeopleList list)
    {
        try
        {
            var kept = new KeptPeople(list.Version, list.Text, list.Accounts);
            PrivateFile.Write(_file, JsonSerializer.SerializeToUtf8Bytes(kept, FileJsonContext.Default.KeptPeople));
        }
        catch (IOException error)
        {
            _log?.Invoke($"Cannot write {_file}; a restart while the replicas are unreachable would use stale roles: {error.Message}");
        }
    }

    // Otherwise a later person of the same name would share it.
    private void RemoveAccounts(PeopleList list, PeopleList? before)
    {
        if (list.Version == 0) return; // Who has an account was in a later list.
        var now = _time.GetUtcNow();
        foreach (var account in _accounts.All.Where(one => !one.IsFromGroups && IsOwn(one.Name)))
        {
            if (FindListed(account.Name, list) is { } user)
            {
                if (list.VersionsOf(user.Name).Added > account.Added) _accounts.Remove(account.Name);
                continue;
            }

            _missing.TryAdd(account.Name, now);
            if (FindListed(account.Name, before) is not null || now - _missing[account.Name] >= SurelyGone) _accounts.Remove(account.Name);
        }

        foreach (var name in _missing.Keys.Where(name => FindListed(name, list) is not null || _accounts.Find(name) is null).ToList())
            _missing.Remove(name);
    }
}

/// <summary>What the file says of the last list.</summary>
/// <param name="Version">Its version (<see cref="PeopleList.Version"/>).</param>
/// <param name="Text">Its text.</param>
/// <param name="Accounts">Since when its users exist.</param>
internal sealed record KeptPeople(long Version, string Text, IReadOnlyList<AccountVersions>? Accounts = null);
