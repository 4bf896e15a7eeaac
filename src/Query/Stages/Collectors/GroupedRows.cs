using System.Buffers;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace Massif.Query.Stages;

/// <summary>The state of one or several aggregates, with the values that it takes and the reason for those that it refuses.</summary>
internal sealed record AggregateInput(Func<AggregateState> Create, Formula Argument, int Refused)
{
    /// <summary>Gets whether the state takes the number of a row for its time, as for <c>first</c> and <c>last</c>.</summary>
    public bool IsByRow { get; init; }

    /// <summary>Gets whether the argument is the same for all rows, as in <c>count()</c>.</summary>
    public bool IsConstant { get; init; }

    /// <summary>Gets the slot of the input that is the whole argument; null for any other argument.</summary>
    public int? InputSlot { get; init; }
}

/// <summary>A column that is computed from one of a group's states.</summary>
internal sealed record AggregateOutput(int Slot, int State, Func<AggregateState, StageRow, FieldValue> Result);

/// <summary>How rows are grouped and aggregated.</summary>
/// <param name="Keys">The slots that define a group. The resulting rows have the group's values there.</param>
/// <param name="Inputs">The states of a group.</param>
/// <param name="Outputs">The aggregates.</param>
/// <param name="TimeSlot">The slot with a row's time, for earliest and latest.</param>
/// <param name="TooManyItems">The reason for a row that is in too many groups.</param>
internal sealed record Grouping(int[] Keys, AggregateInput[] Inputs, AggregateOutput[] Outputs, int TimeSlot, int TooManyItems);

/// <summary>Aggregates rows by group. A row with arrays in its keys is in the group of each combination of their items.</summary>
internal class GroupedRows(Grouping grouping) : RowCollector
{
    public const int GroupsPerRowMax = 1_000;

    private readonly GroupKeys _keys = new();
    private readonly List<AggregateState> _states = []; // Those of each group in turn.
    private readonly ArrayBufferWriter<byte> _key = new();
    private readonly FieldValue[] _arguments = new FieldValue[grouping.Inputs.Length];
    private readonly FieldValue[]?[] _items = new FieldValue[grouping.Keys.Length][];

    public IReadOnlyList<AggregateInput> Inputs => grouping.Inputs;

    public int[] Keys => grouping.Keys;

    /// <summary>Gets the states of <c>dc</c> in all groups.</summary>
    public IEnumerable<DistinctState> DistinctStates => // All groups have the same kinds of states.
        _states.Take(_arguments.Length).Any(state => state is DistinctState) ? _states.OfType<DistinctState>() : [];

    /// <summary>Gets or sets a list that receives the number of each group to which a row is added.</summary>
    public List<int>? Found { get; set; }

    /// <summary>Returns one of the states of a group.</summary>
    public AggregateState StateOf(int group, int number) => _states[(group * _arguments.Length) + number];

    public override FieldValue[]? Add(StageRow row)
    {
        var combinations = 1L;
        for (var i = 0; i < _items.Length; i++)
        {
            ref readonly var value = ref row.Slots[grouping.Keys[i]];
            _items[i] = value.Type == FieldType.Array ? [.. value.Items.DistinctBy(item => item.Text)] : null;
            combinations = Math.Min(combinations * (_items[i]?.Length ?? 1), int.MaxValue);
        }

        if (combinations > GroupsPerRowMax) row.Omit(grouping.TooManyItems);
        for (var i = 0; i < _arguments.Length; i++) _arguments[i] = grouping.Inputs[i].Argument(row);
        for (var number = 0; number < Math.Min(combinations, GroupsPerRowMax) && !IsOverfull; number++)
        {
            if (number > 0) row.Pace();
            Add(Find(KeyOf(row, number)), row);
        }

        return null;
    }

    /// <summary>Adds a row to the group with a key, but only to the states with a constant argument.</summary>
    public void Add(ReadOnlySpan<byte> key, StageRow row)
    {
        var group = Find(key);
        Found?.Add(group);
        for (var i = 0; i < _arguments.Length; i++)
            if (grouping.Inputs[i] is { IsConstant: true } input) Add(group, i, input.Argument(row), row);
    }

