using Massif.Events;

namespace Massif.Query.Intel;

/// <summary>A table whose keys <c>listed_in</c> tests.</summary>
internal interface IListedTable
{
    /// <summary>Returns the test for the values of a field, or of a label if its name is not empty.</summary>
    IKeyTest TestFor(EventField field, string label);
}

/// <summary>Compares the values of one field with the keys of a table. Any thread can use it.</summary>
internal interface IKeyTest
{
    /// <summary>Gets the fields that it reads besides its own.</summary>
    EventField[] AlsoReads { get; }

    /// <summary>Returns whether a key matches a value of an event. The value is empty if the event lacks the field.</summary>
    bool Holds(in EventView view, ReadOnlySpan<byte> value);
}
