using System.Runtime.CompilerServices;
using Massif.Domain;

namespace Massif.Ledger;

/// <summary>A container record with a valid signature of its edge.</summary>
/// <param name="Index">The index of its leaf.</param>
/// <param name="EventId">The ID of its event.</param>
/// <param name="Record">The record.</param>
public sealed record RecordEntry(long Index, string EventId, ContainerRecord Record);

/// <summary>Reads the container records in the first entries of a ledger.</summary>
public sealed class RecordReader
{
    private readonly LedgerReader _ledger;
    private readonly IReadOnlyCollection<string> _channels;
    private readonly HashSet<long> _erased;

    private RecordReader(LedgerReader ledger, IReadOnlyCollection<string> channels, HashSet<long> erased, TreeHead head, long time) =>
        (_ledger, _channels, _erased, Head, Time) = (ledger, channels, erased, head, time);

    /// <summary>Gets the origin and the root that the ledger had at the chosen size.</summary>
    public TreeHead Head { get; }

    /// <summary>Gets the agreed time of the last of these entries.</summary>
    public long Time { get; }

    /// <summary>Opens a ledger.</summary>
    /// <param name="ledger">The verified ledger.</param>
    /// <param name="size">How many entries count; at most the size of the ledger.</param>
    /// <param name="channels">The channels to read; empty for all.</param>
    /// <param name="cancel">Cancels the requests.</param>
    /// <exception cref="LedgerGapException">A tile is unavailable, or a channel has no entries.</exception>
    public static async Task<RecordReader> OpenAsync(
        LedgerReader ledger, long size, IReadOnlyCollection<string> channels, CancellationToken cancel)
    {
        var (erased, unseen, time) = (new HashSet<long>(), channels.ToList(), 0L);
        string? origin = null;
        await foreach (var (index, leaf) in ledger.ReadLeavesAsync(0, cancel))
        {
            erased.UnionWith((await ledger.ReadTargetsAsync(leaf, cancel)).Where(target => target < size));
            if (index < size)
            {
                time = leaf.Time;
                if (unseen.Count > 0) unseen.RemoveAll(channel => channel == leaf.Channel);
            }
            else if (leaf is { Kind: LeafKind.Restart, Fields: [var previous, ..] })
            {
                origin ??= previous;
            }
        }

        if (unseen.Count > 0) throw new LedgerGapException($"the ledger has no entries of the channel \"{unseen[0]}\".");
        var head = new TreeHead(origin ?? ledger.Tree.Head.Origin, size, await ledger.Tree.HashAsync(new(0, size), cancel));
        return new(ledger, channels, erased, head, time);
    }

    /// <summary>Returns the valid records, and counts the entries from an agreed time on that may hide others.</summary>
    internal async IAsyncEnumerable<RecordEntry> ReadAsync(
        RecordProblems problems, long since, [EnumeratorCancellation] CancellationToken cancel)
    {
        var keys = new EdgeKeys();
        await foreach (var entry in _ledger.ReadAsync(0, IsWanted, cancel))
        {
            if (entry.Index >= Head.Size) yield break;
            var isEpoch = entry.Leaf.Kind == LeafKind.Epoch;
            var counted = isEpoch || entry.Leaf.Time >= since ? problems : null;
            // An erased body does not count even if this copy still has it, so that all copies give the same result.
            if (entry.Leaf.IsErasable && _erased.Contains(entry.Index)) counted?.Add("erased", entry, "the body was erased");
            else if (entry.Body is not { } body) counted?.Add("unavailable", entry, "the body is unavailable");
            else if (isEpoch) keys.Begin(EpochRecord.Read(body.Data.Span), entry.Leaf.Time);
            else if (Check(entry, body, keys, counted) is { } record) yield return new(entry.Index, Subject.Of(body.Data.Span)!, record);
        }
    }

    private static ContainerRecord? Check(LedgerEntry entry, Body body, EdgeKeys keys, RecordProblems? problems)
    {
        try
        {
            var record = RecordEvent.Read(body.Data);
            if (record is null || keys.Accepts(record)) return record;
            problems?.Add("invalid", entry, "the key is not the one that the ledger lists for the edge");
        }
        catch (FormatException invalid)
        {
            problems?.Add("invalid", entry, invalid.Message);
        }

        return null;
    }

    private bool IsWanted(Leaf leaf) =>
        leaf.Kind == LeafKind.Epoch || (leaf.Channel is { } channel && (_channels.Count == 0 || _channels.Contains(channel)));
}
