using System.Buffers;
using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Serialization;
using Massif.Cep;
using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Reb.Wire;
using Massif.Replicated.Rules;

namespace Massif.Replicated.Decisions;

/// <summary>What operators decided, in the one order of all replicas: who changed what, and when.</summary>
/// <param name="domain">The domain.</param>
/// <param name="people">Returns the people of the domain, before a decision changes them.</param>
/// <param name="before">Returns the outputs, before a decision changes them.</param>
public sealed class DecisionHistory(DomainDescription domain, Func<PeopleList> people, Func<OutputList> before) : IOrderedApplication
{
    /// <summary>Most decisions that are kept.</summary>
    public const int Most = 1_000;

    private const int LinesMax = AlarmAction.AlarmsMax; // Of one decision.
    private const int ManyMost = Most / 3; // Of alarms, and of commands: there are many of them, and they must not push out others.
    private const string RulePrefix = "rule "; // No operator has a name with a space.
    private const string Restarted = "the domain was restarted, because its cores could not agree any more";

    private ImmutableList<PastDecision> _decisions = [];

    /// <summary>Gets what returns the rules before a decision changed them.</summary>
    public Func<RuleSet> RulesBefore { get; init; } = () => RuleSet.Empty;

    /// <summary>Gets or sets who is told of each new decision.</summary>
    public Action<PastDecision>? Noted { get; set; }

    /// <summary>Gets the decisions that are kept, oldest first.</summary>
    public IReadOnlyList<PastDecision> Decisions => _decisions;

    /// <inheritdoc />
    public string Name => "history";

    /// <inheritdoc />
    public byte Version => 1;

    /// <inheritdoc />
    /// <remarks>
    /// A restart is the one decision that no cut has, because the cores could not agree. It is noted in the first cut after it.
    /// </remarks>
    public void BeginCut(long time)
    {
        if (domain.RestartedBy is not { } who) return;
        if (_decisions.Exists(known => known.Epoch == domain.Epoch && known.Changes is [Restarted, ..])) return;
        Add(
            who,
            DecisionKind.Domain,
            domain.Epoch,
            TimeOf(time),
            time,
            [
                Restarted,
                .. domain.RestartNotes,
                .. domain.Nodes.Where(node => node.Since == domain.Epoch && node.Role != NodeRole.Retired).Select(NewKeys),
            ]);
    }

    private static string NewKeys(DomainNode node) => $"{YamlMap.Word(node.Role)} {node.Id} replaced: new keys";

    /// <inheritdoc />
    public void Apply(in BatchHeader header, ReadOnlyMemory<byte> payload)
    {
    }

    /// <inheritdoc />
    public void EndCut()
    {
    }

    /// <inheritdoc />
    public void Decide(SignedText decision, long time)
    {
        ArgumentNullException.ThrowIfNull(decision);
        var changes = decision.Kind switch
        {
            DecisionKind.Domain when DomainDescription.Parse(decision.Text).Domain is { } next => DomainDifference.Between(domain, next),
            DecisionKind.Rules when RuleFile.Parse("rules", decision.Text, new()) is { } rules =>
                RuleChanges.Between(RulesBefore(), rules).ToLines(),
            DecisionKind.Outputs when OutputList.Parse("outputs", decision.Text, new()) is { } outputs => before().ChangesTo(outputs),
            DecisionKind.People when PeopleList.Parse("people", decision.Text, new()) is { } next => people().ChangesTo(next),
            DecisionKind.Alarms when AlarmAction.Parse(decision.Text, new()) is { } action => action.Changes(),
            DecisionKind.Commands when CommandRequest.Parse(decision.Text, new()) is { } request => request.Changes(),
            _ => [],
        };
        var epoch = decision.Epoch + (decision.Kind == DecisionKind.Domain ? 1u : 0u);
        Add(decision.Operator, decision.Kind, epoch, decision.Time, time, changes);
    }

    /// <summary>Notes what a rule ordered (docs/internals/protocols/commands.md).</summary>
    /// <param name="rule">The rule.</param>
    /// <param name="time">Agreed time, nanoseconds since 1970 UTC.</param>
    /// <param name="changes">What it ordered, in lines for people.</param>
    public void NoteRule(string rule, long time, IReadOnlyList<string> changes) =>
        Add(rule, DecisionKind.Commands, domain.Epoch, TimeOf(time), time, changes);

    private void Add(
        string who, string kind, uint epoch, DateTimeOffset signed, long time, IReadOnlyList<string> changes)
    {
        var number = _decisions.Count == 0 ? 1 : _decisions[^1].Number + 1;
        _decisions = _decisions.Add(new(
            number,
            TimeOf(time),
            signed,
            who,
            kind,
            epoch,
            changes.Count <= LinesMax ? [.. changes] : [.. changes.Take(LinesMax), "..."]));
        if (_decisions.Count > Most) _decisions = _decisions.RemoveAt(OldestToDrop());
        Noted?.Invoke(_decisions[^1]);
    }

    private int OldestToDrop()
    {
        // An attack from many addresses must not push out what people ordered.
        if (_decisions.Count(IsOfRule) > ManyMost / 2) return _decisions.FindIndex(IsOfRule);
        foreach (var many in new[] { DecisionKind.Alarms, DecisionKind.Commands })
            if (_decisions.Count(one => one.Kind == many) > ManyMost) return _decisions.FindIndex(one => one.Kind == many);
        return 0;
    }

    private static bool IsOfRule(PastDecision one) => one.Operator.StartsWith(RulePrefix, StringComparison.Ordinal);

    private static DateTimeOffset TimeOf(long nanoseconds) => DateTimeOffset.UnixEpoch.AddTicks(nanoseconds / 100);

    /// <inheritdoc />
    public void Snapshot(IBufferWriter<byte> destination)
    {
        using var json = new Utf8JsonWriter(destination);
        JsonSerializer.Serialize(json, _decisions, HistoryJsonContext.Default.ImmutableListPastDecision);
    }

    /// <inheritdoc />
    public void Restore(ReadOnlySpan<byte> state)
    {
        try
        {
            _decisions = JsonSerializer.Deserialize(state, HistoryJsonContext.Default.ImmutableListPastDecision) ?? [];
        }
        catch (JsonException wrong)
        {
            throw new FormatException("The history of decisions cannot be read.", wrong);
        }
    }
}

/// <summary>Writes and reads the history as JSON.</summary>
[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower)]
[JsonSerializable(typeof(ImmutableList<PastDecision>))]
internal sealed partial class HistoryJsonContext : JsonSerializerContext;
