using Massif.Query.Intel;
using Massif.Query.Tables;
using static Massif.Query.Stages.StageScanner;

namespace Massif.Query.Stages;

/// <summary>Reads <c>lookup NAME FIELD [as PREFIX]</c>, whose name is that of the assets, of a table or of an indicator list.</summary>
/// <remarks>From feature level 5 on, it also reads <c>lookup TABLE KEY as FIELD</c>, the form of SPL.</remarks>
internal sealed class LookupParser(StageScanner input, StageScope scope)
{
    private int _start;
    private StageColumn _source = new("", 0);

    public void Read()
    {
        _start = input.At;
        var isQuoted = IsQuote(input.Next);
        var name = input.Name();
        var fieldAt = input.At;
        var field = new ExpressionParser(input, scope).TakeAggregateColumn()?.Name ?? input.Name();
        var isAssets = name == LookupTable.AssetsName && !isQuoted; // In quotes, it is the indicator list of that name.
        var table = isAssets ? null : scope.Context.Tables?.FirstOrDefault(one => one.Name == name);
        var hasTwoForms = scope.Context.IsExact && input.Sees("as");
        if (!hasTwoForms) _source = scope.Resolve(field, fieldAt);
        var prefix = input.Take("as") ? input.Name() : null;
        if (hasTwoForms && !isAssets && scope.Context.Tables is null && !IsNamedLater($"{prefix}.", isWhole: false))
            _source = scope.FindSlot(field, fieldAt) is { } slot ? new(field, slot) : scope.Resolve(prefix!, fieldAt); // It may be either.
        else if (hasTwoForms && NamesKey(name, table, field, prefix!, fieldAt))
            (_source, prefix) = (scope.Resolve(prefix!, fieldAt), null);
        else if (hasTwoForms)
            _source = scope.Resolve(field, fieldAt);

        if (isAssets) AddAssets(prefix ?? "asset");
        else if (table is not null) AddTable(table, prefix);
        else AddList(name, prefix ?? "indicator");
    }

    private static bool IsFullName(string name) => name.Contains('.', StringComparison.Ordinal) && EventInputs.IsField(name);

    /// <summary>Returns whether <c>FIRST as SECOND</c> names the key and a field, rather than a field and a prefix.</summary>
    /// <remarks>What the query does with the columns decides, so one that uses a prefix keeps its meaning.</remarks>
    private bool NamesKey(string name, LookupTable? table, string first, string second, int at)
    {
        var columns = table?.Columns.Skip(1).ToList() ?? [];
        var usesPrefix = table is null
            ? IsNamedLater($"{second}.", isWhole: false)
            : columns.Append("*").Any(column => IsNamedLater($"{second}.{column}", isWhole: true));
        if (usesPrefix) return false;
        var usesColumns = columns.Exists(column => IsNamedLater(column, isWhole: true));
        if (!first.Equals(table?.Columns[0], StringComparison.OrdinalIgnoreCase))
        {
            var meansField = IsFullName(second) || (usesColumns && table!.Columns.Contains(first));
            if (!meansField || IsFullName(first) || scope.FindColumn(first) is not null) return false;
            var cause = table is null ? $"{name} has no key to name" : $"the key of {name} is '{table.Columns[0]}', not '{first}'";
            throw Error(at, $"{cause}. To look up {second}, write lookup {name} {second}");
        }

        if (IsFullName(second)) return true;
        var isField = usesColumns || (!IsKnown(first) && IsKnown(second));
        if (!usesColumns || !IsKnown(second))
        {
            scope.Readings.Add(isField
                ? $"In 'lookup {name} {first} as {second}', {second} is the field. For a prefix, name a column such as {second}.COLUMN."
                : $"In 'lookup {name} {first} as {second}', {second} is a prefix. For the field, write lookup {name} {second}.");
        }

        return isField;

        bool IsKnown(string one) => scope.Knows(one) || (scope.HasEvents && FieldAliases.SourcesOf(one) is not null);
    }

    private bool IsNamedLater(string name, bool isWhole)
    {
        var rest = $" {input.Source[input.At..]} {string.Join(' ', scope.LaterNames)} ".Replace("`", "", StringComparison.Ordinal);
        for (var at = 0; (at = rest.IndexOf(name, at + 1, StringComparison.Ordinal)) > 0;)
            if (!IsNamePart(rest[at - 1]) && !(isWhole && IsNamePart(rest.ElementAtOrDefault(at + name.Length)))) return true;
        return false;
    }

    private void AddAssets(string prefix)
    {
        scope.ReadsAssets = true;
        AddColumns(prefix, ["name", "worth", "owner"], (item, _) => scope.Context.Assets.Find(new("host.name", item.Text)) is { } asset
            ? [FieldValue.Of(asset.Name), FieldValue.Of(asset.Worth), asset.Owner.Length > 0 ? FieldValue.Of(asset.Owner) : default]
            : null);
    }

    private void AddList(string name, string prefix)
    {
        var find = Comparisons.IndicatorFinder(name, _start, scope);
        AddColumns(prefix, ["list", "value"], (item, row) =>
            find(item, row) is var (list, entry) ? [FieldValue.Of(list), FieldValue.Of($"{entry}")] : null);
        if (name == IndicatorList.Any) return;
        scope.Lookups.Add(name);
        // It may turn out to be a table, so later stages can name any column.
        if (scope.Context.Tables is null) scope.AddOverlay(addsFields: true, (_, slot, _) => slot);
    }

    private void AddColumns(string prefix, string[] names, Func<FieldValue, StageRow, FieldValue[]?> find)
    {
        var first = scope.Slots;
        foreach (var name in names) scope.Set($"{prefix}.{name}", scope.NewSlot(_start));
        scope.Steps.Add(row =>
        {
            var found = row.Slots[_source.Slot].Items.Select(item => find(item, row)).FirstOrDefault(values => values is not null);
            for (var i = 0; i < names.Length; i++) row.Slots[first + i] = found?[i] ?? default;
            return true;
        });
    }

    private void AddTable(LookupTable table, string? prefix)
    {
        scope.Lookups.Add(table.Name);
        scope.Tables.Add(table.Name);
        var matcher = scope.Context.IsExact ? new KeyMatcher(table, _source, scope, _start) : null;
        var columns = new List<(int Slot, int? Before)>();
        foreach (var column in table.Columns.Skip(1))
        {
            var name = prefix is null ? column : $"{prefix}.{column}";
            var before = SlotBefore(name);
            var slot = scope.NewSlot(_start);
            scope.Set(name, slot);
            scope.TableSlots.Add(slot);
            columns.Add((slot, before));
        }

        scope.Steps.Add(row =>
        {
            var cells = matcher is not null
                ? matcher.Find(row)
                : row.Slots[_source.Slot].Items.Select(item => table.Find(item.Text)).FirstOrDefault(found => found is not null);
            for (var i = 0; i < columns.Count; i++)
            {
                var (slot, before) = columns[i];
                if (cells?[i + 1] is { Length: > 0 } cell) row.Slots[slot] = FieldValue.InferScalar(cell);
                else row.Slots[slot] = before is { } kept ? row.Slots[kept] : default;
            }

            return true;
        });
    }

    /// <summary>Returns the slot of an earlier column or a field's full name, whose value stays where the table has none.</summary>
    /// <remarks>A short name is not taken for a label, or else a sender could make its event look as if the table had a row.</remarks>
    private int? SlotBefore(string name) => scope.Columns.Find(column => column.Name == name)?.Slot
        ?? (IsFullName(name) ? scope.Previous(name, _start) : null);
}
