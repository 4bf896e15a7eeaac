using Massif.Contracts;
using Massif.Domain;
using Massif.Reb.Links;
using Massif.Reb.Wire;

namespace Massif.Simulation;

/// <summary>Checks that all cores have the same state at the same cut, each decision counts once, and none comes back (T13).</summary>
internal sealed class OldDecisionsScenario(DomainWorld world, Prng prng, bool hasWorkspace) : Driver
{
    private readonly StaleDecisions _stale = new(world, prng.Fork("stale"));
    private readonly Func<SignedText?>[] _analysts = hasWorkspace ? Analysts(world, prng) : [];
    private readonly Dictionary<ulong, Decided> _states = []; // By the number of the cut.
    private readonly Dictionary<CoreProcess, (ulong Height, Decided State)> _last = [];
    private readonly Dictionary<uint, string> _domains = [];

    public static Scenario Definition { get; } = new(
        "OldDecisions",
        "As Epochs, and Byzantine leaders propose decisions that do not count: earlier ones, ones from the future, and "
            + "ones of an operator who was removed.",
        (settings, prng) => Draw(settings, prng, hasWorkspace: settings.Seed % 4 == 0).AtAnyLevel(settings.Seed));

    public TextDecisions Rules { get; } = new(world, prng.Fork("rules"), DecisionKind.Rules, hasWorkspace ? IntelDecisions.Rule : "");

    public TextDecisions People { get; } = new(world, prng.Fork("people"), DecisionKind.People);

    public static RunPlan Draw(RunSettings settings, Prng prng, bool hasWorkspace)
    {
        var plan = MixedScenario.DrawBasic(Workloads.WithByzantine(settings, prng), prng).WithEpochs(prng);
        return AddTo(prng.Chance(50) ? plan.WithOutputs() : plan, hasWorkspace);
    }

    /// <summary>Adds the decisions to a plan that has epoch changes. With a workspace, analysts also edit searches and lists.</summary>
    public static RunPlan AddTo(RunPlan plan, bool hasWorkspace) =>
        plan.WithDriver("decisions", (world, prng) => new OldDecisionsScenario(world, prng, hasWorkspace)) with
        {
            SecondOperator = OperatorRole.Admin,
            Tactics = plan.Tactics & ~Tactics.Silent,
        };

    public override void OnOperatorTurn()
    {
        world.Administration.Submit(Rules.Next());
        world.Administration.Submit(People.Next());
        foreach (var next in _analysts) world.Administration.Submit(next());
    }

    public override DomainDescription Amend(DomainDescription next) => DomainKit.WithoutFormerOperator(next, next.FeatureLevel);

    public override void OnByzantineTurn(ByzantineReplica core) => core.Propose(_stale.Valid());

    /// <summary>Now and then a proposal has a decision that nobody may vote for: this leader loses its turn for a while (T6).</summary>
    public override Lie CreateLie(ByzantineLinks links, Prng liar) => (to, frame) =>
    {
        if ((FrameType)Frames.TypeOf(frame.Span) != FrameType.OrderProposal || !liar.OneIn(6)) return null;
        var reader = new WireReader(Frames.BodyOf(frame.Span));
        if (OrderFrames.ReadProposal(ref reader) is not { Certificate: null } proposal) return null;
        return _stale.PutInto(proposal) is { } forged ? links.Inner.TrySend(to, forged) : null;
    };

    public override string? Missing() => Rules.Missing() ?? People.Missing();

    /// <summary>A correct replica begins to work in an epoch: in the same domain as the others.</summary>
    public override void OnOpened(CoreProcess core)
    {
        if (core.IsByzantine) return;
        var text = DomainText.Of(core.Domain);
        if (_domains.TryAdd(core.Domain.Epoch, text)) return;
        Demand.That(_domains[core.Domain.Epoch] == text, "EqualDecisions", $"{core.Name} has other members in epoch {core.Domain.Epoch}");
    }

    /// <summary>Looks at a correct replica after a turn.</summary>
    public override void OnTurnEnded(CoreProcess core)
    {
        var order = core.Host!.Replica.Order;
        if (core.IsByzantine || order.LacksStart || order.Core.Applied is not { } agreed) return;
        var known = _last.GetValueOrDefault(core);
        if (known.Height == agreed.Height) return;
        var state = StateOf(core);
        if (!_states.TryAdd(agreed.Height, state))
        {
            var other = _states[agreed.Height];
            Demand.That(state == other, "EqualDecisions", $"{core.Name} has {state} behind cut {agreed.Height}, and others have {other}");
        }

        // After a crash, a replica may be behind what it was.
        var isNewer = known.Height > agreed.Height || state.IsNotBefore(known.State);
        Demand.That(isNewer, "OldDecision", $"{core.Name} has {state} behind cut {agreed.Height}, and had {known.State} before");
        _last[core] = (agreed.Height, state);
    }

    private static Func<SignedText?>[] Analysts(DomainWorld world, Prng prng) =>
    [
        new WorkspaceDecisions(world, prng.Fork("workspace")).Next,
        new IntelDecisions(world, prng.Fork("intel")).Next,
        new TuningDecisions(world, prng.Fork("tuning")).Next,
        new PolicyDecisions(world, prng.Fork("policy")).Next,
        new ScanDecisions(world, prng.Fork("scans")).Next,
    ];

    private Decided StateOf(CoreProcess core)
    {
        var (rules, people, outputs) = (Rules.NumberOf(core), People.NumberOf(core), 0);
        if (world.Administration.Outputs is { } decided) outputs = decided.NumberOf(core.Host!.Feed.Outputs.Text) ?? -1;
        Demand.That(Math.Min(rules, Math.Min(people, outputs)) >= 0, "OnlyDecided", $"{core.Name} has a text that does not count");
        var history = core.Host!.History.Decisions;
        var signed = history.Where(past => !PastDecision.IsAutomatic(past)).ToList();
        var times = signed.DistinctBy(past => (past.Kind, past.DecidedAt)).Count();
        Demand.That(times == signed.Count, "OldDecision", $"{core.Name} has a decision twice in its history");
        var state = core.Host.State;
        return new(rules, people, outputs, history.Count, state.EarlierRules.Versions.Count, state.Workspace.Current.Version);
    }

    /// <summary>What operators have decided.</summary>
    /// <param name="Rules">Which rules hold, by their number.</param>
    /// <param name="People">Which people there are, by their number.</param>
    /// <param name="Outputs">Which outputs there are, by their number.</param>
    /// <param name="History">How many decisions there were.</param>
    /// <param name="Versions">How many versions of the rules are kept for a rollback.</param>
    /// <param name="Workspace">The version of the workspace.</param>
    private readonly record struct Decided(int Rules, int People, int Outputs, int History, int Versions, long Workspace)
    {
        public bool IsNotBefore(in Decided other) =>
            Rules >= other.Rules && People >= other.People && Outputs >= other.Outputs && History >= other.History
            && Versions >= other.Versions && Workspace >= other.Workspace;
    }
}
