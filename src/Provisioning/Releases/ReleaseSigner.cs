using System.Diagnostics;
using System.Text;
using Massif.Domain;
using Massif.Storage;
using NSec.Cryptography;

namespace Massif.Provisioning;

/// <summary>Signs releases. Failures are an <see cref="IOException"/> with a message for the user.</summary>
public static class ReleaseSigner
{
    /// <summary>The folder of a warden's directory with the lists that an operator has signed, each in a folder of its own.</summary>
    public const string Folder = "releases";

    /// <summary>Gets or sets the directory of the program. A host that starts it from another directory sets this.</summary>
    public static string RunningDirectory { get; set; } = Path.TrimEndingDirectorySeparator(AppContext.BaseDirectory);

    /// <summary>Signs the running program for some wardens, and returns the section <c>releases</c> that allows it.</summary>
    /// <param name="keyFile">The private key, usually <see cref="ReleaseKey.FileName"/>. It is created if it does not exist.</param>
    /// <param name="wardenDirectories">They are created if they do not exist.</param>
    /// <returns>The policy, and a note for the user if the signature does not cover the whole program.</returns>
    public static (ReleasePolicy Policy, string? Unverified) AllowRunningProgram(string keyFile, IEnumerable<string> wardenDirectories)
    {
        var list = Describe(RunningDirectory);
        using var key = File.Exists(keyFile) ? ReleaseKey.Load(keyFile) : ReleaseKey.Create(keyFile);
        foreach (var directory in wardenDirectories) SignFor(directory, list, key);
        return (new([key.PublicKey], list.Serial), list.IsSelfContained ? null : ReleaseVerifier.RuntimeNote);
    }

    /// <summary>Returns the list of an installation. If it came with one, its files must still match.</summary>
    public static ReleaseList Describe(string directory)
    {
        var root = InstalledFiles.RootOf(directory);
        var program = Path.Combine(root, NodeLaunch.Assembly);
        var list = ReleaseList.Load(root);
        var isAgentPackage = list is not null && File.Exists(Path.Combine(root, "massif"));
        if (!File.Exists(program) && !isAgentPackage)
            throw new IOException($"{root} is not a release of Massif: it has no {NodeLaunch.Assembly}");
        var followLinks = list?.FollowsLinks ?? !File.Exists(Path.Combine(root, ReleaseList.Runtime));
        var files = new InstalledFiles(root, followLinks);
        if (list is null)
        {
            var info = FileVersionInfo.GetVersionInfo(program);
            var version = info.ProductVersion is { Length: > 0 } text ? text : throw new IOException($"{program} has no version");
            var serial = (info.FileMajorPart * 1_000_000L) + (info.FileMinorPart * 1_000L) + info.FileBuildPart;
            list = new(version, serial, followLinks && files.Links.Count > 0, files.Digests);
        }

        return files.Compare(list) is [_, ..] differences
            ? throw new IOException($"{root} is not an intact release: {string.Join("; ", differences)}")
            : list;
    }

    /// <summary>Adds a signed list to a warden's directory. Earlier lists stay, so that signing can precede an upgrade.</summary>
    /// <returns>The folder of the list.</returns>
    public static string SignFor(string wardenDirectory, ReleaseList list, Key key)
    {
        var signer = Convert.ToHexStringLower(key.PublicKey.Export(KeyBlobFormat.RawPublicKey));
        var folder = Path.Combine(wardenDirectory, Folder, $"{list.Version}-{list.Digest[..12]}-{signer[..8]}");
        DomainFiles.MakeDirectory(wardenDirectory);
        Directory.CreateDirectory(folder);
        Sign(folder, list, key);
        return folder;
    }

    /// <summary>Writes a list, its signature and the public key into a directory.</summary>
    public static void Sign(string directory, ReleaseList list, Key key)
    {
        var bytes = list.ToBytes();
        AtomicFile.Write(Path.Combine(directory, ReleaseList.SignerName), Encoding.ASCII.GetBytes(ReleaseKey.PemOf(key.PublicKey)));
        AtomicFile.Write(Path.Combine(directory, ReleaseList.SignatureName), SignatureAlgorithm.Ed25519.Sign(key, bytes));
        AtomicFile.Write(Path.Combine(directory, ReleaseList.FileName), bytes);
    }
}
