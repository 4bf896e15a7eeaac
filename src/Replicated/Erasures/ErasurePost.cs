using System.Text;
using Massif.Cep;
using Massif.Contracts;
using Massif.Replicated.Framework;

namespace Massif.Replicated.Erasures;

/// <summary>What a core has found out about the events of one batch that an erasure names.</summary>
public enum BatchFinding : byte
{
    /// <summary>The batch matches its seal, and the line has the digest of what remains.</summary>
    Sealed,

    /// <summary>The core has the events, but no seal for them.</summary>
    Unsealed,

    /// <summary>The core does not have the events.</summary>
    Absent,

    /// <summary>An earlier erasure has erased them all.</summary>
    Repeated,

    /// <summary>The tenant's batch at that position has no such events in that channel.</summary>
    Misnamed,

    /// <summary>A hold covers the own time of one of the events, or an alarm in the ledger that lists one.</summary>
    Held,
}

/// <summary>The vote of a core on one batch of an erasure.</summary>
/// <param name="Batch">The line of the decision.</param>
/// <param name="Finding">What the core has found.</param>
/// <param name="Line">The line of the redaction; null if nothing is to be erased.</param>
/// <param name="First">The earliest of the batch's agreed time and the events' arrival, in nanoseconds since 1970 UTC.</param>
/// <param name="Last">The latest of them.</param>
public sealed record BatchVote(string Batch, BatchFinding Finding, string? Line = null, long First = 0, long Last = 0)
{
    /// <summary>Gets what recognizes the links and names that the events have shown; null without the events.</summary>
    public ErasedTraces? Traces { get; init; }
}

/// <summary>A post of a core: its votes on some batches of an erasure, or else its progress.</summary>
/// <param name="Erasure">The ledger entry of the erasure; 0 without votes.</param>
/// <param name="Votes">The votes.</param>
/// <param name="Progress">The progress; null with votes.</param>
/// <param name="Entries">With the progress: entries of the ledger whose bodies quote erased events.</param>
public sealed record ErasurePost(long Erasure, IReadOnlyList<BatchVote> Votes, CoreErasure? Progress, IReadOnlyList<long> Entries)
{
    /// <summary>The topic of the posts.</summary>
    public const string Topic = "erasures";

    /// <summary>The most entries in a post. Further ones follow when these are erased.</summary>
    public const int MaxEntries = 2_048;

    private static readonly StateJson Json = Declare(new())
        .With<ErasurePost>("erasure votes progress entries finished deleted_here")
        .With<BatchVote>("batch finding line first last traces")
        .With<ErasedTraces>("first last digests")
        .Canonical;

    /// <summary>Gets the erasures that the core has finished while an earlier one of another tenant waits; null for none.</summary>
    public IReadOnlyList<long>? Finished { get; init; }

    /// <summary>Gets the redaction up to which the core has deleted its own copies; null unless that is ahead of its progress.</summary>
    public long? DeletedHere { get; init; }

    /// <summary>Reads a post; null if it is malformed or too large.</summary>
    public static ErasurePost? Read(string body)
    {
        try
        {
            var post = Json.Read<ErasurePost>(Encoding.UTF8.GetBytes(body));
            var isText = post.Progress?.Waiting == CoreErasure.Fit(post.Progress?.Waiting);
            var isBounded = post is { Votes.Count: <= AgreedErasures.Window, Entries.Count: <= MaxEntries }
                && post.Finished is not { Count: > AgreedErasures.MaxListed };
            return isText && isBounded ? post : null;
        }
        catch (FormatException)
        {
            return null;
        }
    }

    /// <summary>Returns the body of the post.</summary>
    public string ToText() => Encoding.UTF8.GetString(Json.ToBytes(this));

    /// <summary>Declares the types that both the posts and the state have.</summary>
    internal static StateFormat Declare(StateFormat format) => format
        .With<BatchFinding>("sealed unsealed absent repeated misnamed held")
        .With<CoreErasure>("core hidden deleted waiting locked_until");
}
