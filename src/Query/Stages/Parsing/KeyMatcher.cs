using Massif.Events;
using Massif.Query.Tables;

namespace Massif.Query.Stages;

/// <summary>Finds the row of a table whose key a filter on the field would match, and counts the values that nearly have one.</summary>
internal sealed class KeyMatcher
{
    private readonly LookupTable _table;
    private readonly int _source;
    private readonly int _otherCase, _otherDomain, _otherType;
    private readonly KeyComparison _keys;
    private readonly int? _ofWindows, _executable;

    public KeyMatcher(LookupTable table, StageColumn column, StageScope scope, int at)
    {
        (_table, _source) = (table, column.Slot);
        var name = scope.FieldOf(column.Slot) ?? EventInputs.FullName(column.Name);
        var places = (FieldAliases.SourcesOf(name) ?? FieldSources.Of(name))?.Fields ?? [];
        var kind = places is [{ IsLabel: false } only] && scope.FieldOf(column.Slot) is not null ? only.Kind : default(FieldKind?);
        _keys = new(name, places, kind);
        if (_keys.DependsOnWindows) _ofWindows = scope.WindowsSlot(at);
        if (scope.HasEvents && _keys.Executable is { } path) _executable = scope.AddInput(FieldNames.NameOf(path), at);

        var rows = $"Rows that have no match in the table {table.Name}, although their {column.Name}";
        _otherCase = scope.NearMatch($"{rows} differs from a key only in letter case or surrounding spaces");
        _otherDomain = scope.NearMatch($"{rows} differs from a key only by a domain or directory");
        _otherType = scope.NearMatch($"{rows} would match a key if both were read as numbers or addresses");
    }

    /// <summary>Returns whether a value of the column has a row.</summary>
    public bool Has(FieldValue item, StageRow row) =>
        _keys.Find(_table, item.Text, _ofWindows is { } flag && row.Slots[flag].IsTrue) is not null;

    /// <summary>Returns the cells for the first item that has a row; null if none has.</summary>
    public string[]? Find(StageRow row)
    {
        var (items, isOfWindows) = (row.Slots[_source].Items, _ofWindows is { } flag && row.Slots[flag].IsTrue);
        foreach (var item in items)
            if (_keys.Find(_table, item.Text, isOfWindows) is { } found) return _table.RowAt(found);
        if (isOfWindows && _executable is { } slot && KeyComparison.FindProgram(_table, row.Slots[slot].Text) is { } program)
            return _table.RowAt(program);
        if (items.Select(item => NearMatchOf(item.Text)).FirstOrDefault(one => one is not null) is { } reason) row.Omit(reason);
        return null;
    }

    private int? NearMatchOf(string text)
    {
        var keys = _table.Keys;
        if (keys.InAnyCase(text.Trim()) is not null) return _otherCase;
        if ((keys.OfAddress(text) ?? (_keys.IsVersion ? null : keys.OfNumber(text, readsPadded: true))) is not null) return _otherType;
        var isQualified = keys.Qualifying(text) is not null || TableKeys.BareFormsOf(text).Any(bare => keys.InAnyCase(bare) is not null);
        return isQualified ? _otherDomain : null;
    }
}