    /// <summary>Adds an argument to one of the states of a group.</summary>
    public void Add(int group, int number, in FieldValue argument, StageRow row)
    {
        if (argument.IsNull) return;
        var (state, time) = (StateOf(group, number), row.Slots[grouping.TimeSlot].Integer);
        Weight -= state.Weight;
        foreach (ref readonly var item in argument.Type == FieldType.Array ? argument.Items : new ReadOnlySpan<FieldValue>(in argument))
            if (!state.Add(item, time, row.Repeats)) row.Omit(grouping.Inputs[number].Refused);
        Weight += state.Weight;
    }

    /// <inheritdoc cref="INumberState.Add"/>
    public void Add(int group, int number, ReadOnlySpan<long> digits, int places)
    {
        var state = StateOf(group, number);
        Weight -= state.Weight;
        ((INumberState)state).Add(digits, places);
        Weight += state.Weight;
    }

    /// <summary>Adds the hashes of values to states of groups.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Add(ReadOnlySpan<(DistinctState State, ulong Hash)> values)
    {
        foreach (var (state, hash) in values) state.Prefetch(hash);
        foreach (var (state, hash) in values) Weight += state.Add(hash);
    }

    public override void Write(IBufferWriter<byte> destination, bool isCanonical)
    {
        destination.GetSpan(_keys.Bytes + (_keys.Count * sizeof(int)) + (_states.Count * sizeof(long))); // It need not grow in steps.
        var sorted = isCanonical ? _keys.Sorted() : null;
        for (var i = 0; i < _keys.Count; i++)
        {
            var group = sorted?[i] ?? i;
            destination.WriteBytes(_keys[group]);
            foreach (var state in StatesOf(group))
            {
                if (isCanonical) state.WriteCanonical(destination);
                else state.Write(destination);
            }
        }
    }

    public override void Merge(ref BinaryFormReader reader)
    {
        while (!reader.AtEnd)
        {
            foreach (var state in StatesOf(Find(reader.ReadBytes())))
            {
                Weight -= state.Weight;
                state.Merge(ref reader);
                Weight += state.Weight;
            }
        }
    }

    public override bool Drain(StageRow row, Action next)
    {
        if (grouping.Keys is []) Find([]); // A count of no events is a row with 0.
        for (var group = 0; group < _keys.Count; group++)
        {
            Array.Clear(row.Slots);
            var reader = new BinaryFormReader(_keys[group]);
            foreach (var slot in grouping.Keys) row.Slots[slot] = FieldValue.Read(ref reader);
            foreach (var output in grouping.Outputs) row.Slots[output.Slot] = output.Result(StateOf(group, output.State), row);
            next();
        }

        return true;
    }

    private ReadOnlySpan<byte> KeyOf(StageRow row, int combination)
    {
        _key.ResetWrittenCount();
        for (var i = 0; i < _items.Length; i++)
        {
            if (_items[i] is not { } items)
            {
                row.Slots[grouping.Keys[i]].Write(_key);
                continue;
            }

            items[combination % items.Length].Write(_key);
            combination /= items.Length;
        }

        return _key.WrittenSpan;
    }

    private ReadOnlySpan<AggregateState> StatesOf(int group) =>
        CollectionsMarshal.AsSpan(_states).Slice(group * _arguments.Length, _arguments.Length);

    private void Add(int group, StageRow row)
    {
        Found?.Add(group);
        for (var i = 0; i < _arguments.Length; i++) Add(group, i, _arguments[i], row);
    }

    private int Find(ReadOnlySpan<byte> key)
    {
        var known = _keys.Count;
        var group = _keys.Add(key);
        if (group < known) return group;
        Weight += 112 + key.Length;
        foreach (var input in grouping.Inputs)
        {
            var state = input.Create();
            _states.Add(state);
            Weight += state.Weight;
        }

        return group;
    }
}
