using Massif.Contracts;
using Massif.Domain;
using Massif.Events;
using Massif.Mis.Core.Evidence;
using Massif.Reb.Wire;
using Massif.Replicated.Evidence;
using Massif.Vault;

namespace Massif.Simulation;

/// <summary>Keeps alarms, and runs each core's <see cref="PieceKeeper"/>. Byzantine cores forge records and pieces.</summary>
/// <remarks>The wrap is the key itself, so that no custodians are needed.</remarks>
internal sealed class EvidenceScenario(DomainWorld world, Prng prng) : Driver
{
    private const int MaxKeeps = 6;

    private readonly Dictionary<(string Core, uint Since), Machine> _machines = [];
    private readonly Dictionary<string, RecordHeader> _sealed = [];
    private readonly HashSet<string> _uncheckedOfRules = [];
    private readonly CaseDecisions _cases = new(world, prng.Fork("cases"));
    private int _keeps, _posts;

    public static Scenario Definition { get; } = new(
        "Evidence",
        "Alarms are kept in resilient storage, while cores crash, forge pieces and are replaced.",
        Draw);

    /// <summary>Gets the check of each sealed record of a rule.</summary>
    public Action<DomainWorld, PlainRecord>? OnRuleRecord { get; init; }

    /// <summary>Members change only while every record is complete (E11).</summary>
    public override bool? IsEpochChangeDue => MissingPiece() is null;

    private bool HasBegun => Tables.Any(table => !table.Records.IsEmpty);

    private IEnumerable<CoreProcess> Running => world.Cores.Where(core =>
        core is { Alive: true, IsMember: true, Host.Replica.Order.LacksStart: false } && core.Domain.Epoch == world.Domain.Epoch);

    private IEnumerable<EvidenceTable> Tables => Running.Intersect(world.CorrectCores).Select(core => core.Host!.State.Evidence!.Table);

    public override void OnOperatorTurn()
    {
        var operators = world.Administration;
        operators.Submit(_cases.Next());
        foreach (var signed in NextTexts(mayKeep: !operators.IsChangePending)) operators.Submit(signed);
    }

    public override string? Missing() => MissingPiece() ?? (world.Administration.ChangesLeft > 0 ? "the epoch has not changed" : null);

    private static RunPlan Draw(RunSettings settings, Prng prng)
    {
        var plan = ChainsScenario.Draw(settings, prng).WithEpochs(prng);
        return plan.WithDriver("evidence", (world, choices) => new EvidenceScenario(world, choices)) with
        {
            ProgressWithin = 5 * plan.ProgressWithin, // Rule E4 can take a minute in each epoch.
        };
    }

    /// <summary>Returns the decisions and posts to submit.</summary>
    private IEnumerable<SignedText> NextTexts(bool mayKeep)
    {
        var cores = Running.ToArray();
        if (mayKeep && (_keeps < MaxKeeps || !HasBegun) && cores.Length > 0 && prng.OneIn(3)
            && prng.Pick(cores).Host!.Correlation.Store.After(0, MaxKeeps).Alarms.ToArray() is [_, ..] alarms)
        {
            var keep = new EvidenceDecision(new("case", [$"{prng.Pick(alarms).Id}"]));
            yield return world.Kit.SignInRun(world.Domain, DecisionKind.Evidence, ++_keeps, $"{keep}");
        }

        foreach (var core in cores.Where(_ => prng.OneIn(2)))
        {
            if (MachineOf(core).RunRound() is not { } post) continue;
            var (key, time) = (world.Kit.KeysOf(core.Name, core.KeysSince).Signature, DateTimeOffset.UnixEpoch.AddSeconds(++_posts));
            yield return Claim.SignPost(world.Domain, Claim.NameOfCore(core.Name), key, time, EvidencePost.Topic, ApiJson.Write(post));
        }

        Check();
    }

