using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;

namespace Massif.Provisioning;

/// <summary>The files of a release, in the format of <c>sha256sum</c>. Comment lines carry the version and the serial number.</summary>
/// <param name="Version">The version of Massif.</param>
/// <param name="Serial">Rises with each release.</param>
/// <param name="FollowsLinks">Whether symbolic links stand for their targets, as in the precompiled mirror of a source build.</param>
/// <param name="Files">SHA-256 by relative path.</param>
public sealed record ReleaseList(string Version, long Serial, bool FollowsLinks, IReadOnlyDictionary<string, string> Files)
{
    /// <summary>The file names of the list, of its Ed25519 signature, and of the public key that claims to have made it.</summary>
    public const string FileName = "SHA256SUMS", SignatureName = FileName + ".sig", SignerName = FileName + ".pub";

    internal const string Runtime = "libcoreclr.so";

    private const string Follow = "# links: follow\n";

    private static readonly Regex Header = new(
        $@"\A# massif release 1\n# version: ([0-9A-Za-z.+-]{{1,64}})\n# serial: ([0-9]{{1,18}})\n({Follow})?");

    /// <summary>Gets whether the release includes the .NET runtime.</summary>
    public bool IsSelfContained => Files.ContainsKey(Runtime);

    /// <summary>Gets the SHA-256 of the list, which identifies the release.</summary>
    public string Digest => Convert.ToHexStringLower(SHA256.HashData(ToBytes()));

    /// <summary>Reads the list in a directory; null if it has none.</summary>
    /// <exception cref="IOException">It is unreadable or malformed.</exception>
    public static ReleaseList? Load(string directory)
    {
        var file = Path.Combine(directory, FileName);
        if (FileDigests.ReadSmall(file) is not { } bytes) return null;
        var text = Encoding.UTF8.GetString(bytes);
        if (Header.Match(text) is not { Success: true, Groups: var groups })
            throw new IOException($"{file} does not begin with the format, version and serial of a release");
        var serial = long.Parse(groups[2].Value, CultureInfo.InvariantCulture);
        var list = new ReleaseList(groups[1].Value, serial, groups[3].Success, FileDigests.Parse(file, text));
        return bytes.AsSpan().SequenceEqual(list.ToBytes()) ? list : throw new IOException($"{file} is truncated, unsorted or edited");
    }

    /// <summary>Returns the bytes that are signed.</summary>
    public byte[] ToBytes() => Encoding.UTF8.GetBytes(FormattableString.Invariant(
        $"# massif release 1\n# version: {Version}\n# serial: {Serial}\n{(FollowsLinks ? Follow : "")}{FileDigests.Format(Files)}"));
}
