using System.Collections.Immutable;
using System.Globalization;
using Massif.Events;
using Massif.Query;

namespace Massif.Cep;

/// <summary>Checks one definition and makes a <see cref="Rule"/> of it. All mistakes are reported.</summary>
internal sealed class RuleCompiler(int index, RuleDefinition definition, List<RuleError> errors, Dialect dialect)
{
    /// <summary>The step of an answer in a rule that waits for one.</summary>
    public const int AnswerStep = 1;

    private const int TitleMax = 200, DescriptionMax = 2_000, IdMax = 64, AttackMax = 32;

    /// <summary>Gets what creates the conditions on events.</summary>
    public FieldTests Tests { get; init; } = FieldTests.ForRules(new());

    /// <summary>Gets the other rules, whose keys are the fields of their alarms.</summary>
    public RuleChains? Chains { get; init; }

    /// <summary>Gets what limits the cost of this rule and the others together.</summary>
    public PatternBudget Budget { get; init; } = PatternBudget.Unlimited();

    /// <summary>Gets what parses a search and reports its errors. Only scheduled rules need it.</summary>
    public Func<RuleDefinition, Dialect, Action<string, int, string>, ICompiledSearch?>? CompileSearch { get; init; }

    /// <summary>Returns the rule; null if there is a mistake.</summary>
    public Rule? Compile()
    {
        var before = errors.Count;
        var spent = Budget.Spent;
        CheckTexts();
        CheckMeasures();
        var memory = definition.FirstSeen.Length > 0 ? RuleDefinition.MemorySecondsMax : RuleDefinition.WindowSecondsMax;
        CheckRange("version", definition.Version, 1, int.MaxValue);
        CheckRange("window_seconds", definition.WindowSeconds, 1, memory);
        CheckRange("close_seconds", definition.CloseSeconds, 0, RuleDefinition.CloseSecondsMax);
        CheckRange("learn_seconds", definition.LearnSeconds, 0, RuleDefinition.MemorySecondsMax);
        CheckRange("percentile_of", definition.PercentileOf, 1, 100);
        if (definition.Schedule is not null) return OfSchedule() is { } scheduled && errors.Count == before ? scheduled : null;
        var keyNames = definition.CountedRules().Any() ? Alarms.KeyNames() : EventKey.Names;
        CheckReaction(keyNames);
        var where = definition.AlarmsOf.Count > 0 ? new AnyOf([]) // No event matches.
            : definition.Where.Length == 0 && (definition.Steps.Count > 0 || definition.Process is not null) ? new AllOf([])
            : Read("where", definition.Where);
        var rule = where is null ? null
            : definition.Process is { } process ? OfProcess(where, process)
            : definition.Steps.Count > 0 ? OfSteps(where, keyNames)
            : definition.Unless is { } unless ? OfAbsence(where, keyNames, unless)
            : OfMeasure(where, keyNames);
        if (rule is not null) ChargeForHeader(rule);
        rule?.Cost = Budget.Since(spent);
        rule?.JoinsSpellings = dialect >= Dialect.Decoded && ProcessSensors.AreSelectedBy(rule.WhereOfHeader);
        if (rule is { JoinsSpellings: false } && dialect >= Dialect.Decoded && ProcessSensors.OfLinuxAreSelectedBy(rule.WhereOfHeader))
        {
            rule.JoinsSpellings = true;
            rule.JoinsRoot = true;
        }

        return errors.Count == before ? rule : null;
    }

    // Tests of the header run without fuel, and a faulty edge can give each event another header. Rounding down makes the usual few
    // comparisons free, like the visit to a rule, so that the limit is not one on the number of rules.
    private void ChargeForHeader(Rule rule)
    {
        var stepsPerByte = rule.WhereOfHeader.Steps(Fuel.MinEventBytes) / Fuel.MinEventBytes;
        if (stepsPerByte == 0 || Budget.IsExceeded) return;
        Budget.HasFuel = false;
        if (Budget.Add(bytes: 0, stepsPerByte) is { } error) Report("where", 0, error);
    }

    // No event matches it on arrival.
    private Rule? OfSchedule()
    {
        if (CompileSearch!(definition, dialect, Report) is not { } search) return null;
        if (Budget.Add(search.PatternBytes) is { } error) Report("search", 0, error);
        var cost = new PatternCost(search.PatternBytes, StepsPerByte: 0);
        return new(definition, RuleKind.Sum, new AnyOf([]), search.KeyNames, [], []) { CompiledSearch = search, Cost = cost };
    }

