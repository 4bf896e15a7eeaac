using System.Collections.Immutable;
using System.Globalization;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;
using Massif.Reb.Protocol;
using Massif.Replicated.Framework;

namespace Massif.Replicated.Commands;

/// <content>How a command begins, changes and ends.</content>
public sealed partial class CommandBook
{
    private const int DetailMax = CommandReport.StoredDetailMax; // Of an edge, which may be Byzantine. Answers may be longer.

    private static IEnumerable<(string Target, string? Value)> TargetsOf(CommandRequest request) =>
        request.Deed is CommandDeed.Set or CommandDeed.Query || request.IsOnDemand
            ? [(request.Setting!, request.Value)]
            : request.Targets.Distinct().Select(target => (target, (string?)null));

    private IEnumerable<DomainNode> EdgesOf(IReadOnlyList<string> ids) =>
        ids.Count == 0 ? domain.Edges : domain.Edges.Where(edge => ids.Contains(edge.Id));

    private string Add(
        CommandRequest request, string target, string? value, string by, CommandStage state,
        Trigger? trigger = null, Change? refusal = null)
    {
        var id = Digest.Of(System.Text.Encoding.UTF8.GetBytes(string.Create(
            CultureInfo.InvariantCulture, $"command {domain.Name} {domain.Epoch} {_time} {++_number}"))).A;
        var until = _now + (state == CommandStage.Proposed ? ApprovalMax : request.Length);
        if (trigger?.Context is not null && request.Length < ApprovalMax) until = _now + request.Length;
        var command = new CommandRecord(
            id.ToString("x16", CultureInfo.InvariantCulture), 0, request.Deed, target, state, by, _now, until)
        {
            Edges = [.. EdgesOf(request.Edges).Select(edge => Explanation.Of(refusal).Place(edge.Id, state, _now))],
            IsForAll = request.Edges.Count == 0,
            Value = value,
            Agent = request.Agent,
            Reason = request.Reason,
            Cause = trigger?.Cause,
            Alarm = trigger?.Alarm,
            Context = trigger?.Context,
            Seconds = (long)request.Length.TotalSeconds,
        };
        (refusal is null ? _made : _notMade).Add();
        var why = refusal is null ? new(request.Reason, trigger?.Cause) : Explanation.Of(refusal);
        Put(command.With(why.Step(_now, state == CommandStage.Sent ? "ordered" : YamlMap.Word(state), by)));
        if (state == CommandStage.Sent) Send(Find(command.Id)!);
        return command.Id;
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
            var cause = command.Action == CommandDeed.Deny ? "cause.longer_block" : "cause.longer_detail";
            EndAt(Find(command.Id)!, edge.Id, CommandStage.Undone, Explanation.Of(cause, ("command", longer)));
            return;
        }

        var before = _edges.Find(edge.Index.Value, next.Target);
        if (before is null && !_edges.HasRoom(edge.Index.Value, isOfRule: command.IsAutomatic))
        {
            EndAt(Find(command.Id)!, edge.Id, CommandStage.Refused, Explanation.Of("cause.edge_full"));
            return;
        }

        var earlier = before is null ? null : Find(IdOf(before.Id));
        if (command.Action == CommandDeed.Deny && earlier is { Action: CommandDeed.Allow })
        {
            EndAt(Find(command.Id)!, edge.Id, CommandStage.Refused, Explanation.Of(CommandForecast.CauseOf(earlier)));
            return;
        }

