using Massif.Configuration;
using Massif.Events;

namespace Massif.Mis.Edge.Processing.Pipeline;

/// <summary>Adds words to the field <c>tags</c>.</summary>
internal sealed class TagStep(EventWord[] words) : PipelineStep
{
    /// <summary>The key that selects this kind of step.</summary>
    public const string Key = "tag";

    /// <summary>Gets the words that it adds.</summary>
    public IEnumerable<string> Words => words.Select(word => word.Text);

    public static Func<PipelineStep> Read(YamlMap entry)
    {
        EventWord[] words = entry.Entries[Key] is YamlList
            ? [.. entry.List(Key, 1, EventTags.WordsMax).Select(item => WordOf(entry, item)).OfType<EventWord>()]
            : entry.Text(Key).Length > 0 && WordOf(entry, entry.Entries[Key]) is { } word ? [word] : [];
        return () => new TagStep(words);
    }

    public override StepResult Take(EventDraft draft, in EventView view, Arrival arrival)
    {
        var isChanged = false;
        foreach (var word in words) isChanged |= draft.AddTag(word);
        return isChanged ? StepResult.Changed : StepResult.Passed;
    }

    private static EventWord? WordOf(YamlMap entry, YamlNode node)
    {
        if (node is not YamlScalar scalar || !EventWord.TryCreate(scalar.Text, out var word))
            entry.Error(node, "is not a valid tag", EventTags.Allowed);
        else if (FlagNames.TryParse(word.Text, out _))
            entry.Error(node, $"'{word.Text}' is reserved for a flag that Massif sets; choose another tag");
        else
            return word;
        return null;
    }
}
