using System.Globalization;
using System.Net;
using System.Text;
using Massif.Contracts;
using Massif.Reb.Protocol;
using Massif.Replicated.Commands;

namespace Massif.Simulation;

/// <summary>Holds the domain to what it promises about commands to edges (docs/internals/protocols/commands.md).</summary>
internal sealed class CommandChecker(DomainWorld world)
{
    /// <summary>How many addresses operators name: 192.0.2.0 and those behind it.</summary>
    public const int Addresses = 64;

    private const long Second = VirtualTime.Second;

    private readonly Dictionary<(int Edge, long Index), Digest> _states = [];
    private readonly Dictionary<ulong, (long Change, string Decided)> _books = []; // By the number of the cut.
    private readonly Dictionary<string, CommandRecord> _known = new(StringComparer.Ordinal); // As any correct replica had it last.
    private readonly HashSet<string> _sent = new(StringComparer.Ordinal); // Those that were ever more than proposed.
    private readonly HashSet<(int Edge, string Id)> _confirmed = [];
    private readonly Dictionary<CoreProcess, (ulong Height, long Change)> _seen = [];
    private readonly Dictionary<int, Edge> _edges = [];

    /// <summary>Reads the commands that changed after a number.</summary>
    public static List<CommandRecord> Read(CommandBook book, long after) =>
        [.. book.After(after).Commands.Select(json => CommandRecord.FromJson(Encoding.UTF8.GetString(json.Span))!)];

    /// <summary>Looks at a correct replica after a turn: all have the same book behind the same cut, and sign the same states.</summary>
    public void Observe(CoreProcess core)
    {
        var (book, order) = (core.Host!.Commands, core.Host.Replica.Order);
        // With f Byzantine replicas, one such signature is enough to lift every block.
        Demand.That(
            !order.LacksStart || core.Host.Replica.Kernel.Parts.Counters.Of("massif_command_states_sent_total").Value == 0,
            "NoEmptyBook",
            $"{core.Name} signs a state before it has the book with which the epoch began");
        var offers = core.Host.Replica.Kernel.Parts.Counters.Of("massif_fleet_responses_sent_total").Value;
        Demand.That(!order.LacksStart || offers == 0, "NoEmptyFleet", $"{core.Name} signs a manifest before it has the epoch's state");
        if (order.LacksStart || order.Core.Applied is not { } agreed) return;
        var (height, change) = _seen.GetValueOrDefault(core);
        if (height == agreed.Height) return;
        var page = book.After(long.MaxValue);
        var decided = $"{page.Policy}{string.Join(' ', page.Addresses)}";
        if (!_books.TryAdd(agreed.Height, (page.Change, decided)))
        {
            var other = _books[agreed.Height];
            Demand.That(
                other == (page.Change, decided),
                "EqualBook",
                $"{core.Name} has change {page.Change} behind cut {agreed.Height}, and others {other}");
        }

        foreach (var record in Read(book, Math.Min(change, page.Change))) Note(record);
        foreach (var edge in world.Edges)
        {
            var state = book.StateOf(edge.Node);
            foreach (var command in state.Commands.Values.Where(one => one.IsConfirmed)) _confirmed.Add((edge.Index, IdOf(command)));
            foreach (var command in state.Commands.Values.Where(one => one.Kind == CommandKind.Deny))
            {
                var hit = EdgeAddress.RefusalOf(CommandOrders.Range(command.Target), page.Addresses);
                Demand.That(hit is null, "NeverAnEdge", $"{core.Name} lets {edge.Name} block {command.Target}: {hit}");
            }

            if (_states.TryAdd((edge.Index, state.Index), state.Digest)) continue;
            Demand.That(
                _states[(edge.Index, state.Index)] == state.Digest,
                "EqualBook",
                $"{core.Name} has another state {state.Index} for {edge.Name}");
        }

        _seen[core] = (agreed.Height, page.Change);
    }

