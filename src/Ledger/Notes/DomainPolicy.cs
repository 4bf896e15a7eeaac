using Massif.Domain;
using NSec.Cryptography;
using static System.FormattableString;

namespace Massif.Ledger;

/// <summary>Derives the keys and the policy of a domain's ledger from its description.</summary>
/// <remarks>
/// A policy accepts the signature of any one log key, so each core is also a witness, and f + 1 of them are required. Cores
/// sign with the keys that the description pins. Their other signatures start with a zero byte within the first four, which a note cannot.
/// </remarks>
public static class DomainPolicy
{
    /// <summary>Returns the key with which a core cosigns.</summary>
    public static NoteKey CosignerKey(DomainDescription domain, string id, PublicKey key)
    {
        ArgumentNullException.ThrowIfNull(domain);
        return new($"massif/{domain.Name}/{id}", NoteKeyType.Cosigner, key);
    }

    /// <summary>Returns a checkpoint with the log signature and the cosignature of a core.</summary>
    public static Checkpoint Sign(DomainDescription domain, string id, Key secret, TreeHead head, DateTimeOffset time)
    {
        ArgumentNullException.ThrowIfNull(secret);
        ArgumentNullException.ThrowIfNull(head);
        var log = new NoteKey(head.Origin, NoteKeyType.Log, secret.PublicKey);
        return new(head, [log.Sign(secret, head), CosignerKey(domain, id, secret.PublicKey).Sign(secret, head, time)]);
    }

    /// <summary>Returns the policy that requires f + 1 cores.</summary>
    public static Policy OfCores(DomainDescription domain, string origin) => Policy.Parse(TextOf(domain, origin));

    /// <summary>Returns the text of that policy.</summary>
    public static string TextOf(DomainDescription domain, string origin)
    {
        ArgumentNullException.ThrowIfNull(domain);
        static string NameOf(DomainNode core) => core.Id == "none" ? "None" : core.Id; // The format reserves this name.
        string[] lines =
        [
            Invariant($"# Ledger of the Massif domain {domain.Name}, with the cores of epoch {domain.Epoch}."),
            .. domain.Replicas.Select(core => $"log {new NoteKey(origin, NoteKeyType.Log, core.EndToEndKeys.Signature)}"),
            "",
            .. domain.Replicas.Select(core => $"witness {NameOf(core)} {CosignerKey(domain, core.Id, core.EndToEndKeys.Signature)}"),
            // The group's name is capitalized, so that it cannot collide with an ID.
            Invariant($"group Cores {domain.Quorums.OneCorrect} {string.Join(' ', domain.Replicas.Select(NameOf))}"),
            "",
            "quorum Cores",
        ];
        return string.Concat(lines.Select(line => line + "\n"));
    }
}
