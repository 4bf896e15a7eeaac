using Massif.Domain;
using NSec.Cryptography;

namespace Massif.Provisioning;

/// <summary>An installation whose files match a list that the domain allows.</summary>
/// <param name="Directory">Its full path.</param>
/// <param name="List">Its version, serial, digest and files.</param>
/// <param name="Signer">The key that signed the list.</param>
/// <param name="Warnings">What the verification cannot guarantee.</param>
public sealed record VerifiedRelease(string Directory, ReleaseList List, PublicKey Signer, IReadOnlyList<string> Warnings);

/// <summary>Checks an installation against the section <c>releases</c> of a domain.</summary>
public static class ReleaseVerifier
{
    internal const string RuntimeNote = "this build uses the machine's .NET runtime, which is not verified; the packages include theirs";

    private const int ErrorsMax = 10;

    /// <summary>Reads every file of an installation. The release is null if and only if there are errors.</summary>
    /// <param name="directory">The installation, such as <see cref="ReleaseSigner.RunningDirectory"/>.</param>
    /// <param name="policy">The allowed releases; null allows none.</param>
    /// <param name="wardenDirectory">Has the lists that an operator signed; null to use only the installation's own.</param>
    public static (VerifiedRelease? Release, IReadOnlyList<string> Errors) Verify(
        string directory, ReleasePolicy? policy, string? wardenDirectory = null)
    {
        if (policy is null) return (null, ["the domain allows no release; run: massif release allow"]);
        try
        {
            var root = InstalledFiles.RootOf(directory);
            Lazy<InstalledFiles> plain = new(() => new(root, followLinks: false)), followed = new(() => new(root, followLinks: true));
            var failures = new List<(int Distance, List<string> Errors)>();
            foreach (var (list, signer, error) in ListsOf(root, policy, wardenDirectory))
            {
                var files = list is { FollowsLinks: true } && signer is not null ? followed : plain;
                var differences = list is null ? [] : files.Value.Compare(list);
                if (error is null && differences.Count == 0) return (new(root, list!, signer!, [.. WarningsOf(list!, files.Value)]), []);
                failures.Add((list is null ? int.MaxValue : differences.Count, error is null ? differences : [error, .. differences]));
            }

            if (failures.Count == 0) return (null, [$"{root} has no signed list of its files; run: massif release sign"]);
            // The list that is closest to the installation explains best what is wrong.
            var errors = failures.MinBy(failure => (failure.Distance, failure.Errors.Count)).Errors;
            return (null, Shorten(errors));
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return (null, [error.Message]);
        }
    }

    /// <summary>Compares an installation with its own list, signed or not. The list is null if and only if there are errors.</summary>
    public static (ReleaseList? List, IReadOnlyList<string> Errors) VerifyInstalled(string directory)
    {
        try
        {
            var root = InstalledFiles.RootOf(directory);
            if (ReleaseList.Load(root) is not { } list) return (null, [$"{root} has no {ReleaseList.FileName}"]);
            var differences = new InstalledFiles(root, list.FollowsLinks).Compare(list);
            return differences.Count == 0 ? (list, []) : (null, Shorten(differences));
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return (null, [error.Message]);
        }
    }

    /// <summary>Returns why a release that is not unpacked yet would be rejected, or null. Only its list is in the directory.</summary>
    /// <exception cref="IOException">The list cannot be read.</exception>
    public static string? CheckList(string directory, ReleasePolicy policy, string? wardenDirectory)
    {
        var files = (ReleaseList.Load(directory) ?? throw new IOException($"{directory} has no {ReleaseList.FileName}")).Files;
        var errors = ListsOf(directory, policy, wardenDirectory)
            .Where(one => one.List is not null && FileDigests.Compare(directory, one.List.Files, files).Count == 0)
            .Select(one => one.Error).ToList();
        return errors.Contains(null) ? null : errors[0];
    }

    private static List<string> Shorten(List<string> errors) =>
        errors.Count > ErrorsMax ? [.. errors[..ErrorsMax], $"{errors.Count - ErrorsMax} more files differ"] : errors;

    private static IEnumerable<SignedList> ListsOf(string root, ReleasePolicy policy, string? wardenDirectory)
    {
        var own = wardenDirectory is null ? null : Path.Combine(wardenDirectory, ReleaseSigner.Folder);
        return (Directory.Exists(own) ? Directory.GetDirectories(own) : []).Order(StringComparer.Ordinal).Append(root)
            .Select(folder => Read(folder, policy)).OfType<SignedList>()
            .OrderByDescending(one => (one.Signer is not null, one.List?.Serial));
    }

    private static SignedList? Read(string folder, ReleasePolicy policy)
    {
        ReleaseList? list = null;
        try
        {
            if ((list = ReleaseList.Load(folder)) is null) return null;
            var (bytes, name) = (list.ToBytes(), $"release {list.Version} in {folder}");
            if (FileDigests.ReadSmall(Path.Combine(folder, ReleaseList.SignatureName)) is not { } signature)
                return new(list, null, $"{name} is not signed; run: massif release sign");
            bool HasSigned(PublicKey key) => SignatureAlgorithm.Ed25519.Verify(key, bytes, signature);
            if (policy.Keys.FirstOrDefault(HasSigned) is { } signer)
            {
                var outdated = $"{name} is outdated: its serial is {list.Serial}, and min_serial is {policy.MinSerial}";
                return new(list, signer, list.Serial < policy.MinSerial ? outdated : null);
            }

            var claimed = Path.Combine(folder, ReleaseList.SignerName);
            return new(list, null, File.Exists(claimed) && ReleaseKey.LoadPublic(claimed) is var other && HasSigned(other)
                ? $"{name} is signed by the unknown key {ReleaseKey.TextOf(other)}"
                : $"{name} has a signature that no allowed key made for this {ReleaseList.FileName}");
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return new(list, null, error.Message);
        }
    }

    private static IEnumerable<string> WarningsOf(ReleaseList list, InstalledFiles files)
    {
        if (!list.IsSelfContained) yield return RuntimeNote;
        if (files.Writable is [var first, .. var rest])
            yield return $"users other than root can change {first}" + (rest.Count > 0 ? $" and {rest.Count} more paths" : "");
    }

    private sealed record SignedList(ReleaseList? List, PublicKey? Signer, string? Error);
}
