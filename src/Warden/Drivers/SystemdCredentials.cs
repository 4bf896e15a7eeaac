using Massif.Domain;

namespace Massif.Warden;

/// <summary>Encrypts the keys of a renewed core with <c>systemd-creds</c>. The plaintext passes only through pipes.</summary>
internal static class SystemdCredentials
{
    public const string FileName = Name + KeyCredential.Suffix;

    private const string Name = "key.pem";

    /// <summary>Tells a credential, which is plain base64, from PEM.</summary>
    public static bool IsEncrypted(string keys) => keys is [not '-', ..];

    // By default, a credential is bound to PCR 7, which changes with every update of the Secure Boot databases.
    public static Task<string> EncryptAsync(string pem) => RunAsync(pem, "encrypt", "--tpm2-pcrs=");

    public static Task<string> DecryptAsync(string credential) => RunAsync(credential, "decrypt");

    /// <summary>Throws an <see cref="IOException"/> if credentials do not work on this machine.</summary>
    public static async Task CheckAsync()
    {
        if (await DecryptAsync(await EncryptAsync(Name)) != Name) throw new IOException("systemd-creds did not return what it encrypted");
    }

    /// <summary>Returns the lines of a unit that load a node's encrypted key; empty if it has none.</summary>
    public static string SettingFor(string nodeDirectory)
    {
        var file = new FileInfo(Path.Combine(nodeDirectory, FileName));
        // systemd reads it as root, so a link could get the node its warden's key.
        if (file.LinkTarget is not null) throw new IOException($"{file.FullName} must not be a symbolic link");
        // Early versions of systemd cannot reach the TPM under PrivateDevices= without DeviceAllow=.
        return file.Exists ? $"LoadCredentialEncrypted={Name}:{file.FullName}\nDeviceAllow=/dev/tpmrm0 rw" : "";
    }

    // A transient unit, so that the warden's own needs no access to the TPM or to /var/lib/systemd.
    private static Task<string> RunAsync(string input, params string[] command) => Subprocess.CallAsync(
        new("systemd-run", ["--quiet", "--pipe", "--wait", "--collect", "systemd-creds", .. command, $"--name={Name}", "-", "-"]), input);
}
