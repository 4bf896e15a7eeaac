using Massif.Events;
using Massif.Events.Shaped;

namespace Massif.Query;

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

    public override ColumnFilter OnColumns() => ColumnFilter.Of(FieldSet.None, Holds);

    public override bool Holds(in EventView view) => view.HasTags && EventTags.Contains(view.Tags, word.Utf8);

    // Many good words are one letter away from a short flag, such as kvm from kv.
    private static string? FlagLike(string word) => FlagNames.NamesOf(FlagNames.All)
        .Where(flag => flag.StartsWith(word + "_", StringComparison.Ordinal)
            || TypingErrors.AreNear(word, flag, Math.Min(flag.Length / 4, 2)))
        .OrderBy(flag => TypingErrors.AreNear(word, flag, 1) ? 0 : 1)
        .FirstOrDefault();
}
