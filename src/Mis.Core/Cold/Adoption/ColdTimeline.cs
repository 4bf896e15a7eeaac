using Massif.Archive;
using Massif.Domain;

namespace Massif.Mis.Core.Cold;

/// <summary>What the signatures of an object show.</summary>
public enum ColdStanding
{
    /// <summary>Too few cores have signed it.</summary>
    Unvouched,

    /// <summary>Enough cores have signed it, but in a timeline that a recovery or restore has left.</summary>
    Abandoned,

    /// <summary>It has the events that were ordered at its positions.</summary>
    Vouched,
}

/// <summary>The standing of an object.</summary>
/// <param name="Standing">The standing.</param>
/// <param name="Entry">Its entry: the signed one if it is vouched for, and otherwise the one that its table gives.</param>
/// <param name="Origin">The origin under which it was signed; null unless it is vouched for.</param>
public sealed record ColdJudgment(ColdStanding Standing, ColdObject Entry, string? Origin = null);

/// <summary>The cores of one epoch.</summary>
/// <param name="Faults">How many of them may lie.</param>
/// <param name="Keys">Their signature keys in base64.</param>
/// <param name="LastPosition">The last position of the epoch. Its keys are retired or outnumbered later, and vouch for no more.</param>
public sealed record ColdSigners(int Faults, IReadOnlySet<string> Keys, ulong LastPosition = ulong.MaxValue)
{
    /// <summary>Returns the cores of a description, whose epoch has no known end.</summary>
    public static ColdSigners Of(DomainDescription domain) =>
        new(domain.Quorums.Faults, domain.Replicas.Select(core => ColdSigning.TextOf(core.EndToEndKeys.Signature)).ToHashSet());
}

/// <summary>Decides which cold objects belong to the history of a domain. Pure.</summary>
/// <param name="Domain">The name of the domain.</param>
/// <param name="Origins">The last valid position under each origin that the history has had; null to accept any origin.</param>
/// <param name="Epochs">The cores whose signatures count.</param>
public sealed record ColdTimeline(string Domain, IReadOnlyDictionary<string, ulong>? Origins, IReadOnlyList<ColdSigners> Epochs)
{
    /// <summary>Returns the timeline of descriptions of one domain whose epochs have no known ends.</summary>
    /// <remarks>The largest f applies to all, because the only core of an early epoch may be a faulty one of a later epoch.</remarks>
    public static ColdTimeline Of(IReadOnlyList<DomainDescription> descriptions, string? origin)
    {
        var faults = descriptions.Max(description => description.Quorums.Faults);
        var origins = origin is null ? null : new Dictionary<string, ulong> { [origin] = ulong.MaxValue };
        return new(descriptions[0].Name, origins, [.. descriptions.Select(one => ColdSigners.Of(one) with { Faults = faults })]);
    }

    /// <summary>Adds the cores of later epochs. The largest f of all epochs applies to them.</summary>
    public ColdTimeline With(IReadOnlyList<ColdSigners> later)
    {
        var faults = Epochs.Concat(later).Max(epoch => epoch.Faults);
        return this with { Epochs = [.. Epochs, .. later.Select(epoch => epoch with { Faults = faults })] };
    }

    /// <summary>Returns the timeline for a tenant's objects. Their signatures name the tenant, so none passes for another's.</summary>
    public ColdTimeline For(string tenant) => this with { Domain = DomainTenant.Qualify(tenant, Domain) };

    /// <summary>Returns whether a signature is valid and from a core of the domain.</summary>
    public bool Knows(ColdSignature signature) =>
        signature.Domain == Domain && Epochs.Any(epoch => epoch.Keys.Contains(signature.Key)) && ColdSigning.IsValid(signature);

    /// <summary>Returns whether the history has the positions that a signature names under its origin.</summary>
    public bool Has(ColdSignature signature) => Origins is null || signature.Entry.Last <= Origins.GetValueOrDefault(signature.Origin);

    /// <summary>Judges a readable object. f + 1 cores of one epoch must have signed the same entry.</summary>
    public ColdJudgment Judge(FoundObject found)
    {
        var stored = found.Entry ?? throw new ArgumentException("The object has no entry.", nameof(found));
        var standing = ColdStanding.Unvouched;
        var valid = found.Signatures.Where(signature => signature.Entry.Hash == stored.Hash && Knows(signature));
        foreach (var alike in valid.GroupBy(signature => ColdSignature.ContentOf(signature.Entry)))
        {
            var entry = alike.First().Entry with { Name = stored.Name, Version = stored.Version, IsDamaged = false };
            var current = alike.Where(Has).ToList();
            if (Epochs.Any(epoch => entry.Last <= epoch.LastPosition && HasQuorum(epoch, current)))
                return new(ColdStanding.Vouched, entry, current[0].Origin);
            if (current.Count < alike.Count() && Epochs.Any(epoch => HasQuorum(epoch, alike))) standing = ColdStanding.Abandoned;
        }

        return new(standing, stored);
    }

    /// <summary>Returns the erasures that f + 1 cores of one epoch have signed, under any origin.</summary>
    /// <param name="files">Untrusted results of <see cref="ErasureNote.Sign"/>.</param>
    public List<ErasureNote> FindVouched(IEnumerable<string> files)
    {
        var signed =
            from file in files
            let parts = file.Split(' ', 3)
            where parts.Length == 3 && Epochs.Any(epoch => epoch.Keys.Contains(parts[0]))
            where ColdSigning.KeyOf(parts[0]) is { } key && BackupSignatures.Erasure.Verify(key, Domain, parts[2], parts[1])
            group parts[0] by parts[2];
        var vouched = signed.Where(keys => Epochs.Any(epoch => epoch.Keys.Count(keys.Contains) > epoch.Faults));
        return [.. vouched.Select(keys => ErasureNote.Parse(keys.Key)).OfType<ErasureNote>()];
    }

    private static bool HasQuorum(ColdSigners epoch, IEnumerable<ColdSignature> signatures) =>
        signatures.Select(signature => signature.Key).Distinct().Count(epoch.Keys.Contains) > epoch.Faults;
}