    /// <summary>The firewall of an edge has other blocks.</summary>
    public void Enforced(LineEdge edge)
    {
        var seen = Of(edge);
        foreach (var block in edge.Enforcer!.Blocks)
        {
            if (world.Trace.IsRead) world.Trace.Write($"{edge.Name} blocks {block.Range} for {block.Command}");
            var isOrdered = _sent.Contains(block.Command) && _known[block.Command] is var command && command.Action == CommandVerb.Deny
                && CommandOrders.Range(command.Target).Contains(block.Range) && command.Edges.Any(place => place.Id == edge.Name);
            Demand.That(isOrdered, "OnlyAgreed", $"{edge.Name} blocks {block.Range} for {block.Command}, which nobody ordered");
            var isOver = seen.Over.Contains(block.Command);
            Demand.That(!isOver, "NoReturn", $"{edge.Name} blocks {block.Range} again for {block.Command}, which had ended");
            var isInLimits = block.Range.Prefix >= CommandOrders.Limits.PrefixMinIPv4
                && !CommandOrders.Limits.Never.Any(block.Range.Overlaps);
            Demand.That(isInLimits, "OwnLimits", $"{edge.Name} blocks {block.Range}");
            seen.Since.TryAdd(block.Command, edge.Clock.Now);
        }

        var list = edge.Enforcer.Restrictions;
        foreach (var (id, target, isInLimits) in RestrictionCheck.EntriesOf(list))
        {
            if (world.Trace.IsRead) world.Trace.Write($"{edge.Name} restricts {target} for {id}");
            var isAgreed = _sent.Contains(id) && _known[id].Target == target && _known[id].Edges.Any(place => place.Id == edge.Name);
            Demand.That(isAgreed, "OnlyAgreed", $"{edge.Name} restricts {target} for {id}, which nobody ordered");
            Demand.That(!seen.Over.Contains(id), "NoReturn", $"{edge.Name} restricts {target} again for {id}, which had ended");
            Demand.That(isInLimits, "OwnLimits", $"{edge.Name} restricts {target}");
            seen.Since.TryAdd(id, edge.Clock.Now);
        }

        var commands = edge.Enforcer.Blocks.Select(block => block.Command).Concat(list.Commands).ToHashSet();
        Demand.That(commands.Count <= CommandOrders.Limits.Most, "OwnLimits", $"{edge.Name} has {commands.Count} blocks");
        foreach (var gone in seen.Since.Keys.Except(commands).ToList()) seen.Since.Remove(gone);
    }

    /// <summary>An edge has taken a turn. What is over must be lifted by now, also without the cores.</summary>
    public void TurnEnded(LineEdge edge, long ticket)
    {
        var (seen, state) = (Of(edge), edge.Commands!);
        seen.HasJumped |= edge.Clock.Jumped != 0;
        // Until the cores answer, it has no other clock. That can also have been set while the edge was off.
        if (seen.IsOff || !edge.HasAgreedTime) (seen.IsOff, seen.LacksTime) = (false, seen.LacksTime || edge.Clock.Jumped != 0);
        if (state != seen.State)
        {
            var left = state.Commands.Values.Select(IdOf).ToHashSet();
            var gone = seen.State.Commands.Values.Select(IdOf).Where(id => !left.Contains(id)).ToList();
            if (gone.Count > 0) seen.Ending.Add((ticket, gone));
            seen.State = state;
        }

        foreach (var (id, since) in seen.Since)
        {
            var isLate = edge.Clock.Now > since.PlusMilliseconds(CommandFollower.ConfirmMs + 3_000)
                && !_confirmed.Contains((edge.Index, id));
            Demand.That(!isLate, "Unconfirmed", $"{edge.Name} still has {id} in force, which no core has confirmed");
            if (seen.LacksTime && world.Time.Now < world.Plan.FaultyPeriod + (40 * Second)) continue;
            var until = (_known[id].Until - DateTimeOffset.UnixEpoch).Ticks * 100;
            Demand.That(Time < until + Slack, "EndsInTime", $"{edge.Name} still has {id} in force, {(Time - until) / Second} s too long");
        }
    }

    /// <summary>The disk of an edge has made everything up to a ticket durable.</summary>
    public void Completed(LineEdge edge, long ticket)
    {
        var seen = Of(edge);
        foreach (var (_, gone) in seen.Ending.Where(one => one.Ticket <= ticket)) seen.Over.UnionWith(gone);
        seen.Ending.RemoveAll(one => one.Ticket <= ticket);
    }

    /// <summary>The process of an edge ends.</summary>
    public void Stopped(LineEdge edge, bool hasLostDisk)
    {
        var seen = Of(edge);
        seen.Ending.Clear();
        seen.Since.Clear();
        seen.State = CommandState.Empty;
        (seen.IsOff, seen.LacksTime) = (true, edge.Clock.Jumped != 0);
        if (hasLostDisk) seen.Over.Clear();
    }

