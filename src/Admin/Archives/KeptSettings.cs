using System.Net;
using Massif.Domain;
using Massif.Mis.Edge.Settings;
using Massif.Storage;

namespace Massif.Admin;

/// <summary>Carries the <c>node.yaml</c> of a replaced node over to its successor on the same machine.</summary>
internal static class KeptSettings
{
    /// <summary>The name under which the file from the invitation stays.</summary>
    public const string InvitedName = "node.invited.yaml";

    private const string FileName = "node.yaml";

    /// <summary>Copies the old file, and the files beside it that it names. Returns what the user should know; null for nothing.</summary>
    /// <param name="old">The directory of the stopped node.</param>
    /// <param name="home">The directory of its successor.</param>
    public static string? CarryOver(string old, string home)
    {
        var (oldFile, newFile) = (Path.Combine(old, FileName), Path.Combine(home, FileName));
        if (!IsPlainFile(oldFile) || !File.Exists(newFile)) return null;
        var (text, invitedText) = (File.ReadAllText(oldFile), File.ReadAllText(newFile));
        if (text == invitedText) return null;
        if (FindBlocker(NodeOptions.Parse(newFile, text).Options, NodeOptions.Parse(newFile, invitedText).Options) is { } blocker)
            return $"WARNING: the settings in the old {FileName} were not kept, because {blocker}. Compare it with the new one.";

        // Keys and rules of the successor are never replaced, and its predecessor's members are no longer valid.
        foreach (var file in Directory.EnumerateFiles(old).Where(IsPlainFile))
        {
            var name = Path.GetFileName(file);
            var copy = Path.Combine(home, name);
            if (text.Contains(name, StringComparison.Ordinal) && name != MemberList.FileName && !Path.Exists(copy)) File.Copy(file, copy);
        }

        AtomicFile.Write(Path.Combine(home, InvitedName), invitedText);
        AtomicFile.Write(newFile, text);
        if (NodeOptions.Load(newFile, EdgeOptions.Read).Errors is not [var error, ..])
            return $"The settings in the old {FileName} were kept. Those of the invitation are in {InvitedName}.";
        AtomicFile.Write(newFile, invitedText);
        File.Delete(Path.Combine(home, InvitedName));
        return $"WARNING: the settings in the old {FileName} were not kept, because they are invalid here: {error}";
    }

    // Root copies from a directory that the old node may have written, so a link could make it copy any file.
    private static bool IsPlainFile(string path) => new FileInfo(path) is { Exists: true, LinkTarget: null, Length: > 0 };

    private static string? FindBlocker(NodeOptions? old, NodeOptions? invited)
    {
        if (old is null || invited is null) return "a file is invalid";
        if (old.Id != invited.Id || old.Role != invited.Role) return "it belongs to another node";
        if (old.BusListen?.Port != invited.BusListen?.Port || old.Core?.ApiListen.Port != invited.Core?.ApiListen.Port
            || !ListensAlike(old.BusListen?.Address, invited.BusListen?.Address))
            return "the node's addresses have changed";
        return IdentityOf(old).SequenceEqual(IdentityOf(invited)) ? null : "it would give the new node the keys or data of the old one";
    }

    private static bool ListensAlike(IPAddress? old, IPAddress? invited) =>
        Equals(old, invited) || IPAddress.Any.Equals(old) || IPAddress.IPv6Any.Equals(old);

    private static string[] IdentityOf(NodeOptions node) =>
        [node.DataDirectory, node.KeyFile, node.CertificateFile, node.CaFile, node.DomainFile];
}
