using System.Buffers.Text;
using System.Collections.Immutable;
using Massif.Events;
using Massif.Query;

namespace Massif.Cep;

/// <summary>Checks and compiles the patterns of a rule that count alarms.</summary>
/// <param name="index">Index of the rule.</param>
/// <param name="rule">The rule.</param>
/// <param name="chains">Finds the rules that it counts.</param>
/// <param name="errors">Gets the errors.</param>
/// <param name="dialect">What the text means.</param>
internal sealed class AlarmPartCompiler(int index, RuleDefinition rule, RuleChains? chains, List<RuleError> errors, Dialect dialect)
{
    /// <inheritdoc cref="RuleCompiler.Budget"/>
    public required PatternBudget Budget { get; init; }

    /// <summary>Returns the names of the rule's key fields, as its alarms have them.</summary>
    public ImmutableArray<string> KeyNames() => [.. KeyOf([], [], 0).Select(one => one.Field.Name)];

    /// <summary>Returns the part of a rule without steps.</summary>
    /// <param name="property">The name of the aggregation; empty for a count.</param>
    /// <param name="name">The field that it reads.</param>
    /// <param name="isNumber">Whether it reads the field as a number.</param>
    public ImmutableArray<AlarmPart> OfMeasure(string property, string name, bool isNumber)
    {
        var (where, key) = (Read(rule.AlarmsOf, rule.Where, 0), KeyOf(rule.AlarmsOf, [], 0));
        if (AlarmRisk.IsSummedBy(rule, dialect))
            return [new([.. rule.AlarmsOf.Distinct()], key, alarm => where(alarm) ? AlarmRisk.ValueOf(alarm) : null)];
        var field = property.Length == 0 ? null : Find(rule.AlarmsOf, name, isOptional: false, property, 0);
        if (isNumber && field is not null && !AlarmConditions.IsNumber(field, dialect))
            Report(property, $"'{name}' is not a number", 0);
        return [new([.. rule.AlarmsOf.Distinct()], key, alarm => where(alarm) ? ValueOf(alarm, field, isNumber) : null)];
    }

    /// <summary>Returns the parts of the steps that count alarms. Steps with equal keys are one part.</summary>
    public ImmutableArray<AlarmPart> OfSteps()
    {
        var common = rule.AlarmsOf.Count > 0 ? Read(rule.AlarmsOf, rule.Where, 0) : null;
        var patterns = new List<Pattern>();
        foreach (var (bit, step) in rule.Steps.Index())
        {
            if (rule.AlarmsOfStep(step) is not [_, ..] ids) continue;
            var pattern = PatternOf(ids, step, bit + 1, bit);
            patterns.Add(step.AlarmsOf.Count > 0 ? pattern : pattern with { Where = alarm => common!(alarm) && pattern.Where(alarm) });
        }

        return [.. patterns.GroupBy(one => string.Join(',', one.Key.Select(part => (part.Field.Name, part.IsOptional)))).Select(PartOf)];
    }

    /// <summary>Returns the parts of a rule with <c>unless</c>, the answer first.</summary>
    public ImmutableArray<AlarmPart> OfAbsence(RuleStep unless)
    {
        var patterns = new List<Pattern>();
        if (unless.AlarmsOf.Count > 0) patterns.Add(PatternOf(unless.AlarmsOf, unless, 1, RuleCompiler.AnswerStep));
        if (rule.AlarmsOf.Count > 0) patterns.Add(PatternOf(rule.AlarmsOf, new() { Where = rule.Where }, 0, 0));
        return [.. patterns.Select(pattern => PartOf([pattern]))];
    }

