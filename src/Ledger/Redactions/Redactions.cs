using System.Collections.Immutable;
using Massif.Domain;
using Massif.Events;
using static System.FormattableString;

namespace Massif.Ledger;

/// <summary>All redactions of a ledger up to a leaf: which events are erased, and what commits to the others. Immutable.</summary>
public sealed class Redactions
{
    private readonly ImmutableDictionary<ulong, ImmutableList<Redaction>> _byPosition;
    private readonly ImmutableDictionary<EventId, ulong> _positions; // By the ID of the batch's first event.

    private Redactions(ImmutableDictionary<ulong, ImmutableList<Redaction>> byPosition, ImmutableDictionary<EventId, ulong> positions) =>
        (_byPosition, _positions) = (byPosition, positions);

    /// <summary>Gets those of a ledger without any.</summary>
    public static Redactions Empty { get; } =
        new(ImmutableDictionary<ulong, ImmutableList<Redaction>>.Empty, ImmutableDictionary<EventId, ulong>.Empty);

    /// <summary>Gets the index of the newest leaf; null if there is none.</summary>
    public long? Last { get; private init; }

    /// <summary>Gets the numbers of the tenants that have had redactions.</summary>
    public IEnumerable<ushort> Tenants => AgreedAt.Keys;

    private ImmutableDictionary<ushort, ulong> AgreedAt { get; init; } = ImmutableDictionary<ushort, ulong>.Empty;

    // By tenant, the highest position whose redactions were left out as obsolete.
    private ImmutableDictionary<string, ulong> Forgotten { get; init; } = ImmutableDictionary<string, ulong>.Empty;

    // A redaction without events for each leaf without lines. Its position is that of the leaf, so it becomes obsolete like others.
    private ImmutableList<Redaction> EmptyLeaves { get; init; } = [];

    /// <summary>Gets the redactions, in no particular order.</summary>
    public IEnumerable<Redaction> All => _byPosition.Values.SelectMany(alike => alike);

    /// <summary>Gets the index, the tenant and the position of each leaf, including those that erase no events.</summary>
    public IEnumerable<(long Index, ushort Tenant, ulong AgreedAt)> Leaves =>
        All.Concat(EmptyLeaves).DistinctBy(one => one.Leaf).Select(one => (one.Leaf, one.Tenant, one.AgreedAt));

    /// <summary>Reads all redactions of a ledger. It scans the leaves backward to the newest one.</summary>
    /// <exception cref="LedgerGapException">A tile or a body is not available.</exception>
    public static async Task<Redactions> ReadAllAsync(LedgerReader reader, CancellationToken cancel)
    {
        var newest = await reader.ReadBackwardAsync(leaf => leaf.Kind == LeafKind.Redact, cancel).FirstOrDefaultAsync(cancel);
        return await Empty.ReadAsync(reader, newest?.Index, cancel);
    }

    /// <summary>Returns the redactions up to a leaf. It reads only those that this instance lacks.</summary>
    /// <param name="reader">The ledger. It must have the same origin as the one that this instance is from.</param>
    /// <param name="last">The index of a leaf of the kind <see cref="LeafKind.Redact"/>; null for none.</param>
    /// <param name="cancel">Cancels the reading.</param>
    /// <exception cref="LedgerGapException">A tile or a body is not available.</exception>
    public Task<Redactions> ReadAsync(LedgerReader reader, long? last, CancellationToken cancel) =>
        ReadAsync(reader, last, static _ => false, cancel);

    /// <summary>The same without the obsolete ones. It has the body of only one leaf in memory at a time.</summary>
    /// <exception cref="LedgerGapException">A tile or a body is not available.</exception>
    public async Task<Redactions> ReadAsync(
        LedgerReader reader, long? last, Func<Redaction, bool> isObsolete, CancellationToken cancel)
    {
        var (next, newer) = (last, new Stack<long>());
        while (next is { } index && index != Last)
        {
            var leaf = index < reader.Tree.Head.Size ? await reader.ReadLeafAsync(index, cancel) : null;
            next = leaf?.Kind == LeafKind.Redact ? new RedactLeaf(index, leaf).Previous : throw Missing(index);
            newer.Push(index);
        }

        var all = next == Last ? this : Empty;
        foreach (var index in newer)
        {
            if (await reader.ReadAsync(index, cancel) is not { Body: { } body } entry) throw Missing(index);
            var leaf = new RedactLeaf(index, entry.Leaf);
            all = body.Data.IsEmpty ? all.WithEmpty(leaf) : all.With(leaf.Read(body.Data.Span), isObsolete);
        }

        return all;

        static LedgerGapException Missing(long index) =>
            new(Invariant($"the redaction in entry {index} of the ledger is not available"));
    }

    /// <summary>Returns whether none of a tenant's redactions from a position on was left out as obsolete.</summary>
    public bool HasAllFrom(string tenant, ulong position) => !Forgotten.TryGetValue(tenant, out var last) || last < position;

