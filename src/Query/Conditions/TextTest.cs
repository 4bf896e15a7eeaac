using System.Collections.Immutable;
using System.Text;
using Massif.Events.Shaped;
using Massif.Events.Terms;

namespace Massif.Query;

/// <summary>A test of one text. It cannot fail, and its time is proportional to the length of the text.</summary>
internal abstract class TextTest
{
    /// <summary>Gets texts of which one occurs, in upper or lower case, in each text that passes; empty if there are none.</summary>
    public virtual ImmutableArray<byte[]> Needles => [];

    /// <summary>Gets further groups of such texts, for searches. Each text that passes contains one of each group.</summary>
    public virtual IEnumerable<byte[][]> Literals => [];

    /// <summary>Gets whether every text passes in which one of the <see cref="Needles"/> occurs.</summary>
    public virtual bool NeedlesSuffice => false;

    /// <summary>Gets the terms of the archive's index that a value has if it passes.</summary>
    public virtual TermQuery Terms => TermQuery.ContainingAny(Needles);

    /// <summary>Gets all texts that pass, apart from arrays; null if they cannot be listed.</summary>
    public virtual IReadOnlyList<byte[]>? Texts => null;

    /// <summary>Returns whether the text passes.</summary>
    public abstract bool Holds(ReadOnlySpan<byte> text);

    /// <summary>Returns the same, and pays for it. The result means nothing if the fuel is exhausted.</summary>
    public virtual bool Holds(ReadOnlySpan<byte> text, Fuel fuel) => fuel.TrySpend(Steps(text.Length)) && Holds(text);

    /// <summary>Returns the most steps that it takes for a text of some length. They grow at most linearly.</summary>
    public virtual long Steps(int length) => 8 + (length / 4);

    /// <summary>Returns the filter of a text field that first looks for the needles, and then for the literals.</summary>
    public ColumnFilter AddShortcutsTo(ColumnFilter filter)
    {
        // The last one that is added runs first.
        foreach (var texts in Literals.Reverse()) filter = filter.Containing(texts, ignoresCase: true, isSufficient: false);
        return filter.Containing(Needles, ignoresCase: true, NeedlesSuffice);
    }

    /// <summary>Returns the same for a label, which can also be a number or an address.</summary>
    public virtual ColumnFilter AddLabelShortcutsTo(ColumnFilter filter) =>
        Texts is { } texts ? filter.EqualTo(texts) : filter.UnlessArray(AddShortcutsTo(filter));

    /// <summary>Adds the cost of a pattern to a budget.</summary>
    /// <exception cref="PredicateException">The sum is above its limit.</exception>
    protected static void Charge(PatternBudget budget, Token pattern, long bytes, long stepsPerByte = 0)
    {
        if (budget.Add(bytes, stepsPerByte) is { } error) throw new PredicateException(pattern, error);
    }
}

/// <summary>The text is one of these; upper and lower case differ.</summary>
internal sealed class IsOneOf(ImmutableArray<byte[]> values) : TextTest
{
    private readonly long _steps = StepsFor(values);

    /// <summary>Returns the steps for comparing a text with some values. Each differs in its length, or is compared by vectors.</summary>
    public static long StepsFor(ImmutableArray<byte[]> values) => 2 + (values.Length / 2) + (values.Sum(value => (long)value.Length) / 64);

    public override ImmutableArray<byte[]> Needles => values;

    public override IReadOnlyList<byte[]> Texts => values;

    public override long Steps(int length) => _steps;

    public override bool Holds(ReadOnlySpan<byte> text)
    {
        foreach (var value in values)
            if (text.SequenceEqual(value)) return true;
        return false;
    }
}

/// <summary>The text begins so.</summary>
internal sealed class StartsWithText(byte[] value) : TextTest
{
    public override ImmutableArray<byte[]> Needles => [value];

    public override bool Holds(ReadOnlySpan<byte> text) => text.StartsWith(value);
}

/// <summary>The text ends so.</summary>
internal sealed class EndsWithText(byte[] value) : TextTest
{
    public override ImmutableArray<byte[]> Needles => [value];

    public override bool Holds(ReadOnlySpan<byte> text) => text.EndsWith(value);
}

/// <summary>This occurs in the text.</summary>
internal sealed class ContainsText(byte[] value) : TextTest
{
    public override ImmutableArray<byte[]> Needles => [value];

    public override bool Holds(ReadOnlySpan<byte> text) => text.IndexOf(value) >= 0;

    public override bool Holds(ReadOnlySpan<byte> text, Fuel fuel)
    {
        if (!fuel.Covers(Steps(text.Length))) return false;
        fuel.Spend(StepsAt(text.Length, starts: value.Length == 0 ? 0 : text.Count(value[0])));
        return Holds(text);
    }

    public override long Steps(int length) => StepsAt(length, starts: length);

    // Vectors skip to each place that has the first byte, and compare the value there.
    private long StepsAt(int length, long starts) => 4 + (length / 16) + (starts * (1 + (value.Length / 64)));
}

/// <summary>The text matches one of many patterns. Only those are tried of which a part occurs in the text.</summary>
internal sealed class IsLike : TextTest
{
    // Up to so many patterns are faster without an index.
    private const int MaxUnindexed = 4;

    private readonly ImmutableArray<LikePattern> _patterns;

    public IsLike(List<Token> patterns, PatternBudget budget, Dialect dialect)
    {
        var compiled = ImmutableArray.CreateBuilder<LikePattern>(patterns.Count);
        foreach (var pattern in patterns) compiled.Add(Compile(pattern, budget, dialect));
        _patterns = compiled.MoveToImmutable();
    }

    // Built at its first use, because events reach few of the tests in a large rule set.
    private NeedleIndex? Index => _patterns.Length > MaxUnindexed ? field ??= new(Needles) : null;