    private Rule? OfMeasure(Condition where, ImmutableArray<string> keyNames)
    {
        var (property, name, kind) = definition switch
        {
            { Distinct.Length: > 0 } => ("distinct", definition.Distinct, RuleKind.Distinct),
            { FirstSeen.Length: > 0 } => ("first_seen", definition.FirstSeen, RuleKind.FirstSeen),
            _ when AlarmRisk.IsSummedBy(definition, dialect) => ("sum", definition.Sum, RuleKind.Distinct),
            { Sum.Length: > 0 } => ("sum", definition.Sum, RuleKind.Sum),
            { Average.Length: > 0 } => ("average", definition.Average, RuleKind.Test),
            { Percentile.Length: > 0 } => ("percentile", definition.Percentile, RuleKind.Test),
            _ => ("", "", RuleKind.Sum),
        };
        var isNumber = kind is RuleKind.Sum or RuleKind.Test;
        WindowTest? test = property switch
        {
            "average" => new AverageReaches(Amount.Of(definition.Threshold)),
            "percentile" => new PercentileReaches(definition.PercentileOf, Amount.Of(definition.Threshold)),
            _ => null,
        };
        if (definition.AlarmsOf.Count > 0)
            return new(definition, kind, where, keyNames, [], Alarms.OfMeasure(property, name, isNumber), test);
        EventValue? value = property.Length == 0 ? new CountOfEvent()
            : Find(property, name, isNumber) is not { } field ? null
            : isNumber && dialect >= Dialect.Typed ? new AmountOfField(field, dialect)
            : isNumber ? new NumberOfField(field)
            : new TextOfField(field, isName: kind == RuleKind.Distinct && WindowsNames.IgnoresCase(field));
        return value is null ? null : new(definition, kind, where, keyNames, [new(EventKey, value)], [], test);
    }

    /// <summary>Steps with equal keys are one part: an event can be of several.</summary>
    private Rule? OfSteps(Condition where, ImmutableArray<string> keyNames)
    {
        var steps = definition.Steps;
        if (steps.Count is < 2 or > RuleDefinition.StepsMax) Report(NameOfSteps, 0, $"must have 2 to {RuleDefinition.StepsMax} steps");
        if (steps.All(step => step.AlarmsOf.Count > 0) && (definition.Where.Length > 0 || definition.AlarmsOf.Count > 0))
            Report(definition.Where.Length > 0 ? "where" : "alarms_of", 0, "has no effect, because every step has its own alarms_of");
        var ofEvents = new List<(RuleStep Step, int Number, Condition? Where, RuleKey Key)>();
        foreach (var (i, step) in steps.Index())
        {
            CheckStep(step, i + 1);
            if (definition.AlarmsOfStep(step).Count == 0) ofEvents.Add((step, i, Read("where", step.Where, i + 1), KeyOf(step, i + 1)));
        }

        if (Reset is { } reset)
        {
            CheckStep(reset, steps.Count + 1);
            ofEvents.Add((reset, steps.Count, Read("where", reset.Where, steps.Count + 1), KeyOf(reset, steps.Count + 1)));
        }

        var ofAlarms = Alarms.OfSteps();
        if (ofEvents.Any(step => step.Where is null)) return null;
        var parts = ofEvents.GroupBy(step => string.Join(',', step.Step.Key))
            .Select(same => new RulePart(same.First().Key, new StepsOfEvent(
                [.. same.Select(step => (step.Number, step.Where!))], GroupOf(same.First().Step, same.First().Number + 1))));
        WindowTest test = definition.HasOwnWindows()
            ? new WithOwnWindows(definition)
            : StepTest.Of(definition.InOrder, [.. steps.Select(step => step.Count)]);
        var any = new AllOf([where, new AnyOf([.. ofEvents.Select(step => step.Where!)])]);
        return new(definition, RuleKind.Test, any, keyNames, [.. parts], ofAlarms, test);
    }

    /// <summary>An event that is both an answer and in need of one is first an answer.</summary>
    private Rule? OfAbsence(Condition where, ImmutableArray<string> keyNames, RuleStep unless)
    {
        CheckStep(unless, 1);
        var (parts, conditions) = (new List<RulePart>(), new List<Condition>());
        if (definition.AlarmsOf.Count == 0)
        {
            parts.Add(new(EventKey, new StepsOfEvent([(0, where)])));
            conditions.Add(where);
        }

        if (unless.AlarmsOf.Count == 0)
        {
            var (answer, key) = (Read("where", unless.Where, 1), KeyOf(unless, 1));
            if (answer is null) return null;
            parts.Insert(0, new(key, new StepsOfEvent([(AnswerStep, answer)])));
            conditions.Add(answer);
        }

        return new(definition, RuleKind.Absence, new AnyOf([.. conditions]), keyNames, [.. parts], Alarms.OfAbsence(unless));
    }

