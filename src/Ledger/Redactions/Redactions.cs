using System.Collections.Immutable;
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

    /// <summary>Gets the redactions, in no particular order.</summary>
    public IEnumerable<Redaction> All => _byPosition.Values.SelectMany(alike => alike);

    /// <summary>Reads all redactions of a ledger. It scans the leaves backward to the newest one.</summary>
    /// <exception cref="LedgerGapException">A tile or a body is not available.</exception>
    public static async Task<Redactions> ReadAllAsync(LedgerReader reader, CancellationToken cancel)
    {
        ArgumentNullException.ThrowIfNull(reader);
        var newest = await reader.ReadBackwardAsync(leaf => leaf.Kind == LeafKind.Redact, cancel).FirstOrDefaultAsync(cancel);
        return await Empty.ReadAsync(reader, newest?.Index, cancel);
    }

    /// <summary>Returns the redactions up to a leaf. It reads only those that this instance lacks.</summary>
    /// <param name="reader">The ledger. It must have the same origin as the one that this instance is from.</param>
    /// <param name="last">The index of a leaf of the kind <see cref="LeafKind.Redact"/>; null for none.</param>
    /// <param name="cancel">Cancels the reading.</param>
    /// <exception cref="LedgerGapException">A tile or a body is not available.</exception>
    public async Task<Redactions> ReadAsync(LedgerReader reader, long? last, CancellationToken cancel)
    {
        ArgumentNullException.ThrowIfNull(reader);
        var (next, newer) = (last, new Stack<IReadOnlyList<Redaction>>());
        while (next is { } index && index != Last)
        {
            var entry = index < reader.Tree.Head.Size ? await reader.ReadAsync(index, cancel) : null;
            if (entry is not { Leaf.Kind: LeafKind.Redact, Body: { } body })
                throw new LedgerGapException(Invariant($"the redaction in entry {index} of the ledger is not available"));
            var leaf = new RedactLeaf(index, entry.Leaf);
            newer.Push(leaf.Read(body.Data.Span));
            next = leaf.Previous;
        }

        return (next == Last ? this : Empty).With(newer.SelectMany(redactions => redactions));
    }

    /// <summary>Returns these redactions with later ones, which are in the order of the ledger.</summary>
    public Redactions With(IEnumerable<Redaction> later)
    {
        ArgumentNullException.ThrowIfNull(later);
        var (byPosition, positions, last) = (_byPosition.ToBuilder(), _positions.ToBuilder(), Last);
        foreach (var one in later)
        {
            byPosition[one.Position] = (byPosition.GetValueOrDefault(one.Position) ?? []).Add(one);
            if (one.Batch is { } batch) positions[batch.Batch] = one.Position;
            last = one.Leaf;
        }

        return last == Last ? this : new(byPosition.ToImmutable(), positions.ToImmutable()) { Last = last };
    }

    /// <summary>Returns the erased events of a tenant.</summary>
    public IEnumerable<(ulong Position, int Index)> EventsOf(int tenant) =>
        from one in All
        where one.Tenant == tenant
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
        ArgumentNullException.ThrowIfNull(item);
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
}
