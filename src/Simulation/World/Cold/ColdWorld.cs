using System.Text;
using Massif.Archive;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Core.Cold;
using Massif.Reb.Protocol;

namespace Massif.Simulation;

/// <summary>Runs real archives and cold tiers for days of virtual time, on one simulated store.</summary>
/// <remarks>Agreement is not simulated here. An <see cref="OrderedHistory"/> gives all cores the same batches and seals.</remarks>
public sealed class ColdWorld : IDisposable
{
    // A core retries its back-fill every three ticks, and the repair of an object at least hourly.
    private static readonly TimeSpan CatchUpTime = 4 * ColdPlan.Tick, RepairTime = TimeSpan.FromHours(3);

    // After downtime or a clock step, expiry lags by up to the retention, which is at most two days.
    private static readonly TimeSpan ExpiryTime = TimeSpan.FromDays(6), ExpiryTick = TimeSpan.FromHours(6);

    private readonly Prng _prng;
    private readonly DomainKit _kit;
    private readonly List<DomainNode> _nodes;
    private readonly List<DomainDescription> _epochs = [];
    private readonly ColdDisasters _disasters;
    private readonly CatalogChecker _catalogs;

    private ColdWorld(RunSettings settings, Prng prng, Func<string, Prng> fork, Action<string>? lines)
    {
        _prng = prng;
        _kit = DomainKit.For(settings.Replicas, relays: 0, hasLines: false, gateways: 0);
        _nodes = [.. _kit.Nodes];
        Plan = new(fork("plan"));
        Faults = (settings.Replicas - 1) / 3;
        Context = new(lines);
        History = new(Context, fork("history"));
        BeginEpoch(archive: null);
        Injector = new(this, fork("faults"));
        Adversary = new(this, fork("adversary"));
        Operator = new(this, fork("operator"));
        _disasters = new(this, fork("disasters"));
        Uploads = new(this);
        Checker = new(this);
        _catalogs = new(this);
        Store = new(Plan.HasLocks) { BeforeUpload = Adversary.TakeName, BeforeDeletion = Checker.CheckDeletion };

        // The faulty cores come first, so that their forgeries exist when the others upload.
        var faulty = settings.Byzantine ?? (Plan.HasFaultyCores ? Faults : 0);
        Cores = [.. Domain.Replicas.Select((core, index) => new ColdCore(this, core.Id, isCorrect: index >= faulty, fork(core.Id)))];
        CorrectCores = [.. Cores.Where(core => core.IsCorrect)];
    }

    internal ColdPlan Plan { get; }

    internal ColdContext Context { get; }

    internal OrderedHistory History { get; }

    internal SimulatedStore Store { get; }

    internal ColdFaults Injector { get; }

    internal ColdAdversary Adversary { get; }

    internal ColdOperator Operator { get; }

    /// <summary>Gets the legal holds; null in a run without them.</summary>
    internal ColdHolds? Holds { get; private set; }

    internal KeepingChecker Checker { get; }

    internal IReadOnlyList<ColdCore> Cores { get; }

    internal IReadOnlyList<ColdCore> CorrectCores { get; }

    internal UploadRecord Uploads { get; }

    /// <summary>Gets all descriptions, the current one last.</summary>
    internal IReadOnlyList<DomainDescription> Epochs => _epochs;

    internal DomainDescription Domain => _epochs[^1];

    /// <summary>Gets the losses that are written off.</summary>
    internal IReadOnlyList<LostSpan> WriteOffs { get; private set; } = [];

    /// <summary>Gets for how long all cores have run and the store has behaved.</summary>
    internal TimeSpan CalmFor =>
        Context.Time - Cores.Select(core => core.IsUp ? core.StartedAt : Context.Time).Append(Injector.LastMisbehavior).Max();

    /// <summary>Gets f.</summary>
    internal int Faults { get; }

    /// <summary>Gets whether the faults have ended.</summary>
    internal bool HasHealed { get; private set; }

    /// <summary>Gets the votes over the cores' catalogs. With a transport, they need no client.</summary>
    internal ColdPeers Peers => new(null!, Domain) { Transport = RequestList };

    /// <summary>Runs one seed.</summary>
    /// <param name="settings">The seed and the size of the domain.</param>
    /// <param name="lines">Receives the trace as text; null if nobody reads it.</param>
    public static SeedOutcome Run(RunSettings settings, Action<string>? lines = null)
    {
        var prng = new Prng(settings.Seed);
        return Run(settings, prng, prng.Fork, lines);
    }

    /// <summary>Runs one seed in which legal holds are added and lifted.</summary>
    internal static SeedOutcome RunWithHolds(RunSettings settings, Action<string>? lines)
    {
        var prng = new Prng(settings.Seed);
        return Run(settings, prng, prng.Fork, lines, hasHolds: true);
    }

    /// <summary>Runs with the given random streams: that of the world itself, and those of its parts by name.</summary>
    internal static SeedOutcome Run(
        RunSettings settings, Prng prng, Func<string, Prng> fork, Action<string>? lines, bool hasHolds = false)
    {
        using var world = new ColdWorld(settings, prng, fork, lines);
        if (hasHolds) world.Holds = new(world, fork("holds"), fork("ends of holds"));
        var trace = world.Context.Trace;
        var (property, detail) = SeedOutcome.Judge(world.RunToTheEnd);
        if (property is not null) trace.Write($"BROKEN {property}: {detail}");
        return new(settings.Seed, property, detail, trace.Hash(), trace.Entries, world.Checker.CheckedEvents, world.Context.Now)
        {
            Marks = trace.Marks,
        };
    }

