using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Framework;
using static Massif.Replicated.Commands.CommandForms;

namespace Massif.Replicated.Commands;

/// <summary>The state of the <see cref="CommandBook"/>: its commands with their indexes, and the agreed time.</summary>
internal sealed class CommandTable(DomainDescription domain, StateJson json)
{
    private readonly Dictionary<string, Kept> _commands = new(StringComparer.Ordinal);
    private readonly SortedDictionary<long, Kept> _byChange = [];
    private readonly SortedSet<(long Until, string Id)> _ends = []; // Of open commands.

    // The ids of the commands of a rule for a target. What was only simulated is apart, so that it never stands in the way of a real one.
    private readonly Dictionary<(string By, string Target, bool IsSimulated), SortedSet<string>> _ordered = [];
    private int _withoutEffect; // Those of rules that were refused or simulated.

    public BookLimits Limits { get; } = new(domain.Tenant);

    public EdgeCommands Edges { get; } = new();

    public EdgeAddresses Addresses { get; } = new();

    public CommandPolicy Policy { get; set; } = CommandPolicy.Default;

    public long Time { get; set; }

    public DateTimeOffset Now => TimeOf(Time);

    public uint Epoch { get; set; } // For which the edges are known.

    public long Change { get; set; }

    public long Number { get; set; }

    public int OpenCount => _ends.Count;

    public int Automatic { get; private set; }

    public int AutomaticOnDemand { get; private set; }

    public int Flows { get; private set; } // Open restrict commands.

    public IReadOnlyCollection<Kept> ByChange => _byChange.Values;

    public IEnumerable<CommandRecord> All => _byChange.Values.Select(one => one.Command);

    public IEnumerable<CommandRecord> Open => _ends.Select(one => Find(one.Id)!);

    public (long Until, string Id)? NextEnd => _ends.Count == 0 ? null : _ends.Min;

    public CommandRecord? Find(string id) => _commands.GetValueOrDefault(id)?.Command;

    /// <summary>Removes all commands.</summary>
    public void Clear()
    {
        foreach (var kept in _byChange.Values.ToList()) Remove(kept);
    }

    public void Remove(string id)
    {
        if (_commands.TryGetValue(id, out var kept)) Remove(kept);
    }

    public IEnumerable<CommandRecord> OrderedFor((string By, string Target, bool IsSimulated) key) =>
        _ordered.GetValueOrDefault(key)?.Select(id => Find(id)!) ?? [];

    public void Put(CommandRecord command)
    {
        if (_commands.TryGetValue(command.Id, out var before)) Remove(before);
        command = command with { Change = ++Change };
        Keep(!domain.Has(Feature.CodedHistory) ? command.WithoutCodes() : command);
        while (_commands.Count - _ends.Count > Limits.Ended)
        {
            // An attacker can make a rule name many addresses. These must not push out what people have undone, or it would come back.
            var hasManySmall = _withoutEffect > Limits.Ended / 2;
            Remove(_byChange.Values.First(one => hasManySmall ? IsWithoutEffect(one.Command) : !one.Command.IsOpen));
        }
    }

    public void Keep(CommandRecord command)
    {
        var kept = new Kept(command, command.ToJson(), new(json.ToBytes(command.Stored())));
        _commands.Add(command.Id, kept);
        _byChange.Add(command.Change, kept);
        if (command.Alarm is not null) KeepOrdered(command);
        if (IsWithoutEffect(command)) _withoutEffect++;
        if (!command.IsOpen) return;
        _ends.Add((NanosecondsOf(command.Until), command.Id));
        CountOpen(command, 1);
    }

    /// <summary>Returns whether a rule ordered it, and nothing came of it.</summary>
    private static bool IsWithoutEffect(CommandRecord command) =>
        command is { IsAutomatic: true, State: CommandStage.Refused or CommandStage.Simulated };

    private static (string By, string Target, bool IsSimulated) KeyOf(CommandRecord command) =>
        (command.By, TargetOf(command.Action, command.Target, command.Agent), command.State == CommandStage.Simulated);

    private void Remove(Kept old)
    {
        _commands.Remove(old.Command.Id);
        _byChange.Remove(old.Command.Change);
        if (old.Command.Alarm is not null) RemoveOrdered(old.Command);
        if (IsWithoutEffect(old.Command)) _withoutEffect--;
        if (_ends.Remove((NanosecondsOf(old.Command.Until), old.Command.Id))) CountOpen(old.Command, -1);
    }

    private void CountOpen(CommandRecord command, int change)
    {
        if (command.Action == CommandVerb.Restrict) Flows += change;
        if (!command.IsAutomatic) return;
        Automatic += change;
        if (command.Action is CommandVerb.Detail or CommandVerb.Collect) AutomaticOnDemand += change;
    }

    private void KeepOrdered(CommandRecord command)
    {
        if (!_ordered.TryGetValue(KeyOf(command), out var commands)) _ordered.Add(KeyOf(command), commands = new(StringComparer.Ordinal));
        commands.Add(command.Id);
    }

    private void RemoveOrdered(CommandRecord command)
    {
        if (!_ordered.TryGetValue(KeyOf(command), out var commands)) return;
        commands.Remove(command.Id);
        if (commands.Count == 0) _ordered.Remove(KeyOf(command));
    }

    public sealed record Kept(CommandRecord Command, ReadOnlyMemory<byte> Json, RawJson<CommandRecord> Stored);
}
