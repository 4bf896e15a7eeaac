using System.Buffers;
using System.Collections.Immutable;
using Massif.Contracts;
using Massif.Reb.Protocol;
using Massif.Replicated.Framework;

namespace Massif.Replicated.Commands;

/// <content>Snapshots.</content>
public sealed partial class CommandBook
{
    /// <inheritdoc />
    /// <remarks>
    /// Nothing between cuts until there was a command. The states of the edges are not written, only their indexes: they follow from the
    /// commands. In the middle of a cut there is also what it has changed so far, which gets an index at its end.
    /// </remarks>
    public override void Snapshot(IBufferWriter<byte> destination)
    {
        if (_change == 0 && !_isInCut) return;
        Json.Write(destination, new StoredCommands(
            _time, _epoch, _change, _number, _policy.ToString(), Level1Seen, _edges.Index,
            [.. _edges.States.Select(edge => new[] { edge.Key, edge.Value.Index })], [.. _addresses.ToRows()],
            _isInCut ? _edges.Touched : null, [.. _byChange.Values.Select(one => one.Stored)]));
    }

    /// <inheritdoc />
    protected override void Read(ReadOnlySpan<byte> state, StateJson json)
    {
        Clear();
        if (!state.IsEmpty) Load(json.Read<StoredCommands>(state), json.Parts);
        Replaced?.Invoke();
    }

    private void Clear()
    {
        _commands.Clear();
        _byChange.Clear();
        _ends.Clear();
        _ordered.Clear();
        Level1Seen.Clear();
        _edges.Restore(0, []);
        _addresses.Clear();
        (_policy, _epoch, _time, _now, _change, _number) = (CommandPolicy.Default, 0, 0, default, 0, 0);
        (_automatic, _automaticOnDemand, _flows, _withoutEffect, _isInCut) = (0, 0, 0, 0, false);
    }

    private void Load(StoredCommands stored, StateJson json)
    {
        (_time, _now, _epoch, _change, _number) = (stored.Time, TimeOf(stored.Time), stored.Epoch, stored.Change, stored.Number);
        _policy = CommandRequest.Parse($"do: policy\n{stored.Policy}", new())?.Policy
            ?? throw new FormatException("This version cannot read the command policy.");
        foreach (var (digest, seconds) in stored.Seen ?? []) Level1Seen.Add(digest, seconds);
        foreach (var one in stored.Commands) Keep(json.Read<CommandRecord>(one.Utf8.Span).Rendered());
        _edges.Restore(stored.Index, stored.Edges.Select(
            one => ((ushort)one[0], new CommandState(domain.Epoch, one[1], CommandsOf(domain.Nodes[(int)one[0]].Id)))));
        _addresses.Read(stored.Addresses ?? []);
        _isInCut = stored.Changing is not null;
        foreach (var (edge, targets) in stored.Changing ?? _edges.Touched)
            foreach (var target in targets) _edges.Touch(edge, target);
    }

    private ImmutableSortedDictionary<string, EdgeCommand> CommandsOf(string edge)
    {
        var commands = ImmutableSortedDictionary.CreateBuilder<string, EdgeCommand>(StringComparer.Ordinal);
        foreach (var command in _commands.Values.Select(one => one.Command))
        {
            if (command.Edges.FirstOrDefault(place => place.Id == edge) is not { } place) continue;
            if (place.State is not (CommandStage.Sent or CommandStage.Active or CommandStage.Failed)) continue;
            var sent = ForEdge(command);
            commands.Add(sent.Target, sent with { IsConfirmed = sent.IsConfirmed || place.State != CommandStage.Sent });
        }

        return commands.ToImmutable();
    }
}