        if (earlier is not null) Replace(earlier, Find(command.Id)!, edge.Id);
        _edges.Set(edge.Index.Value, next);
    }

    private void Replace(CommandRecord earlier, CommandRecord command, string edge)
    {
        EndAt(earlier, edge, CommandStage.Undone, Explanation.Of("cause.replaced", ("command", command.Id)));
        Put(command with { Edges = [.. command.Edges.Select(place => place.Id == edge ? place with { Replaces = earlier.Id } : place)] });
    }

    /// <summary>Returns the id of the block or detail that holds for a target at an edge at least until a time; null if none.</summary>
    private string? HoldsUntil(DomainNode edge, string target, DateTimeOffset until) =>
        _edges.Find(edge.Index.Value, target) is { Kind: CommandKind.Deny or CommandKind.Detail } known
        && known.Until >= NanosecondsOf(until)
            ? IdOf(known.Id)
            : null;

    private static string IdOf(ulong id) => id.ToString("x16", CultureInfo.InvariantCulture);

    private static ulong NumberOf(string id) => ulong.Parse(id, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture);

    private static string TargetOf(CommandDeed deed, string target, string? agent) =>
        deed is CommandDeed.Detail or CommandDeed.Collect ? OnDemand.TargetOf(deed, target, agent) : target;

    private static EdgeCommand ForEdge(CommandRecord command)
    {
        var kind = command.Action switch
        {
            CommandDeed.Deny => CommandKind.Deny,
            CommandDeed.Allow => CommandKind.Allow,
            CommandDeed.Set => CommandKind.Set,
            CommandDeed.Detail => CommandKind.Detail,
            CommandDeed.Collect => CommandKind.Collect,
            CommandDeed.Restrict => CommandKind.Restrict,
            CommandDeed.Suspend => CommandKind.Suspend,
            _ => CommandKind.Query,
        };
        if (kind is CommandKind.Restrict or CommandKind.Suspend)
        {
            var reason = command.Context is null ? command.Reason : $"context {command.Context}";
            return Restrictions.ToEdge(NumberOf(command.Id), kind, command.Target, reason, NanosecondsOf(command.Until));
        }

        return new(
            NumberOf(command.Id),
            kind,
            TargetOf(command.Action, command.Target, command.Agent),
            kind is CommandKind.Detail or CommandKind.Collect ? command.Agent ?? "" : command.Value ?? command.Reason ?? "",
            NanosecondsOf(command.Until),
            IsConfirmed: kind != CommandKind.Deny);
    }

    private void Approve(CommandRecord command, string by, string? reason)
    {
        var places = command.Edges.Select(place => IsOpen(place.State) ? place with { State = CommandStage.Sent, Since = _now } : place);
        var next = command with
        {
            State = CommandStage.Sent,
            Until = (command.Context is null ? _now : command.From) + TimeSpan.FromSeconds(command.Seconds),
            Edges = [.. places],
        };
        Put(next.With(new(_now, "approved", by, reason)));
        Send(Find(command.Id)!);
    }

    /// <summary>Ends a command everywhere.</summary>
    private void End(CommandRecord command, CommandStage state, string? by, Explanation why)
    {
        foreach (var place in command.Edges) TakeAway(command, place.Id);
        Explanation DetailOf(CommandPlace place) => (place.State, state) switch
        {
            (CommandStage.Active or CommandStage.Failed, CommandStage.Undone) => Explanation.Of("cause.not_lifted"),
            (CommandStage.Sent, CommandStage.Expired) => Explanation.Of("cause.never_confirmed"),
            _ => default,
        };
        var places = command.Edges.Select(place => IsOpen(place.State) ? DetailOf(place).Place(place.Id, state, _now) : place);
        Put((command with { State = state, Edges = [.. places] }).With(why.Step(_now, YamlMap.Word(state), by)));
    }

    /// <summary>Ends a command at one edge.</summary>
    private void EndAt(CommandRecord command, string edge, CommandStage state, Explanation detail)
    {
        TakeAway(command, edge);
        Move(command, edge, state, detail);
    }

    private void TakeAway(CommandRecord command, string edge)
    {
        if (domain.Find(edge) is { } node) _edges.Remove(node.Index.Value, ForEdge(command).Target, NumberOf(command.Id));
    }

    /// <summary>Notes where a command stands at an edge, and from this where it stands as a whole.</summary>
    private void Move(CommandRecord command, string edge, CommandStage state, Explanation detail)
    {
        if (detail.Text?.Length == 0) detail = default;
        var at = command.Edges.ToList().FindIndex(place => place.Id == edge);
        if (at < 0 || (command.Edges[at].State, command.Edges[at].Detail) == (state, detail.Text)) return;
        var places = command.Edges.SetItem(at, detail.Place(edge, state, _now));
        Put((command with { Edges = places, State = StateOf(places) }).With(detail.Step(_now, YamlMap.Word(state), edge)));
    }

    private static bool IsOpen(CommandStage state) =>
        state is CommandStage.Proposed or CommandStage.Sent or CommandStage.Active or CommandStage.Failed;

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

    /// <summary>An edge says what became of a command. It can lie only about itself.</summary>
    private void Take(ushort source, CommandReport report)
    {
        var edge = domain.Nodes[source];
        if (report.State == CommandReport.Addresses)
        {
            TakeAddresses(edge, report);
            return;
        }

        if (Find(report.Command) is not { } command || command.Edges.FirstOrDefault(place => place.Id == edge.Id) is not { } place) return;
        var outcome = Array.ConvertAll(Enum.GetValues<CommandOutcome>(), one => (CommandOutcome?)one)
            .FirstOrDefault(one => YamlMap.Word(one!.Value) == report.State);
        var detail = new Explanation(StateText.Fit(domain, report.Detail, command.Action == CommandDeed.Query ? int.MaxValue : DetailMax));
        if (outcome is CommandOutcome.Withdrawn or CommandOutcome.Expired or CommandOutcome.Reverted
            && (place.Detail == CommandPlace.NeverConfirmed || place.IsNotLifted || (place with { Detail = detail.Text }).IsNotLifted))
            Move(command, edge.Id, place.State, detail);
        if (!IsOpen(place.State) || place.State == CommandStage.Proposed) return; // It ended before the edge knew, or never went there.
        switch (outcome)
        {
            case CommandOutcome.Active when command.Action == CommandDeed.Query:
            case CommandOutcome.Completed when command.Action == CommandDeed.Collect:
                EndAt(command, edge.Id, CommandStage.Answered, detail);
                break;
            case CommandOutcome.Active or CommandOutcome.Failed:
                Confirm(edge, command);
                Move(command, edge.Id, outcome == CommandOutcome.Active ? CommandStage.Active : CommandStage.Failed, detail);
                break;
            case CommandOutcome.Refused:
                EndAt(command, edge.Id, CommandStage.Refused, detail);
                if (place.Replaces is { } replaced && Find(replaced) is { } earlier) OrderAgain(edge, earlier);
                break;
            case CommandOutcome.Expired: EndAt(command, edge.Id, CommandStage.Expired, detail); break;
            case CommandOutcome.Reverted: EndAt(command, edge.Id, CommandStage.Undone, detail); break;
        }
    }

    /// <summary>
    /// An edge has refused a block that replaced another one. Whoever prolongs a block does not want to lift it, so the earlier one is
    /// ordered again for the rest of its time. It gets a new id, because what has ended never takes effect again (K5).
    /// </summary>
    private void OrderAgain(DomainNode edge, CommandRecord earlier)
    {
        if (earlier.Action != CommandDeed.Deny || earlier.Until <= _now || _ends.Count >= OpenMax) return;
        if (AddressRange.Parse(earlier.Target, out _) is not { } range || DenyRefusal(range) is not null) return;
        var request = new CommandRequest(CommandDeed.Deny) { Edges = [edge.Id], Length = earlier.Until - _now, Reason = earlier.Reason };
        Add(request, earlier.Target, null, earlier.By, CommandStage.Sent, earlier.Alarm is null ? null : new(earlier.Alarm, earlier.Cause));
        var change = Change.Of("address.denied_again", ("address", range), ("edges", edge.Id), ("command", earlier.Id));
        history.RecordAutomatic(edge.Id, _time, [change]);
    }

    /// <summary>An edge names its addresses: blocks of them end everywhere.</summary>
    private void TakeAddresses(DomainNode edge, in CommandReport report)
    {
        var (isOther, dropped) = _addresses.Take(edge.Index.Value, report, _now.ToUnixTimeSeconds());
        _addressesDropped.Add(dropped);
        if (!isOther) return;
        _change++;
        var known = _addresses.Of(domain).ToList();
        foreach (var command in _byChange.Values.Select(one => one.Command).Where(one => one.IsOpen).ToList())
        {
            if (command.Action == CommandDeed.Deny && AddressRange.Parse(command.Target, out _) is { } range
                && EdgeAddress.CauseOf(range, known) is { } cause)
                End(command, CommandStage.Undone, edge.Id, Explanation.Of(cause));
        }
    }

    /// <summary>The report came through, so the command has not cut the edge off (K6).</summary>
    private void Confirm(DomainNode edge, CommandRecord command)
    {
        var sent = ForEdge(command);
        if (_edges.Find(edge.Index.Value, sent.Target) is { IsConfirmed: false } known && known.Id == sent.Id)
            _edges.Set(edge.Index.Value, known with { IsConfirmed = true });
    }

    /// <summary>The domain has other edges: commands for all edges reach new ones, and removed ones are forgotten.</summary>
    private void BeginEpoch()
    {
        _epoch = domain.Epoch;
        foreach (var gone in _edges.States.Keys.Where(edge => domain.Nodes[edge].Role != NodeRole.Edge).ToList()) _edges.Forget(gone);
        _addresses.Keep(edge => domain.Nodes[edge].Role == NodeRole.Edge);
        var open = _byChange.Values.Select(one => one.Command).Where(one => one.IsOpen).ToList();
        foreach (var (command, place) in open.SelectMany(one => one.Edges.Select(place => (one, place))))
        {
            if (IsOpen(place.State) && domain.Find(place.Id) is not { Role: NodeRole.Edge })
                Move(Find(command.Id)!, place.Id, CommandStage.Undone, Explanation.Of("cause.edge_removed"));
        }

        foreach (var id in open.Where(one => one.IsForAll).Select(one => one.Id))
        {
            if (Find(id) is not { IsOpen: true } command) continue;
            var missing = domain.Edges.Where(edge => command.Edges.All(place => place.Id != edge.Id)).ToList();
            if (missing.Count == 0) continue;
            var state = command.State == CommandStage.Proposed ? CommandStage.Proposed : CommandStage.Sent;
            Put(command with { Edges = command.Edges.AddRange(missing.Select(edge => new CommandPlace(edge.Id, state, null, _now))) });
            if (state != CommandStage.Sent) continue;
            foreach (var edge in missing) SendTo(edge, command);
        }
    }

    private void Put(CommandRecord command)
    {
        if (_commands.TryGetValue(command.Id, out var before)) Remove(before);
        command = command with { Change = ++_change };
        Keep(!domain.Has(Feature.CodedHistory) ? command.WithoutCodes() : command);
        while (_commands.Count - _ends.Count > EndedMax)
        {
            // An attacker can make a rule name many addresses. These must not push out what people have undone, or it would come back.
            var hasManySmall = _withoutEffect > EndedMax / 2;
            Remove(_byChange.Values.First(one => hasManySmall ? IsWithoutEffect(one.Command) : !one.Command.IsOpen));
        }
    }

    /// <summary>Returns whether a rule ordered it, and nothing came of it.</summary>
    private static bool IsWithoutEffect(CommandRecord command) =>
        command is { IsAutomatic: true, State: CommandStage.Refused or CommandStage.Simulated };

    private void Keep(CommandRecord command)
    {
        var kept = new Kept(command, command.ToJson(), new(Json.Parts.ToBytes(command.Stored())));
        _commands.Add(command.Id, kept);
        _byChange.Add(command.Change, kept);
        if (command.Alarm is not null) KeepOrdered(command);
        if (IsWithoutEffect(command)) _withoutEffect++;
        if (!command.IsOpen) return;
        _ends.Add((NanosecondsOf(command.Until), command.Id));
        CountOpen(command, 1);
    }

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
        if (command.Action == CommandDeed.Restrict) _flows += change;
        if (!command.IsAutomatic) return;
        _automatic += change;
        if (command.Action is CommandDeed.Detail or CommandDeed.Collect) _automaticOnDemand += change;
    }
}
