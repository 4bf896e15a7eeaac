using System.Buffers;
using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using System.Security.Cryptography;
using Massif.Query;

namespace Massif.Cep;

/// <summary>What a rule does with the events of a key.</summary>
internal enum RuleKind : byte
{
    /// <summary>It adds up values, and compares the sum over the window.</summary>
    Sum,

    /// <summary>It counts different values.</summary>
    Distinct,

    /// <summary>A test looks at all events of the window.</summary>
    Test,

    /// <summary>It waits for an event that does not come.</summary>
    Absence,

    /// <summary>It looks for values that are new.</summary>
    FirstSeen,

    /// <summary>It follows cases through a model.</summary>
    Process,
}

/// <summary>Events that a rule counts under one key.</summary>
/// <param name="Key">The fields of the key.</param>
/// <param name="Value">What is remembered of an event.</param>
internal sealed record RulePart(RuleKey Key, EventValue Value);

/// <summary>A checked rule, ready to run.</summary>
public sealed class Rule
{
    private const long NanosecondsPerSecond = 1_000_000_000;

    internal Rule(
        RuleDefinition definition,
        RuleKind kind,
        Condition where,
        ImmutableArray<string> keyNames,
        ImmutableArray<RulePart> parts,
        ImmutableArray<AlarmPart> alarmParts,
        WindowTest? test = null)
    {
        (Definition, Kind, Where, Parts, AlarmParts, Test) = (definition, kind, where, parts, alarmParts, test);
        WhereOfHeader = where.OfHeader();
        WhereBeyondHeader = where.BeyondHeader();
        PartConditions = [.. parts.SelectMany(part => part.Value.Conditions)];
        StepsPerByte = Fuel.PerByte(PartConditions.Append(WhereBeyondHeader).Sum(condition => condition?.Steps(Fuel.MinEventBytes) ?? 0));
        var longestOfStep = definition.Steps.Select(step => step.WindowSeconds).DefaultIfEmpty().Max();
        WindowNanoseconds = ((long)definition.WindowSeconds + longestOfStep) * NanosecondsPerSecond;
        CloseNanoseconds = definition.CloseSeconds * NanosecondsPerSecond;
        LearnNanoseconds = definition.LearnSeconds * NanosecondsPerSecond;
        Threshold = Amount.Of(definition.Threshold);
        KeyNames = keyNames;
        KeyBytesMax = parts.Select(part => part.Key.BytesMax).Concat(alarmParts.Select(part => part.KeyBytesMax)).DefaultIfEmpty().Max();
        EventBytes = CountsAlarms ? AlarmEvidence.Bytes : KeyTable.EventBytes;
        ReadsTexts = where.ReadsTexts || parts.Any(part => part.Key.ReadsTexts || part.Value.ReadsTexts);
        IsOfSingleEvents = kind == RuleKind.Sum && definition is { Sum: "", Threshold: <= 1 };
        NameParts = IsOfSingleEvents || kind == RuleKind.Process ? 0 : parts.Aggregate(0, (all, part) => all | part.Key.NameParts);
        KeepsAllEvents = CountsAlarms || CloseNanoseconds < WindowNanoseconds || definition.Unless is not null
            || !((kind == RuleKind.Sum && definition.Sum.Length == 0) || test is StepTest or WithOwnWindows);
        Lists = [.. where.Lists.Distinct()];
        Tables = [.. where.Tables.Distinct()];
        Digest = [.. DigestOf(definition)];
    }

    /// <summary>Gets the definition of the rule.</summary>
    public RuleDefinition Definition { get; }

    /// <summary>Gets the search that it runs periodically; null if it matches events or alarms as they arrive.</summary>
    internal ICompiledSearch? CompiledSearch { get; init; }

    /// <summary>Gets whether it counts the alarms of other rules.</summary>
    public bool CountsAlarms => !AlarmParts.IsEmpty;

    /// <summary>Gets SHA-256 over everything that affects the state of the rule, and its title and severity.</summary>
    public ImmutableArray<byte> Digest { get; }

    /// <summary>Gets the names of the indicator lists and tables that it tests.</summary>
    public ImmutableArray<string> Lists { get; }

    /// <summary>Gets those of <see cref="Lists"/> against which it tests a number, and which must therefore be tables.</summary>
    public ImmutableArray<string> Tables { get; }

    /// <summary>Gets the names after <c>listed_in</c>, including those in its search.</summary>
    public ImmutableArray<string> Listed => CompiledSearch?.Lists ?? Lists;

    /// <summary>Gets the most steps that its conditions take for each byte of an event. Real events need a small part of them.</summary>
    public long StepsPerByte { get; }

    /// <summary>Gets or sets what compiling it has cost.</summary>
    internal PatternCost Cost { get; set; }

    /// <summary>Gets the conditions of its steps or activities, which are evaluated for an event that meets <see cref="Where"/>.</summary>
    internal ImmutableArray<Condition> PartConditions { get; }

    internal RuleKind Kind { get; }

    /// <summary>Gets whether an open alarm also takes the events whose key spells its host or account in another way.</summary>
    public bool JoinsSpellings { get; internal set; }

    /// <summary>Gets or sets whether root, or no account, is a spelling of every account on its host.</summary>
    internal bool JoinsRoot { get; set; }

    /// <summary>Gets whether each event raises or continues an alarm by itself.</summary>
    internal bool IsOfSingleEvents { get; }

    /// <summary>
    /// Gets whether a key also stores the events that continue an alarm. Other rules only count them, because no late event can take
    /// them out of the alarm.
    /// </summary>
    internal bool KeepsAllEvents { get; }

    /// <summary>Gets <see cref="RuleKey.NameParts"/> of all its keys; 0 if other spellings cannot hide an attack from it.</summary>
    internal int NameParts { get; }

