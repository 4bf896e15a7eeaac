namespace Massif.Domain;

/// <summary>Finds private keys that systemd has decrypted for a service (<c>LoadCredentialEncrypted=</c>).</summary>
public static class KeyCredential
{
    /// <summary>Appended to the name of a key file for its encrypted form, as in <c>key.pem.cred</c>.</summary>
    public const string Suffix = ".cred";

    private const string Locked = "is encrypted, and readable only in a systemd unit with LoadCredentialEncrypted=";

    /// <summary>Returns the first that has the key: the credential with its name, the file, or its <see cref="HostCredential"/>.</summary>
    public static string Resolve(string keyFile)
    {
        if (Environment.GetEnvironmentVariable("CREDENTIALS_DIRECTORY") is not { Length: > 0 } directory) return keyFile;
        var credential = Path.Combine(directory, Path.GetFileName(keyFile));
        if (!File.Exists(keyFile + HostCredential.Suffix)) return File.Exists(credential) ? credential : keyFile;
        return Array.Find([credential, keyFile, Path.Combine(directory, HostCredential.NameOf(keyFile))], HostCredential.HasKey) ?? keyFile;
    }

    /// <summary>Like <see cref="Resolve"/>, but prefers the file: a listener's key can have the same name as the node's.</summary>
    public static string ResolveMissing(string keyFile) => File.Exists(keyFile) ? keyFile : Resolve(keyFile);

    /// <summary>Returns whether this process has a key only in its encrypted form.</summary>
    public static bool IsLocked(string keyFile) => HostCredential.Replaces(keyFile)
        ? Resolve(keyFile) == keyFile
        : !File.Exists(Resolve(keyFile)) && File.Exists(keyFile + Suffix);

    /// <summary>Returns the error for a key that <see cref="IsLocked"/>, to follow the name of the file.</summary>
    public static string Explain(string keyFile) => HostCredential.Replaces(keyFile)
        ? $"{Locked}{HostCredential.NameOf(keyFile)}:{Path.GetFullPath(keyFile)}{HostCredential.Suffix}"
        : $"{Locked}{Path.GetFileName(keyFile)}:{Path.GetFullPath(keyFile)}{Suffix}";

    /// <summary>Returns whether an error message is from <see cref="Explain"/>.</summary>
    public static bool IsExplanation(string message) => message.StartsWith(Locked, StringComparison.Ordinal);
}