    /// <summary>Returns what the run still waits for; null if every correct core holds a piece of every record.</summary>
    private string? MissingPiece() => !HasBegun ? "nothing is kept"
        : Tables.SelectMany(table => table.Records.Values).All(one => world.CorrectCores.All(core => one.Info.Holders.Contains(core.Name)))
            ? null
            : "a core lacks a piece of a record";

    private void Check()
    {
        foreach (var record in Tables.SelectMany(table => table.Records.Values).Where(record => record.Draft is null))
        {
            var isOfRule = record.Info.Owner.StartsWith(EvidenceUsage.Rules, StringComparison.Ordinal);
            if (_sealed.TryAdd(record.Info.Id, record.Info.Header!) && isOfRule) _uncheckedOfRules.Add(record.Info.Id);
        }

        foreach (var (id, header) in _sealed)
        {
            var joiner = new PieceJoiner(header);
            foreach (var core in world.CorrectCores) joiner.Add(core.Name, MachineOf(core).Store.Serve(id, header));
            Demand.That(joiner.Ciphertext is not null, "EvidenceSurvives", $"the correct cores cannot rebuild record {id}");
            var plain = RecordCodec.Open(header, joiner.Ciphertext, header.WrapBytes());
            Demand.That(plain.Manifest.Domain == world.Domain.Name, "EvidenceIsGenuine", $"record {id} is forged");
            if (_uncheckedOfRules.Remove(id)) OnRuleRecord?.Invoke(world, plain);
        }
    }

    private Machine MachineOf(CoreProcess core) => _machines.GetValueOrDefault((core.Name, core.KeysSince))
        ?? (_machines[(core.Name, core.KeysSince)] = new(this, core));

    /// <summary>The disk of a core, and the keeper of its current process. All tasks complete synchronously.</summary>
    private sealed class Machine(EvidenceScenario driver, CoreProcess core) : IPieceFiles, IRecordSource
    {
        private readonly Dictionary<string, byte[]> _files = [];
        private (object Host, PieceKeeper Keeper)? _process;

        public PieceStore Store => field ??= new(this);

        private bool Lies => core is ByzantineReplica;

        public EvidencePost? RunRound()
        {
            if (_process?.Host != core.Host) _process = (core.Host!, new(core.Name, Store, this));
            return _process!.Value.Keeper.RunRoundAsync(core.Host!.State.Evidence!.Table, default).GetAwaiter().GetResult();
        }

        public IEnumerable<string> List() => _files.Keys;

        public byte[] Read(string name) => _files[name];

        public void Write(string name, byte[] bytes) => _files[name] =
            Lies && Piece.ReadAll(bytes) is [var piece] ? (piece with { Data = new byte[piece.Data.Length] }).ToBytes() : bytes;

        public void Delete(string name) => _files.Remove(name);

        public async Task<(RecordHeader Header, byte[] Ciphertext)?> BuildAsync(StoredRecord record, CancellationToken cancel)
        {
            var domain = Lies && record.Info.Number % 2 == 0 ? "forged" : core.Domain.Name;
            var plain = await RecordAssembler.BuildAsync(domain, record, id => Task.FromResult(Find(id)));
            return RecordCodec.Seal(plain, record.Draft!.Salt, seed => ([.. seed], seed));
        }

        public Task FetchAsync(string id, PieceJoiner joiner, CancellationToken cancel)
        {
            var header = core.Host!.State.Evidence!.Table.Records[id].Info.Header!;
            foreach (var peer in driver.Running) joiner.Add(peer.Name, driver.MachineOf(peer).Store.Serve(id, header));
            return Task.CompletedTask;
        }

        public void OnWriteError(Exception error) => throw error;

        private FoundBatch? Find(EventId id) =>
            core.Host!.LocateBatch(id.Edge, id.Incarnation, id.Seq)?.Batch.Read() is { } batch
            && BatchHeader.TryRead(batch.Header.Span, out var header)
                ? FoundBatch.Of(new PackedBatch(batch.Payload, header.UnpackedLength).Unpack().Bytes)
                : null;
    }
}
