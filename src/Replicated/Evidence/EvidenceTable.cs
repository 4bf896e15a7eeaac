using System.Buffers;
using System.Collections.Immutable;
using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Framework;

namespace Massif.Replicated.Evidence;

/// <summary>A core, the epoch of its keys, and the row of the erasure code that it stores.</summary>
internal sealed record CoreRow(string Id, uint Since, int Row);

/// <summary>A read on record, which lets an operator or a console's user fetch pieces.</summary>
internal sealed record ReadPermit(string Reader, string Id, DateTimeOffset Until);

/// <summary>The state of the store apart from its records. <c>Needed</c> is f + 1, and <c>Last</c> the last record number.</summary>
internal sealed record EvidenceHead(
    long Version, long Last, uint Epoch, int Needed, EvidenceLimits Limits, ImmutableList<CoreRow> Cores, ImmutableList<ReadPermit> Reads,
    ImmutableList<RejectedKeeps> Rejected, ImmutableList<AdministratorSince>? Administrators = null);

/// <summary>The replicated state of resilient storage. It is immutable, so other threads can read it.</summary>
internal sealed record EvidenceTable
{
    private static readonly ImmutableSortedDictionary<string, StoredRecord> NoRecords =
        ImmutableSortedDictionary.Create<string, StoredRecord>(StringComparer.Ordinal);

    public EvidenceHead Head { get; private init; } = new(0, 0, 0, 1, EvidenceLimits.Default, [], [], []);

    /// <summary>Gets all records by ID.</summary>
    public ImmutableSortedDictionary<string, StoredRecord> Records { get; private init; } = NoRecords;

    /// <summary>Gets the records that are not sealed, by ID.</summary>
    public ImmutableSortedDictionary<string, StoredRecord> Drafts { get; private init; } = NoRecords;

    /// <summary>Gets the records that are settling, by <see cref="SettlingKey"/>.</summary>
    public ImmutableSortedDictionary<string, StoredRecord> Settling { get; private init; } = NoRecords;

    /// <summary>Gets the IDs of the latest released records. A core deletes the files of these only (E10).</summary>
    public ImmutableList<string> Released { get; private init; } = [];

    public EvidenceUsage Usage { get; private init; } = EvidenceUsage.None;

    /// <summary>Gets n - f.</summary>
    public int SafeHolders => Head.Cores.Count - Head.Needed + 1;

    /// <summary>Returns the key of an alarm in <see cref="Settling"/>. Two tenants can have alarms with the same ID.</summary>
    public static string SettlingKey(string? tenant, string alarm) =>
        tenant is null ? alarm : DomainTenant.Qualify(tenant, alarm);

    /// <exception cref="FormatException">The bytes are not a snapshot.</exception>
    public static EvidenceTable Read(ReadOnlySpan<byte> state, StateJson json)
    {
        if (state.IsEmpty) return new();
        var head = ReadLine<EvidenceHead>(ref state, json);
        var table = new EvidenceTable { Head = head, Released = ReadLine<ImmutableList<string>>(ref state, json) };
        while (!state.IsEmpty) table = table.Replace(null, ReadLine<StoredRecord>(ref state, json));
        return table;
    }

    public void Write(IBufferWriter<byte> destination, StateJson json)
    {
        if (Head.Version == 0) return;
        foreach (var part in new object[] { Head, Released }.Concat(Records.Values))
        {
            destination.Write(json.ToCachedBytes(part)); // A checkpoint encodes only what has changed since the previous one.
            destination.Write("\n"u8);
        }
    }

    public StoredRecord? Find(string id) => Records.GetValueOrDefault(id);

    /// <summary>Returns a record that is listed in a tenant; null for any other.</summary>
    public StoredRecord? Find(string id, DomainTenant tenant) =>
        Find(id) is { } record && record.Info.ListedIn() == tenant.Name ? record : null;

    public EvidenceTable With(EvidenceHead head) => this with { Head = head with { Version = Head.Version + 1 } };