    public override ImmutableArray<byte[]> Needles => [.. _patterns.Select(pattern => pattern.Needle)];

    public override bool NeedlesSuffice => _patterns.All(pattern => pattern.IsNeedleAnywhere);

    public override bool Holds(ReadOnlySpan<byte> text)
    {
        if (Index?.Any(text, this, static (test, number, all) => test._patterns[number].Matches(all), out _) is { } found) return found;
        foreach (var pattern in _patterns)
            if (pattern.Matches(text)) return true;
        return false;
    }

    public override bool Holds(ReadOnlySpan<byte> text, Fuel fuel)
    {
        if (Index is { } index)
        {
            if (!fuel.Covers(index.Steps(text.Length))) return false;
            var found = index.Any(
                text, (_patterns, fuel), static (state, number, all) => Ends(state._patterns[number], all, state.fuel), out var steps);
            fuel.Spend(steps);
            if (found is { } isMatch) return isMatch;
        }

        foreach (var pattern in _patterns)
            if (Ends(pattern, text, fuel)) return true;
        return false;
    }

    // An index that gives up may have tried each pattern before.
    public override long Steps(int length)
    {
        var patterns = 0L;
        foreach (var pattern in _patterns) patterns += pattern.Steps(length);
        return _patterns.Length > MaxUnindexed ? NeedleIndex.Steps(_patterns.Length, length) + (2 * patterns) : patterns;
    }

    private static LikePattern Compile(Token text, PatternBudget budget, Dialect dialect)
    {
        Charge(budget, text, LikePattern.BytesOf(text.Text));
        var pattern = LikePattern.Parse(text.Text, dialect);
        Charge(budget, text, bytes: 0, pattern.StepsPerByte);
        return pattern;
    }

    /// <summary>Returns whether the search ends at a pattern, because it matches or because the fuel does not cover it.</summary>
    private static bool Ends(LikePattern pattern, ReadOnlySpan<byte> text, Fuel fuel)
    {
        if (!fuel.Covers(pattern.Steps(text.Length))) return true;
        var isMatch = pattern.Matches(text, out var steps);
        fuel.Spend(steps);
        return isMatch;
    }
}

/// <summary>A regular expression matches in the text, of which it reads at most some bytes.</summary>
internal sealed class MatchesExpression(Pattern expression, byte[] needle, NeedleIndex? alternatives, int bytesMax) : TextTest
{
    private const int EarlierBytesMax = 8192; // Before Dialect.Decoded, where rules have no fuel.
    private const int LengthMax = 1024;

    // Shorter literals, or more of them, cost more to find than they exclude.
    private const int LiteralBytesMin = 2, LiteralGroupsMax = 3;

    // Parsing and checking a character of an expression takes as long as building so many bytes of its tables.
    private const int BytesPerCharacter = 256;

    /// <summary>Reads an expression.</summary>
    /// <exception cref="PredicateException">It cannot be used.</exception>
    public static MatchesExpression Parse(Token text, PatternBudget budget, Dialect dialect, Func<string, byte[]>? needleOf = null)
    {
        Charge(budget, text, BytesPerCharacter * Math.Min(text.Text.Length, LengthMax));
        var expression = Compile(text.Text, out var error) ?? throw new PredicateException(text, error);
        Charge(budget, text, expression.Bytes, expression.StepsPerChar);
        var needle = (needleOf ?? ExpressionNeedle.Of)(text.Text);
        NeedleIndex? alternatives = ExpressionNeedle.AlternativesOf(text.Text) is [_, ..] words ? new(words) : null;
        return new(expression, needle, alternatives, dialect >= Dialect.Decoded ? int.MaxValue : EarlierBytesMax);
    }

    /// <summary>Compiles an expression of a condition or a stage; null with the reason if it cannot be used.</summary>
    public static Pattern? Compile(string text, out string error)
    {
        error = $"a regular expression has at most {LengthMax} characters";
        return text.Length > LengthMax ? null : Pattern.Compile(text, out error);
    }

    /// <inheritdoc />
    public override ImmutableArray<byte[]> Needles => [needle];

    public override IEnumerable<byte[][]> Literals => expression.Literals
        .Where(group => group.All(text => text.Length >= LiteralBytesMin && !IsInNeedle(text)))
        .Take(LiteralGroupsMax)
        .Select(group => group.Select(Encoding.ASCII.GetBytes).ToArray());

    public override bool Holds(ReadOnlySpan<byte> text)
    {
        text = text[..Math.Min(text.Length, bytesMax)];
        // Only ASCII text can be excluded, because an expression that ignores case also matches the Kelvin sign with k.
        if (alternatives?.Any(text, 0, static (_, _, _) => true, out _) == false && Ascii.IsValid(text)) return false;
        return expression.IsMatch(text);
    }

    // Most texts lack the literals of the expression. The others pay its worst case, because the real cost depends on the cache.
    public override bool Holds(ReadOnlySpan<byte> text, Fuel fuel)
    {
        text = text[..Math.Min(text.Length, bytesMax)];
        if (!fuel.TrySpend(LiteralSteps(text.Length)) || expression.Excludes(text)) return false;
        return fuel.TrySpend(MatchSteps(text.Length)) && expression.IsMatch(text);
    }

    public override long Steps(int length)
    {
        length = Math.Min(length, bytesMax);
        return LiteralSteps(length) + MatchSteps(length) + (alternatives?.Steps(length) ?? 0);
    }

    private static long LiteralSteps(int length) => 8 + length;

    private bool IsInNeedle(string text) => Encoding.ASCII.GetString(needle).Contains(text, StringComparison.OrdinalIgnoreCase);

    private long MatchSteps(int length) => (length + 1L) * expression.StepsPerChar;
}
