using System.Collections.Immutable;
using System.Text;
using Massif.Events;
using Massif.Events.Shaped;

namespace Massif.Query;

/// <summary>A checked condition on one event. Its evaluation allocates nothing and cannot fail.</summary>
/// <remarks>A test of a missing field is false. So <c>a != 1</c> is true then, because it means <c>not a == 1</c>.</remarks>
internal abstract class Condition
{
    /// <summary>The steps for reading a field of the schema and comparing it with one value.</summary>
    protected const int FieldSteps = 4;

    /// <summary>Returns whether the condition is true for the event.</summary>
    public abstract bool Holds(in EventView view);

    /// <summary>Returns the same, and pays for it. The result means nothing if the fuel is exhausted.</summary>
    public virtual bool Holds(in EventView view, Fuel fuel) => fuel.TrySpend(Steps(fuel.EventBytes)) && Holds(view);

    /// <summary>Returns the most steps that it takes for an event of some length. They grow at most linearly.</summary>
    public virtual long Steps(int eventBytes) => FieldSteps;

    /// <summary>Translates the condition.</summary>
    public abstract T Translate<T>(IFilterTranslator<T> translator);

    /// <summary>Returns the same condition for shaped columns. It must name every field that the condition reads.</summary>
    public abstract ColumnFilter OnColumns();

    /// <summary>Gets whether it reads texts, which may be in the raw line.</summary>
    public virtual bool ReadsTexts => false;

    /// <summary>Gets whether it reads only the header, which many events have in common.</summary>
    public virtual bool ReadsOnlyHeader => false;

    /// <summary>Gets texts of which one occurs in each event for which this is true; null if there are none.</summary>
    public virtual Needles? Needles => null;

    /// <summary>Gets the tags of pipelines that it tests.</summary>
    public virtual IEnumerable<string> Tags => [];

    /// <summary>Gets the names of the indicator lists and tables that it reads.</summary>
    public virtual IEnumerable<string> Lists => [];

    /// <summary>Gets those of <see cref="Lists"/> against which it tests a number, and which must therefore be tables.</summary>
    public virtual IEnumerable<string> Tables => [];

    /// <summary>Gets the conditions that it joins with <c>and</c> or <c>or</c>.</summary>
    public virtual ImmutableArray<Condition> Parts => [];

    /// <summary>Returns a condition that reads only the header, and is true whenever this one is.</summary>
    public virtual Condition OfHeader() => ReadsOnlyHeader ? this : AllOf.Always;

    /// <summary>Returns what is left to test if <see cref="OfHeader"/> is true; null if nothing is.</summary>
    public virtual Condition? BeyondHeader() => ReadsOnlyHeader ? null : this;

    /// <summary>Returns the steps for finding a label, which walks through those before it.</summary>
    protected static long LookupSteps(int eventBytes) => FieldSteps + (eventBytes / 32);
}

internal sealed class AllOf(ImmutableArray<Condition> parts) : Condition
{
    /// <summary>Gets the condition that every event meets.</summary>
    public static AllOf Always { get; } = new([]);

    public override T Translate<T>(IFilterTranslator<T> translator) =>
        translator.All([.. parts.Select(part => part.Translate(translator))]);

    public override bool ReadsTexts => parts.Any(part => part.ReadsTexts);

    public override bool ReadsOnlyHeader => parts.All(part => part.ReadsOnlyHeader);

    public override IEnumerable<string> Tags => parts.SelectMany(part => part.Tags);

    public override IEnumerable<string> Lists => parts.SelectMany(part => part.Lists);

    public override IEnumerable<string> Tables => parts.SelectMany(part => part.Tables);

    public override ImmutableArray<Condition> Parts => parts;

    public override Needles? Needles => Needles.Best(parts.Select(part => part.Needles));

    public override Condition OfHeader() => HeaderTests.All(parts);

    public override Condition? BeyondHeader()
    {
        ImmutableArray<Condition> rest = [.. parts.Select(part => part.BeyondHeader()).OfType<Condition>()];
        return rest switch { [] => null, [var only] => only, _ => new AllOf(rest) };
    }

