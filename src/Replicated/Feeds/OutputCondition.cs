using System.Globalization;
using Massif.Cep;
using Massif.Cep.Level3;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;
using Massif.Query;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using Massif.RuleFiles;

namespace Massif.Replicated.Feeds;

/// <summary>What of the feed belongs to an output: its content and its condition (<c>where</c>).</summary>
public sealed class OutputCondition
{
    private static readonly EventFilter Losses = FilterOf("event.dataset == massif and event.action == loss");

    private static readonly IReadOnlyList<RecordField<PastDecision>> ChangeFields = ChangeFieldsAt(FeatureLevels.Newest);

    private static readonly IReadOnlyList<RecordField<NodeFault>> FaultFields =
    [
        new("massif.fault.node", FieldKind.Text, fault => [fault.Node]),
        new("massif.fault.kind", FieldKind.Word, fault => [fault.Kind])
        {
            Words = [.. Enum.GetNames<EvidenceKind>().Select(NodeFault.WordOf)],
        },
        new("massif.fault.reported_by", FieldKind.Set, fault => fault.ReportedBy),
        new("massif.fault.proved", FieldKind.Word, fault => [fault.IsProved ? "true" : "false"]) { Words = ["false", "true"] },
    ];

    private readonly OutputContent _content;
    private readonly Predicate<ReadOnlyMemory<byte>>? _holds;

    private OutputCondition(OutputContent content, EventFilter? events, Predicate<ReadOnlyMemory<byte>>? holds) =>
        (_content, Events, _holds) = (content, events, holds);

    /// <summary>Gets the condition for single events; null if whole batches belong to the output.</summary>
    internal EventFilter? Events { get; }

    /// <summary>Gets whether what people do with alarms belongs to the output, whatever its condition.</summary>
    private bool HasAlarmWork { get; init; }

    /// <summary>Returns the mistake in the condition of an output; null if there is none.</summary>
    public static string? ErrorIn(OutputDefinition output, int featureLevel = FeatureLevels.Newest)
    {
        var dialect = Dialects.At(featureLevel);
        var budget = PatternBudget.Unlimited();
        if (output is { Content: OutputContent.Changes, Where: { } where })
            return RecordFilter.TryParse(where, ChangeFieldsAt(featureLevel), out _, out var error, dialect, budget) ? null : error;
        TryRead(output.Content, output.Where, dialect, budget, out var failure);
        return failure;
    }

    /// <summary>Returns why the condition of a new output is above <see cref="PatternCost.OfFilter"/>; null if it is not.</summary>
    internal static string? ExcessIn(OutputDefinition output, int featureLevel)
    {
        var isOfEvents = output.Content is OutputContent.Events or OutputContent.Gaps;
        var budget = new PatternBudget(PatternCost.OfFilter) { HasFuel = isOfEvents && Feature.BoundedPatterns.IsAt(featureLevel) };
        TryRead(output.Content, output.Where, Dialects.At(featureLevel), budget, out var error);
        return budget.IsExceeded ? error : null;
    }

    /// <summary>Returns the worst case of the valid conditions of some outputs on one event, in steps per byte.</summary>
    internal static long StepsPerByteOf(OutputList list, int featureLevel) =>
        list.Outputs.Where(output => output.Where is not null).Sum(output => Of(output, featureLevel).Events?.StepsPerByte ?? 0);

    /// <summary>Returns why feature levels 1 to 3 reject a valid condition of a new output; null if they do not.</summary>
    internal static string? CostErrorIn(OutputDefinition output) => CostlyExpressions.ErrorIn(output switch
    {
        { Where: null } => "",
        { Content: OutputContent.Events or OutputContent.Gaps } => EventFilter.Expand(output.Where, Dialect.Typed),
        { Content: OutputContent.Alarms or OutputContent.Incidents } => AlarmFields.Expand(output.Where, Dialect.Typed),
        { Content: OutputContent.Changes } => RecordFilter.Expand(output.Where, ChangeFields, Dialect.Typed),
        _ => RecordFilter.Expand(output.Where, FaultFields, Dialect.Typed),
    });

    /// <summary>Returns the condition of an output, which was checked when it was decided.</summary>
    internal static OutputCondition Of(OutputDefinition output, int featureLevel) => Of(output.Content, output.Where, featureLevel);

