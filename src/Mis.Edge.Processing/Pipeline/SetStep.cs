using Massif.Configuration;
using Massif.Events;
using Massif.Mis.Edge.Processing.Fields;
using Massif.Query.Stages;

namespace Massif.Mis.Edge.Processing.Pipeline;

/// <summary>Gives fields the values of expressions, one after another. A field without an expression is removed.</summary>
internal sealed class SetStep(IReadOnlyList<(WritableField Field, EventFormula? Formula)> values) : FieldStep
{
    public const string Key = "set";

    private readonly EncodedEvent _changed = new();

    public override IEnumerable<WritableField> Changes => values.Select(value => value.Field);

    public static Func<PipelineStep> Read(YamlMap entry)
    {
        var values = new List<(WritableField Field, string? Text)>();
        foreach (var (field, key, map) in ReadFields(entry, Key))
        {
            var text = map.Entries[key] is YamlScalar { IsNull: true } ? null : map.Text(key);
            if (text is "" or "null()") text = null;
            if (text is not null && ErrorIn(text) is { } error) map.Error(key, error);
            else values.Add((field, text));
        }

        // A formula has state, so each step needs its own.
        return () => new SetStep([.. values.Select(value => (value.Field, value.Text is { } text ? Compile(text) : null))]);
    }

    public override IEnumerable<WritableField> Computes(IReadOnlySet<string> earlier) =>
        values.Where(value => value.Formula is not null).Select(value => value.Field);

    public override StepResult Take(EventDraft draft, in EventView view, Arrival arrival)
    {
        var (isChanged, isStale) = (false, false);
        foreach (var (field, formula) in values)
        {
            if (isStale) _changed.Set(draft);
            var current = isChanged ? _changed.View : view;
            var value = formula is null ? field.Read(current, out _) : formula.Evaluate(current);
            isStale = value is not null;
            if (value is null) continue;
            if (formula is null) field.Remove(draft);
            else field.Write(value, draft, arrival.Scope.Forbidden);
            isChanged = true;
        }

        return isChanged ? StepResult.Changed : StepResult.Passed;
    }

    private static EventFormula Compile(string text) =>
        EventFormula.TryParse(text, out var formula, out var error) ? formula : throw new InvalidDataException(error);

    private static string? ErrorIn(string text)
    {
        // YAML removes the quotes of "prod", and eval would then read the label prod.
        var isWord = char.IsLetter(text[0]) && text.All(one => char.IsLetterOrDigit(one) || one is '_' or '-');
        if (isWord && text is not ("true" or "false") && !FieldNames.TryParse(text, out _))
            return $"is ambiguous: write '\"{text}\"' for the text, or labels.{text} for the label";
        return EventFormula.TryParse(text, out _, out var error) ? null : error;
    }
}
