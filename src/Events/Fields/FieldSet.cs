namespace Massif.Events;

/// <summary>Some fields and attributes of events.</summary>
/// <param name="Fields">The fields.</param>
/// <param name="Labels">The names of the attributes.</param>
public sealed record FieldSet(IReadOnlyList<EventField> Fields, IReadOnlyList<byte[]> Labels)
{
    /// <summary>Gets the empty set.</summary>
    public static FieldSet None { get; } = new([], []);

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
