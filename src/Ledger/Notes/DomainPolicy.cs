using Massif.Domain;
using NSec.Cryptography;
using static System.FormattableString;

namespace Massif.Ledger;

/// <summary>Derives the keys and the policy of a domain's ledger from its description.</summary>
/// <remarks>
/// A policy accepts the signature of any one log key, so each core is also a witness, and f + 1 of them are required. Cores and holders
/// sign with the keys that the description pins. Their other signatures have a zero byte among the first four, which a note cannot.
/// </remarks>
public static class DomainPolicy
{
    /// <summary>The start of the key names of all cores and holders.</summary>
    public const string NamePrefix = "massif/";

    internal const string EpochMark = "with the cores of epoch ", CoreGroup = "Cores";

    /// <summary>Returns the holders of a domain.</summary>
    public static IReadOnlyList<DomainOperator> HoldersOf(DomainDescription domain) =>
        [.. domain.Operators.Where(one => one.Role == OperatorRole.Holder)];

    /// <summary>Returns the key with which a core or a holder cosigns.</summary>
    public static NoteKey CosignerKey(DomainDescription domain, string id, PublicKey key) =>
        new($"{NamePrefix}{domain.Name}/{id}", NoteKeyType.Cosigner, key);

    /// <summary>Returns a checkpoint with the log signature and the cosignature of a core or a holder.</summary>
    public static Checkpoint Sign(DomainDescription domain, string id, Key secret, TreeHead head, DateTimeOffset time) =>
        new(head, Sign(domain, id, secret, head.Origin, head.Text, time));

    /// <summary>Returns those two signatures for the text of any note.</summary>
    public static NoteSignature[] Sign(DomainDescription domain, string id, Key secret, string origin, string text, DateTimeOffset time) =>
    [
        new NoteKey(origin, NoteKeyType.Log, secret.PublicKey).Sign(secret, text),
        CosignerKey(domain, id, secret.PublicKey).Sign(secret, text, time),
    ];

    /// <summary>Returns the policy that requires f + 1 cores.</summary>
    public static Policy OfCores(DomainDescription domain, string origin) => Policy.Parse(TextOf(domain, origin));

    /// <summary>Returns the text of that policy.</summary>
    public static string TextOf(DomainDescription domain, string origin) => TextOf(domain, origin, [], []);

    /// <summary>Returns the text of a policy that also requires a majority of some holders, and a majority of some witnesses.</summary>
    public static string TextOf(
        DomainDescription domain, string origin, IReadOnlyList<DomainOperator> holders, IReadOnlyList<NoteKey> witnesses)
    {
        List<string> lines = [Invariant($"# Ledger of the Massif domain {domain.Name}, {EpochMark}{domain.Epoch}.")];
        lines.AddRange(domain.Replicas.Select(core => $"log {new NoteKey(origin, NoteKeyType.Log, core.EndToEndKeys.Signature)}"));
        var groups = new List<string>();
        Add(CoreGroup, domain.Quorums.OneCorrect, [.. domain.Replicas.Select(core => Member(core.Id, core.EndToEndKeys.Signature))]);
        Add("Holders", (holders.Count / 2) + 1, [.. holders.Select(holder => Member(holder.Id, holder.Key))]);
        Add("Witnesses", (witnesses.Count / 2) + 1, [.. witnesses.Select(key => (key.Name, key))]);
        lines.Add("");
        if (groups.Count > 1) lines.Add($"group All all {string.Join(' ', groups)}");
        lines.Add($"quorum {(groups.Count > 1 ? "All" : groups[0])}");
        return string.Concat(lines.Select(line => line + "\n"));

        // The format reserves the name "none".
        (string, NoteKey) Member(string id, PublicKey key) => (id == "none" ? "None" : id, CosignerKey(domain, id, key));

        // Group names are capitalized, so that they cannot collide with IDs.
        void Add(string group, int threshold, List<(string Name, NoteKey Key)> members)
        {
            if (members.Count == 0) return;
            lines.AddRange(["", .. members.Select(member => $"witness {member.Name} {member.Key}")]);
            lines.Add(Invariant($"group {group} {threshold} {string.Join(' ', members.Select(member => member.Name))}"));
            groups.Add(group);
        }
    }
}
