namespace Massif.Domain;

/// <summary>Finds private keys that systemd has decrypted for a service (<c>LoadCredentialEncrypted=</c>).</summary>
public static class KeyCredential
{
    /// <summary>Appended to the name of a key file for its encrypted form, as in <c>key.pem.cred</c>.</summary>
    public const string Suffix = ".cred";

    private const string Locked = "is encrypted, and readable only in a systemd unit with LoadCredentialEncrypted=";

    /// <summary>Returns the credential with the same name as a key file if this process has one, and otherwise the file.</summary>
    public static string Resolve(string keyFile) =>
        Environment.GetEnvironmentVariable("CREDENTIALS_DIRECTORY") is { Length: > 0 } directory
        && Path.Combine(directory, Path.GetFileName(keyFile)) is var credential && File.Exists(credential) ? credential : keyFile;

    /// <summary>Like <see cref="Resolve"/>, but prefers the file: a listener's key can have the same name as the node's.</summary>
    public static string ResolveMissing(string keyFile) => File.Exists(keyFile) ? keyFile : Resolve(keyFile);

    /// <summary>Returns whether this process has a key only in its encrypted form.</summary>
    public static bool IsLocked(string keyFile) => !File.Exists(Resolve(keyFile)) && File.Exists(keyFile + Suffix);

    /// <summary>Returns the error for a key that <see cref="IsLocked"/>, to follow the name of the file.</summary>
    public static string Explain(string keyFile) => $"{Locked}{Path.GetFileName(keyFile)}:{Path.GetFullPath(keyFile)}{Suffix}";

    /// <summary>Returns whether an error message is from <see cref="Explain"/>.</summary>
    public static bool IsExplanation(string message) => message.StartsWith(Locked, StringComparison.Ordinal);
}