    /// <inheritdoc />
    public void Dispose()
    {
        foreach (var core in Cores) core.Dispose();
        Context.Dispose();
    }

    /// <summary>Replaces the description. Cores follow its section <c>archive</c> from their next start.</summary>
    /// <param name="archive">That section.</param>
    /// <param name="replaced">A core that gets new keys; null for none.</param>
    internal void BeginEpoch(DomainArchive? archive, string? replaced = null)
    {
        var epoch = (uint)_epochs.Count + 1;
        var index = _nodes.FindIndex(node => node.Id == replaced);
        if (index >= 0) _nodes[index] = _kit.NewNode(index, NodeRole.Core, since: epoch);
        DomainChannel[] channels = [new("events", StreamClass.Bulk, ChannelPaths.One)];
        _epochs.Add(new(
            "simulated", Faults, recovering: 0, pathFaults: 0, epoch, demo: true, [.. _nodes], channels, new(), FeatureLevels.Newest)
        {
            Archive = archive,
        });
        History.BeginEpoch(Domain);
    }

    internal NodeKeys KeysOf(string core) => _kit.KeysOf(core, _nodes.Single(node => node.Id == core).Since);

    internal void SetWriteOffs(IReadOnlyList<LostSpan> writeOffs)
    {
        WriteOffs = writeOffs;
        foreach (var core in Cores.Where(core => core.IsUp)) core.Archive.SetWriteOffs(writeOffs);
    }

    /// <summary>Returns whether the position of an event is written off for the files that have its channel.</summary>
    internal bool IsWrittenOff(OrderedEvent one) =>
        WriteOffs.Any(span => span.Channel == Plan.FilesOf(one.Channel) && span.First <= one.Position && one.Position <= span.Last);

    /// <summary>Lets each core that runs store the new batches, and do its work.</summary>
    internal void Turns()
    {
        foreach (var core in Cores.Where(core => core.IsUp)) core.Follow();
        foreach (var core in Cores.Where(core => core.IsUp)) core.Turn();
    }

    internal List<ColdSearch> SearchAll()
    {
        Context.Note(ColdOccurrence.Search, "all correct cores that run");
        return [.. CorrectCores.Where(core => core.IsUp).Select(core => ColdSearch.Run(this, core))];
    }

    /// <summary>Returns an object that a correct core lists; null if there is none.</summary>
    internal ColdObject? PickObject(Prng prng)
    {
        var catalog = prng.Pick(CorrectCores).View.Cold;
        var entries = catalog.Channels.SelectMany(channel => catalog.Find(channel, 0, long.MaxValue)).ToList();
        if (entries.Count == 0) return null;

        // The newest objects still have local copies, and so take other paths.
        return prng.OneIn(3) ? entries.MaxBy(entry => entry.Last) : prng.Pick(entries);
    }

    private void RunToTheEnd()
    {
        Operator.Found();
        RunFor(ColdPlan.Duration, ColdPlan.Tick, TickWithFaults);
        HasHealed = true;
        Injector.Heal();
        Holds?.Heal();
        RunFor(RepairTime, ColdPlan.Tick, RunCores);
        Checker.CheckSearchable(SearchAll()); // It also reveals altered objects, which are repaired next.
        RunFor(RepairTime, ColdPlan.Tick, RunCores);
        _disasters.AdoptSubstitutes();
        Operator.WriteOffLosses();
        RunFor(CatchUpTime, ColdPlan.Tick, RunCores);
        Checker.CheckRecovered(SearchAll());
        Holds?.LiftAll();
        RunFor(ExpiryTime, ExpiryTick, Turns);
        Checker.CheckAllDeleted();
    }

    private void RunFor(TimeSpan duration, TimeSpan tick, Action step)
    {
        for (var end = Context.Time + duration; Context.Time < end;)
        {
            Context.Pass(tick);
            Checker.NoteExpiry();
            step();
        }
    }

    private void TickWithFaults()
    {
        Injector.Act();
        Adversary.Act();
        Operator.Act();
        Holds?.Act();
        if (CalmFor >= CatchUpTime) _disasters.Act();
        CheckCatalogs(CorrectCores.Where(core => core.StartedAt == Context.Time));
        if (Cores.Count(core => core.IsUp) >= Cores.Count - Faults && _prng.OneIn(9)) History.Order();
        RunCores();
        if (!Plan.Has(ColdOccurrence.Search) || !_prng.OneIn(30)) return;
        var searches = SearchAll();
        if (CalmFor >= CatchUpTime) Checker.CheckSearchable(searches);
        Turns(); // The cold tier stores the damage that a search has found a moment later.
    }

    private void RunCores()
    {
        Turns();
        CheckCatalogs(CorrectCores);
    }

    private void CheckCatalogs(IEnumerable<ColdCore> cores)
    {
        foreach (var core in cores.Where(core => core.IsUp)) _catalogs.Check(core);
    }

    private Task<BackupResponse> RequestList(string id, ColdListRequest request)
    {
        var core = Cores.Single(one => one.Id == id);
        var page = !core.IsUp ? null : core.IsCorrect ? core.List(request) : Adversary.List(core, request);
        return Task.FromResult<BackupResponse>(
            page is null ? new(null, "it does not respond", null) : new(Encoding.UTF8.GetBytes(ApiJson.Write(page)), null, null));
    }
}
