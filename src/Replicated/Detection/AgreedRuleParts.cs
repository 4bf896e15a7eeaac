using System.Collections.Immutable;
using Massif.Cep;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Query;
using Massif.Reb.Kernel;
using Massif.Replicated.Framework;
using Massif.RuleFiles;

namespace Massif.Replicated.Detection;

/// <summary>The compressed parts of large rule files: those of the retained versions, and uploads that no version names yet.</summary>
public sealed class AgreedRuleParts(DomainDescription domain)
    : StoredValue<RulePartState>("rule-parts", Format, domain, new([], [])), IOrderedApplication
{
    /// <summary>The most characters of the retained parts. Above it, the oldest versions go. Two versions of any size fit.</summary>
    public const int MaxRetainedLength = 2 * RulePartList.MaxPackedLength;

    /// <summary>The most characters of all uploads. The largest file finds space even if two other signers try to use it all.</summary>
    public const int MaxUploadedLength = 3 * (RulePartList.MaxPackedLength + (RulePartList.MaxParts * EntryLength));

    // What an upload counts in addition to its text, so that their number is bounded too.
    private const int EntryLength = 512;

    private static readonly StateFormat Format = new StateFormat()
        .With<RulePartState>("retained uploads")
        .With<StoredRulePart>("hash length packed")
        .With<RulePartUpload>("signer time part");

    /// <summary>Gets how long an upload is stored, which is longer than a proposal that names it is valid.</summary>
    public TimeSpan UploadLifetime { get; } = TimeSpan.FromHours(domain.Approvals.ValidHours + 1);

    /// <summary>Returns a compressed part, also one that is only uploaded; null if there is none with this hash.</summary>
    public string? Find(string hash) =>
        Current.Retained.Concat(Current.Uploads.Select(upload => upload.Part)).FirstOrDefault(part => part.Hash == hash)?.Packed;

    /// <inheritdoc />
    /// <remarks>Uploads from far in the future were made before agreed time was set back.</remarks>
    public void BeginCut(long time)
    {
        var lifetime = UploadLifetime.Ticks * 100;
        if (Current.Uploads.IsEmpty) return;
        var remaining = Current.Uploads.RemoveAll(upload => Math.Abs(time - upload.Time) > lifetime);
        if (remaining.Count < Current.Uploads.Count) Current = Current with { Uploads = remaining };
    }

    /// <summary>Compiles stored parts. It reads no state, so any thread may call it.</summary>
    internal static RuleSet? Compile(IReadOnlyList<StoredRulePart> parts, ConfigErrors errors, RuleSet previous, Dialect dialect) =>
        PartedRules.Compile(
            [.. parts.Select(part => part.Hash)], index => RuleFilePart.Decompress(parts[index].Packed, out _)!, errors, previous, dialect);

    /// <summary>Returns the parts that some hashes name, without those that are missing.</summary>
    /// <param name="hashes">The hashes.</param>
    /// <param name="signer">Whose uploads count. Those of others could expire at any time, or be compressed badly on purpose.</param>
    internal List<StoredRulePart> Resolve(IEnumerable<string> hashes, string? signer = null)
    {
        var usable = Current.Retained.Concat(Current.Uploads.Where(upload => upload.Signer == signer).Select(upload => upload.Part))
            .DistinctBy(part => part.Hash).ToDictionary(part => part.Hash, StringComparer.Ordinal);
        return [.. hashes.Select(usable.GetValueOrDefault).OfType<StoredRulePart>()];
    }

    /// <summary>Stores uploads. Where space is short, the signer who uses most of it loses the oldest ones.</summary>
    internal void Upload(IReadOnlyList<StoredRulePart> parts, string signer, long time)
    {
        var hashes = parts.Select(part => part.Hash).ToHashSet(StringComparer.Ordinal);
        var uploads = Current.Uploads.RemoveAll(upload => upload.Signer == signer && hashes.Contains(upload.Part.Hash))
            .AddRange(parts.Select(part => new RulePartUpload(signer, time, part)));
        var excess = uploads.Sum(CostOf) - MaxUploadedLength;
        if (excess > 0) uploads = Evict(uploads, excess);
        Current = Current with { Uploads = uploads };
    }

    /// <summary>Retains exactly these parts, and drops a signer's uploads of them.</summary>
    internal void Retain(IReadOnlyList<StoredRulePart> parts, string signer)
    {
        if (parts.Count == 0 && Current.Retained.IsEmpty) return;
        var hashes = parts.Select(part => part.Hash).ToHashSet(StringComparer.Ordinal);
        Current = new([.. parts], Current.Uploads.RemoveAll(upload => upload.Signer == signer && hashes.Contains(upload.Part.Hash)));
    }

    private static long CostOf(RulePartUpload upload) => EntryLength + upload.Part.Packed.Length;

    private static ImmutableList<RulePartUpload> Evict(ImmutableList<RulePartUpload> uploads, long excess)
    {
        var used = new SortedDictionary<string, long>(StringComparer.Ordinal);
        foreach (var upload in uploads) used[upload.Signer] = used.GetValueOrDefault(upload.Signer) + CostOf(upload);
        var oldestFirst = uploads.GroupBy(upload => upload.Signer).ToDictionary(same => same.Key, same => new Queue<RulePartUpload>(same));
        var evicted = new HashSet<RulePartUpload>(ReferenceEqualityComparer.Instance);
        while (excess > 0)
        {
            var oldest = oldestFirst[used.MaxBy(signer => signer.Value).Key].Dequeue();
            evicted.Add(oldest);
            used[oldest.Signer] -= CostOf(oldest);
            excess -= CostOf(oldest);
        }

        return uploads.RemoveAll(evicted.Contains);
    }
}

/// <summary>The state of <see cref="AgreedRuleParts"/>.</summary>
/// <param name="Retained">The parts of the versions that the cores retain, each once.</param>
/// <param name="Uploads">The uploads, oldest first.</param>
public sealed record RulePartState(ImmutableList<StoredRulePart> Retained, ImmutableList<RulePartUpload> Uploads);

/// <summary>A part of a rule file.</summary>
/// <param name="Hash">The hash of its text.</param>
/// <param name="Length">The number of characters of its text.</param>
/// <param name="Packed">Its compressed text, as one line.</param>
public sealed record StoredRulePart(string Hash, int Length, string Packed);

/// <summary>A part that waits for the decision that names it.</summary>
/// <param name="Signer">The operator or console that uploaded it.</param>
/// <param name="Time">When, in agreed time; nanoseconds since 1970 UTC.</param>
/// <param name="Part">The part.</param>
public sealed record RulePartUpload(string Signer, long Time, StoredRulePart Part);
