using Massif.Cep;
using Massif.Contracts;
using Massif.Domain;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using Massif.Replicated;
using Massif.Replicated.Alarms;
using Massif.Replicated.Commands;
using Massif.Replicated.Rules;

namespace Massif.Tests.Support;

/// <summary>Orders decisions without the protocols, for the applications of a real replica.</summary>
public sealed class FakeOrder(DomainDescription domain)
{
    private readonly TestState _test = new(domain, RuleSet.Empty);
    private readonly HashSet<Digest> _known = [];
    private readonly Lock _gate = new();

    public string Outputs => _test.Feed.Outputs.Text;

    public string People => PeopleNow.Text;

    public PeopleList PeopleNow => State.People.List;

    public AlarmTriage Triage => State.Triage;

    /// <summary>Gets the rules as an operator decided them, and when; empty before the first decision.</summary>
    public (string Text, long Version) Rules
    {
        get
        {
            lock (_gate) return State.Correlation.DecidedRules;
        }
    }

    public EarlierRules EarlierRules => State.EarlierRules;

    /// <summary>Gets the history without the records of accounts, which a console submits at any time.</summary>
    public IReadOnlyList<PastDecision> History => [.. State.History.Decisions.Where(one => one.Kind != AccountAction.HistoryKind)];

    public IReadOnlyList<AuditRecord> Audit => Query<AuditRecord[]>(_ => [.. _test.Ledger.Records]);

    /// <summary>Gets or sets whether everything that is submitted is rejected for the moment.</summary>
    public bool IsBusy { get; set; }

    /// <summary>Gets or sets what happens before a decision is processed, such as another client's decision.</summary>
    public Action<SignedText>? Before { get; set; }

    private ReplicatedState State => _test.State;

    private static long Now => (DateTimeOffset.UtcNow - DateTimeOffset.UnixEpoch).Ticks * 100;

    /// <summary>Returns an order for a domain without operators, in which nothing can be decided.</summary>
    public static FakeOrder Idle() => new(new(
        "idle", 0, 0, 0, 1, false, [new(new(0), "core1", NodeRole.Core, [], null, default, NodePublicKeys.None)],
        [new("events", StreamClass.Bulk, ChannelPaths.One)], new()));

    /// <summary>Runs a query as a core does between two turns: never in the middle of a decision.</summary>
    public T Query<T>(Func<ReplicatedState, T> query)
    {
        lock (_gate) return query(State);
    }

    public TriagePage TriageAfter(long change) => Query(state => state.Triage.After(change));

    public CommandPage CommandsAfter(long change) => Query(state => state.Commands.After(change));

    /// <summary>Orders a decision without checking its signature.</summary>
    public Rejection? Force(SignedText decision)
    {
        lock (_gate) return _test.OrderAt(decision, Now);
    }

    /// <summary>Does the same at an agreed time.</summary>
    public Rejection? Force(SignedText decision, DateTimeOffset time)
    {
        lock (_gate) return _test.Order(decision, time.ToUnixTimeSeconds());
    }

    /// <summary>Orders events of an edge: what it reports of commands.</summary>
    public void Apply(in BatchHeader header, byte[] payload)
    {
        lock (_gate)
        {
            State.Commands.BeginCut(Now);
            State.Commands.Apply(header, payload);
            State.Commands.EndCut();
        }
    }

    public Rejection? Decide(ReadOnlySpan<byte> bytes)
    {
        lock (_gate)
        {
            if (!SignedText.TryParse(bytes, out var decision)) return new(RejectionCodes.Malformed, "it has no signature");
            if (IsBusy) return new(RejectionCodes.Busy, "try again later");
            if (Claim.Is(decision, domain)) return Claim.Verify(decision, domain) ?? State.Audit!.Admit(decision, Now) ?? Record(decision);
            if (_known.Contains(decision.Digest)) return null; // All replicas of a test share this order.
            Before?.Invoke(decision);
            if ((decision.Verify(domain) ?? State.Decisions.Admit(decision, Now)) is { } rejection) return rejection;
            _known.Add(decision.Digest);
            return _test.OrderAt(decision, Now);
        }
    }

    private Rejection? Record(SignedText claim)
    {
        State.Ledger!.BeginCut(Now);
        State.Audit!.Decide(claim, Now);
        return null;
    }
}
