using System.Security.Cryptography;
using Massif.Domain;

namespace Massif.Provisioning;

/// <summary>Computes, stores and compares the SHA-256 digests of named files.</summary>
internal static class FileDigests
{
    private const int HexLength = 64;
    private const int SmallBytesMax = 8 * 1024 * 1024;

    public static string Of(string file)
    {
        using var stream = Open(file);
        return Convert.ToHexStringLower(SHA256.HashData(stream));
    }

    /// <summary>Reads a list, key or signature; null if it does not exist.</summary>
    public static byte[]? ReadSmall(string file)
    {
        if (!Path.Exists(file)) return null;
        using var stream = Open(file);
        var bytes = stream.Length is <= SmallBytesMax and var length ? new byte[length] : throw new IOException($"{file} exceeds 8 MiB");
        stream.ReadExactly(bytes);
        return bytes;
    }

    public static string Format(IReadOnlyDictionary<string, string> files) =>
        string.Concat(files.OrderBy(file => file.Key, StringComparer.Ordinal).Select(file => $"{file.Value}  {file.Key}\n"));

    public static Dictionary<string, string> Parse(string file, string text)
    {
        var files = new Dictionary<string, string>();
        foreach (var (index, line) in text.Split('\n').Index())
        {
            if (line is "" or ['#', ..]) continue;
            if (line.Length <= HexLength || line[HexLength..] is not [' ', ' ', .. var name] || name.Length == 0 || name.Any(char.IsControl)
                || !line[..HexLength].All(char.IsAsciiHexDigitLower) || !files.TryAdd(name, line[..HexLength]))
            {
                throw new IOException($"{file}:{index + 1}: expected a SHA-256 digest, two spaces and a unique file name");
            }
        }

        return files;
    }

    /// <summary>Returns one line for each file that differs.</summary>
    public static List<string> Compare(
        string directory, IReadOnlyDictionary<string, string> expected, IReadOnlyDictionary<string, string> found) =>
    [
        .. from name in expected.Keys.Union(found.Keys).Order(StringComparer.Ordinal)
           where expected.GetValueOrDefault(name) != found.GetValueOrDefault(name)
           let change = !found.ContainsKey(name) ? "is missing" : expected.ContainsKey(name) ? "was changed" : "was added"
           select $"{Path.Combine(directory, name)} {change}",
    ];

    private static FileStream Open(string file)
    {
        if (file.Any(char.IsControl))
            throw new IOException($"{string.Concat(file.Select(c => char.IsControl(c) ? '?' : c))} has a control character in its name");
        // Opening a named pipe would block.
        if (!UnixEntry.Of(file).IsFile) throw new IOException($"{file} is not a regular file");
        return new(file, FileMode.Open, FileAccess.Read, FileShare.ReadWrite, bufferSize: 64 * 1024);
    }
}