    public override ColumnFilter OnColumns() => ColumnFilter.All([.. parts.Select(part => part.OnColumns())]);

    public override bool Holds(in EventView view)
    {
        foreach (var part in parts)
        {
            if (!part.Holds(view)) return false;
        }

        return true;
    }

    public override bool Holds(in EventView view, Fuel fuel)
    {
        foreach (var part in parts)
            if (!part.Holds(view, fuel) || fuel.IsExhausted) return false;
        return true;
    }

    public override long Steps(int eventBytes) => parts.Sum(part => part.Steps(eventBytes));
}

internal sealed class AnyOf(ImmutableArray<Condition> parts) : Condition
{
    public override T Translate<T>(IFilterTranslator<T> translator) =>
        translator.Any([.. parts.Select(part => part.Translate(translator))]);

    public override bool ReadsTexts => parts.Any(part => part.ReadsTexts);

    public override bool ReadsOnlyHeader => parts.All(part => part.ReadsOnlyHeader);

    public override IEnumerable<string> Tags => parts.SelectMany(part => part.Tags);

    public override IEnumerable<string> Lists => parts.SelectMany(part => part.Lists);

    public override IEnumerable<string> Tables => parts.SelectMany(part => part.Tables);

    public override ImmutableArray<Condition> Parts => parts;

    public override Needles? Needles => Needles.Any([.. parts.Select(part => part.Needles)]);

    public override Condition OfHeader() => HeaderTests.Any(parts);

    public override ColumnFilter OnColumns() => ColumnFilter.Any([.. parts.Select(part => part.OnColumns())]);

    public override bool Holds(in EventView view)
    {
        foreach (var part in parts)
        {
            if (part.Holds(view)) return true;
        }

        return false;
    }

    public override bool Holds(in EventView view, Fuel fuel)
    {
        foreach (var part in parts)
            if (part.Holds(view, fuel) || fuel.IsExhausted) return true;
        return false;
    }

    public override long Steps(int eventBytes) => parts.Sum(part => part.Steps(eventBytes));
}

internal sealed class Not(Condition part) : Condition
{
    public override T Translate<T>(IFilterTranslator<T> translator) => translator.Not(part.Translate(translator));

    public override bool ReadsTexts => part.ReadsTexts;

    public override bool ReadsOnlyHeader => part.ReadsOnlyHeader;

    public override IEnumerable<string> Tags => part.Tags;

    public override IEnumerable<string> Lists => part.Lists;

    public override IEnumerable<string> Tables => part.Tables;

    public override ColumnFilter OnColumns() => part.OnColumns().Negate();

    public override bool Holds(in EventView view) => !part.Holds(view);

    public override bool Holds(in EventView view, Fuel fuel) => !part.Holds(view, fuel);

    public override long Steps(int eventBytes) => part.Steps(eventBytes);
}

internal sealed class Exists(EventField field) : Condition
{
    public override T Translate<T>(IFilterTranslator<T> translator) => translator.Exists(field);

    // The header says which fields an event has.
    public override bool ReadsOnlyHeader => true;

    public override ColumnFilter OnColumns() =>
        field == EventField.Late ? ColumnFilter.Of(FieldSet.Of(field), Holds) : ColumnFilter.OfHeader(Holds);

    public override bool Holds(in EventView view) => view.Has(field);
}

internal sealed class HasFlag(EventFlags flag) : Condition
{
    public override T Translate<T>(IFilterTranslator<T> translator) => translator.HasFlag(flag);

    public override bool ReadsOnlyHeader => true;

    public override ColumnFilter OnColumns() => ColumnFilter.OfHeader(Holds);

    public override bool Holds(in EventView view) => (view.Flags & flag) != 0;
}

