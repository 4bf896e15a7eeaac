using Massif.Events;
using Massif.Events.Shaped;

namespace Massif.Cep;

/// <summary>Tests a word that the pipeline of an edge adds to <c>tags</c>.</summary>
internal sealed class HasTag(EventWord word) : Condition
{
    /// <summary>Returns the test of a flag or of such a word.</summary>
    /// <remarks>A core does not know the pipelines. So it takes every word, except one without quotes that is nearly a flag.</remarks>
    public static Condition Of(Token value)
    {
        if (FlagNames.TryParse(value.Text, out var flag)) return new HasFlag(flag);
        if (!EventWord.TryCreate(value.Text, out var word))
            throw new PredicateException(value, $"there is no flag '{value.Text}', and a tag has {EventTags.Allowed}");
        if (value.Kind == TokenKind.Quoted || FlagLike(word.Text) is not { } meant) return new HasTag(word);
        throw new PredicateException(
            value, $"there is no flag '{word.Text}'. Did you mean {meant}? For a tag of a pipeline, write \"{word.Text}\" in quotes");
    }

    public override T Translate<T>(IFilterTranslator<T> translator) => translator.Other();

    public override IEnumerable<string> Tags => [word.Text];

    public override byte[] Outline() => RuleOutline.Tagged;

    public override ColumnFilter OnColumns() => ColumnFilter.Of(FieldSet.None, Holds);

    public override bool Holds(in EventView view) => view.HasTags && EventTags.Contains(view.Tags, word.Utf8);

    // Many good words are one letter away from a short flag, such as kvm from kv.
    private static string? FlagLike(string word) => FlagNames.NamesOf(FlagNames.All)
        .Where(flag => flag.StartsWith(word + "_", StringComparison.Ordinal) || IsNear(word, flag, Math.Min(flag.Length / 4, 2)))
        .OrderBy(flag => IsNear(word, flag, 1) ? 0 : 1)
        .FirstOrDefault();

    /// <summary>Returns whether texts differ in so many slips at most: a letter that is wrong, missing or added, or two swapped.</summary>
    private static bool IsNear(ReadOnlySpan<char> one, ReadOnlySpan<char> other, int slips)
    {
        var same = one.CommonPrefixLength(other);
        one = one[same..];
        other = other[same..];
        if (one.IsEmpty || other.IsEmpty) return one.Length + other.Length <= slips;
        if (slips-- == 0) return false;
        var isSwapped = one.Length > 1 && other.Length > 1 && one[0] == other[1] && one[1] == other[0];
        return IsNear(one[1..], other[1..], slips) || IsNear(one[1..], other, slips) || IsNear(one, other[1..], slips)
            || (isSwapped && IsNear(one[2..], other[2..], slips));
    }
}
