namespace Massif.Events;

/// <summary>Some fields and attributes of events.</summary>
/// <param name="Fields">The fields.</param>
/// <param name="Labels">The names of the attributes.</param>
public sealed record FieldSet(IReadOnlyList<EventField> Fields, IReadOnlyList<byte[]> Labels)
{
    /// <summary>Gets the empty set.</summary>
    public static FieldSet None { get; } = new([], []);

    /// <summary>Returns the set of some fields.</summary>
    public static FieldSet Of(params EventField[] fields) => new(fields, []);

    /// <summary>Returns what is in any of some sets.</summary>
    public static FieldSet Union(params IEnumerable<FieldSet> sets)
    {
        var (fields, labels) = (new List<EventField>(), new List<byte[]>());
        foreach (var set in sets)
        {
            foreach (var field in set.Fields)
                if (!fields.Contains(field)) fields.Add(field);
            labels.AddRange(set.Labels);
        }

        return new(fields, labels);
    }

    /// <summary>Returns whether a field is in the set.</summary>
    public bool Has(EventField field) => Fields.Contains(field);

    /// <summary>Returns whether an attribute is in the set.</summary>
    public bool Has(ReadOnlySpan<byte> label)
    {
        foreach (var one in Labels)
            if (label.SequenceEqual(one)) return true;
        return false;
    }
}