/// <summary>Tests a word of a closed list. The bits of <paramref name="numbers"/> are the numbers of the words.</summary>
internal sealed class WordIn(EventField field, ulong numbers) : Condition
{
    public override T Translate<T>(IFilterTranslator<T> translator)
    {
        var chosen = Enumerable.Range(0, 64).Where(number => (numbers >> number & 1) != 0).ToList();
        return field == EventField.Level // The name of the severity.
            ? translator.NumberIn(EventField.Severity, [.. chosen.Select(number => (long)number)])
            : translator.TextIn(field, [.. chosen.Select(number => FieldTests.WordsOf(field)[number])]);
    }

    public override bool ReadsOnlyHeader => true;

    public override ColumnFilter OnColumns() => ColumnFilter.OfHeader(Holds);

    public override bool Holds(in EventView view) => (numbers >> view.WordNumber(field) & 1) != 0;
}

/// <summary>Compares UTF-8 bytes; upper and lower case differ.</summary>
internal sealed class TextEquals(EventField field, ImmutableArray<byte[]> values) : Condition
{
    private readonly long _steps = FieldSteps + IsOneOf.StepsFor(values);

    public override long Steps(int eventBytes) => _steps;

    public override T Translate<T>(IFilterTranslator<T> translator) =>
        translator.TextIn(field, [.. values.Select(value => EventText.Decode(value))]);

    public override bool ReadsTexts => FieldNames.MayBeInLine(@field);

    public override bool ReadsOnlyHeader => FieldNames.IsInHeader(@field);

    public override Needles? Needles => Needles.Of(new(@field, ""), values);

    public override Condition OfHeader() => ReadsOnlyHeader ? this : HeaderTests.Exists(field);

    public override ColumnFilter OnColumns() => ReadsOnlyHeader ? ColumnFilter.OfHeader(Holds)
        : ColumnFilter.Of(FieldSet.Of(field), Holds).Containing(values, ignoresCase: false, isSufficient: false).EqualTo(values);

    public override bool Holds(in EventView view)
    {
        if (!view.Has(field)) return false;
        var text = view.Text(field);
        foreach (var value in values)
        {
            if (text.SequenceEqual(value)) return true;
        }

        return false;
    }
}

internal sealed class TextStartsWith(EventField field, byte[] value) : Condition
{
    public override T Translate<T>(IFilterTranslator<T> translator) => translator.TextStartsWith(field, EventText.Decode(value));

    public override bool ReadsTexts => FieldNames.MayBeInLine(@field);

    public override bool ReadsOnlyHeader => FieldNames.IsInHeader(@field);

    public override Needles? Needles => Needles.Of(new(@field, ""), [value]);

    public override Condition OfHeader() => ReadsOnlyHeader ? this : HeaderTests.Exists(field);

    public override ColumnFilter OnColumns() =>
        ColumnFilter.Of(FieldSet.Of(field), Holds).Containing([value], ignoresCase: false, isSufficient: false);

    public override bool Holds(in EventView view) => view.Has(field) && view.Text(field).StartsWith(value);

    public override long Steps(int eventBytes) => FieldSteps + (value.Length / 64);
}

internal sealed class TextContains(EventField field, byte[] value) : Condition
{
    private readonly ContainsText _test = new(value);

    public override T Translate<T>(IFilterTranslator<T> translator) => translator.TextContains(field, EventText.Decode(value));

    public override bool ReadsTexts => FieldNames.MayBeInLine(@field);

    public override bool ReadsOnlyHeader => FieldNames.IsInHeader(@field);

    public override Needles? Needles => Needles.Of(new(@field, ""), [value]);

    public override Condition OfHeader() => ReadsOnlyHeader ? this : HeaderTests.Exists(field);

    public override ColumnFilter OnColumns() =>
        ColumnFilter.Of(FieldSet.Of(field), Holds).Containing([value], ignoresCase: false, isSufficient: true);

    public override bool Holds(in EventView view) => view.Has(field) && view.Text(field).IndexOf(value) >= 0;

    public override bool Holds(in EventView view, Fuel fuel) =>
        fuel.TrySpend(FieldSteps) && view.Has(field) && _test.Holds(view.Text(field), fuel);

