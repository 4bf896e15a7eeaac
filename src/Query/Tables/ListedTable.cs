using System.Text;
using Massif.Events;
using Massif.Query.Intel;

namespace Massif.Query.Tables;

/// <summary>Lets <c>listed_in</c> test the keys of a table.</summary>
internal sealed record ListedTable(LookupTable Table) : IListedTable
{
    public IKeyTest TestFor(EventField field, string label) => new KeyTest(Table, new(field, label));

    private sealed class KeyTest(LookupTable table, ConditionField place) : IKeyTest
    {
        private readonly KeyComparison _keys = new(place.Name, [place], place.IsLabel ? null : place.Kind);

        public EventField[] AlsoReads => [EventField.Dataset, _keys.Executable ?? EventField.Dataset];

        // The limit bounds the steps.
        public bool Holds(in EventView view, ReadOnlySpan<byte> value)
        {
            var isOfWindows = WindowsNames.IsOfWindows.Holds(view);
            if (value.Length is > 0 and <= LookupTable.CellBytesMax
                && _keys.Find(table, Encoding.UTF8.GetString(value), isOfWindows) is not null) return true;
            return isOfWindows && _keys.Executable is { } field && view.Text(field) is { Length: > 0 and <= LookupTable.CellBytesMax } path
                && KeyComparison.FindProgram(table, Encoding.UTF8.GetString(path)) is not null;
        }
    }
}
