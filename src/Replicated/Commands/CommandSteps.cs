using System.Collections.Immutable;
using System.Globalization;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Telemetry;
using static Massif.Replicated.Commands.CommandForms;

namespace Massif.Replicated.Commands;

/// <summary>The alarm or context that caused a command.</summary>
internal sealed record Trigger(string? Alarm, Change? Cause, string? Context = null);

/// <summary>Begins, changes and ends commands.</summary>
internal sealed class CommandSteps(DomainDescription domain, CommandTable table, Counters counters)
{
    private static readonly TimeSpan ApprovalMax = TimeSpan.FromDays(1);

    private readonly Counters.Counter _made = counters.Of("massif_commands_total");

    public Counters.Counter NotMade { get; } = counters.Of("massif_commands_refused_total");

    /// <summary>Returns the ID of a command that is added at a time, after <paramref name="skipped"/> further ones.</summary>
    public string NextId(long time, int skipped = 0) => IdOf(Digest.Of(System.Text.Encoding.UTF8.GetBytes(string.Create(
        CultureInfo.InvariantCulture, $"command {domain.Name} {domain.Epoch} {time} {table.Number + 1 + skipped}"))).A);

    public string Add(
        CommandRequest request, string target, string? value, string by, CommandStage state,
        Trigger? trigger = null, Change? refusal = null)
    {
        var id = NextId(table.Time);
        table.Number++;
        var until = table.Now + (state == CommandStage.Proposed ? ApprovalMax : request.Length);
        if (trigger?.Context is not null && request.Length < ApprovalMax) until = table.Now + request.Length;
        var command = new CommandRecord(id, 0, request.Verb, target, state, by, table.Now, until)
        {
            Edges = [.. EdgesOf(domain, request.Edges).Select(edge => Explanation.Of(refusal).Place(edge.Id, state, table.Now))],
            IsForAll = request.Edges.Count == 0,
            Value = value,
            Agent = request.Agent,
            Reason = request.Reason,
            Cause = trigger?.Cause,
            Alarm = trigger?.Alarm,
            Context = trigger?.Context,
            Seconds = (long)request.Length.TotalSeconds,
        };
        (refusal is null ? _made : NotMade).Add();
        var why = refusal is null ? new(request.Reason, trigger?.Cause) : Explanation.Of(refusal);
        table.Put(command.With(why.Step(table.Now, state == CommandStage.Sent ? "ordered" : YamlMap.Word(state), by)));
        if (state == CommandStage.Sent) Send(table.Find(command.Id)!);
        return command.Id;
    }

    public void Approve(CommandRecord command, string by, string? reason)
    {
        var places = command.Edges.Select(
            place => IsOpen(place.State) ? place with { State = CommandStage.Sent, Since = table.Now } : place);
        var next = command with
        {
            State = CommandStage.Sent,
            Until = (command.Context is null ? table.Now : command.From) + TimeSpan.FromSeconds(command.Seconds),
            Edges = [.. places],
        };
        table.Put(next.With(new(table.Now, "approved", by, reason)));
        Send(table.Find(command.Id)!);
    }

    /// <summary>Ends a command everywhere.</summary>
    public void End(CommandRecord command, CommandStage state, string? by, Explanation why)
    {
        foreach (var place in command.Edges) TakeAway(command, place.Id);
        Explanation DetailOf(CommandPlace place) => (place.State, state) switch
        {
            (CommandStage.Active or CommandStage.Failed, CommandStage.Undone) => Explanation.Of("cause.not_lifted"),
            (CommandStage.Sent, CommandStage.Expired) => Explanation.Of("cause.never_confirmed"),
            _ => default,
        };
        var places = command.Edges.Select(place => IsOpen(place.State) ? DetailOf(place).Place(place.Id, state, table.Now) : place);
        table.Put((command with { State = state, Edges = [.. places] }).With(why.Step(table.Now, YamlMap.Word(state), by)));
    }

    /// <summary>Moves the times of a command that changed during the wrong time. Its state stays (T18).</summary>
    public void ResetTime(CommandRecord command, TimeReset reset)
    {
        if (command.WasEndedEarly(reset.Now))
        {
            var why = Explanation.Of("cause.wrong_time", ("until", command.Until));
            command = (command with { Until = reset.Now }).With(why.Step(reset.Now, YamlMap.Word(command.State), null));
        }

        if (command.Edges.Any(place => place.Since > reset.Now))
            table.Put(command = command with { Edges = [.. command.Edges.Select(one => one with { Since = reset.Clamp(one.Since) })] });
        var length = command.State == CommandStage.Proposed ? ApprovalMax : TimeSpan.FromSeconds(command.Seconds + 1);
        if (command.From <= reset.Now && command.Until <= reset.Now + length) return;
        command = command with { From = reset.Clamp(command.From), Until = reset.Move(command.Until) };
        table.Put(command);
        var next = ForEdge(command);
        foreach (var edge in domain.OwnEdges.Select(node => node.Index.Value))
        {
            if (table.Edges.Find(edge, next.Target) is { } sent && sent.Id == next.Id)
                table.Edges.Set(edge, sent with { Until = next.Until });
        }
    }

    /// <summary>Ends a command at one edge.</summary>
    public void EndAt(CommandRecord command, string edge, CommandStage state, Explanation detail)
    {
        TakeAway(command, edge);
        Move(command, edge, state, detail);
    }

