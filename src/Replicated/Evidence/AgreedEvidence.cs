using System.Buffers;
using System.Text;
using Massif.Cep;
using Massif.Contracts;
using Massif.Domain;
using Massif.Ledger;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Replicated.Framework;
using Massif.Replicated.Ledgers;
using Massif.Replicated.Level2;
using Massif.Replicated.Posts;
using Massif.Vault.Custody;
using static System.FormattableString;

namespace Massif.Replicated.Evidence;

/// <summary>Resilient storage: which records exist, and who holds their pieces (docs/internals/protocols/evidence.md).</summary>
/// <param name="domain">The domain in its current epoch.</param>
/// <param name="ledger">Provides the salts, and gets the manifests.</param>
/// <param name="custody">Has the domain's key.</param>
internal sealed class AgreedEvidence(DomainDescription domain, AgreedLedger ledger, CustodyBook custody)
    : StoredState("evidence", Format, domain.FeatureLevel), IOrderedApplication, IPostHandler
{
    public const long Second = 1_000_000_000;

    private const long AgreementTimeout = 60 * Second;
    private const int MaxRejections = 64, MinRejections = 8; // For each tenant.

    private static readonly StateFormat Format = new StateFormat(Level2Json.Api)
        .With<EvidenceHead>("version last epoch needed limits cores reads rejected administrators")
        .With<AdministratorSince>("key record")
        .With<EvidenceLimits>("store rules rule operator")
        .With<EvidenceAmount>("records bytes")
        .With<CoreRow>("id since row")
        .With<ReadPermit>("reader id until")
        .With<RejectedKeeps>("owner reason count last tenant")
        .With<StoredRecord>("info revisions draft sources")
        .With<Contracts.EvidenceRecord>(
            "id number label subject owner requested until state holders bytes version header ledger_index unlisted_events "
            + "tenant is_inherited")
        .With<RecordState>("settling building sealed safe unreadable")
        .With<RecordHeader>("manifest wrap bytes sha256")
        .With<RecordDraft>("salt alarms events proposals due alarms_only")
        .With<CoreProposal>("core header")
        .With<RecordSources>("needed cores")
        .With<EvidencePost>("built held lost");

    private EvidenceTable _table = new();

    /// <summary>Gets or sets the state. It refers to the current cores even before the first cut of an epoch.</summary>
    public EvidenceTable Table
    {
        get => _table.Head.Version == 0 ? _table : _table.In(domain);
        set => Use(value.In(domain));
    }

    /// <summary>Gets the quotas of the ledger; null if the domain has none.</summary>
    public LedgerQuotas? Quotas { get; init; }

    /// <summary>Gets or sets what is called when the state has changed.</summary>
    public Action<EvidenceTable>? Changed { get; set; }

    /// <summary>Gets the agreed time. The ledger has it even after a restore in the middle of a cut.</summary>
    public long Time => ledger.Time;

    public long? Deadline { get; private set; }

    public bool IsKeyLost => custody.IsKeyLost;

    public string Topic => EvidencePost.Topic;

    public static DateTimeOffset TimeOf(long time) => DateTimeOffset.UnixEpoch.AddTicks(time / 100);

    /// <summary>Returns the record with another revision of an alarm, and with quota reserved for its events.</summary>
    public static StoredRecord WithAlarm(StoredRecord record, Alarm alarm)
    {
        var bytes = alarm.ToBytes();
        var estimate = Math.Min(record.Info.Bytes + (4L * bytes.Length) + (1024L * alarm.Events.Length), EvidenceLimits.MaxRecordBytes);
        return record with
        {
            Info = record.Info with { Bytes = estimate },
            Draft = record.Draft! with { Alarms = record.Draft.Alarms.Add(bytes) },
        };
    }

    /// <summary>Returns the ID of the next record. It says nothing about the content, and a recovery does not repeat it.</summary>
    public string NextId() => Digest.Of(Encoding.UTF8.GetBytes(Invariant($"{ledger.Origin} {_table.Head.Last + 1}"))).ToString()[..32];

    /// <summary>Returns the next record, without alarms. Changes nothing.</summary>
    public StoredRecord Draft(KeepRequest request, DomainTenant tenant, string owner, long time) => new(
        new(NextId(), _table.Head.Last + 1, request.Label, request.Subject(), owner, TimeOf(time),
            KeepPeriod.EndOf(request.Period, TimeOf(time))!.Value, RecordState.Building, [], 0)
        {
            Tenant = StoredRecord.TenantOf(tenant),
        },
        0,
        new([], [], request.Events ?? [], []));

    /// <summary>Returns why a new or changed record exceeds a quota, or null.</summary>
    public string? CheckQuota(StoredRecord record)
    {
        var (before, tenant) = (_table.Find(record.Info.Id), TenantOf(record.Info));
        return before is null && Quotas?.AdmitsManifest(tenant.Name, record.Info.Owner, record.Info.Requested) == false
            ? "ledger_quota"
            : _table.Usage.Check(before, record, _table.Head.Limits, tenant);
    }

    /// <summary>Stores a draft. A new one gets its salt (E2).</summary>
    public void Put(StoredRecord record)
    {
        if (record.Draft is { Salt: [] } draft) record = record with { Draft = draft with { Salt = ledger.NextSecret() } };
        Table = Table.With(record);
        custody.Want();
    }

    /// <summary>Ends the settling of a record.</summary>
    public void StartBuilding(StoredRecord record) =>
        Put(record with { Info = record.Info with { State = RecordState.Building }, Draft = record.Draft! with { Due = null } });

    /// <summary>Replaces a lost key. The cores build the drafts again for the new one.</summary>
    public void ReplaceKey()
    {
        custody.ReplaceKey();
        foreach (var record in Table.Drafts.Values.Where(record => record.Info.State == RecordState.Building)) BuildAgain(record);
    }

    public void CountRejection(Contracts.EvidenceRecord record, string reason)
    {
        var all = Table.Head.Rejected;
        var own = all.FindAll(one => one.Tenant == record.Tenant);
        var earlier = own.Find(one => one.Owner == record.Owner && one.Reason == reason);
        if (earlier is not null) all = all.Remove(earlier);
        else if (own.Count >= TenantOf(record).Scale(MaxRejections, MinRejections)) all = all.Remove(own[0]);
        var counted = new RejectedKeeps(record.Owner, reason, (earlier?.Count ?? 0) + 1, TimeOf(Time)) { Tenant = record.Tenant };
        Table = Table.With(Table.Head with { Rejected = all.Add(counted) });
    }

    public Rejection? Check(Post post, long time) =>
        post.IsFromWarden || _table.Head.Last == 0 || EvidencePost.Read(post.Body, Json) is null
            ? Rejection.Invalid("it is not a core's report about records")
            : null;

    public void Apply(Post post, long time)
    {
        var (built, held, lost) = EvidencePost.Read(post.Body, Json)!;
        foreach (var header in built) Propose(post.Node.Id, header);
        foreach (var id in held) SetHolder(id, post.Node.Id, holds: true);
        foreach (var id in lost) SetHolder(id, post.Node.Id, holds: false);
    }

    public void BeginCut(long time)
    {
        if (_table.Head.Version > 0 && _table.Head.Epoch != domain.Epoch) Use(Table);
        if (!_table.Drafts.IsEmpty) custody.Want(); // A recovery can lose it.
        if (Deadline is null || time < Deadline) return;
        foreach (var record in _table.Drafts.Values.Where(record => record.Draft!.Due <= time))
        {
            if (record.Info.State == RecordState.Settling) StartBuilding(record);
            else if (IsKeyLost) BuildAgain(record);
            else if (record.Draft!.Due == RecordDraft.RestartTimer) AwaitAgreement(record, record.Draft with { Due = null }, time);
            else if (Agreed(record.Draft, _table.Head.Needed) is { } header) Seal(record, header);
            else KeepAlarmsOnly(record, "no_agreement"); // E4
        }
    }

    public void ResetTime(TimeReset reset)
    {
        // A record's retention stays as it is: a reset must never shorten it (G11).
        foreach (var record in _table.Drafts.Values.Where(record => record.Draft!.Due > reset.To))
            Table = Table.With(record with { Draft = record.Draft! with { Due = reset.Move(record.Draft.Due!.Value) } });
        if (_table.Head.Reads.Exists(read => read.Until > reset.Now))
            Table = Table.With(Table.Head with { Reads = Table.Head.Reads.ConvertAll(one => one with { Until = reset.Move(one.Until) }) });
    }

    public override void Snapshot(IBufferWriter<byte> destination) => _table.Write(destination, Json);

    protected override void Read(ReadOnlySpan<byte> state, StateJson json) => Use(EvidenceTable.Read(state, json));

    private static RecordHeader? Agreed(RecordDraft draft, int cores) => draft.Proposals.GroupBy(one => one.Header)
        .Where(alike => alike.Count() >= cores).Select(alike => alike.Key).MaxBy(header => header.ReadManifest()!.Events);

    private DomainTenant TenantOf(Contracts.EvidenceRecord record) =>
        record.Tenant is { } name ? domain.Tenants.First(tenant => tenant.Name == name) : DomainTenant.Default;

    private void Use(EvidenceTable table)
    {
        if (table.Drafts != _table.Drafts) Deadline = table.Drafts.Values.Min(record => record.Draft!.Due);
        _table = table;
        Changed?.Invoke(table);
    }

    // E3. A faulty core and a new one must not seal a record without events that the others have.
    private void Propose(string core, RecordHeader header)
    {
        var manifest = header.ReadManifest()!;
        if (_table.Find(manifest.Id) is not { Info.State: RecordState.Building, Draft: { } draft } record) return;
        if (manifest.AlarmsOnly != draft.AlarmsOnly || draft.Proposals.Exists(one => one.Core == core)) return;
        if (custody.IsForLostKey(header.WrapBytes())) return;
        draft = draft with { Proposals = draft.Proposals.Add(new(core, header)) };
        var isFinal = manifest.Missing == 0 || draft.AlarmsOnly is not null || draft.Proposals.Count == domain.Replicas.Count;
        if (Agreed(draft, isFinal ? _table.Head.Needed : _table.SafeHolders) is { } agreed
            && (agreed == header || draft.Proposals.Count == domain.Replicas.Count))
        {
            Seal(record with { Draft = draft }, agreed);
            return;
        }

        AwaitAgreement(record, draft, Time);
    }

    // E4. The time starts only when f + 1 correct cores have proposed, so that slow cores cost no events.
    private void AwaitAgreement(StoredRecord record, RecordDraft draft, long time)
    {
        if (draft.Proposals.Count >= _table.SafeHolders) draft = draft with { Due = draft.Due ?? time + AgreementTimeout };
        Table = Table.With(record with { Draft = draft });
    }

    private void Seal(StoredRecord record, RecordHeader header)
    {
        var info = record.Info with { Header = header, Bytes = header.Bytes, LedgerIndex = ledger.Size };
        var builders = record.Draft!.Proposals.Where(one => one.Header == header).Select(one => one.Core);
        var done = record with { Info = info, Draft = null, Sources = new(_table.Head.Needed, [.. builders]) };
        if (record.Draft.AlarmsOnly is null && CheckQuota(done) is { } reason)
        {
            CountRejection(info, reason);
            KeepAlarmsOnly(record, "quota");
            return;
        }

        var tenant = TenantOf(info).Name;
        Quotas?.ChargeManifest(tenant, info.Owner, header.ManifestBytes().Length);
        ledger.Add(LeafKind.Evidence, Leaf.FieldsOf(tenant, info.Id), header.ManifestBytes());
        Table = Table.With(done);
    }

    private void KeepAlarmsOnly(StoredRecord record, string reason) =>
        BuildAgain(record with { Draft = record.Draft! with { AlarmsOnly = record.Draft.AlarmsOnly ?? reason } });

    private void BuildAgain(StoredRecord record) => Put(record with { Draft = record.Draft! with { Proposals = [], Due = null } });

    private void SetHolder(string id, string core, bool holds)
    {
        if (_table.Find(id) is not { Draft: null, Info: var info } record) return;
        if (holds ? info.Holders.Contains(core) : !record.IsOn(core)) return;
        if (!holds) record = record with { Sources = record.Sources?.Among(other => other != core) };
        var holders = holds ? info.Holders.Append(core) : info.Holders.Where(holder => holder != core);
        Table = Table.With(record with { Info = info with { Holders = [.. holders.Order(StringComparer.Ordinal)] } });
    }
}
