using System.Text;
using System.Text.Json;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Ledger;
using Massif.Query.Erasures;

namespace Massif.Mis.Core.Ledgers;

/// <summary>Finds one tenant's entries in the ledger by their content. Equal on all cores whose copies are complete.</summary>
/// <param name="reader">The ledger.</param>
/// <param name="tenant">The name of the tenant.</param>
/// <param name="isConfined">Whether the client belongs to that tenant, and so must not learn what the provider's people do.</param>
internal sealed class TenantRecords(LedgerReader reader, string tenant, bool isConfined)
{
    // Bound the time and the size of a page. It ends with the bundle that reaches a limit.
    private const int MaxBundles = 256, MaxCharacters = 512 * 1024, RecordCharacters = 128;
    private const string Provider = "(the provider)";

    private static readonly string[] Audit = [LeafKind.Audit];
    private static readonly string[] WithTexts = [LeafKind.Audit, LeafKind.Alarm, LeafKind.Decision, LeafKind.Change];

    /// <summary>Returns whether an entry is the audit record that an erasure of a tenant claims it to be.</summary>
    public static bool Is(LedgerEntry entry, ErasedRecord named, string tenant) =>
        entry.Leaf.When.ToUnixTimeSeconds() == named.Second && ReadOwn(entry, tenant) is not null;

    /// <summary>Returns the same for a decision or a change, of a kind that an erasure may take.</summary>
    public static bool IsDecision(Leaf leaf, ErasedRecord claimed, string tenant) =>
        leaf is { Kind: LeafKind.Decision or LeafKind.Change, Fields: [var kind, ..] }
        && (ErasedQuotes.IsCasework(kind) || ErasedQuotes.IsConfiguration(kind))
        && (leaf.Tenant, leaf.When.ToUnixTimeSeconds()) == (tenant, claimed.Second);

    /// <summary>Returns a page.</summary>
    /// <exception cref="LedgerGapException">The copy lacks a part of it.</exception>
    public async Task<LedgerRecords> ListAsync(LedgerRecordsRequest request, CancellationToken cancel)
    {
        if (request.Size > reader.Tree.Head.Size || request.First < 0) throw new LedgerGapException("no such entries");
        var names = request.Values is { } values ? new ErasedNames(values.Split('\n')) : null;
        var (records, characters) = (new List<LedgerRecord>(), 0);
        var (first, next) = (request.First / Tile.FullWidth, request.First);
        for (var bundle = first; next < request.Size && bundle - first < MaxBundles && characters < MaxCharacters; bundle++)
        {
            var leaves = (await reader.ReadLeavesAsync(bundle, names is null ? Audit : WithTexts, cancel))
                .Where(one => one.Index >= request.First && one.Index < request.Size && MayBeOwn(one.Leaf));
            foreach (var entry in await reader.AddBodiesAsync([.. leaves], cancel))
            {
                if ((names is null ? Show(entry) : Find(entry, names)) is not { } record) continue;
                records.Add(record);
                characters += RecordCharacters + (record.Body?.Length ?? 0);
            }

            next = (bundle + 1) * Tile.FullWidth;
        }

        return new(records, next < request.Size ? next : null);
    }

    // Below feature level 5, only the body of an audit record has its tenant.
    private static AuditRecord? ReadOwn(LedgerEntry entry, string tenant) =>
        entry is { Leaf: { Kind: LeafKind.Audit } leaf, Body: { } body } && AuditRecord.Read(body.Data.Span) is { } record
        && (leaf.NamesTenant ? leaf.Tenant : record.FindTenant()) == tenant
            ? record
            : null;

    private static LedgerRecord Describe(LedgerEntry entry) => new(entry.Index, entry.Leaf.Kind, entry.Leaf.When, entry.Leaf.Fields);

    // The rows of a table are in base64, and large rule files and assets are compressed.
    private static IEnumerable<string?> TextsOf(SignedText decision) =>
        decision.Kind == DecisionKind.Tables && TableEdit.Parse(decision.Text, new())?.Part is { } part
            ? [decision.Text, Encoding.UTF8.GetString(part.Content)]
            : decision.Text.Split('\n').Where(PackedText.IsPacked).Select(line => PackedText.Unpack(line, out _)).Prepend(decision.Text);

    private bool MayBeOwn(Leaf leaf) =>
        leaf.IsErasable && (leaf.Tenant == tenant || leaf is { Kind: LeafKind.Audit, NamesTenant: false });

    private LedgerRecord? Show(LedgerEntry entry)
    {
        if (ReadOwn(entry, tenant) is not { } record) return null;
        var isOwn = record.Owner == tenant || DomainTenant.Split(record.User ?? "").Tenant == tenant;
        if (isConfined && !isOwn) record = new(record.Time, record.Action) { Client = Provider };
        return Describe(entry) with { Body = Encoding.ASCII.GetString(record.ToJson()) };
    }

    private LedgerRecord? Find(LedgerEntry entry, ErasedNames names)
    {
        if (entry.Body is not { Data: var data }) return null;
        var hasName = entry.Leaf.Kind switch
        {
            LeafKind.Audit => ReadOwn(entry, tenant)?.Details is { } details
                && AuditRecord.QueryDetails.Any(name => names.OccursIn(details.GetValueOrDefault(name))),
            LeafKind.Decision => SignedText.TryParse(data.Span, out var decision) && TextsOf(decision).Any(names.OccursIn),
            LeafKind.Change => PastDecision.FromJson(data.Span).Changes.Any(names.OccursIn),
            _ => names.OccursIn(JsonElement.Parse(data.Span)),
        };
        return hasName ? Describe(entry) with { Alarm = Subject.Of(data.Span) } : null;
    }
}