    /// <summary>Adds or replaces a record.</summary>
    public EvidenceTable With(StoredRecord record)
    {
        var info = record.Info with { Version = Head.Version + 1 };
        var isSafe = info.Holders.Count >= SafeHolders; // E5
        if (record.Draft is null) info = info with { State = isSafe ? RecordState.Safe : RecordState.Sealed };
        return With(Head with { Last = Math.Max(Head.Last, info.Number) })
            .Replace(Find(info.Id), record with { Info = info, Sources = isSafe ? null : record.Sources });
    }

    public EvidenceTable Release(string id) => With(Head).Replace(Records[id], null) with
    {
        Released = (Released.Count == EvidenceLimits.MaxRecords ? Released.RemoveAt(0) : Released).Add(id),
    };

    /// <summary>Returns the table for the cores of an epoch (E6).</summary>
    public EvidenceTable In(DomainDescription domain)
    {
        if (Head.Epoch == domain.Epoch) return this;
        var same = Head.Cores.RemoveAll(core => domain.Find(core.Id) is not { Role: NodeRole.Core } node || node.Since != core.Since);
        var staying = same.Select(core => core.Id).ToHashSet();
        var rows = Enumerable.Range(0, domain.Replicas.Count).Except(same.Select(core => core.Row));
        var added = domain.Replicas.Where(node => !staying.Contains(node.Id))
            .Zip(rows, (node, row) => new CoreRow(node.Id, node.Since, row));
        var head = Head with { Administrators = AdministratorSince.In(domain, Head) };
        var next = With(head with { Epoch = domain.Epoch, Needed = domain.Quorums.Faults + 1, Cores = same.AddRange(added) })
            .InheritFromRemovedTenants(domain);
        var isRecoded = next.Head.Needed != Head.Needed;
        if (!isRecoded && next.Head.Cores.SequenceEqual(Head.Cores)) return next;
        return next.Records.Values.Aggregate(next, (table, record) => table.With(record with
        {
            Info = record.Info with { Holders = isRecoded ? [] : [.. record.Info.Holders.Where(staying.Contains)] },
            Draft = record.Draft is { Proposals.IsEmpty: false } open
                ? open with { Proposals = open.Proposals.FindAll(one => staying.Contains(one.Core)), Due = RecordDraft.RestartTimer }
                : record.Draft,
            Sources = (isRecoded ? new RecordSources(Head.Needed, record.Info.Holders).Among(staying.Contains) : null)
                ?? record.Sources?.Among(staying.Contains),
        }));
    }

    private static T ReadLine<T>(ref ReadOnlySpan<byte> state, StateJson json)
        where T : class
    {
        var line = state[..(state.IndexOf((byte)'\n') + 1)];
        state = state[line.Length..];
        return json.ReadCached<T>(line.TrimEnd((byte)'\n'));
    }

    // Their records stay, because one administrator can remove a tenant, but cannot release a record early (E10).
    private EvidenceTable InheritFromRemovedTenants(DomainDescription domain)
    {
        var removed = domain.Tenants.Where(tenant => tenant.IsRemoved).Select(string? (tenant) => tenant.Name).ToHashSet();
        var table = this with { Head = Head with { Rejected = Head.Rejected.RemoveAll(one => removed.Contains(one.Tenant)) } };
        return Records.Values.Where(record => record.Info.IsInherited is null && removed.Contains(record.Info.Tenant))
            .Aggregate(table, (next, record) => next.With(record with { Info = record.Info with { IsInherited = true } }));
    }

    private EvidenceTable Replace(StoredRecord? before, StoredRecord? after)
    {
        var info = (after ?? before)!.Info;
        var alarm = SettlingKey(info.Tenant, info.Label);
        var settling = before is { Info.State: RecordState.Settling } ? Settling.Remove(alarm) : Settling;
        return this with
        {
            Records = after is null ? Records.Remove(info.Id) : Records.SetItem(info.Id, after),
            Drafts = after?.Draft is null ? Drafts.Remove(info.Id) : Drafts.SetItem(info.Id, after),
            Settling = after is { Info.State: RecordState.Settling } ? settling.Add(alarm, after) : settling,
            Usage = Usage.After(before, after),
        };
    }
}