    /// <summary>Gets the model of a process; null for other rules.</summary>
    internal ProcessModel? Model { get; init; }

    internal Condition Where { get; }

    /// <summary>Gets the part of <see cref="Where"/> that excludes most events at once, by their headers.</summary>
    internal Condition WhereOfHeader { get; }

    /// <summary>Gets what remains to be tested if <see cref="WhereOfHeader"/> is true; null if nothing does.</summary>
    internal Condition? WhereBeyondHeader { get; }

    internal ImmutableArray<RulePart> Parts { get; }

    internal ImmutableArray<AlarmPart> AlarmParts { get; }

    /// <summary>Gets what each remembered event or alarm adds to <see cref="KeyTable.Bytes"/>.</summary>
    internal int EventBytes { get; }

    /// <summary>Gets the test of a window; null for the kinds that need none.</summary>
    internal WindowTest? Test { get; }

    /// <summary>Gets the names of the key's fields. Steps can read the same values from other fields.</summary>
    internal ImmutableArray<string> KeyNames { get; }

    internal int KeyBytesMax { get; }

    internal bool ReadsTexts { get; }

    internal Amount Threshold { get; }

    internal long WindowNanoseconds { get; }

    internal long CloseNanoseconds { get; }

    internal long LearnNanoseconds { get; }

    /// <summary>Gets how far an event can be from the next one of its alarm.</summary>
    internal long ReachNanoseconds => Math.Max(WindowNanoseconds, CloseNanoseconds);

    /// <summary>Returns what an event adds to the sum over the window.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal Amount WeightOf(in Occurrence item) =>
        Kind == RuleKind.Sum ? Amount.Unpack(item.Value)
        : Kind != RuleKind.Distinct ? new(1)
        : new(Definition.Sum.Length == 0 ? item.Count : item.Count * AlarmRisk.WeightOf(item.Value));

    /// <summary>Returns the part of a match's value that stands for <c>unless</c>, which prevents alarms; 0 if there is none.</summary>
    internal long UnlessOf(long value) =>
        Definition.Unless is null ? 0 : value & (1L << (Kind == RuleKind.Absence ? RuleCompiler.AnswerStep : Definition.Steps.Count));

    /// <summary>Returns the sum over a window.</summary>
    internal Amount SumOf(ReadOnlySpan<Occurrence> window)
    {
        var sum = default(Amount);
        foreach (ref readonly var item in window) sum += WeightOf(item);
        return sum;
    }

    /// <summary>Returns most events of one key. A rule that looks at all events of a window at each event stores fewer.</summary>
    internal int OccurrencesPerKey(CorrelationLimits limits) =>
        Kind == RuleKind.Sum ? limits.OccurrencesPerKey : Math.Min(limits.OccurrencesPerKey, CorrelationLimits.TestedPerKey);

    /// <summary>Returns the digest that the rule would have with another title.</summary>
    internal byte[] DigestWithTitle(string title) => DigestOf(Definition with { Title = title });

    private static byte[] DigestOf(RuleDefinition definition)
    {
        var bytes = new ArrayBufferWriter<byte>();
        bytes.WriteText(definition.Id);
        bytes.WriteInt32(definition.Version);
        bytes.WriteText(definition.Title);
        bytes.WriteByte((byte)definition.Severity);
        bytes.WriteText(definition.Where);
        WriteTexts(bytes, definition.Key);
        bytes.WriteInt64(Amount.Of(definition.Threshold).Whole);
        WriteTexts(bytes, [definition.Distinct, definition.Sum, definition.Average, definition.Percentile, definition.FirstSeen]);
        bytes.WriteInt32(definition.PercentileOf);
        bytes.WriteInt32(definition.LearnSeconds);
        bytes.WriteByte(definition.InOrder ? (byte)1 : (byte)0);
        bytes.WriteInt32(definition.Steps.Count);
        foreach (var step in definition.Steps) WriteStep(bytes, step);
        bytes.WriteInt32(definition.Unless is null ? 0 : 1);
        if (definition.Unless is { } unless) WriteStep(bytes, unless);
        bytes.WriteInt32(definition.WindowSeconds);
        bytes.WriteInt32(definition.CloseSeconds);
        if (definition.CountedRules().Any()) // Other rules have the same digest at all feature levels.
        {
            WriteTexts(bytes, definition.AlarmsOf);
            foreach (var step in definition.Steps.Append(definition.Unless)) WriteTexts(bytes, step?.AlarmsOf ?? []);
        }

        if (definition.Process is { } process)
        {
            bytes.WriteBytes(ProcessForm.ToBytes(process));
            WriteTexts(bytes, [.. process.Activities.Select(activity => activity.Where)]);
        }

        if (definition.Schedule is { } schedule)
        {
            WriteTexts(bytes, [schedule.Search, schedule.Into ?? ""]);
            bytes.WriteInt32(schedule.EverySeconds);
            bytes.WriteInt32(schedule.OverSeconds);
        }

        foreach (var step in definition.HasOwnWindows() ? definition.Steps : []) bytes.WriteInt32(step.WindowSeconds);
        if (Amount.Of(definition.Threshold).Fraction is > 0 and var fraction) bytes.WriteInt64(fraction);
        return SHA256.HashData(bytes.WrittenSpan);
    }

    private static void WriteStep(ArrayBufferWriter<byte> bytes, RuleStep step)
    {
        bytes.WriteText(step.Where);
        WriteTexts(bytes, step.Key);
        bytes.WriteInt32(step.Count);
    }

    private static void WriteTexts(ArrayBufferWriter<byte> bytes, IReadOnlyList<string> texts)
    {
        bytes.WriteInt32(texts.Count);
        foreach (var text in texts) bytes.WriteText(text);
    }
}