    /// <summary>Notes where a command stands at an edge, and from this where it stands as a whole.</summary>
    public void Move(CommandRecord command, string edge, CommandStage state, Explanation detail)
    {
        if (detail.Text?.Length == 0) detail = default;
        var at = command.Edges.ToList().FindIndex(place => place.Id == edge);
        if (at < 0 || (command.Edges[at].State, command.Edges[at].Detail) == (state, detail.Text)) return;
        var places = command.Edges.SetItem(at, detail.Place(edge, state, table.Now));
        table.Put((command with { Edges = places, State = StateOf(places) }).With(detail.Step(table.Now, YamlMap.Word(state), edge)));
    }

    /// <summary>Returns the id of the block or detail that holds for a target at an edge at least until a time; null if none.</summary>
    public string? HoldsUntil(DomainNode edge, string target, DateTimeOffset until) =>
        table.Edges.Find(edge.Index.Value, target) is { Kind: CommandKind.Deny or CommandKind.Detail } known
        && known.Until >= NanosecondsOf(until)
            ? IdOf(known.Id)
            : null;

    /// <summary>The domain has other edges: commands for all edges reach new ones, and removed ones are forgotten.</summary>
    public void BeginEpoch()
    {
        table.Epoch = domain.Epoch;
        foreach (var gone in table.Edges.States.Keys.Where(edge => domain.Nodes[edge].Role != NodeRole.Edge).ToList())
            table.Edges.Forget(gone);
        table.Addresses.Keep(edge => domain.Nodes[edge].Role == NodeRole.Edge);
        var open = table.All.Where(one => one.IsOpen).ToList();
        foreach (var (command, place) in open.SelectMany(one => one.Edges.Select(place => (one, place))))
        {
            if (IsOpen(place.State) && domain.Find(place.Id) is not { Role: NodeRole.Edge })
                Move(table.Find(command.Id)!, place.Id, CommandStage.Undone, Explanation.Of("cause.edge_removed"));
        }

        foreach (var id in open.Where(one => one.IsForAll).Select(one => one.Id))
        {
            if (table.Find(id) is not { IsOpen: true } command) continue;
            var missing = domain.OwnEdges.Where(edge => command.Edges.All(place => place.Id != edge.Id)).ToList();
            if (missing.Count == 0) continue;
            var state = command.State == CommandStage.Proposed ? CommandStage.Proposed : CommandStage.Sent;
            table.Put(
                command with { Edges = command.Edges.AddRange(missing.Select(edge => new CommandPlace(edge.Id, state, null, table.Now))) });
            if (state != CommandStage.Sent) continue;
            foreach (var edge in missing) SendTo(edge, command);
        }
    }

    /// <summary>Puts a command into the states of its edges.</summary>
    private void Send(CommandRecord command)
    {
        foreach (var place in command.Edges)
            if (place.State == CommandStage.Sent && domain.Find(place.Id) is { Role: NodeRole.Edge } edge) SendTo(edge, command);
    }

    /// <summary>Puts a command into the state of an edge, where it replaces another one for the same target.</summary>
    private void SendTo(DomainNode edge, CommandRecord command)
    {
        var next = ForEdge(command);
        if (command.Alarm is not null && HoldsUntil(edge, next.Target, command.Until) is { } longer)
        {
            var cause = command.Action == CommandVerb.Deny ? "cause.longer_block" : "cause.longer_detail";
            EndAt(table.Find(command.Id)!, edge.Id, CommandStage.Undone, Explanation.Of(cause, ("command", longer)));
            return;
        }

        var before = table.Edges.Find(edge.Index.Value, next.Target);
        if (before is null && !table.Edges.HasRoom(edge.Index.Value, isOfRule: command.IsAutomatic))
        {
            EndAt(table.Find(command.Id)!, edge.Id, CommandStage.Refused, Explanation.Of("cause.edge_full"));
            return;
        }

        var earlier = before is null ? null : table.Find(IdOf(before.Id));
        if (command.Action == CommandVerb.Deny && earlier is { Action: CommandVerb.Allow })
        {
            EndAt(table.Find(command.Id)!, edge.Id, CommandStage.Refused, Explanation.Of(CommandForecast.CauseOf(earlier)));
            return;
        }

        if (earlier is not null) Replace(earlier, table.Find(command.Id)!, edge.Id);
        table.Edges.Set(edge.Index.Value, next);
    }

    private void Replace(CommandRecord earlier, CommandRecord command, string edge)
    {
        EndAt(earlier, edge, CommandStage.Undone, Explanation.Of("cause.replaced", ("command", command.Id)));
        table.Put(
            command with { Edges = [.. command.Edges.Select(place => place.Id == edge ? place with { Replaces = earlier.Id } : place)] });
    }

    private void TakeAway(CommandRecord command, string edge)
    {
        if (domain.Find(edge) is { } node) table.Edges.Remove(node.Index.Value, ForEdge(command).Target, NumberOf(command.Id));
    }

    /// <summary>Where a command stands as a whole: what is in force anywhere counts first, and what has ended last.</summary>
    private static CommandStage StateOf(ImmutableArray<CommandPlace> places)
    {
        CommandStage[] order =
        [
            CommandStage.Active, CommandStage.Sent, CommandStage.Failed, CommandStage.Proposed, CommandStage.Answered,
            CommandStage.Expired, CommandStage.Undone, CommandStage.Refused,
        ];
        return order.First(state => state == CommandStage.Refused || places.Any(place => place.State == state));
    }
}