    private long? ValueOf(Alarm alarm, RecordField<Alarm>? field, bool isNumber)
    {
        if (field is null) return 1;
        var text = AlarmPart.BytesOf(alarm, field);
        if (text.IsEmpty) return null;
        if (!isNumber) return TextNumbers.Compute(text);
        if (dialect >= Dialect.Typed) return Amount.TryPack(text, dialect, out var packed, out _) ? packed : null;
        return Utf8Parser.TryParse(text, out long number, out var read) && read == text.Length
            ? Math.Clamp(number, 0, RuleDefinition.AmountMax)
            : null;
    }

    private static AlarmPart PartOf(IEnumerable<Pattern> same)
    {
        var patterns = same.ToArray();
        return new([.. patterns.SelectMany(one => one.Rules).Distinct()], patterns[0].Key, alarm =>
        {
            var steps = patterns.Where(one => one.Rules.Contains(alarm.RuleId) && one.Where(alarm)).Sum(one => 1L << one.Bit);
            return steps == 0 ? null : steps;
        });
    }

    private bool HasKeyField(RuleDefinition counted, string name) => chains!.KeyNamesOf(counted).Contains(name);

    private Pattern PatternOf(IReadOnlyList<string> ids, RuleStep step, int number, int bit) =>
        new(ids, Read(ids, step.Where, number), KeyOf(ids, step.Key, step.Key.Count > 0 ? number : 0), bit);

    private Predicate<Alarm> Read(IReadOnlyList<string> ids, string text, int step)
    {
        if (text.Length == 0) return _ => true;
        Budget.HasFuel = false;
        var (condition, error) = ConditionReader.Read(text, ConditionsOf(ids), budget: Budget);
        if (error is null) return condition!;
        errors.Add(new(index, "where", error.Column, error.Message, step));
        return _ => false;
    }

    private ImmutableArray<(RecordField<Alarm> Field, bool IsOptional)> KeyOf(
        IReadOnlyList<string> ids, IReadOnlyList<string> ofStep, int step)
    {
        var names = ofStep.Count > 0 ? ofStep : rule.Key;
        if (names.Count is 0 or > RuleDefinition.KeyFieldsMax) Report("key", $"must have 1 to {RuleDefinition.KeyFieldsMax} fields", step);
        var key = new List<(RecordField<Alarm> Field, bool IsOptional)>();
        foreach (var written in names)
        {
            var (name, isOptional) = (AlarmConditions.NameOf(written, dialect), written.EndsWith('?'));
            if (key.Exists(one => one.Field.Name == name)) Report("key", $"'{name}' is listed twice", step);
            else if (Find(ids, name, isOptional, "key", step) is { } field) key.Add((field, isOptional));
        }

        return [.. key];
    }

    /// <summary>Finds a field of a key or an aggregation. A rule whose alarms lack a required one could never be counted.</summary>
    private RecordField<Alarm>? Find(IReadOnlyList<string> ids, string name, bool isOptional, string property, int step)
    {
        if (!new AlarmConditions(null, dialect).TryFind(name, out var field) || field.Kind == FieldKind.Set)
        {
            Report(property, $"'{name}' is not a text, keyword, address or number field", step);
            return null;
        }

        if (isOptional || AlarmConditions.IsOwn(field)) return field;
        if (ids.Select(id => chains?.Find(id)).FirstOrDefault(one => one is not null && !HasKeyField(one, field.Name)) is { } other)
            Report(property, $"the alarms of '{other.Id}' have no field '{name}'; their key is {RuleError.Join(other.Key)}", step);
        return field;
    }

    private AlarmConditions ConditionsOf(IReadOnlyList<string> ids)
    {
        var counted = ids.Distinct().Select(id => chains?.Find(id)).ToList();
        return new(counted.Contains(null) ? null : [.. counted.SelectMany(one => chains!.KeyNamesOf(one!))], dialect);
    }

    private void Report(string property, string message, int step) => errors.Add(new(index, property, 0, message, step));

    private sealed record Pattern(
        IReadOnlyList<string> Rules, Predicate<Alarm> Where, ImmutableArray<(RecordField<Alarm> Field, bool IsOptional)> Key, int Bit);
}
