using System.Text;
using Massif.Events;

namespace Massif.Query.Stages;

/// <summary>Reads one value from an event. Stages have no other access to events.</summary>
internal delegate FieldValue EventInput(in EventView view, in EventId id);

/// <summary>Creates the readers of fields.</summary>
internal static class EventInputs
{
    private const string LabelPrefix = "labels.";

    /// <summary>Gets the fields that <see cref="EventView.EventTime"/> reads.</summary>
    public static FieldSet Times { get; } = FieldSet.Of(EventField.Time, EventField.TimeObserved);

    /// <summary>Returns whether a name is a field without being taken for the short name of a label.</summary>
    public static bool IsField(string name) => name is "event.id" or "_time" or "_raw" || FieldSources.Of(name) is not null;

    /// <summary>Returns the name that a field has in conditions and in an event's JSON.</summary>
    public static string FullName(string name) => name switch
    {
        "_time" => "@timestamp",
        "_raw" => "event.original",
        _ => IsField(name) ? name : LabelPrefix + name,
    };

    public static EventInput Of(string fullName) =>
        fullName == "event.id" ? (in _, in id) => FieldValue.Of(id.ToString()) : Of(FieldSources.Of(fullName)!);

    public static EventInput Of(FieldSources sources)
    {
        EventInput[] inputs = [.. sources.Fields.Select(Of)];
        if (inputs is [var only]) return only;
        return (in view, in id) =>
        {
            List<FieldValue>? all = null;
            foreach (var input in inputs)
            {
                if (input(view, id) is not { IsNull: false } value) continue;
                if (value.Type == FieldType.Text) value = FieldValue.InferScalar(value.Text); // One group, wherever the event keeps it.
                if (!sources.IsUnion) return value;
                (all ??= []).AddRange(value.Items);
            }

            return FieldValue.Of(all?.DistinctBy(value => value.Text) ?? []);
        };
    }

    private static EventInput Of(ConditionField source)
    {
        var (field, label) = (source.Field, Encoding.UTF8.GetBytes(source.Label));
        if (source.IsLabel) return (in view, in _) => LabelOf(view, label);
        if (field == EventField.Time) return (in view, in _) => FieldValue.OfTime(view.Time ?? view.TimeObserved); // As in its JSON.
        return source.Kind switch
        {
            FieldKind.Time => (in view, in _) => view.TryGetNumber(field, out var time) ? FieldValue.OfTime(time) : default,
            FieldKind.Number => (in view, in _) => view.TryGetNumber(field, out var number) ? FieldValue.Of(number) : default,
            FieldKind.Address => (in view, in _) => view.TryGetAddress(field, out var address) ? FieldValue.Of(address) : default,
            FieldKind.Set => (in view, in _) => FieldValue.Of(EventTags.NamesOf(view).Select(FieldValue.Of)),
            _ => (in view, in _) => view.Has(field) ? FieldValue.Of(EventText.Decode(view.Text(field))) : default,
        };
    }

    private static FieldValue LabelOf(in EventView view, byte[] name)
    {
        var labels = view.Attributes;
        return !labels.Find(name) ? default : labels.IsNumber ? FieldValue.Of(labels.Number) : FieldValue.Infer(labels.Value);
    }
}
