using System.Text;
using Massif.Contracts;
using Massif.Storage;
using Massif.Vault.Custody;

namespace Massif.Client;

/// <summary>The file with a custodian's secrets, which only its owner can read.</summary>
public sealed class ShareFile(string directory)
{
    /// <summary>Gets its path.</summary>
    public string Location { get; } = Path.Combine(directory, "key-share.json");

    /// <summary>Returns the secrets, which are empty without a file; null if the file is damaged.</summary>
    public CustodianSecrets? Load()
    {
        try
        {
            return ApiJson.TryRead<CustodianSecrets>(File.ReadAllBytes(Location)) is { } secrets && secrets.IsValid() ? secrets : null;
        }
        catch (IOException error) when (error is FileNotFoundException or DirectoryNotFoundException)
        {
            return CustodianSecrets.None;
        }
    }

    /// <summary>Replaces the file atomically and durably, then overwrites the old content. A damaged file is set aside.</summary>
    public void Save(CustodianSecrets secrets)
    {
        if (!Directory.Exists(directory))
        {
            Directory.CreateDirectory(directory);
            DirectoryEntries.Sync(Path.Combine(directory, ".."));
        }

        var isDamaged = Load() is null;
        using var old = !isDamaged && File.Exists(Location)
            ? File.Open(Location, FileMode.Open, FileAccess.Write, FileShare.ReadWrite)
            : null;
        AtomicFile.Write(Location, isPrivate: true, write: file =>
        {
            file.Write(Encoding.UTF8.GetBytes(ApiJson.Write(secrets)));
            file.Sync(); // A damaged file stays in place if the disk is full.
            if (isDamaged) File.Move(Location, Location + ".damaged", overwrite: true); // Its secret may be intact.
        });
        old?.Write(new byte[old.Length]);
        old?.Sync();
    }
}
