using System.Text;
using System.Text.Json;
using Massif.Domain;
using NSec.Cryptography;

namespace Massif.Ledger;

/// <summary>What a holder says about its copy. It is signed, so a core can withhold it but not alter it.</summary>
/// <param name="Holder">The ID of the holder.</param>
/// <param name="Time">When it was written, by the holder's clock.</param>
/// <param name="CorruptFiles">Corrupt files that the holder has found since it started.</param>
/// <param name="RestoredFiles">Files that it has completed or replaced in that time.</param>
/// <param name="IncompleteFiles">Files that it could not restore.</param>
/// <param name="Fork">Why it has rejected a checkpoint as a fork; null if it has no such evidence.</param>
/// <param name="Witnesses">The verifier keys of the witnesses that it asks.</param>
/// <param name="Checkpoints">Its newest checkpoints, oldest first, with its own cosignature and those of the witnesses.</param>
public sealed record HolderReport(
    string Holder, DateTimeOffset Time, long CorruptFiles, long RestoredFiles, long IncompleteFiles, string? Fork,
    IReadOnlyList<string> Witnesses, IReadOnlyList<string> Checkpoints)
{
    /// <summary>The largest signed report in bytes.</summary>
    public const int BytesMax = 128 * 1024;

    /// <summary>The most checkpoints in a report.</summary>
    public const int CheckpointsMax = 32;

    /// <summary>The most witnesses of one holder.</summary>
    public const int WitnessesMax = 8;

    private static readonly JsonSerializerOptions Json = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower,
        IgnoreReadOnlyProperties = true,
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
    };

    /// <summary>Gets the newest tree that it endorses; null if it has none.</summary>
    public TreeHead? Head => Checkpoints is [.., var last] ? Checkpoint.Parse(last)?.Head : null;

    /// <summary>Reads what <see cref="Sign"/> wrote; null unless it is well-formed and signed by a holder of the domain.</summary>
    public static HolderReport? Open(string text, DomainDescription domain)
    {
        if (text.Length > BytesMax || text.Split('\n') is not [var json, var encoded, ""]) return null;
        try
        {
            return JsonSerializer.Deserialize<HolderReport>(json, Json) is { } report
                && report.Witnesses.Count <= WitnessesMax && report.Checkpoints.Count <= CheckpointsMax
                && !report.Witnesses.Concat(report.Checkpoints).Contains(null)
                && DomainPolicy.HoldersOf(domain).FirstOrDefault(holder => holder.Id == report.Holder) is { } signer
                && Base64Text.ToBytes(encoded) is { } signature
                && SignatureAlgorithm.Ed25519.Verify(signer.Key, MessageOf(domain, json), signature)
                    ? report
                    : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    /// <summary>Returns one line of JSON, and one with its signature in base64.</summary>
    public string Sign(DomainDescription domain, Key secret)
    {
        var json = JsonSerializer.Serialize(this, Json);
        return $"{json}\n{Convert.ToBase64String(SignatureAlgorithm.Ed25519.Sign(secret, MessageOf(domain, json)))}\n";
    }

    /// <summary>Returns its checkpoints that a filter accepts, each with only the cosignatures that are valid.</summary>
    /// <remarks>An invalid line under the name of a core or another holder would make a whole proof invalid.</remarks>
    internal IEnumerable<Checkpoint> Verified(DomainDescription domain, Func<TreeHead, bool> filter)
    {
        var own = DomainPolicy.CosignerKey(domain, Holder, DomainPolicy.HoldersOf(domain).First(one => one.Id == Holder).Key);
        List<NoteKey> keys = [own, .. Witnesses.Select(Witness.ParseKey).OfType<NoteKey>().Distinct()];
        foreach (var (head, lines) in Checkpoints.Select(Checkpoint.Parse).OfType<Checkpoint>().Where(one => filter(one.Head)))
        {
            var valid = keys.Select(key => lines.FirstOrDefault(key.IsNamedBy) is { } line && key.Verifies(line, head) ? line : null);
            yield return new(head, [.. valid.OfType<NoteSignature>()]);
        }
    }

    // A note cannot start with a zero byte, so the uses of the key are separate.
    private static byte[] MessageOf(DomainDescription domain, string json) =>
        Encoding.UTF8.GetBytes($"\0massif holder report\n{domain.Name}\n{json}");
}

/// <summary>Combines the endorsements of several holders.</summary>
public static class Endorsements
{
    /// <summary>Returns the endorsed trees that contain the leaf of a proof, those with the most cosignatures first.</summary>
    /// <param name="proof">The proof.</param>
    /// <param name="reports">Reports that <see cref="HolderReport.Open"/> returned.</param>
    /// <param name="domain">The domain.</param>
    /// <param name="policy">Limits the cosignatures to those that it knows; null for all.</param>
    public static IEnumerable<Checkpoint> Covering(Proof proof, IEnumerable<HolderReport> reports, DomainDescription domain, Policy? policy)
    {
        var own = proof.Checkpoint.Head;
        return reports.SelectMany(report => report.Verified(domain, head => head.Origin == own.Origin && head.Size > proof.Index))
            .GroupBy(one => one.Head)
            .Select(alike => new Checkpoint(
                alike.Key,
                [
                    .. alike.SelectMany(one => one.Signatures)
                        .Where(line => policy?.Keys.Any(key => key.Verifies(line, alike.Key)) != false)
                        .DistinctBy(line => (line.Name, line.KeyId)),
                ]))
            .Where(one => one.Signatures.Count > 0)
            .OrderByDescending(one => (
                one.Signatures.Count(line => line.Name.StartsWith(DomainPolicy.NamePrefix, StringComparison.Ordinal)),
                one.Signatures.Count, one.Head == own, one.Head.Size));
    }
}
