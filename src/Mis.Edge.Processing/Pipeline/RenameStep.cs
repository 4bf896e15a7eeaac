using Massif.Configuration;
using Massif.Events;
using Massif.Mis.Edge.Processing.Fields;

namespace Massif.Mis.Edge.Processing.Pipeline;

/// <summary>Moves values to other fields or labels, all at once.</summary>
internal sealed class RenameStep(IReadOnlyList<(WritableField From, WritableField To)> moves) : FieldStep
{
    public const string Key = "rename";

    private readonly List<(WritableField To, byte[] Value, long? Number)> _values = [];

    public override IEnumerable<WritableField> Changes => moves.SelectMany(move => (WritableField[])[move.From, move.To]);

    public static Func<PipelineStep> Read(YamlMap entry)
    {
        var moves = new List<(WritableField, WritableField)>();
        foreach (var (from, key, map) in ReadFields(entry, Key))
        {
            if (from.Name is "log.level") map.Error(key, "cannot be removed, because every event has it; copy it with set");
            else if (map.Value(key, WritableField.Of, WritableField.Allowed) is { } to) moves.Add((from, to));
        }

        return () => new RenameStep(moves);
    }

    public override IEnumerable<WritableField> Computes(IReadOnlySet<string> earlier) =>
        moves.Where(move => earlier.Contains(move.From.Name)).Select(move => move.To);

    public override StepResult Take(EventDraft draft, in EventView view, Arrival arrival)
    {
        _values.Clear();
        foreach (var (from, to) in moves)
        {
            if (from.Read(view, out var number) is not [_, ..] value) continue;
            _values.Add((to, value, number));
            from.Remove(draft);
        }

        foreach (var (to, value, number) in _values) to.Write(value, draft, arrival.Scope.Forbidden, number);
        return _values.Count > 0 ? StepResult.Changed : StepResult.Passed;
    }
}
