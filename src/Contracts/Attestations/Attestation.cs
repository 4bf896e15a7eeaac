using System.Text;

namespace Massif.Contracts;

/// <summary>What a warden says that it started, or why it started nothing. All text is printable ASCII.</summary>
/// <param name="KeyEpoch">The epoch in which the node got its keys.</param>
/// <param name="Started">What it started; null if it rejected the start.</param>
/// <param name="Image">The image of the instance, if one was drawn.</param>
/// <param name="Note">The errors of a rejected start, or the warnings of another.</param>
public sealed record Attestation(uint KeyEpoch, AttestedStart? Started, string? Image, string? Note)
{
    /// <summary>The topic of its post.</summary>
    public const string Topic = "attest";

    private const int TextMax = 1_000;

    /// <summary>Reads the body of a post or ledger entry; null if it is invalid.</summary>
    public static Attestation? Read(string body) =>
        Ascii.IsValid(body) && ApiJson.TryRead<Attestation>(Encoding.ASCII.GetBytes(body)) is { } read
        && read.Image == Clean(read.Image) && read.Note == Clean(read.Note) && (read.Started?.IsValid() ?? read.Note is not null)
            ? read
            : null;

    /// <summary>Shortens a text and replaces the characters that an attestation cannot have. Null if it is empty.</summary>
    public static string? Clean(string? text) =>
        string.IsNullOrEmpty(text) ? null : string.Concat(text.Take(TextMax).Select(c => c is >= ' ' and <= '~' ? c : '?'));

    /// <summary>Returns one line for people.</summary>
    public string Describe() => Started is not { } start ? $"start rejected: {Note}" : FormattableString.Invariant(
        $"started {start.Version} (release {start.Release[..12]}, configuration {start.Configuration[..12]}, key epoch {KeyEpoch}")
        + (Image is null ? ")" : $", image {Image})");
}

/// <summary>A verified release and configuration.</summary>
/// <param name="Version">The version of Massif.</param>
/// <param name="Serial">The release's serial number.</param>
/// <param name="Release">SHA-256 of its list of files, in hex.</param>
/// <param name="Signer">The key that signed the list, as in the domain description.</param>
/// <param name="Configuration">SHA-256 of the list of the node's configuration files, in hex.</param>
public sealed record AttestedStart(string Version, long Serial, string Release, string Signer, string Configuration)
{
    internal bool IsValid() => IsWord(Version) && Serial >= 0 && IsDigest(Release) && IsWord(Signer) && IsDigest(Configuration);

    private static bool IsWord(string text) => text.Length is > 0 and <= 64 && text.All(c => c is > ' ' and <= '~');

    private static bool IsDigest(string text) => text.Length == 64 && text.All(char.IsAsciiHexDigitLower);
}
