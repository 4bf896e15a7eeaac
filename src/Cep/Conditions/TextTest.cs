using System.Collections.Immutable;
using System.Text;
using System.Text.RegularExpressions;

namespace Massif.Cep;

/// <summary>A test of one text. It cannot fail, and its time is proportional to the length of the text.</summary>
internal abstract class TextTest
{
    /// <summary>Gets texts of which one occurs, in upper or lower case, in each text that passes; empty if there are none.</summary>
    public virtual ImmutableArray<byte[]> Needles => [];

    /// <summary>Gets whether every text passes in which one of the <see cref="Needles"/> occurs.</summary>
    public virtual bool NeedlesSuffice => false;

    /// <summary>Gets all texts that pass, apart from arrays; null if they cannot be listed.</summary>
    public virtual IReadOnlyList<byte[]>? Texts => null;

    /// <summary>Returns whether the text passes.</summary>
    public abstract bool Holds(ReadOnlySpan<byte> text);
}

/// <summary>The text is one of these; upper and lower case differ.</summary>
internal sealed class IsOneOf(ImmutableArray<byte[]> values) : TextTest
{
    public override ImmutableArray<byte[]> Needles => values;

    public override IReadOnlyList<byte[]> Texts => values;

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
}

/// <summary>The text matches one of many patterns. Only those are tried of which a part occurs in the text.</summary>
internal sealed class IsLike : TextTest
{
    private readonly ImmutableArray<LikePattern> _patterns;
    private readonly NeedleIndex? _index;

    public IsLike(ImmutableArray<LikePattern> patterns)
    {
        _patterns = patterns;
        if (patterns.Length > 4) _index = new([.. patterns.Select(pattern => pattern.Needle)]);
    }

    public override ImmutableArray<byte[]> Needles => [.. _patterns.Select(pattern => pattern.Needle)];

    public override bool NeedlesSuffice => _patterns.All(pattern => pattern.IsNeedleAnywhere);

    public override bool Holds(ReadOnlySpan<byte> text)
    {
        if (_index is not null) return _index.Any(text, this, static (test, number, all) => test._patterns[number].Matches(all));
        foreach (var pattern in _patterns)
            if (pattern.Matches(text)) return true;
        return false;
    }
}

/// <summary>A regular expression matches in the first 8 KiB of the text.</summary>
internal sealed class MatchesExpression(Regex expression, byte[] needle, NeedleIndex? alternatives) : TextTest
{
    private const int BytesMax = 8192;
    private const int LengthMax = 1024;

    /// <summary>Reads an expression; null with the reason if it cannot be used.</summary>
    public static MatchesExpression? Parse(string text, out string error, Func<string, byte[]>? needleOf = null, bool mayTimeOut = false)
    {
        if (Compile(text, mayTimeOut, out error) is not { } expression) return null;
        var needle = (needleOf ?? ExpressionNeedle.Of)(text);
        return new(expression, needle, ExpressionNeedle.AlternativesOf(text) is [_, ..] words ? new(words) : null);
    }

    /// <inheritdoc cref="Parse"/>
    /// <remarks>In a search, which may fail, a costly one backtracks instead, and throws if a match takes two seconds.</remarks>
    public static Regex? Compile(string text, bool mayTimeOut, out string error)
    {
        error = $"a regular expression has at most {LengthMax} characters";
        if (text.Length > LengthMax) return null;
        try
        {
            var linear = new Regex(text, RegexOptions.NonBacktracking | RegexOptions.CultureInvariant);
            return mayTimeOut && ExpressionCost.IsHigh(text) ? new(text, RegexOptions.CultureInvariant, TimeSpan.FromSeconds(2)) : linear;
        }
        catch (ArgumentException wrong)
        {
            error = $"this is not a regular expression: {wrong.Message}";
        }
        catch (NotSupportedException)
        {
            error = "this regular expression could take very long: it looks ahead, looks behind, refers to a group, or is too large";
        }

        return null;
    }

    /// <inheritdoc />
    public override ImmutableArray<byte[]> Needles => [needle];

    public override bool Holds(ReadOnlySpan<byte> text)
    {
        text = text[..Math.Min(text.Length, BytesMax)];
        // Only ASCII text can be excluded, because an expression that ignores case also matches the Kelvin sign with k.
        if (alternatives?.Any(text, 0, static (_, _, _) => true) == false && Ascii.IsValid(text)) return false;
        Span<char> chars = stackalloc char[text.Length];
        return expression.IsMatch(chars[..Encoding.UTF8.GetChars(text, chars)]);
    }
}
