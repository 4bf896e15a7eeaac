using Massif.Events;
using Massif.Events.Terms;

namespace Massif.Query;

/// <summary>Translates a condition into another form. Parts are translated before the whole.</summary>
/// <remarks>
/// The translation must be true for the same events. A test of a missing field is false, so <see cref="Not"/> of it is true.
/// </remarks>
/// <typeparam name="T">The other form.</typeparam>
public interface IFilterTranslator<T>
{
    /// <summary>True if all parts are true; also without parts.</summary>
    T All(IReadOnlyList<T> parts);

    /// <summary>True if a part is true.</summary>
    T Any(IReadOnlyList<T> parts);

    /// <summary>True if the part is not.</summary>
    T Not(T part);

    /// <summary>True if the event has the field.</summary>
    T Exists(EventField field);

    /// <summary>True if the event has the flag.</summary>
    T HasFlag(EventFlags flag);

    /// <summary>True if the field has one of these texts or words.</summary>
    T TextIn(EventField field, IReadOnlyList<string> values);

    /// <summary>True if the text of the field begins so.</summary>
    T TextStartsWith(EventField field, string value);

    /// <summary>True if this occurs in the text of the field. Upper and lower case differ.</summary>
    T TextContains(EventField field, string value);

    /// <summary>
    /// A test with no other form here. It is true only if one of these occurs in the text of the field, in upper or lower case of a to z.
    /// </summary>
    T OtherWith(EventField field, IReadOnlyList<byte[]> parts) => Other();

    /// <summary>A test with no other form here. It is true only for events with the terms that a function returns.</summary>
    T OtherWith(Func<TermQuery> terms) => Other();

    /// <summary>True if the field has one of these addresses.</summary>
    T AddressIn(EventField field, IReadOnlyList<IpAddress> values);

    /// <summary>True if the field has one of these numbers.</summary>
    T NumberIn(EventField field, IReadOnlyList<long> values);

    /// <summary>True if the number of the field is from least to most, both included.</summary>
    T NumberBetween(EventField field, long least, long most);

    /// <summary>A test that has no other form here: it may be true or not.</summary>
    T Other();
}
