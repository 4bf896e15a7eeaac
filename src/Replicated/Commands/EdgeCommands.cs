using System.Collections.Immutable;
using Massif.Reb.Protocol;

namespace Massif.Replicated.Commands;

/// <summary>A newer state of an edge, and the targets whose command is another one.</summary>
/// <param name="Edge">The position of the edge in the domain.</param>
/// <param name="State">The state.</param>
/// <param name="Targets">The targets that changed.</param>
public readonly record struct NewEdgeState(ushort Edge, CommandState State, IReadOnlyCollection<string> Targets);

/// <summary>
/// The commands of all edges as each edge gets them. Changes take effect at the end of a cut, so all replicas sign the same.
/// </summary>
internal sealed class EdgeCommands
{
    public const int CommandBytesMax = EdgeCommand.TargetBytesMax + EdgeCommand.ValueBytesMax + 32;

    private readonly SortedDictionary<ushort, CommandState> _states = [];
    private readonly SortedDictionary<ushort, SortedSet<string>> _touched = [];
    private readonly Dictionary<ushort, int> _bytes = [];

    /// <summary>Gets the index of the last change.</summary>
    public long Index { get; private set; }

    /// <summary>Gets the states by the positions of their edges.</summary>
    public IReadOnlyDictionary<ushort, CommandState> States => _states;

    /// <summary>Gets the targets that changed in the present cut, by the positions of their edges.</summary>
    public SortedDictionary<ushort, SortedSet<string>> Touched => _touched;

    /// <summary>Returns whether an edge has changes of the present cut.</summary>
    public bool IsChanging(ushort edge) => _touched.ContainsKey(edge);

    /// <summary>Notes that the command for a target changed in the present cut.</summary>
    public void Touch(ushort edge, string target)
    {
        if (!_touched.TryGetValue(edge, out var targets)) _touched.Add(edge, targets = new(StringComparer.Ordinal));
        targets.Add(target);
    }

    /// <summary>Returns the state of an edge.</summary>
    public CommandState Of(ushort edge) => _states.GetValueOrDefault(edge, CommandState.Empty);

    /// <summary>Returns the command for a target at an edge; null if there is none.</summary>
    public EdgeCommand? Find(ushort edge, string target) => Of(edge).Commands.GetValueOrDefault(target);

    /// <summary>
    /// Returns whether an edge has room for one more command. Rules get only half of it, so that people always have some.
    /// </summary>
    public bool HasRoom(ushort edge, bool isOfRule)
    {
        var part = isOfRule ? 2 : 1;
        return Of(edge).Commands.Count < CommandState.CommandsMax / part
            && _bytes.GetValueOrDefault(edge) < (CommandState.BytesMax / part) - CommandBytesMax;
    }

    /// <summary>Returns whether <see cref="HasRoom"/> holds for each of several automatic commands with this total size.</summary>
    public bool HasRoomForAll(ushort edge, int count, long bytes) => Of(edge).Commands.Count + count <= CommandState.CommandsMax / 2
        && _bytes.GetValueOrDefault(edge) + bytes < (CommandState.BytesMax / 2) - CommandBytesMax;

    /// <summary>Gives an edge a command; it replaces another one for the same target.</summary>
    public void Set(ushort edge, EdgeCommand command) => Change(edge, command.Target, Of(edge).Commands.SetItem(command.Target, command));

    /// <summary>Takes a command away from an edge, if it still has this one.</summary>
    public void Remove(ushort edge, string target, ulong id)
    {
        if (Find(edge, target)?.Id == id) Change(edge, target, Of(edge).Commands.Remove(target));
    }

    /// <summary>An edge is gone.</summary>
    public void Forget(ushort edge)
    {
        _states.Remove(edge);
        _touched.Remove(edge);
        _bytes.Remove(edge);
    }

    /// <summary>Ends a cut, and returns the states that changed in it.</summary>
    public IReadOnlyList<NewEdgeState> EndCut(uint epoch)
    {
        if (_touched.Count == 0) return [];
        Index++;
        var changed = new List<NewEdgeState>();
        foreach (var (edge, targets) in _touched)
        {
            if (!_states.TryGetValue(edge, out var state)) continue;
            _states[edge] = state = new(epoch, Index, state.Commands);
            changed.Add(new(edge, state, targets));
        }

        _touched.Clear();
        return changed;
    }

    /// <summary>Replaces everything with what a snapshot has.</summary>
    public void Restore(long index, IEnumerable<(ushort Edge, CommandState State)> states)
    {
        Index = index;
        _states.Clear();
        _touched.Clear();
        _bytes.Clear();
        foreach (var (edge, state) in states)
        {
            _states.Add(edge, state);
            _bytes.Add(edge, state.Commands.Values.Sum(one => one.Length));
        }
    }

    private void Change(ushort edge, string target, ImmutableSortedDictionary<string, EdgeCommand> commands)
    {
        var before = Of(edge);
        var (old, next) = (before.Commands.GetValueOrDefault(target), commands.GetValueOrDefault(target));
        _bytes[edge] = _bytes.GetValueOrDefault(edge) - (old?.Length ?? 0) + (next?.Length ?? 0);
        _states[edge] = before with { Commands = commands };
        Touch(edge, target);
    }
}