    public override long Steps(int eventBytes) => FieldSteps + _test.Steps(eventBytes);
}

/// <summary>Tests a field as text. Addresses and numbers have their usual form.</summary>
internal sealed class TextPasses(ConditionField field, TextTest test) : Condition
{
    // Tests of the header run without fuel, once for each header. A costlier one runs for each event instead, with fuel.
    private const int MaxHeaderSteps = 1_024;

    private readonly byte[] _label = Encoding.UTF8.GetBytes(field.Label);

    public override T Translate<T>(IFilterTranslator<T> translator) =>
        field.Kind == FieldKind.Text && !field.IsLabel && test.Needles is { Length: > 0 } parts
            ? translator.OtherWith(field.Field, parts)
            : field is { IsLabel: true, Sources: null } ? translator.OtherWith(() => test.Terms) : translator.Other();

    public override bool ReadsTexts => !@field.IsInHeader;

    public override bool ReadsOnlyHeader { get; } = field.IsInHeader && test.Steps(EventWord.LengthMax) <= MaxHeaderSteps;

    public override Needles? Needles => Needles.Of(@field, test.Needles);

    public override Condition OfHeader() => ReadsOnlyHeader ? this : HeaderTests.Exists(field.Field);

    public override ColumnFilter OnColumns() => (ColumnFilter.Of(field.Reads, Holds), field) switch
    {
        (var filter, { IsLabel: false, Kind: FieldKind.Text }) => test.AddShortcutsTo(filter),
        (var filter, { IsLabel: true, Sources: null }) => test.AddLabelShortcutsTo(filter).OnlyIfPresent(),
        (var filter, _) => filter,
    };

    public override bool Holds(in EventView view)
    {
        Span<byte> buffer = stackalloc byte[FieldText.BytesMax];
        return FieldText.TryRead(view, field, _label, buffer, out var text) && test.Holds(text);
    }

    public override bool Holds(in EventView view, Fuel fuel)
    {
        Span<byte> buffer = stackalloc byte[FieldText.BytesMax];
        return fuel.TrySpend(ReadSteps(fuel.EventBytes)) && FieldText.TryRead(view, field, _label, buffer, out var text)
            && test.Holds(text, fuel);
    }

    public override long Steps(int eventBytes) => ReadSteps(eventBytes) + test.Steps(eventBytes);

    private long ReadSteps(int eventBytes) => field.IsLabel ? LookupSteps(eventBytes) : FieldSteps;
}

/// <summary>True if two fields have the same text, whatever the case of their letters is.</summary>
internal sealed class SameText(ConditionField field, ConditionField other) : Condition
{
    private readonly byte[] _label = Encoding.UTF8.GetBytes(field.Label), _otherLabel = Encoding.UTF8.GetBytes(other.Label);

    public override T Translate<T>(IFilterTranslator<T> translator) => translator.Other();

    public override bool ReadsTexts => true;

    public override ColumnFilter OnColumns() => ColumnFilter.Of(FieldSet.Union(field.Reads, other.Reads), Holds);

    public override bool Holds(in EventView view)
    {
        Span<byte> buffer = stackalloc byte[2 * FieldText.BytesMax];
        return FieldText.TryRead(view, field, _label, buffer[..FieldText.BytesMax], out var one)
            && FieldText.TryRead(view, other, _otherLabel, buffer[FieldText.BytesMax..], out var two)
            && ByteText.AreEqual(one, two);
    }

    public override long Steps(int eventBytes) => (2 * LookupSteps(eventBytes)) + (eventBytes / 4);
}

/// <summary>True if the event has the attribute.</summary>
internal sealed class HasLabel(string label) : Condition
{
    private readonly byte[] _label = Encoding.UTF8.GetBytes(label);

    public override T Translate<T>(IFilterTranslator<T> translator) => translator.Other();

    public override bool ReadsTexts => true;

    public override Condition OfHeader() => HeaderTests.Exists(EventField.Attributes);