    /// <inheritdoc cref="Of(OutputDefinition, int)"/>
    internal static OutputCondition Of(OutputContent content, string? where, int featureLevel)
    {
        var condition = Dialects.DownFrom(Dialects.At(featureLevel))
            .Select(dialect => TryRead(content, where, dialect, PatternBudget.Unlimited(), out _))
            .FirstOrDefault(one => one is not null);
        Invariant.Holds(condition is not null);
        return condition!;
    }

    /// <summary>Returns whether an entry can belong to the output. Of a batch, its events have to be looked at.</summary>
    internal bool Accepts(in FeedEntry entry) => (entry.IsFor(_content) && _holds?.Invoke(entry.Data) != false)
        || (HasAlarmWork && entry.Head.Kind == OutputItemKind.Incident)
        || (HasAlarmWork && entry.Head.Kind == OutputItemKind.Decision && IsAlarmWork(PastDecision.FromJson(entry.Data.Span)));

    // A reset of time moves the times at which alarms were closed.
    private static bool IsAlarmWork(PastDecision decision) => decision.Kind == DecisionKind.Alarms || PastDecision.ResetsTime(decision);

    private static OutputCondition? TryRead(OutputContent content, string? where, Dialect dialect, PatternBudget budget, out string? error)
    {
        error = null;
        if (content is OutputContent.Events or OutputContent.Gaps)
        {
            var filter = default(EventFilter);
            if (where is not null && !EventFilter.TryParse(where, out filter, out error, dialect, budget)) return null;
            return new(content, content == OutputContent.Events ? filter : filter is null ? Losses : Losses.And(filter), null);
        }

        if (content is OutputContent.Alarms or OutputContent.Incidents)
            return OfAlarms(where, isForPeople: content == OutputContent.Incidents, dialect, budget, out error);
        if (where is null) return new(content, null, null);
        Predicate<ReadOnlyMemory<byte>>? holds = content switch
        {
            OutputContent.Changes => On(where, ChangeFields, data => PastDecision.FromJson(data.Span), dialect, budget, out error),
            _ => On(where, FaultFields, data => NodeFault.FromJson(data.Span), dialect, budget, out error),
        };
        return holds is null ? null : new(content, null, holds);
    }

    /// <summary>An output gets each alarm once, when it is raised. One whose condition names the revision gets the changes too.</summary>
    private static OutputCondition? OfAlarms(string? where, bool isForPeople, Dialect dialect, PatternBudget budget, out string? error)
    {
        error = null;
        var holds = new Predicate<Alarm>(_ => true);
        if (where is not null && !AlarmFields.TryParse(where, out holds, out error, dialect, budget)) return null;
        var changes = isForPeople || where?.Contains(AlarmFields.Revision, StringComparison.Ordinal) == true;
        return new(OutputContent.Alarms, null, Holds) { HasAlarmWork = isForPeople };

        bool Holds(ReadOnlyMemory<byte> data) => Alarm.Read(data.Span) is var alarm && (changes || alarm.Revision == 1) && holds(alarm);
    }

    private static Predicate<ReadOnlyMemory<byte>>? On<T>(
        string where, IReadOnlyList<RecordField<T>> fields, Func<ReadOnlyMemory<byte>, T> read, Dialect dialect, PatternBudget budget,
        out string? error) =>
        RecordFilter.TryParse(where, fields, out var holds, out error, dialect, budget) ? data => holds(read(data)) : null;

    private static IReadOnlyList<RecordField<PastDecision>> ChangeFieldsAt(int level) =>
    [
        new("user.name", FieldKind.Text, change => [change.Operator]),
        new("event.action", FieldKind.Word, change => [ActionOf(change.Kind)])
        {
            Words = [.. DecisionKinds.At(level).Select(row => ActionOf(row.Name))],
        },
        new("message", FieldKind.Text, change => [string.Join("; ", change.Changes)]),
    ];

    private static string ActionOf(string kind) => string.Create(CultureInfo.InvariantCulture, $"{kind}-changed");

    private static EventFilter FilterOf(string condition)
    {
        var isRead = EventFilter.TryParse(condition, out var filter, out _, Dialect.Typed);
        Invariant.Holds(isRead);
        return filter!;
    }
}
