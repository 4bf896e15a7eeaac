using Massif.Domain;

namespace Massif.Provisioning;

/// <summary>The files of a warden that joins by token.</summary>
public static class JoinedWarden
{
    /// <summary>Returns the signed lists that a new warden gets from the directory of a domain.</summary>
    public static IReadOnlyList<SignedRelease> ReleasesIn(string domainDirectory)
    {
        var home = Directory.CreateTempSubdirectory("massif-warden-");
        try
        {
            var lists = home.CreateSubdirectory(ReleaseSigner.Folder);
            NewWarden.AddReleases(home.FullName, domainDirectory);
            return
            [
                .. lists.GetDirectories().Select(list => new SignedRelease(
                    Read(list, ReleaseList.FileName), Read(list, ReleaseList.SignatureName), Read(list, ReleaseList.SignerName))),
            ];
        }
        finally
        {
            home.Delete(recursive: true);
        }

        static byte[] Read(DirectoryInfo list, string name) => File.ReadAllBytes(Path.Combine(list.FullName, name));
    }

    /// <summary>Writes the settings, template and releases of a warden that joins by token.</summary>
    internal static void Write(string home, string id, JoinFiles files)
    {
        File.WriteAllText(Path.Combine(home, NewWarden.FileName), NewWarden.SettingsOf(id));
        DomainFiles.MakeDirectory(Path.Combine(home, "data"));
        NewWarden.WriteTemplate(home, files.Settings, files.Rules ?? "");
        foreach (var (number, release) in (files.Releases ?? []).Index())
        {
            var list = Path.Combine(home, ReleaseSigner.Folder, FormattableString.Invariant($"joined-{number}"));
            Directory.CreateDirectory(list);
            File.WriteAllBytes(Path.Combine(list, ReleaseList.FileName), release.List);
            File.WriteAllBytes(Path.Combine(list, ReleaseList.SignatureName), release.Signature);
            File.WriteAllBytes(Path.Combine(list, ReleaseList.SignerName), release.Signer);
        }
    }
}