    private Rule? OfProcess(Condition where, ProcessDefinition process)
    {
        var person = Find("process.person", process.Person);
        if (ProcessCheck.Build(process, (property, message) => Report(property, 0, message)) is not { } model) return null;
        var conditions = model.Activities.Select(name => Read($"process.activities.{name}", process.ConditionOf(name)))
            .OfType<Condition>().ToImmutableArray();
        if (person is null || conditions.Length < model.Activities.Length) return null;
        var compared = process.Goals.Where(goal => goal.Kind == ProcessGoalKind.DifferentPerson).SelectMany(goal => goal.ActivityNames());
        var value = new ActivityOfEvent([.. conditions.Zip(model.Activities.Select(compared.ToHashSet().Contains))], new(person.Value));
        var any = new AllOf([where, new AnyOf(conditions)]);
        return new(definition, RuleKind.Process, any, EventKey.Names, [new(EventKey, value)], []) { Model = model };
    }

    // In a sequence, "unless" is an additional step that must not occur between the others.
    private RuleStep? Reset =>
        dialect >= Dialect.Typed && definition is { InOrder: true, Steps.Count: > 0, AlarmsOf: [], Unless: { AlarmsOf: [], Count: 1 } step }
            ? step
            : null;

    private string NameOfSteps => definition.InOrder ? "sequence" : "all_of";

    private AlarmPartCompiler Alarms => new(index, definition, Chains, errors, dialect) { Budget = Budget };

    // Parsed on first use, because a key that only alarms fill can have fields that events lack.
    private RuleKey EventKey => field ??=
        RuleKey.Parse(definition.Key, dialect, message => Report(definition.Process is null ? "key" : "process.case", 0, message));

    private void CheckStep(RuleStep step, int number)
    {
        if (step.Count is < 1 or > RuleStep.CountMax)
            errors.Add(new(index, "count", 0, Range(step.Count, 1, RuleStep.CountMax), number));
        if (step.WindowSeconds is < 0 or > RuleDefinition.WindowSecondsMax)
            errors.Add(new(index, "window_seconds", 0, Range(step.WindowSeconds, 1, RuleDefinition.WindowSecondsMax), number));
        if (step.WindowSeconds > 0 && (number > definition.Steps.Count || definition.AlarmsOfStep(step).Count > 0))
            errors.Add(new(index, "window_seconds", 0, "is only for a step of sequence or all_of that counts events", number));
        if (step.Key.Count > 0 && (step.WindowSeconds > 0 ? step.Key.Count < definition.Key.Count : step.Key.Count != definition.Key.Count))
            errors.Add(new(index, "key", 0, $"a step's key must have as many fields as the rule's key ({definition.Key.Count})", number));
    }

    private RuleKey KeyOf(RuleStep step, int number) =>
        step.Key.Count == 0 ? EventKey : KeyOf(step.WindowSeconds > 0 ? step.Key.Take(definition.Key.Count) : step.Key, number);

    private RuleKey? GroupOf(RuleStep step, int number) =>
        step.WindowSeconds > 0 && step.Key.Count > definition.Key.Count ? KeyOf(step.Key.Skip(definition.Key.Count), number) : null;

    private RuleKey KeyOf(IEnumerable<string> names, int step) =>
        RuleKey.Parse([.. names], dialect, message => errors.Add(new(index, "key", 0, message, step)));

    private Condition? Read(string property, string text, int step = 0)
    {
        Budget.HasFuel = true;
        var (condition, error) = ConditionReader.Read(text, Tests.At(dialect), RuleDefinition.SearchesMax, budget: Budget);
        if (error is null) return condition;
        errors.Add(new(index, property, error.Column, error.Message, step));
        return null;
    }

    private ConditionField? Find(string property, string name, bool isNumber = false)
    {
        if (!ConditionField.TryParse(name, dialect, out var field))
            Report(property, 0, $"there is no field '{name}'");
        else if (isNumber && field is { IsLabel: false, Kind: not FieldKind.Number })
            Report(property, 0, $"'{name}' is not a number");
        else if (field.IsLabel ? field.Sources is { IsUnion: true } : !KeyReader.CanRead(field.Field))
            Report(property, 0, $"'{name}' must be a text, keyword, address or number field");
        else
            return field;
        return null;
    }

