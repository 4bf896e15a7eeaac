namespace Massif.Domain;

/// <summary>Makes the file with the keys of remediation components, such as firewalls, which ask an edge what to block.</summary>
public static class ComponentKeys
{
    /// <summary>Its name if the settings do not say another one. It is beside <c>node.yaml</c>.</summary>
    public const string FileName = "bouncers.key";

    /// <summary>Makes the file with one random key, for a component with the name <c>first</c>. Only its owner may read it.</summary>
    /// <exception cref="IOException">It exists already, or cannot be written.</exception>
    /// <exception cref="UnauthorizedAccessException">The directory is not writable.</exception>
    public static void Make(string path) => DomainFiles.WriteSecret(
        path,
        "# One line per remediation component: NAME KEY. Changes take effect immediately.\n" +
        $"first {SecretText.New()}\n");
}
