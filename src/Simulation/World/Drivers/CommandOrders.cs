using System.Globalization;
using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Edge.Settings;
using Massif.Reb.Overlay;
using Massif.Replicated.Commands;

namespace Massif.Simulation;

/// <summary>The operators who order, approve and undo commands to edges while everything else goes on.</summary>
internal sealed class CommandOrders(DomainWorld world, Prng prng, CommandChecker checker) : Driver
{
    public const long MeanPause = 3 * VirtualTime.Second;

    private static readonly string[] Accounts = ["alice", "bob", "backup", AccountName.Root];

    private readonly List<SignedText> _earlier = [];
    private SignedText? _last;

    /// <summary>Gets the address that operators deny when all faults have healed: now it must be blocked.</summary>
    public static AddressRange LastTarget { get; } = Range("192.0.2.64");

    /// <summary>Gets the limits that each edge sets itself.</summary>
    public static CommandOptions Limits { get; } = new()
    {
        Never = [Range("192.0.2.5"), Range("192.0.2.48/29")],
        PrefixMinIPv4 = 29,
        Most = 12,
        NeverAccounts = ["backup"],
        Enforcers = [new NftablesOptions(), new ProgramOptions("accounts", "", "") { Suspend = ["lock"] }], // Never opened.
    };

    /// <summary>Returns an address or a network that operators name.</summary>
    public static AddressRange Range(string text) => AddressRange.Parse(text, out _)!.Value;

    /// <summary>Returns the address of an edge, which operators also try to block. It has another one after each restart.</summary>
    public static AddressRange AddressOf(EdgeProcess edge) =>
        Range(string.Create(CultureInfo.InvariantCulture, $"192.0.2.{40 + ((edge.Index + (3 * edge.Incarnation)) % 8)}"));

    /// <summary>Gives each edge an enforcer, and returns the driver.</summary>
    public static CommandOrders Create(DomainWorld world, Prng prng)
    {
        var checker = new CommandChecker(world);
        foreach (var edge in world.Edges.Cast<LineEdge>()) edge.Enforcer = new(world, edge, checker);
        return new(world, prng, checker);
    }

    public override void Begin() => PlanNext();

    public override void OnTurnEnded(CoreProcess core)
    {
        if (!core.IsByzantine) checker.Observe(core);
    }

    public override void OnTurnEnded(LineEdge edge) => checker.TurnEnded(edge, edge.LastTicket);

    public override string? Missing() => checker.Missing();

    public override Lie CreateLie(ByzantineLinks links, Prng liar)
    {
        var lies = new CommandLies(links.Core, liar);
        return (_, frame) =>
        {
            if (!links.TryOpen(frame, out var envelope) || envelope.Content != EnvelopeContent.Commands) return null;
            var edge = envelope.Destination(0);
            if (lies.InsteadOf(envelope.Body, edge) is { } body) links.Send(envelope.Content, body, edge);
            return true;
        };
    }

    /// <summary>
    /// Somebody orders something, as long as there are faults, and one thing after them. The adversary repeats what was ordered before.
    /// </summary>
    public override void Next()
    {
        PlanNext();
        if (world.HasHealed)
        {
            // An order holds only in its epoch. The operator is told so, and orders again what no core has.
            if (_last is { } old && old.Epoch != world.Domain.Epoch && !Books().Exists(HasLast)) _last = null;
            Submit(_last ??= Sign(new(CommandVerb.Deny) { Addresses = [LastTarget] }));
            return;
        }

        if (_earlier.Count > 0 && prng.OneIn(3)) Submit(prng.Pick(_earlier));
        var known = Books();
        if (known.Count == 0) return;
        _earlier.Add(Sign(Any(prng.Pick(known))));
        Submit(_earlier[^1]);
    }

    private void PlanNext() => world.ScheduleTurn(prng.Between(1, 2 * MeanPause), this);

    private static bool HasLast(CommandBook book) => CommandChecker.Read(book, after: 0).Any(one => one.Target == LastTarget.ToString());

    private List<CommandBook> Books() => [.. world.CorrectCores.Where(core => core.Host is not null).Select(core => core.Host!.Commands)];

    private SignedText Sign(CommandRequest request)
    {
        var second = (SimulatedClock.WallStart + world.Time.Now) / VirtualTime.Second;
        if (world.Trace.IsRead) world.Trace.Write($"an operator orders {string.Join(", ", request.Changes())}");
        return world.Kit.Sign(world.Domain, DecisionKind.Commands, second, request.ToString(), byFormer: prng.OneIn(3));
    }

    private CommandRequest Any(CommandBook book)
    {
        var restricts = world.Domain.Has(Feature.Restrictions);
        var open = CommandChecker.Read(book, after: 0).Where(one => one.IsOpen).ToList();
        if (open.Count > 0 && prng.OneIn(4)) return new(CommandVerb.Undo) { Commands = [prng.Pick(open).Id] };
        if (open.FirstOrDefault(one => one.State == CommandStage.Proposed) is { } proposed && prng.Chance(70))
            return new(CommandVerb.Approve) { Commands = [proposed.Id] };
        if (prng.OneIn(20))
        {
            var strict = new CommandPolicy([CommandClass.Network], [Range("192.0.2.6")]);
            if (restricts) strict = strict with { NeverAccounts = ["bob"] };
            return new(CommandVerb.Policy) { Policy = prng.OneIn(2) ? CommandPolicy.Default : strict };
        }

        var request = new CommandRequest(prng.OneIn(5) ? CommandVerb.Allow : CommandVerb.Deny)
        {
            Addresses = [.. Enumerable.Range(0, 1 + prng.Below(3)).Select(_ => AnyRange())],
            Edges = prng.OneIn(3) ? [prng.Pick([.. world.Edges]).Name] : [],
            Length = TimeSpan.FromSeconds(prng.Between(10, 120)),
        };
        if (!restricts || !prng.OneIn(4)) return request;
        if (prng.OneIn(3)) return request with { Verb = CommandVerb.Suspend, Addresses = [], Accounts = [prng.Pick(Accounts)] };
        var flows = request.Addresses.Select(from => new Flow(from, AnyRange(), new(PortRange.Tcp, 5432, 5432)));
        return request with { Verb = CommandVerb.Restrict, Addresses = [], Flows = [.. flows] };
    }

    private AddressRange AnyRange()
    {
        var bits = prng.OneIn(3) ? prng.Below(5) : 0;
        return Range(string.Create(
            CultureInfo.InvariantCulture,
            $"192.0.2.{prng.Below(CommandChecker.Addresses) >> bits << bits}/{32 - bits}"));
    }

    public void Submit(SignedText signed)
    {
        var cores = world.Cores.ToArray();
        prng.Shuffle(cores.AsSpan());
        foreach (var core in cores.Take(world.Domain.Quorums.OneCorrect)) core.Submit(signed.ToBytes());
    }
}
