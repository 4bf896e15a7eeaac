using System.Buffers;
using System.Runtime.CompilerServices;

namespace Massif.Query.Stages;

/// <summary>The state of one or several aggregates, with the values that it takes and the reason for those that it refuses.</summary>
internal sealed record AggregateInput(Func<AggregateState> Create, Formula Argument, int Refused)
{
    /// <summary>Gets whether the state takes the number of a row for its time, as for <c>first</c> and <c>last</c>.</summary>
    public bool IsByRow { get; init; }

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

    private readonly Dictionary<byte[], AggregateState[]> _groups = new(new KeyComparer());
    private readonly ArrayBufferWriter<byte> _key = new();
    private readonly FieldValue[] _arguments = new FieldValue[grouping.Inputs.Length];
    private readonly FieldValue[]?[] _items = new FieldValue[grouping.Keys.Length][];

    public IReadOnlyList<AggregateInput> Inputs => grouping.Inputs;

    /// <summary>Gets the states of <c>dc</c> in all groups.</summary>
    public IEnumerable<DistinctState> DistinctStates => _groups.Values
        .TakeWhile(states => Array.Exists(states, state => state is DistinctState)) // All groups have the same kinds of states.
        .SelectMany(states => states.OfType<DistinctState>());

    /// <summary>Gets or sets a list that receives the states of each group to which a row is added.</summary>
    public List<AggregateState[]>? Found { get; set; }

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

    /// <summary>Adds an argument to one of the states of a group.</summary>
    public void Add(AggregateState[] states, int number, in FieldValue argument, StageRow row)
    {
        if (argument.IsNull) return;
        var (state, time) = (states[number], row.Slots[grouping.TimeSlot].Integer);
        Weight -= state.Weight;
        foreach (ref readonly var item in argument.Type == FieldType.Array ? argument.Items : new ReadOnlySpan<FieldValue>(in argument))
            if (!state.Add(item, time, row.Repeats)) row.Omit(grouping.Inputs[number].Refused);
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
        foreach (var (key, states) in Entries(_groups, isCanonical))
        {
            destination.WriteBytes(key);
            foreach (var state in states)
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
            foreach (var state in Find(reader.ReadBytes()))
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
        foreach (var (key, states) in _groups)
        {
            Array.Clear(row.Slots);
            var reader = new BinaryFormReader(key);
            foreach (var slot in grouping.Keys) row.Slots[slot] = FieldValue.Read(ref reader);
            foreach (var output in grouping.Outputs) row.Slots[output.Slot] = output.Result(states[output.State], row);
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

    private void Add(AggregateState[] states, StageRow row)
    {
        Found?.Add(states);
        for (var i = 0; i < states.Length; i++) Add(states, i, _arguments[i], row);
    }

    private AggregateState[] Find(ReadOnlySpan<byte> key)
    {
        var lookup = _groups.GetAlternateLookup<ReadOnlySpan<byte>>();
        if (lookup.TryGetValue(key, out var states)) return states;
        states = Array.ConvertAll(grouping.Inputs, input => input.Create());
        Weight += 112 + key.Length + states.Sum(state => state.Weight);
        return lookup[key] = states;
    }
}