    /// <summary>Returns what is not as it was agreed, now that all can talk again; null if everything is.</summary>
    public string? Missing()
    {
        var cores = world.CorrectCores.ToList();
        if (cores.Exists(core => core.Host is null)) return "a core is down";
        if (cores.DistinctBy(core => core.Host!.Commands.Deadline).Count() > 1) return "the cores do not have the same commands yet";
        var named = cores[0].Host!.Commands.After(long.MaxValue).Addresses;
        foreach (var edge in world.Edges.Cast<LineEdge>())
        {
            if (!named.Contains(new(edge.Name, CommandOrders.AddressOf(edge)))) return $"the cores do not know the address of {edge.Name}";
            var agreed = cores[0].Host!.Commands.StateOf(edge.Node);
            var last = _known.Values.FirstOrDefault(one => one.Target == CommandOrders.LastTarget.ToString());
            if (last?.Edges.FirstOrDefault(place => place.Id == edge.Name)?.State is not (CommandStage.Active or CommandStage.Refused))
                return $"the last command is not in force at {edge.Name}: {last?.State}";
            if (edge.Commands is not { } state) return $"{edge.Name} is down";
            if (state.Digest != agreed.Digest) return $"{edge.Name} has commands {state.Index}, and the cores have {agreed.Index}";
            if (agreed.Commands.Values.Any(one => one is { IsBlock: true, IsConfirmed: false }))
                return $"the cores have not confirmed all blocks of {edge.Name}";
            if (!RestrictionCheck.Due(agreed).Select(IdOf).ToHashSet().SetEquals(edge.Enforcer!.Restrictions.Commands))
                return $"the flows and accounts at {edge.Name} differ from state {agreed.Index}";
            for (var number = 0; number < Addresses; number++)
            {
                var address = AddressRange.Of(IPAddress.Parse(string.Create(CultureInfo.InvariantCulture, $"192.0.2.{number}")));
                var isBlocked = edge.Enforcer!.Blocks.Any(block => block.Range.Contains(address));
                if (isBlocked == MustBlock(agreed, address)) continue;
                return $"{address} is {(isBlocked ? "" : "not ")}blocked at {edge.Name}, other than in state {agreed.Index}";
            }
        }

        var books = cores.Select(core => core.Host!.Commands.After(0)).ToList();
        return books.TrueForAll(book => book.Commands.Length == books[0].Commands.Length
            && book.Commands.Zip(books[0].Commands).All(pair => pair.First.Span.SequenceEqual(pair.Second.Span)))
            ? null
            : "the cores do not have the same commands";
    }

    /// <summary>Gets by how much the clocks of cores and edges can differ, and how long a change may take.</summary>
    private long Slack => (4 * Second) + (world.Plan.Has(FaultKinds.Drift) ? world.Time.Now / 10 : 0);

    private long Time => SimulatedClock.WallStart + world.Time.Now;

    private static string IdOf(EdgeCommand command) => command.Id.ToString("x16", CultureInfo.InvariantCulture);

    private static bool MustBlock(CommandState state, AddressRange address)
    {
        var commands = state.Commands.Values.Where(one => !Restrictions.Includes(one) && CommandOrders.Range(one.Target).Contains(address));
        var kinds = commands.Select(one => one.Kind).ToHashSet();
        return kinds.Contains(CommandKind.Deny) && !kinds.Contains(CommandKind.Allow)
            && !CommandOrders.Limits.Never.Any(never => never.Contains(address));
    }

    private void Note(CommandRecord record)
    {
        _known[record.Id] = record;
        if (record.Steps.Any(step => step.Did is "ordered" or "approved")) _sent.Add(record.Id);
        foreach (var place in record.Edges)
        {
            var edge = world.Edges.FirstOrDefault(one => one.Name == place.Id);
            if (edge is null) continue;
            if (place.State is CommandStage.Active or CommandStage.Failed) _confirmed.Add((edge.Index, record.Id));
            var isEarly = place.State == CommandStage.Expired && place.Since + TimeSpan.FromSeconds(Slack / Second) < record.Until;
            Demand.That(
                !isEarly || Of(edge).HasJumped,
                "EndsInTime",
                $"{record.Id} ended at {edge.Name} at {place.Since:u}, and not at {record.Until:u}");
        }
    }

    private Edge Of(EdgeProcess edge)
    {
        if (!_edges.TryGetValue(edge.Index, out var seen)) _edges.Add(edge.Index, seen = new());
        return seen;
    }

    /// <summary>What was seen at an edge.</summary>
    private sealed class Edge
    {
        /// <summary>Gets the blocks that are in force, and since when on the monotonic clock.</summary>
        public Dictionary<string, Instant> Since { get; } = new(StringComparer.Ordinal);

        /// <summary>Gets the commands that left the accepted state, until that is durable.</summary>
        public List<(long Ticket, List<string> Ids)> Ending { get; } = [];

        /// <summary>Gets the commands that never come back.</summary>
        public HashSet<string> Over { get; } = new(StringComparer.Ordinal);

        /// <summary>Gets or sets the state that the edge accepted last.</summary>
        public CommandState State { get; set; } = CommandState.Empty;

        /// <summary>Gets or sets whether it has stopped, and has taken no turn since.</summary>
        public bool IsOff { get; set; }

        /// <summary>Gets or sets whether it was started with a wrong clock, so that it may not know the time.</summary>
        public bool LacksTime { get; set; }

        /// <summary>Gets or sets whether its clock was ever wrong: then a restart may have ended something early.</summary>
        public bool HasJumped { get; set; }
    }
}