    /// <summary>Returns these redactions, or all of the ledger again if they lack some of a tenant from a position on.</summary>
    /// <exception cref="LedgerGapException">A tile or a body is not available.</exception>
    public Task<Redactions> CompleteFromAsync(LedgerReader reader, string tenant, ulong position, CancellationToken cancel) =>
        HasAllFrom(tenant, position) ? Task.FromResult(this) : Empty.ReadAsync(reader, Last, cancel);

    /// <summary>Returns these redactions without the obsolete ones; the same instance if there are none.</summary>
    public Redactions Without(Func<Redaction, bool> isObsolete)
    {
        if (!All.Concat(EmptyLeaves).Any(isObsolete)) return this;
        var bare = new Redactions(Empty._byPosition, Empty._positions)
        {
            Last = Last,
            AgreedAt = AgreedAt,
            Forgotten = Forgotten,
            EmptyLeaves = EmptyLeaves.RemoveAll(one => isObsolete(one)),
        };
        return bare.With(All, isObsolete);
    }

    /// <summary>Returns the last position of the feed at a tenant's newest redaction; 0 if it has none.</summary>
    public ulong LastAgreedAt(ushort tenant) => Last is null ? 0 : AgreedAt.GetValueOrDefault(tenant);

    /// <summary>Returns these redactions with later ones, which are in the order of the ledger.</summary>
    public Redactions With(IEnumerable<Redaction> later) => With(later, static _ => false);

    /// <summary>Returns the erased events of a tenant.</summary>
    public IEnumerable<(ulong Position, int Index)> EventsOf(DomainTenant tenant) =>
        from one in All
        where one.Tenant == tenant.Number
        from index in one.Indexes
        select (one.Position, (int)index);

    /// <summary>Returns the redactions at a position, oldest first.</summary>
    public IReadOnlyList<Redaction> At(ulong position) => _byPosition.GetValueOrDefault(position) ?? [];

    /// <summary>Returns whether any event is erased from the batch of an event.</summary>
    public bool Touches(EventId id) => Last is not null && _positions.ContainsKey(id with { Index = 0 });

    /// <summary>Returns the redaction that erased an event; null if none did.</summary>
    public Redaction? FindErasure(EventId id) =>
        Last is not null && id.Index is >= 0 and <= ushort.MaxValue && _positions.TryGetValue(id with { Index = 0 }, out var position)
            ? At(position).FirstOrDefault(one => one.Batch is not null && one.Indexes.BinarySearch((ushort)id.Index) >= 0)
            : null;

    /// <summary>Returns whether an event is erased.</summary>
    public bool IsErased(EventId id) => FindErasure(id) is not null;

    /// <summary>Returns the item of a seal as it is after its redactions; null if one of them has no digest.</summary>
    public SealedBatch? Current(SealedBatch item)
    {
        foreach (var one in At(item.Position))
        {
            if (one is not { Replaces: not null, Batch: { } batch }) return null;
            var salts = item.NewSalts ?? ImmutableDictionary<string, ReadOnlyMemory<byte>>.Empty;
            item = item with
            {
                Channels = [.. item.Channels.SelectMany(own => own.Channel == one.Channel ? batch.Channels : [own])],
                NewSalts = salts.SetItem(one.Channel, batch.Salt),
            };
        }

        return item;
    }

    // The leaf of an erasure without events has no lines, but alarms before it can have lost their values.
    private Redactions WithEmpty(RedactLeaf leaf)
    {
        var position = leaf.Leaf.Position;
        return new(_byPosition, _positions)
        {
            Last = leaf.Index,
            AgreedAt = AgreedAt.SetItem(leaf.Tenant, Math.Max(AgreedAt.GetValueOrDefault(leaf.Tenant), position)),
            Forgotten = Forgotten,
            EmptyLeaves = EmptyLeaves.Add(new(position, "", []) { Tenant = leaf.Tenant, AgreedAt = position, Leaf = leaf.Index }),
        };
    }

    private Redactions With(IEnumerable<Redaction> later, Func<Redaction, bool> isObsolete)
    {
        var (byPosition, positions) = (_byPosition.ToBuilder(), _positions.ToBuilder());
        var (last, agreedAt, forgotten) = (Last, AgreedAt, Forgotten);
        foreach (var one in later)
        {
            last = Math.Max(last ?? 0, one.Leaf);
            agreedAt = agreedAt.SetItem(one.Tenant, Math.Max(agreedAt.GetValueOrDefault(one.Tenant), one.AgreedAt));
            if (isObsolete(one))
            {
                var highest = Math.Max(forgotten.GetValueOrDefault(one.TenantName), one.Position);
                forgotten = forgotten.SetItem(one.TenantName, highest);
                continue;
            }

            byPosition[one.Position] = (byPosition.GetValueOrDefault(one.Position) ?? []).Add(one);
            if (one.Batch is { } batch) positions[batch.Batch] = one.Position;
        }

        return new(byPosition.ToImmutable(), positions.ToImmutable())
        {
            Last = last,
            AgreedAt = agreedAt,
            Forgotten = forgotten,
            EmptyLeaves = EmptyLeaves,
        };
    }
}