    public override ColumnFilter OnColumns() => ColumnFilter.Of(new([], [_label]), Holds).IfPresent();

    public override bool Holds(in EventView view) => view.Attributes.Find(_label);

    public override long Steps(int eventBytes) => LookupSteps(eventBytes);
}

/// <summary>True if the attribute is a number from least to most, both included.</summary>
internal sealed class LabelInRange(string label, long least, long most) : Condition
{
    private readonly byte[] _label = Encoding.UTF8.GetBytes(label);

    public override T Translate<T>(IFilterTranslator<T> translator) => translator.Other();

    public override bool ReadsTexts => true;

    public override Condition OfHeader() => HeaderTests.Exists(EventField.Attributes);

    public override ColumnFilter OnColumns() => ColumnFilter.Of(new([], [_label]), Holds);

    public override bool Holds(in EventView view) =>
        FieldNumber.TryRead(view, new(EventField.Attributes, label), _label, out var number) && number >= least && number <= most;

    public override long Steps(int eventBytes) => LookupSteps(eventBytes);
}

/// <summary>True for addresses in one of the networks.</summary>
internal sealed class AddressInNetwork(EventField field, ImmutableArray<(IpAddress First, IpAddress Last)> networks) : Condition
{
    public override T Translate<T>(IFilterTranslator<T> translator) => translator.Other();

    public override Condition OfHeader() => HeaderTests.Exists(field);

    public override ColumnFilter OnColumns() => ColumnFilter.Of(FieldSet.Of(field), Holds).InNetworks(networks);

    public override long Steps(int eventBytes) => FieldSteps + (networks.Length / 2);

    public override bool Holds(in EventView view)
    {
        if (!view.TryGetAddress(field, out var address)) return false;
        foreach (var (first, last) in networks)
            if (address.Value >= first.Value && address.Value <= last.Value) return true;
        return false;
    }
}

/// <summary>Compares addresses as numbers: <c>::ffff:192.0.2.1</c> is <c>192.0.2.1</c>.</summary>
internal sealed class AddressEquals(EventField field, ImmutableArray<IpAddress> values) : Condition
{
    public override T Translate<T>(IFilterTranslator<T> translator) => translator.AddressIn(field, values);

    public override Condition OfHeader() => HeaderTests.Exists(field);

    public override ColumnFilter OnColumns() => ColumnFilter.Of(FieldSet.Of(field), Holds).InNetworks(values.Select(one => (one, one)));

    public override long Steps(int eventBytes) => FieldSteps + (values.Length / 4);

    public override bool Holds(in EventView view)
    {
        if (!view.TryGetAddress(field, out var address)) return false;
        foreach (var value in values)
        {
            if (address == value) return true;
        }

        return false;
    }
}

internal sealed class NumberEquals(EventField field, ImmutableArray<long> values) : Condition
{
    public override T Translate<T>(IFilterTranslator<T> translator) => translator.NumberIn(field, values);

    public override Condition OfHeader() => HeaderTests.Exists(field);

    public override ColumnFilter OnColumns() => ColumnFilter.Of(FieldSet.Of(field), Holds).InRanges([.. values.Select(one => (one, one))]);

    public override long Steps(int eventBytes) => FieldSteps + (values.Length / 8);

    public override bool Holds(in EventView view) =>
        view.TryGetNumber(field, out var number) && values.AsSpan().Contains(number);
}

/// <summary>True for numbers from least to most, both included.</summary>
internal sealed class NumberInRange(EventField field, long least, long most) : Condition
{
    public override T Translate<T>(IFilterTranslator<T> translator) => translator.NumberBetween(field, least, most);

    public override Condition OfHeader() => HeaderTests.Exists(field);

    public override ColumnFilter OnColumns() => ColumnFilter.Of(FieldSet.Of(field), Holds).InRanges((least, most));

    public override bool Holds(in EventView view) =>
        view.TryGetNumber(field, out var number) && number >= least && number <= most;
}
