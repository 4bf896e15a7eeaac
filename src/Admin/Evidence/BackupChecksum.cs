using System.Security.Cryptography;

namespace Massif.Admin;

/// <summary>The file beside a record's backup with its hash and recipients, in the format of <c>sha256sum</c>.</summary>
internal sealed class BackupChecksum(IEnumerable<string> recipients)
{
    private const string Extension = ".sha256";

    private readonly string _recipients = "# " + string.Join(' ', recipients.Distinct().Order(StringComparer.Ordinal));

    /// <summary>Returns whether a backup is as it was written.</summary>
    public static bool IsIntact(string path) => File.Exists(path) && Read(path) is [_, var hash] && hash == HashLine(path);

    public bool HasSameRecipients(string path) => Read(path) is [var first, _] && first == _recipients;

    public void Write(string path) => File.WriteAllLines(path + Extension, [_recipients, HashLine(path)]);

    private static string[] Read(string path) => File.Exists(path + Extension) ? File.ReadAllLines(path + Extension) : [];

    private static string HashLine(string path)
    {
        using var file = File.OpenRead(path);
        return $"{Convert.ToHexStringLower(SHA256.HashData(file))}  {Path.GetFileName(path)}";
    }
}
