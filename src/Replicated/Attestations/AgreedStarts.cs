using System.Buffers;
using Massif.Cep;
using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Replicated.Framework;
using Massif.Replicated.Posts;

namespace Massif.Replicated.Attestations;

/// <summary>Keeps the starts that wardens announce, and raises an alarm when f + 1 cores state that they have seen another.</summary>
/// <remarks>The rules are in docs/internals/protocols/attestation.md.</remarks>
public sealed class AgreedStarts(DomainDescription domain, ICorrelationOutput alarms)
    : StoredState("starts", Format, domain.FeatureLevel), IOrderedApplication, IPostHandler
{
    private const long Day = 86_400_000_000_000;

    private static readonly StateFormat Format = new StateFormat()
        .With<State>("epoch revision accounts")
        .With<Account>("warden ids revision alarms quiet_until is_bypassed");

    private State _state = new();

    /// <summary>Gets a number that rises with every change.</summary>
    public long Revision => _state.Revision;

    /// <summary>Gets the nodes for which a bypass raises an alarm, or has just raised one.</summary>
    public IReadOnlyList<string> Watched => [.. domain.Members.Where(node => IsWatched(node, AccountOf(node))).Select(node => node.Id)];

    /// <summary>Gets the nodes that have raised an alarm since their wardens last announced a start.</summary>
    public IReadOnlyList<string> Bypassed => [.. domain.Members.Where(IsBypassed).Select(node => node.Id)];

    /// <inheritdoc />
    public string Topic => StartIds.Topic;

    // A restore or a recovery can have dropped announcements.
    private bool IsRolledBack => domain.RestartState is not null && _state.Epoch != domain.Epoch;

    /// <summary>Returns the state of a node at an agreed time; null if it is not watched, or it is too early for another alarm.</summary>
    public StartStanding? StandingOf(DomainNode node, long time)
    {
        var account = AccountOf(node);
        if (!IsWatched(node, account) || time < account?.QuietUntil) return null; // AT11
        var statement = new CoreStatement(StatementKind.UnattestedStart, node.Index.Value, new((ulong)(account?.Revision ?? 0), 0, 0, 0));
        return new(StartIds.Parse(account?.Ids ?? ""), account?.Alarms ?? 0, statement);
    }

    /// <inheritdoc />
    public void BeginCut(long time)
    {
        if (_state.Epoch == domain.Epoch) return;
        var accounts = new SortedDictionary<string, Account>(StringComparer.Ordinal);
        foreach (var node in domain.Members.Where(node => node.AttesterId is not null))
        {
            var account = IsRolledBack ? AfterRollback(node) : AccountOf(node); // AT12
            if (account is not null) accounts.Add(node.Id, account);
        }

        if (accounts.Count > 0 || Revision > 0) _state = new() { Epoch = domain.Epoch, Revision = Revision + 1, Accounts = accounts };
        else _state.Epoch = domain.Epoch;
    }

    /// <inheritdoc />
    public Rejection? Check(Post post, long time)
    {
        if (!post.IsFromWarden) return new(RejectionCodes.Forbidden, "only a node's warden can announce its starts"); // AT6
        if (StartIds.Parse(post.Body).IsEmpty) return Rejection.Invalid("the list of starts is malformed");
        return !IsRolledBack && AccountOf(post.Node)?.Ids == post.Body ? new(RejectionCodes.Recorded, "the starts are announced") : null;
    }

    /// <inheritdoc />
    public void Apply(Post post, long time)
    {
        var account = AccountOf(post.Node) ?? NewAccount(post.Node);
        Store(post.Node, account with { Ids = post.Body, QuietUntil = 0, IsBypassed = false });
    }

    /// <inheritdoc />
    public void Confirm(in CoreStatement statement, long time)
    {
        if (statement.Kind != StatementKind.UnattestedStart || statement.Subject >= (ulong)domain.Nodes.Count) return;
        var node = domain.Nodes[(int)statement.Subject];
        if (StandingOf(node, time) is not { } standing || statement != standing.Statement) return; // AT8
        var account = AccountOf(node) ?? NewAccount(node);
        Store(node, account with { Alarms = standing.Alarms + 1, QuietUntil = time + Day, IsBypassed = true });
        alarms.OnAlarm(Alarm.Of(BuiltInRule.WardenBypassed, node.Id, time));
    }

    /// <inheritdoc />
    public void ResetTime(TimeReset reset)
    {
        foreach (var (node, account) in _state.Accounts.ToList())
            _state.Accounts[node] = account with { QuietUntil = reset.Move(account.QuietUntil) };
    }

    /// <inheritdoc />
    public override void Snapshot(IBufferWriter<byte> destination)
    {
        if (Revision > 0) Json.Write(destination, _state);
    }

    /// <inheritdoc />
    protected override void Read(ReadOnlySpan<byte> state, StateJson json)
    {
        _state = state.IsEmpty ? new() : json.Read<State>(state);
        _state.Accounts = new(_state.Accounts, StringComparer.Ordinal);
    }

    private static Account NewAccount(DomainNode node) => new(node.AttesterId!, Ids: "", Revision: 0, Alarms: 0, QuietUntil: 0);

    // AT7. A start warden may be registered without being installed, so it counts only once it has announced a start.
    private bool IsWatched(DomainNode node, Account? account) =>
        node.AttesterId is not null && !IsRolledBack && account is not { Ids: null }
        && (node.Warden is not null || account?.Ids?.Length > 0)
        && (domain.RequiresAttestation ?? account?.Ids?.Length > 0);

    // AT13. It does not count where the setting lets the warden announce nothing, because nothing could end it.
    private bool IsBypassed(DomainNode node) =>
        AccountOf(node) is { IsBypassed: true } account && (domain.RequiresAttestation ?? account.Ids is not "");

    private Account AfterRollback(DomainNode node) => NewAccount(node) with { Ids = null, IsBypassed = IsBypassed(node) };

    private Account? AccountOf(DomainNode node) =>
        _state.Accounts.TryGetValue(node.Id, out var account) && account.Warden == node.AttesterId ? account : null;

    private void Store(DomainNode node, Account account)
    {
        _state.Epoch = domain.Epoch; // An empty state has lost it if it was restored within this cut.
        _state.Revision++;
        _state.Accounts[node.Id] = account with { Revision = Revision };
    }

    private sealed class State
    {
        public uint Epoch { get; set; } // That of the last cut.

        public long Revision { get; set; }

        public SortedDictionary<string, Account> Accounts { get; set; } = new(StringComparer.Ordinal);
    }

    /// <summary>What is known of one node.</summary>
    /// <param name="Warden">The key of its warden.</param>
    /// <param name="Ids">The warden's latest post; empty if there was none, and null if it may have been lost.</param>
    /// <param name="Revision">That of the state at its last change.</param>
    /// <param name="Alarms">How many alarms it has caused.</param>
    /// <param name="QuietUntil">The agreed time before which it causes no further one.</param>
    /// <param name="IsBypassed">Whether it has caused one since the warden's latest post.</param>
    private sealed record Account(
        string Warden, string? Ids, long Revision, long Alarms, long QuietUntil, bool IsBypassed = false);
}
