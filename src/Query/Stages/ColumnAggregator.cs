using System.Buffers;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Text;
using Massif.Events;
using Massif.Events.Shaped;

namespace Massif.Query.Stages;

/// <summary>Feeds shaped columns to a stage that groups, with the same result as their events one by one. Not thread-safe.</summary>
/// <remarks>
/// A field that only aggregates read, as the address in <c>dc(source.ip) by host.name</c>, decides no group. So the stages run once for
/// each combination of the other fields, and the values of such a field go straight to the states of the groups that they find.
/// </remarks>
internal sealed class ColumnAggregator
{
    private const int TargetsMax = 64 * 1024; // Arrays can put each row in a thousand groups.
    private const int ValuesPerPace = 16, MinKeysFromColumns = 8;
    private const int HashesPerBatch = 64; // Large sets are not in the processor's cache, and it can fetch many places at a time.

    private readonly GroupedRows _groups;
    private readonly StageRow _row;
    private readonly Action _pass;
    private readonly List<(int Slot, EventInput Read, FieldSet? Fields)> _shared = [];
    private readonly List<DirectInput> _direct = [];
    private readonly FieldSet _sharedFields;
    private readonly List<(int Slot, ColumnFilter Filter)> _filters;
    private readonly FieldSet[]? _keyFields; // Null unless the keys are fields, and all that the stages need of a row.
    private readonly ArrayBufferWriter<byte> _key = new();
    private readonly List<int> _targets = [];
    private readonly List<int> _targetStarts = []; // For each combination from the first one, and after the last.
    private readonly (DistinctState State, ulong Hash)[] _hashes = new (DistinctState, ulong)[HashesPerBatch];
    private int _first, _hashCount, _passed;

    /// <summary>Prepares for the first stage of a run that has no events in its rows.</summary>
    /// <param name="scope">The stages.</param>
    /// <param name="groups">The collector of the first phase.</param>
    /// <param name="row">The row of the run.</param>
    /// <param name="pass">Passes the row through the steps to the collector.</param>
    public ColumnAggregator(StageScope scope, GroupedRows groups, StageRow row, Action pass)
    {
        (_groups, _row, _pass) = (groups, row, pass);
        _filters = scope.LeadingFilters.ConvertAll(test => (test.Slot, test.Condition.OnColumns()));
        foreach (var input in scope.Inputs.Where(input => !_filters.Exists(test => test.Slot == input.Slot)))
        {
            int[] states = [.. groups.Inputs.Index().Where(one => one.Item.InputSlot == input.Slot).Select(one => one.Index)];
            if (states is [] || scope.InputUses.Contains(input.Slot)) _shared.Add(input);
            else _direct.Add(new(input.Slot, input.Read, input.Fields!, states));
        }

        _sharedFields = FieldSet.Union(_shared.Select(input => input.Fields!));
        var keys = Array.ConvertAll(groups.Keys, slot => _shared.Find(input => input.Slot == slot).Fields ?? FieldSet.None);
        var onlyGroups = scope.Phases[0].Steps.Length == _filters.Count + scope.RequiredSlots.Count(groups.Keys.Contains)
            && groups.Inputs.All(one => one.IsConstant || _direct.Exists(input => input.Slot == one.InputSlot));
        if (onlyGroups && keys is not [] && Array.TrueForAll(keys, key => key.Fields.Count + key.Labels.Count == 1)) _keyFields = keys;
    }

