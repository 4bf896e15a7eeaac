using Massif.Query.Intel;
using Massif.Query.Tables;
using static Massif.Query.Stages.StageScanner;

namespace Massif.Query.Stages;

/// <summary>Reads <c>lookup NAME FIELD [as PREFIX]</c>, whose name is that of the assets, of a table or of an indicator list.</summary>
internal sealed class LookupParser(StageScanner input, StageScope scope)
{
    private int _start;
    private int _source;

    public void Read()
    {
        _start = input.At;
        var isQuoted = IsQuote(input.Next);
        var name = input.Name();
        var fieldAt = input.At;
        var field = new ExpressionParser(input, scope).TakeAggregateColumn()?.Name ?? input.Name();
        _source = scope.Resolve(field, fieldAt).Slot;
        var prefix = input.Take("as") ? input.Name() : null;
        // In quotes, "assets" is the indicator list of that name.
        if (name == LookupTable.AssetsName && !isQuoted) AddAssets(prefix ?? "asset");
        else if (scope.Context.Tables?.FirstOrDefault(one => one.Name == name) is { } table) AddTable(table, prefix);
        else AddList(name, prefix ?? "indicator");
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
            var found = row.Slots[_source].Items.Select(item => find(item, row)).FirstOrDefault(values => values is not null);
            for (var i = 0; i < names.Length; i++) row.Slots[first + i] = found?[i] ?? default;
            return true;
        });
    }

    private void AddTable(LookupTable table, string? prefix)
    {
        scope.Lookups.Add(table.Name);
        scope.Tables.Add(table.Name);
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
            var cells = row.Slots[_source].Items.Select(item => table.Find(item.Text)).FirstOrDefault(found => found is not null);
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
        ?? (name.Contains('.', StringComparison.Ordinal) && EventInputs.IsField(name) ? scope.Previous(name, _start) : null);
}
