using Massif.Events;
using Massif.Query.Tables;

namespace Massif.Query.Stages;

/// <summary>Finds the row of a table whose key a filter on the field would match, and counts the values that nearly have one.</summary>
/// <remarks>Of several such rows, the one that is spelled like the value wins, and then the smallest network.</remarks>
internal sealed class KeyMatcher
{
    private readonly LookupTable _table;
    private readonly int _source;
    private readonly int _otherCase, _otherDomain, _otherType;
    private readonly FieldKind? _kind; // Null for labels and computed columns, whose values have their own types.
    private readonly bool _isVersion, _holdsLevels, _isLabel, _hasCases, _isAccount, _isHost;
    private readonly int? _ofWindows, _executable;

    public KeyMatcher(LookupTable table, StageColumn column, StageScope scope, int at)
    {
        (_table, _source) = (table, column.Slot);
        var name = scope.FieldOf(column.Slot) ?? EventInputs.FullName(column.Name);
        var places = (FieldAliases.SourcesOf(name) ?? FieldSources.Of(name))?.Fields ?? [];
        _kind = places is [{ IsLabel: false } only] && scope.FieldOf(column.Slot) is not null ? only.Kind : null;
        _isVersion = IsValue.IsVersion(name);
        _holdsLevels = FieldAliases.HoldsLevels(name);
        _isLabel = places.Any(place => place.IsLabel);
        _hasCases = places.Any(WindowsNames.IgnoresCase);
        _isAccount = places.Any(WindowsNames.IsAccount);
        _isHost = places.Any(WindowsNames.IsHost);
        if (_hasCases || _isLabel) _ofWindows = scope.WindowsSlot(at);
        if (scope.HasEvents && places.Select(WindowsNames.ExecutableOf).FirstOrDefault(one => one is not null) is { } path)
            _executable = scope.AddInput(FieldNames.NameOf(path), at);

        var rows = $"Rows that have no match in the table {table.Name}, although their {column.Name}";
        _otherCase = scope.NearMatch($"{rows} differs from a key only in letter case or surrounding spaces");
        _otherDomain = scope.NearMatch($"{rows} differs from a key only by a domain or directory");
        _otherType = scope.NearMatch($"{rows} would match a key if both were read as numbers or addresses");
    }

    /// <summary>Returns the cells for the first item that has a row; null if none has.</summary>
    public string[]? Find(StageRow row)
    {
        var (keys, items) = (_table.Keys, row.Slots[_source].Items);
        var isOfWindows = _ofWindows is { } flag && row.Slots[flag].IsTrue;
        foreach (var item in items)
        {
            var text = item.Text;
            var alike = keys.InAnyCase(text);
            if (alike is { } first && (_table.RowAt(first) is var cells && cells[0] == text ? cells : _table.Find(text)) is { } exact)
                return exact;
            if ((ByValue(item, alike) ?? (isOfWindows ? ByName(text, alike) : null)) is { } found) return _table.RowAt(found);
        }

        if (isOfWindows && _executable is { } slot && row.Slots[slot].Text is var path
            && keys.InAnyCase(path[(path.AsSpan().LastIndexOfAny('\\', '/') + 1)..]) is { } program) return _table.RowAt(program);
        if (items.Select(item => NearMatchOf(item.Text)).FirstOrDefault(one => one is not null) is { } reason) row.Omit(reason);
        return null;
    }

    private int? ByValue(FieldValue item, int? alike)
    {
        if (_kind == FieldKind.Text) return null;
        if (_kind == FieldKind.Word || _holdsLevels || item.Type == FieldType.Boolean || bool.TryParse(item.Text, out _))
            return alike ?? (_holdsLevels ? _table.Keys.OfLevel(item.Text) : null) ?? ByNumber(item.Text);
        return _table.Keys.OfAddress(item.Text) ?? ByNumber(item.Text);
    }

    private int? ByNumber(string text) => _isVersion ? null : _table.Keys.OfNumber(text, readsPadded: _kind == FieldKind.Number);

    // As WindowsNames.Equal.
    private int? ByName(string text, int? alike)
    {
        if (!_hasCases) return WindowsNames.IsCodeWithLetters(text) ? alike : null;
        return alike
            ?? (_isAccount && text.IndexOf('\\', StringComparison.Ordinal) is >= 0 and var end ? Named(text[(end + 1)..]) : null)
            ?? (_isAccount && text.IndexOf('@', StringComparison.Ordinal) is > 0 and var realm ? Named(text[..realm]) : null)
            ?? (_isHost && text.IndexOf('.', StringComparison.Ordinal) is > 0 and var dot ? Named(text[..dot]) : null);

        int? Named(string name) => _table.Keys.InAnyCase(name);
    }

    private int? NearMatchOf(string text)
    {
        var keys = _table.Keys;
        if (keys.InAnyCase(text.Trim()) is not null) return _otherCase;
        if ((keys.OfAddress(text) ?? (_isVersion ? null : keys.OfNumber(text, readsPadded: true))) is not null) return _otherType;
        var isQualified = keys.Qualifying(text) is not null || TableKeys.BareFormsOf(text).Any(bare => keys.InAnyCase(bare) is not null);
        return isQualified ? _otherDomain : null;
    }
}