    /// <summary>Adds some rows of a shape, and may remove some from the set. It stops once the collector is overfull.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Add(ShapeRows shape, RowSet rows)
    {
        foreach (var (slot, filter) in _filters)
        {
            filter.Narrow(shape, rows);
            _row.Slots[slot] = FieldValue.Of(true);
        }

        if (rows.IsEmpty) return;
        using var combinations = shape.Divide(rows, _sharedFields);
        var keys = _keyFields is null || combinations.Count < MinKeysFromColumns ? null : ColumnKeys.Of(shape, _keyFields, _key);
        foreach (var input in _direct) _row.Slots[input.Slot] = default; // Aggregates skip null.
        for (var next = 0; next < combinations.Count && !_groups.IsOverfull;)
        {
            _first = next;
            _targets.Clear();
            _targetStarts.Clear();
            _targetStarts.Add(0);
            for (; next < combinations.Count && _targets.Count < TargetsMax && !_groups.IsOverfull; next++)
            {
                if (combinations.SizeOf(next) > 0) Pass(combinations, next, keys);
                _targetStarts.Add(_targets.Count);
            }

            if (_targets.Count == 0) continue;
            foreach (var input in _direct) AddValues(shape, combinations, input);
            FlushHashes();
        }

        _row.Repeats = 1;
    }

    private void Pass(in RowGroups combinations, int combination, ColumnKeys? keys)
    {
        _row.Repeats = combinations.SizeOf(combination);
        _groups.Found = _direct is [] ? null : _targets;
        if (keys is not null && keys.Read(combinations.RowOf(combination)) is [_, ..] key)
        {
            if (++_passed % ValuesPerPace == 0) _row.Pace();
            _groups.Add(key, _row);
        }
        else
        {
            var view = combinations.Read(combination);
            foreach (var (slot, read, _) in _shared) _row.Slots[slot] = read(view, default);
            _pass();
        }

        _groups.Found = null;
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void AddValues(ShapeRows shape, in RowGroups combinations, DirectInput input)
    {
        var onlyCountsDistinct = Array.TrueForAll(input.States, state => _groups.StateOf(0, state) is DistinctState);
        var texts = onlyCountsDistinct ? FieldColumn.Of(shape, input.Fields) : null;
        using var values = Array.TrueForAll(input.States, state => _groups.StateOf(0, state) is INumberState)
            ? combinations.DivideWithoutNumbers(input.Fields, (group, digits, places) => AddNumbers(input, group, digits, places))
            : combinations.Divide(input.Fields);
        for (var (group, added) = (0, 0); group < values.Count; group++)
        {
            if (values.SizeOf(group) == 0 || TargetsOf(values.ParentOf(group)) is not [_, ..] targets) continue;
            if (++added % ValuesPerPace == 0 || targets.Length > 1)
            {
                if (_groups.IsOverfull) return;
                _row.Pace();
            }

            // The text of any other value is what the event has.
            if (texts is not null && texts.Read(values.RowOf(group)) is not [(byte)'[', ..] and var text && Ascii.IsValid(text))
            {
                var hash = DistinctState.HashOfAscii(text);
                foreach (var target in targets)
                    foreach (var state in input.States) AddHash((DistinctState)_groups.StateOf(target, state), hash);
                continue;
            }

            var value = input.Read(values.Read(group), default);
            _row.Repeats = values.SizeOf(group);
            foreach (var target in targets)
                foreach (var state in input.States) _groups.Add(target, state, value, _row);
        }
    }

    private void AddNumbers(DirectInput input, int combination, ReadOnlySpan<long> digits, int places)
    {
        foreach (var target in TargetsOf(combination))
        {
            if (_groups.IsOverfull) return;
            _row.Pace();
            foreach (var state in input.States) _groups.Add(target, state, digits, places);
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void AddHash(DistinctState state, ulong hash)
    {
        _hashes[_hashCount++] = (state, hash);
        if (_hashCount == HashesPerBatch) FlushHashes();
    }

    private void FlushHashes()
    {
        _groups.Add(_hashes.AsSpan(0, _hashCount));
        _hashCount = 0;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private ReadOnlySpan<int> TargetsOf(int combination) =>
        combination - _first is >= 0 and var at && at + 1 < _targetStarts.Count
            ? CollectionsMarshal.AsSpan(_targets)[_targetStarts[at].._targetStarts[at + 1]]
            : [];

    /// <summary>An input that only aggregates read, with the numbers of their states.</summary>
    private sealed record DirectInput(int Slot, EventInput Read, FieldSet Fields, int[] States);
}
