using Massif.Domain;

namespace Massif.Warden;

/// <summary>Encrypts the keys of nodes with <c>systemd-creds</c>. The plaintext passes only through pipes.</summary>
internal static class SystemdCredentials
{
    public const string FileName = Name + KeyCredential.Suffix;

    private const string Name = "key.pem";

    /// <summary>Tells a credential, which is plain base64, from PEM.</summary>
    public static bool IsEncrypted(string keys) => keys is [not '-', ..];

    // By default, a credential is bound to PCR 7, which changes with every update of the Secure Boot databases.
    public static Task<string> EncryptAsync(string pem) => RunAsync(pem, Name, "encrypt", "--tpm2-pcrs=");

    public static Task<string> DecryptAsync(string credential, string name = Name) => RunAsync(credential, name, "decrypt");

    /// <summary>Encrypts without the TPM, so that an image of the disk still works on other hardware.</summary>
    public static Task<string> EncryptForHostAsync(string pem, string name) => RunAsync(pem, name, "encrypt", "--with-key=host");

    /// <summary>Throws an <see cref="IOException"/> if credentials do not work on this machine.</summary>
    public static async Task CheckAsync()
    {
        if (await DecryptAsync(await EncryptAsync(Name)) != Name) throw new IOException("systemd-creds did not return what it encrypted");
    }

    /// <summary>Returns the lines of a unit that load a node's encrypted key; empty if it has none.</summary>
    public static string SettingFor(string nodeDirectory)
    {
        var key = Path.Combine(nodeDirectory, Name);
        var file = new FileInfo(key + KeyCredential.Suffix);
        // systemd reads them as root, so a link could get the node its warden's key.
        if (Array.Find([file, new(key + HostCredential.Suffix)], one => one.LinkTarget is not null) is { } link)
            throw new IOException($"{link.FullName} must not be a symbolic link");
        var ofHost = HostCredential.Replaces(key) ? HostCredential.SettingsFor(key) + "\n" : "";
        // Early versions of systemd cannot reach the TPM under PrivateDevices= without DeviceAllow=.
        return ofHost + (file.Exists ? $"LoadCredentialEncrypted={Name}:{file.FullName}\nDeviceAllow=/dev/tpmrm0 rw" : "");
    }

    // A transient unit, so that the warden's own needs no access to the TPM or to /var/lib/systemd.
    private static Task<string> RunAsync(string input, string name, params string[] command) => Subprocess.CallAsync(
        new("systemd-run", ["--quiet", "--pipe", "--wait", "--collect", "systemd-creds", .. command, $"--name={name}", "-", "-"]), input);
}
