using System.Text;
using Massif.Events;
using Massif.Reb.Protocol;

namespace Massif.Ledger;

/// <summary>What a valid proof establishes.</summary>
/// <param name="Kind">One of <see cref="LeafKind"/>.</param>
/// <param name="Tenant">The tenant to which it belongs.</param>
/// <param name="Time">When the cores ordered it, in nanoseconds since 1970 UTC.</param>
/// <param name="Content">The alarm or event as JSON, or the body of another entry.</param>
/// <param name="OtherEvents">How many other events the proof discloses.</param>
public sealed record ProvenEntry(string Kind, string Tenant, long Time, ReadOnlyMemory<byte> Content, int OtherEvents = 0)
{
    /// <summary>Gets when other events were erased from its batch; null if none were. Only f + 1 cores vouch for the time before.</summary>
    public DateTimeOffset? Redacted { get; init; }

    /// <summary>Gets the ID of an alarm or an event; null for other kinds.</summary>
    public string? Id => Kind is LeafKind.Alarm or LeafKind.Event ? Subject.Of(Content.Span) : null;
}

/// <summary>Checks proofs without any network access.</summary>
public static class ProofVerifier
{
    /// <summary>Returns what a proof establishes.</summary>
    /// <exception cref="FormatException">It is not valid; the message says why.</exception>
    public static ProvenEntry Verify(Proof proof, Policy policy)
    {
        var (data, head) = (proof.Data, proof.Checkpoint.Head);
        if (proof.CheckSignatures(policy) is { } error) throw new FormatException(error);
        var bytes = Encoding.UTF8.GetBytes(data.Leaf);
        Require(Merkle.RootFrom(Merkle.Leaf(bytes), proof.Index, head.Size, proof.Path) == head.Root, "the leaf is not in the signed tree");
        // A longer salt could hide the start of the body.
        Require(data.Statement is not null || data.Salt.Length == Body.SaltLength, "the salt has the wrong length");
        var (leaf, digest) = (Leaf.Parse(bytes), Digest.Of([.. data.Salt.Span, .. data.Body.Span]));
        Require(data.Sealed is not null || leaf.Commitment == digest, "the content is not what the leaf commits to");
        var proven = data.Sealed is { } one
            ? VerifySealed(new(proof.Index, leaf), one, data)
            : new(leaf.Kind, leaf.Tenant, leaf.Time, data.Body);
        Require(proof.IsIntact(policy), "its signatures and hashes are valid, but an unsigned part fails the checksum; get a fresh copy");
        return data.Sealed is not null && leaf.Kind == LeafKind.Redact ? proven with { Redacted = leaf.When } : proven;
    }

    private static ProvenEntry VerifySealed(Seal seal, SealedEvent one, ProofData data)
    {
        var root = Merkle.RootFrom(Merkle.Leaf(Encoding.UTF8.GetBytes(one.Item)), one.Index, seal.Count, Proof.PathOf(one.Path));
        var isSealing = seal.Leaf.Kind is LeafKind.Seal or LeafKind.Redact; // Both have the count and the root in the same fields.
        Require(isSealing && root is not null && root == seal.Root, "the batch is not under the seal");
        var batch = SealedBatch.Parse(one.Item);
        if (data.Statement is not null)
        {
            Require(Subject.Of(data.Body.Span) == (batch.Batch with { Index = one.Event }).ToString(), "the statement is of another event");
            return new(LeafKind.Event, batch.Tenant, batch.Time, data.Body);
        }

        var content = ChannelContent.Read(one.Channel, data.Body);
        var digest = content?.DigestWith(data.Salt.Span, batch.IsStriped);
        Require(batch.Channels.Any(own => own.Channel == one.Channel && own.Digest == digest), "the events are not those of the batch");
        return one.Event is >= 0 and < BatchBuilder.EventsMax
            && content?.JsonOf(batch.Batch with { Index = one.Event }, batch.Cutoff) is { } json
                ? new(LeafKind.Event, batch.Tenant, batch.Time, json, content.Events - 1)
                : throw new FormatException("the batch has no such event in this channel");
    }

    private static void Require(bool condition, string error)
    {
        if (!condition) throw new FormatException(error);
    }
}