    private void CheckMeasures()
    {
        string[] measures =
        [
            definition.Distinct.Length > 0 ? "distinct" : "", definition.Sum.Length > 0 ? "sum" : "",
            definition.Average.Length > 0 ? "average" : "", definition.Percentile.Length > 0 ? "percentile" : "",
            definition.FirstSeen.Length > 0 ? "first_seen" : "", definition.Steps.Count > 0 ? NameOfSteps : "",
            definition.Unless is null || Reset is not null ? "" : "unless", definition.Process is null ? "" : "process",
        ];
        var used = measures.Where(measure => measure.Length > 0).ToArray();
        if (used.Length > 1) Report(used[1], 0, $"cannot be combined with '{used[0]}'");
        var most = used.Length == 0 ? RuleDefinition.ThresholdMax
            : used[0] == "distinct" ? RuleDefinition.DistinctMax
            : RuleDefinition.AmountMax;
        var places = dialect >= Dialect.Typed && used is ["sum" or "average" or "percentile", ..] ? Amount.Places : 0;
        var isSigned = dialect >= Dialect.Decoded && used is ["average" or "percentile", ..]; // A sum begins at 0, so it must rise above.
        if (decimal.Round(definition.Threshold, places) != definition.Threshold)
            Report("threshold", 0, places == 0 ? "must be a whole number" : $"can have at most {Amount.Places} decimal places");
        else
            CheckRange("threshold", long.CreateSaturating(decimal.Ceiling(definition.Threshold)), isSigned ? -most : 1, most);
        if (definition.Threshold > 1 && used.Length > 0 && used[0] is "first_seen" or "sequence" or "all_of" or "unless")
            Report("threshold", 0, $"cannot be combined with '{used[0]}'");
    }

    private void CheckReaction(ImmutableArray<string> keyNames)
    {
        if (definition.Reaction is not { } reaction) return;
        CheckRange("reaction.for", reaction.Seconds, RuleReaction.SecondsMin, RuleReaction.SecondsMax);
        CheckRange("reaction.at_least", reaction.AtLeast, 1, RuleDefinition.AmountMax);
        if (keyNames.Length != definition.Key.Count) return; // The key has mistakes.
        if (reaction.Agent is { } agent && !keyNames.Contains(agent))
            Report("reaction.agent", 0, $"'{agent}' is not a field in the rule's key; add it to the key");
        var addresses = keyNames.Where(name => FieldNames.TryParse(name, out var field) && FieldNames.KindOf(field) == FieldKind.Address);
        if (reaction.Action.Key != "deny" || addresses.Contains(reaction.Deny)) return;
        var allowed = string.Join(", ", addresses);
        Report("reaction.deny", 0, $"'{reaction.Deny}' is not an address field in the rule's key; "
            + (allowed.Length > 0 ? $"allowed: {allowed}" : "the key has no address field"));
    }

    private void CheckTexts()
    {
        var id = definition.Id;
        if (id.Length is 0 or > IdMax || !id.All(c => c is (>= 'a' and <= 'z') or (>= '0' and <= '9') or '-'))
            Report("id", 0, $"'{id}' is not a valid rule ID; use 1 to {IdMax} characters of a-z, 0-9 and '-'");
        if (definition.Title.Length is 0 or > TitleMax) Report("title", 0, $"must have 1 to {TitleMax} characters");
        if (definition.Description.Length > DescriptionMax)
            Report("description", 0, $"must have at most {DescriptionMax} characters");
        if (definition.Author.Length > RuleDefinition.MaxAuthorLength)
            Report("author", 0, $"must have at most {RuleDefinition.MaxAuthorLength} characters");
        if (!Enum.IsDefined(definition.Severity)) Report("severity", 0, "must be one of low, medium, high, critical");
        if (definition.Attack.Count > AttackMax) Report("attack", 0, $"must list at most {AttackMax} techniques");
        foreach (var technique in definition.Attack.Where(technique => !IsTechnique(technique)))
            Report("attack", 0, $"'{technique}' is not an ATT&CK technique ID such as T1110 or T1110.001");
    }

    private static bool IsTechnique(string text) =>
        text.Length is 5 or 9 && text[0] == 'T' && text[1..5].All(char.IsAsciiDigit)
        && (text.Length == 5 || (text[5] == '.' && text[6..].All(char.IsAsciiDigit)));

    private void CheckRange(string property, long value, long least, long most)
    {
        if (value < least || value > most) Report(property, 0, Range(value, least, most));
    }

    private static string Range(long value, long least, long most) =>
        string.Create(CultureInfo.InvariantCulture, $"{value} is out of range ({least} to {most})");

    private void Report(string property, int column, string message) => errors.Add(new(index, property, column, message));
}
