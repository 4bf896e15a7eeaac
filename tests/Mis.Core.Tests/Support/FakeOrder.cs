using Massif.Cep;
using Massif.Domain;
using Massif.Mis.Core;
using Massif.Mis.Core.Commands;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using Massif.Replicated.Alarms;
using Massif.Replicated.Commands;
using Massif.Replicated.Decisions;
using Massif.Replicated.Rules;
using Massif.Replicated.Users;

namespace Massif.Tests.Support;

/// <summary>Orders decisions without the protocols. Signatures and roles are judged by the rules of real replicas.</summary>
internal sealed class FakeOrder
{
    private readonly DomainDescription _domain;
    private readonly AgreedPeople _people;
    private readonly DecisionHistory _history;
    private readonly CommandBook _commands;
    private readonly HashSet<Digest> _known = [];
    private readonly Lock _gate = new();
    private (string Text, RuleSet Rules) _rulesBefore = ("", RuleSet.Empty);
    private (string Text, long Version) _rules = ("", 0);

    public FakeOrder(DomainDescription domain)
    {
        OutputList Before() => OutputList.Parse("outputs", Outputs, new())!;
        (_domain, _people) = (domain, new(Before));
        _history = new(domain, () => _people.List, Before) { RulesBefore = () => _rulesBefore.Rules };
        EarlierRules = new(() => _rulesBefore, () => _history.Decisions);
        _commands = new(domain, () => _people.List, new());
    }

    public string Outputs { get; private set; } = "outputs: []\n";

    public string People => PeopleNow.Text;

    public PeopleList PeopleNow => _people.List;

    public AlarmCases Cases { get; } = new(new());

    /// <summary>Gets the rules as an operator decided them, and when; empty before the first decision.</summary>
    public (string Text, long Version) Rules
    {
        get
        {
            lock (_gate) return _rules;
        }
    }

    public EarlierRules EarlierRules { get; }

    public IReadOnlyList<PastDecision> History
    {
        get
        {
            lock (_gate) return [.. _history.Decisions];
        }
    }

    /// <summary>Returns what changed in the work on alarms, as a core does between two turns: never in the middle of a decision.</summary>
    public AlarmCasesPage CasesAfter(long change)
    {
        lock (_gate) return Cases.After(change);
    }

    /// <summary>Returns what changed in the commands to edges.</summary>
    public CommandPage CommandsAfter(long change)
    {
        lock (_gate) return _commands.After(change);
    }

    /// <summary>Orders events of an edge: what it reports of commands.</summary>
    public void Apply(in BatchHeader header, byte[] payload)
    {
        lock (_gate)
        {
            _commands.BeginCut((DateTimeOffset.UtcNow - DateTimeOffset.UnixEpoch).Ticks * 100);
            _commands.Apply(header, payload);
            _commands.EndCut();
        }
    }

    public string? Decide(ReadOnlySpan<byte> bytes)
    {
        lock (_gate)
        {
            if (!SignedText.TryParse(bytes, out var decision)) return "it has no signature";
            if (_known.Contains(decision.Digest)) return null; // All replicas of a test share this order.
            var now = (DateTimeOffset.UtcNow - DateTimeOffset.UnixEpoch).Ticks * 100;
            if ((decision.Refusal(_domain) ?? _people.Refusal(decision) ?? Cases.Refusal(decision, now)
                ?? _commands.Refusal(decision, now)) is { } refusal) return refusal;
            _known.Add(decision.Digest);
            if (decision.Kind == DecisionKind.Rules)
            {
                _rulesBefore = (_rules.Text, RuleFile.Parse("rules", _rules.Text, new()) ?? RuleSet.Empty);
                _rules = (decision.Text, decision.Time.ToUnixTimeSeconds());
            }

            _history.Decide(decision, now);
            EarlierRules.Decide(decision, now);
            _people.Decide(decision, now);
            Cases.Decide(decision, now);
            _commands.BeginCut(now);
            _commands.Decide(decision, now);
            _commands.EndCut();
            if (decision.Kind == DecisionKind.Outputs) Outputs = decision.Text;
            return null;
        }
    }
}
