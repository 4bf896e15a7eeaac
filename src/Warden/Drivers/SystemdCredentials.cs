using Massif.Domain;

namespace Massif.Warden;

/// <summary>Encrypts the keys of a renewed core with <c>systemd-creds</c>. The plaintext passes only through pipes.</summary>
internal static class SystemdCredentials
{
    public const string FileName = Name + KeyCredential.Suffix;

    private const string Name = "key.pem";

    /// <summary>Tells a credential, which is plain base64, from PEM.</summary>
    public static bool IsEncrypted(string keys) => keys is [not '-', ..];

    public static Task<string> EncryptAsync(string pem) => RunAsync("encrypt", pem);

    public static Task<string> DecryptAsync(string credential) => RunAsync("decrypt", credential);

    /// <summary>Returns the line of a unit that loads a node's encrypted key; empty if it has none.</summary>
    public static string SettingFor(string nodeDirectory)
    {
        var file = new FileInfo(Path.Combine(nodeDirectory, FileName));
        // systemd reads it as root, so a link could get the node its warden's key.
        if (file.LinkTarget is not null) throw new IOException($"{file.FullName} must not be a symbolic link");
        return file.Exists ? $"LoadCredentialEncrypted={Name}:{file.FullName}" : "";
    }

    // A transient unit, so that the warden's own needs no access to the TPM or to /var/lib/systemd.
    private static Task<string> RunAsync(string verb, string input) => Subprocess.CallAsync(
        new("systemd-run", ["--quiet", "--pipe", "--wait", "--collect", "systemd-creds", verb, $"--name={Name}", "-", "-"]), input);
}
