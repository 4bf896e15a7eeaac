using System.Collections.Immutable;
using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using Massif.Domain;
using Massif.Reb.Protocol;
using static System.FormattableString;

namespace Massif.Ledger;

/// <summary>The erasure of some events of one channel in one batch: a line in the body of a <see cref="RedactLeaf"/>.</summary>
/// <param name="Position">The position of the batch in the feed.</param>
/// <param name="Channel">The channel.</param>
/// <param name="Indexes">The indexes of the erased events in the batch, ascending.</param>
public sealed record Redaction(ulong Position, string Channel, ImmutableArray<ushort> Indexes)
{
    /// <summary>The error for the proof of an erased event.</summary>
    public const string IsErased = "the event has been erased; see: massif erase status";

    private const string None = "-";

    /// <summary>Gets the digest that the channel had before; null if the cores had no seal to verify the batch against.</summary>
    public Digest? Replaces { get; init; }

    /// <summary>Gets the batch; null if the cores no longer had it.</summary>
    /// <remarks>With <see cref="Replaces"/>, it has a new salt, and commits to the remaining events of the channel, if any.</remarks>
    public SealedBatch? Batch { get; init; }

    /// <summary>Gets the number of its tenant, from its leaf.</summary>
    public ushort Tenant { get; init; }

    /// <summary>Gets the name of that tenant.</summary>
    public string TenantName { get; init; } = DomainTenant.DefaultName;

    /// <summary>Gets the last position of the feed when it was agreed, from its leaf.</summary>
    public ulong AgreedAt { get; init; }

    /// <summary>Gets the index of the decision's entry, from its leaf.</summary>
    public long Erasure { get; init; }

    /// <summary>Gets the index of its leaf.</summary>
    public long Leaf { get; init; }

    /// <summary>Gets its line. As in a seal, what follows the first space is a leaf of a Merkle tree.</summary>
    public string Line
    {
        get
        {
            var commitment = Replaces is { } old ? $"{Base64Text.Of(old)};{Convert.ToBase64String(Batch!.Salt.Span)}" : None;
            return $"{Channel};{EventIndexes.Format(Indexes)};{commitment} {Batch?.Item ?? Invariant($"{Position}")}\n";
        }
    }

    /// <summary>Reads a <see cref="Line"/>; null for anything else.</summary>
    public static Redaction? Parse(string line)
    {
        if (line.TrimEnd('\n').Split(' ', 2) is not [var head, var item]) return null;
        if (head.Split(';') is not [var channel, var list, .. var commitment] || EventIndexes.Parse(list) is not { } indexes) return null;
        try
        {
            var isAbsent = ulong.TryParse(item, NumberStyles.None, CultureInfo.InvariantCulture, out var position);
            var batch = isAbsent ? null : SealedBatch.Parse(item);
            var read = new Redaction(batch?.Position ?? position, channel, indexes) { Batch = batch };
            if (commitment is [var old, var salt] && batch is not null)
                read = read with { Replaces = Base64Text.ToDigest(old), Batch = batch with { Salt = Convert.FromBase64String(salt) } };
            return read.Line == line ? read : null;
        }
        catch (FormatException)
        {
            return null;
        }
    }

    /// <summary>Returns it with the commitment to what remains of a sealed channel.</summary>
    /// <param name="current">The batch as it is sealed, after any earlier redactions. It must have the channel.</param>
    /// <param name="remaining">The remaining events of the channel; null for none.</param>
    /// <remarks>The salt is new, so that the proof of a remaining event cannot be tested against the old digest.</remarks>
    public Redaction CommitTo(SealedBatch current, ChannelContent? remaining)
    {
        var old = current.Channels.First(one => one.Channel == Channel).Digest;
        var seed = SHA256.HashData([.. Encoding.ASCII.GetBytes(LeafKind.Redact), .. current.SaltOf(Channel)]);
        var salted = current with { Salt = seed.AsMemory(0, Body.SaltLength), NewSalts = null };
        return this with { Replaces = old, Batch = salted with { Channels = remaining is null ? [] : [salted.Commit(remaining)] } };
    }
}
