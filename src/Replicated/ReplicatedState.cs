using Massif.Cep;
using Massif.Contracts;
using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Replicated.Alarms;
using Massif.Replicated.AssetLists;
using Massif.Replicated.Attestations;
using Massif.Replicated.Audit;
using Massif.Replicated.Commands;
using Massif.Replicated.Custody;
using Massif.Replicated.Decisions;
using Massif.Replicated.Detection;
using Massif.Replicated.Diversity;
using Massif.Replicated.Epochs;
using Massif.Replicated.Evidence;
using Massif.Replicated.Feeds;
using Massif.Replicated.Intel;
using Massif.Replicated.Ledgers;
using Massif.Replicated.Level1;
using Massif.Replicated.Outages;
using Massif.Replicated.Policies;
using Massif.Replicated.Posts;
using Massif.Replicated.Renewals;
using Massif.Replicated.Rules;
using Massif.Replicated.Scans;
using Massif.Replicated.Signing;
using Massif.Replicated.Topics;
using Massif.Replicated.Users;
using Massif.Replicated.Workspace;
using Massif.Telemetry;

namespace Massif.Replicated;

/// <summary>The ordered applications of a replica. Their state is a function of the total order, so it is equal on all.</summary>
public sealed class ReplicatedState
{
    private readonly DomainDescription _domain;
    private readonly RuleKeeper? _keeper;
    private Reactions _reactions = new(RuleSet.Empty);

    /// <summary>Creates the applications without state.</summary>
    /// <param name="domain">The domain in its current epoch.</param>
    /// <param name="rules">The rules until an operator decides others.</param>
    /// <param name="feed">The feed, which stores its entries on this replica.</param>
    /// <param name="counters">The metrics.</param>
    /// <param name="ledger">Stores the leaves of the ledger on this replica; null to keep none.</param>
    public ReplicatedState(DomainDescription domain, RuleSet rules, AgreedFeed feed, Counters counters, ILedgerStore? ledger = null)
    {
        ArgumentNullException.ThrowIfNull(domain);
        ArgumentNullException.ThrowIfNull(feed);
        (_domain, Feed, feed.FeatureLevel) = (domain, feed, domain.FeatureLevel);
        feed.Late = domain.FeatureLevel >= FeatureLevels.Level2 ? new(domain, counters) : null;
        Ledger = domain.FeatureLevel >= FeatureLevels.Level2 ? new(domain, () => feed.Position, ledger) : null;
        feed.Ledger = Ledger is null ? null : new(domain, Ledger);
        Attestations = Ledger is null ? null : new(domain, Ledger);
        Audit = Ledger is null ? null : new(domain, Ledger, counters);
        feed.Topics = Topics = Ledger is null ? null : new(domain, counters);
        Custody = new(domain);
        Assets = new(domain);
        Signing = new(domain);
        Workspace = new(domain);
        EarlierRules = new(domain);
        Evidence = Ledger is null ? null : new(domain, Ledger, Custody);
        _keeper = Evidence is null ? null : new(Evidence);
        var authorizer = new Authorizer(domain, People);
        History = new(domain, feed);
        Cases = new(counters, domain);
        Commands = new(domain, authorizer, History, counters);
        Policy = new(domain, Assets, Cases, Commands, new(History, counters));
        Correlation = new(domain, rules, counters, Cases, Raise);
        Intel = new(domain, Correlation.ReplaceLists);
        feed.Unpacked = Correlation.MatchEarly;
        EdgeTroubles = new(domain);
        Outages = domain.FeatureLevel >= FeatureLevels.Level2 ? new(domain, Correlation) : null;
        Renewals = Outages is null ? null : new(domain, History, Outages, Correlation)
        {
            StorageObstacle = core => Evidence!.Table.RenewalObstacle(core),
        };
        Diversity = new(() => Renewals?.Current.Cores ?? [], Custody);
        DecisionHandler[] handlers =
        [
            .. Ledger is null ? Array.Empty<DecisionHandler>() : [new LedgerHandler(Ledger)],
            new DomainHandler(domain),
            new RulesHandler(domain, Correlation, EarlierRules, History, Intel, Policy.ActsWithoutApproval),
            .. Ledger is null ? Array.Empty<DecisionHandler>() : [new IntelHandler(Intel, Correlation, Policy.ActsWithoutApproval)],
            new OutputsHandler(domain, feed),
            .. Topics is null ? Array.Empty<DecisionHandler>() : [new TopicsHandler(domain, Topics)],
            .. Renewals is null ? Array.Empty<DecisionHandler>() : [new RenewalHandler(domain, Renewals)],
            new UsersHandler(domain, People),
            .. Ledger is null ? Array.Empty<DecisionHandler>() : [new WorkspaceHandler(Workspace)],
            .. Evidence is null ? Array.Empty<DecisionHandler>() : [new EvidenceHandler(Evidence, Cases.Store, Custody)],
            .. Evidence is null ? Array.Empty<DecisionHandler>() : [new RetentionHandler(domain, Evidence)],
            .. Ledger is null ? Array.Empty<DecisionHandler>() : [new ScansHandler(Scans)],
            .. Ledger is null ? Array.Empty<DecisionHandler>() : [new SigningHandler(domain, Signing, Ledger)],
            .. Ledger is null ? Array.Empty<DecisionHandler>() : [new AssetsHandler(Assets, Policy.CheckAssets)],
            .. Ledger is null ? Array.Empty<DecisionHandler>() : [new PolicyHandler(Policy, Assets)],
            .. Ledger is null ? Array.Empty<DecisionHandler>() : [new ContextsHandler(Policy, authorizer)],
            .. Ledger is null ? Array.Empty<DecisionHandler>() : [new DiversityHandler(domain, Diversity)],
            new AlarmsHandler(Cases),
            new CommandsHandler(Commands),
        ];
        var level1 = domain.FeatureLevel == FeatureLevels.Level1 ? new Level1ReplayCheck(Cases, Commands) : null;
        Decisions = new(handlers, authorizer, History, level1, counters);
        // This order is part of the checkpoint format. The feed is last, because it collects what the others produce in a cut.
        IOrderedApplication?[] applications =
        [
            Ledger, Correlation, Cases, Ledger is null ? null : Policy, Commands, History, EarlierRules, People, EdgeTroubles,
            Decisions, Outages, Audit, Topics, Attestations,
            Ledger is null ? null : Custody,
            .. handlers.Select(handler => handler.State),
        ];
        Posts = Ledger is null ? null : new(domain, [.. applications.OfType<IPostHandler>()], counters);
        Applications = [.. applications.Append(Posts).OfType<IOrderedApplication>(), feed];
    }

