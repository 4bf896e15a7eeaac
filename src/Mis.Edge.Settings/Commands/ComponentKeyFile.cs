using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;

namespace Massif.Mis.Edge.Settings;

/// <summary>The file with the keys of remediation components: one line <c>NAME KEY</c> for each. Only its owner may read it.</summary>
public static partial class ComponentKeyFile
{
    /// <summary>Its name if the settings do not say another one. It is beside <c>node.yaml</c>.</summary>
    public const string DefaultName = Domain.ComponentKeys.FileName;

    private const int BytesMax = 64 * 1024;
    private const string LineForm =
        "NAME KEY: a name of up to 64 of A-Z a-z 0-9 . _ -, a space, and a key of 16 to 256 printable ASCII characters";

    /// <summary>Makes the file with one random key, for a component with the name <c>first</c>.</summary>
    /// <exception cref="IOException">It exists already, or cannot be written.</exception>
    public static void Make(string path)
    {
        try
        {
            Domain.ComponentKeys.Make(path);
        }
        catch (UnauthorizedAccessException denied)
        {
            throw new IOException($"{path} cannot be written: {denied.Message}", denied);
        }
    }

    /// <summary>Reads the file.</summary>
    /// <exception cref="IOException">It cannot be read or has a mistake. The message never has a key.</exception>
    internal static IReadOnlyList<ComponentKey> Load(string path)
    {
        if (Domain.KeyMode.Check(path) is { } exposed) throw new IOException($"{path} {exposed}");
        var keys = new List<ComponentKey>();
        foreach (var (line, number) in Read(path).Split('\n').Select((line, index) => (line.Trim(), index + 1)))
        {
            if (line.Length == 0 || line.StartsWith('#')) continue;
            var match = Line().Match(line);
            if (!match.Success) throw new IOException($"{path}:{number}: is not {LineForm}");
            var key = new ComponentKey(match.Groups[1].Value, SHA256.HashData(Encoding.UTF8.GetBytes(match.Groups[2].Value)));
            if (keys.Any(other => other.Name == key.Name)) throw new IOException($"{path}:{number}: \"{key.Name}\" has two keys");
            keys.Add(key);
        }

        return keys;
    }

    private static string Read(string path)
    {
        try
        {
            return new FileInfo(path).Length <= BytesMax
                ? File.ReadAllText(path)
                : throw new IOException($"{path} exceeds the limit of {BytesMax} bytes");
        }
        catch (UnauthorizedAccessException denied)
        {
            throw new IOException($"{path} cannot be read: {denied.Message}", denied);
        }
    }

    [GeneratedRegex(@"^([A-Za-z0-9._-]{1,64})[ \t]+([!-~]{16,256})\z")]
    private static partial Regex Line();
}

/// <summary>The key of a component.</summary>
/// <param name="Name">The name of the component.</param>
/// <param name="Hash">SHA-256 of the key.</param>
internal sealed record ComponentKey(string Name, byte[] Hash);
