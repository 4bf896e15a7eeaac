using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using Massif.Reb.Protocol;

namespace Massif.Domain;

/// <summary>What cores sign about the state in a backup. A restore records it in the notes of its description.</summary>
/// <param name="Time">The agreed time of the state, in whole seconds.</param>
/// <param name="State">The SHA-256 of the state in hex.</param>
/// <param name="Description">The SHA-256 of the description of its epoch in hex.</param>
/// <param name="Signatures">The signatures by core.</param>
public sealed partial record StateAttestation(
    DateTimeOffset Time, string State, string Description, IReadOnlyDictionary<string, string> Signatures)
{
    private const string Restored = "restored from the backup of ";
    private const string TimeFormat = SignedTime.Format;
    private const int MaxNoted = 32;

    /// <summary>Returns the SHA-256 of a description in hex.</summary>
    public static string HashOf(string description) => Digest.Of(Encoding.UTF8.GetBytes(description)).ToString();

    /// <summary>Returns whether an epoch begins with a state from a backup.</summary>
    public static bool IsRestore(DomainDescription domain) =>
        domain is { RestartState: not null, RestartNotes: [var first, ..] } && first.StartsWith(Restored, StringComparison.Ordinal);

    /// <summary>Reads what <see cref="ToNotes"/> wrote; null for any other notes.</summary>
    public static StateAttestation? FromNotes(IReadOnlyList<string> notes)
    {
        if (notes is not [var first, var second, ..] || !first.StartsWith(Restored, StringComparison.Ordinal)
            || Hashes().Match(second) is not { Success: true } hashes
            || SignedTime.Parse(first[Restored.Length..]) is not { } time)
        {
            return null;
        }

        var signatures = notes.Skip(2).Select(note => Signature().Match(note)).Where(match => match.Success)
            .DistinctBy(match => match.Groups[1].Value).ToDictionary(match => match.Groups[1].Value, match => match.Groups[2].Value);
        return new(time, hashes.Groups[1].Value, hashes.Groups[2].Value, signatures);
    }

    /// <summary>Returns the text that a core signs.</summary>
    public string Statement() => $"{Stamp()} {State} {Description}";

    /// <summary>Returns the cores of a domain whose signatures are valid.</summary>
    public IReadOnlyList<string> SignersIn(DomainDescription domain) =>
    [
        .. domain.Replicas.Where(core => Signatures.TryGetValue(core.Id, out var signature)
            && BackupSignatures.State.Verify(core.EndToEndKeys.Signature, domain.Name, Statement(), signature)).Select(core => core.Id),
    ];

    /// <summary>Returns the notes of a restore.</summary>
    public IReadOnlyList<string> ToNotes() =>
    [
        Restored + Stamp(),
        $"state {State}, description {Description}",
        .. Signatures.OrderBy(one => one.Key, StringComparer.Ordinal).Take(MaxNoted).Select(one => $"attested by {one.Key}: {one.Value}"),
    ];

    private string Stamp() => Time.UtcDateTime.ToString(TimeFormat, CultureInfo.InvariantCulture);

    [GeneratedRegex("^state ([0-9a-f]{64}), description ([0-9a-f]{64})$")]
    private static partial Regex Hashes();

    [GeneratedRegex(@"^attested by (\S+): (\S+)$")]
    private static partial Regex Signature();
}