    /// <summary>Gets all applications, in the order in which the kernel calls them.</summary>
    public IReadOnlyList<IOrderedApplication> Applications { get; }

    /// <summary>Gets the dispatcher for decisions, with their receipts.</summary>
    public DecisionDispatcher Decisions { get; }

    /// <summary>Gets correlation and its alarms.</summary>
    public Correlation Correlation { get; }

    /// <summary>Gets the indicator lists; there are none at feature level 1.</summary>
    public AgreedIntel Intel { get; }

    /// <summary>Gets what users did with alarms.</summary>
    public AlarmCases Cases { get; }

    /// <summary>Gets the commands to edges.</summary>
    public CommandBook Commands { get; }

    /// <summary>Gets the response policy; there is none at feature level 1.</summary>
    public AgreedPolicy Policy { get; }

    /// <summary>Gets the edges that report failing blocks.</summary>
    public EdgeTroubles EdgeTroubles { get; }

    /// <summary>Gets which nodes are agreed to be down; null at feature level 1.</summary>
    public OutageAlarms? Outages { get; }

    /// <summary>Gets the grants for renewing cores; null at feature level 1.</summary>
    public AgreedRenewals? Renewals { get; }

    /// <summary>Gets the transparency log; null at feature level 1.</summary>
    public AgreedLedger? Ledger { get; }

    /// <summary>Gets what the wardens have started; null at feature level 1.</summary>
    public AgreedAttestations? Attestations { get; }

    /// <summary>Gets what records the claims of cores and consoles; null at feature level 1.</summary>
    public AuditTrail? Audit { get; }

    /// <summary>Gets the dispatcher for the posts of cores and wardens; null at feature level 1.</summary>
    public PostBoard? Posts { get; }

    /// <summary>Gets the topics and clients of the broker; null at feature level 1.</summary>
    public AgreedTopics? Topics { get; }

    /// <summary>Gets the shared key; there is none at feature level 1.</summary>
    public AgreedCustody Custody { get; }

    /// <summary>Gets the history of decisions.</summary>
    public DecisionHistory History { get; }

    /// <summary>Gets the current and earlier versions of the rules.</summary>
    public EarlierRules EarlierRules { get; }

    /// <summary>Gets the console users and their roles.</summary>
    public AgreedPeople People { get; } = new();

    /// <summary>Gets the team's dashboards and saved searches; empty at feature level 1.</summary>
    public AgreedWorkspace Workspace { get; }

    /// <summary>Gets the key that signs evidence; there is none at feature level 1.</summary>
    public AgreedSigning Signing { get; }

    /// <summary>Gets the assets and zones; empty at feature level 1.</summary>
    public AgreedAssets Assets { get; }

    /// <summary>Gets the image pool and its draws; empty at feature level 1.</summary>
    public AgreedDiversity Diversity { get; }

    /// <summary>Gets the scan inventory; empty at feature level 1.</summary>
    public AgreedScans Scans { get; } = new();

    /// <summary>Gets the feed, which also holds the definitions of the outputs.</summary>
    public AgreedFeed Feed { get; }

    /// <summary>Gets resilient storage; null at feature level 1.</summary>
    internal AgreedEvidence? Evidence { get; }

    /// <summary>Returns the application that a handler brought along (<see cref="DecisionHandler.State"/>).</summary>
    public T Get<T>()
        where T : IOrderedApplication => Applications.OfType<T>().Single();

    /// <summary>Publishes a revision of an alarm and runs its rule's reaction, unless the alarm stays closed.</summary>
    private void Raise(Alarm alarm, RuleSet rules)
    {
        Feed.Add(_domain.FeatureLevel >= FeatureLevels.Level2 ? alarm.WithAttack(rules) : alarm);
        Policy.OnAlarm(alarm);
        _keeper?.OnAlarm(alarm, rules);
        if (_reactions.Rules != rules) _reactions = new(rules, _domain.Demo);
        if (_reactions.OrderOf(alarm) is { } order && Cases.Find(order.Alarm) is not { State: AlarmState.Closed }) Commands.React(order);
    }
}
