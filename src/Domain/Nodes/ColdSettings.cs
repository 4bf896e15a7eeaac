using System.Text;
using Massif.Configuration;

namespace Massif.Domain;

/// <summary>The section <c>core.archive.cold</c> of a <c>node.yaml</c>. All paths are full.</summary>
/// <param name="Url"><c>s3://BUCKET/PREFIX</c> or <c>file:///PATH</c>, without a trailing slash.</param>
/// <param name="KeyFile">The file with the key that encrypts new objects.</param>
public sealed record ColdSettings(string Url, string KeyFile)
{
    private const int KeyDigits = 64;
    private const int MaxKeyFileBytes = 4096;
    private const int MaxOldKeys = 64;

    /// <summary>Gets the files with earlier keys, which only decrypt.</summary>
    public IReadOnlyList<string> OldKeyFiles { get; init; } = [];

    /// <summary>Gets whether objects are locked in compliance mode.</summary>
    public bool ObjectLock { get; init; }

    /// <summary>Gets the URL of the S3 server; null for that of the environment.</summary>
    public Uri? Endpoint { get; init; }

    /// <summary>Gets the region; null for that of the environment.</summary>
    public string? Region { get; init; }

    /// <summary>Gets whether the bucket is part of the path; null if it is so with a custom endpoint.</summary>
    public bool? PathStyle { get; init; }

    /// <summary>Gets the file with the CAs of the server's certificate; null for those of the environment or system.</summary>
    public string? CaFile { get; init; }

    /// <summary>Gets the files with the credentials; null for those of the environment.</summary>
    public (string AccessKey, string SecretKey, string? SessionToken)? CredentialFiles { get; init; }

    /// <summary>Gets the local file in which the core records that a directory store exists.</summary>
    public string? SeenFile { get; init; }

    /// <summary>Gets the directory of the store; null for a bucket.</summary>
    public string? Directory => Url.StartsWith("file:///", StringComparison.Ordinal)
        ? Path.GetFullPath(Uri.UnescapeDataString(Url["file://".Length..]))
        : null;

    /// <summary>Reads the 32-byte keys, the current one first.</summary>
    /// <exception cref="IOException">A file cannot be used. The message contains none of its text.</exception>
    public IReadOnlyList<byte[]> ReadKeys() => [.. OldKeyFiles.Prepend(KeyFile).Select(ReadKey)];

    internal static ColdSettings Read(YamlMap map, string data, string archive, string directory)
    {
        var settings = new ColdSettings(ReadUrl(map), FileOf("key_file", required: true) ?? "")
        {
            OldKeyFiles = [.. map.List("old_key_files", 0, MaxOldKeys).Select(item => PathOf("old_key_files", (item as YamlScalar)?.Text))],
            ObjectLock = map.Flag("object_lock", false),
            Endpoint = map.Value("endpoint", S3Syntax.EndpointOf, S3Syntax.EndpointFormat, required: false),
            Region = map.Value("region", S3Syntax.RegionOf, "a region such as eu-central-1", required: false),
            PathStyle = map.Flag("path_style", false) is var pathStyle && map.Has("path_style") ? pathStyle : null,
            CaFile = FileOf("ca_file"),
            SeenFile = Path.Combine(data, "cold-store"),
        };
        var (id, secret, token) = (FileOf("access_key_file"), FileOf("secret_key_file"), FileOf("session_token_file"));
        var implied = (id ?? secret ?? token) is null ? S3CredentialSource.Environment : S3CredentialSource.Files;
        S3Syntax.CheckCredentials(map, map.Enum<S3CredentialSource>("credentials", implied));
        if (settings.Directory is { } store)
        {
            if (settings.ObjectLock) map.Error("object_lock", "requires an s3:// URL");
            foreach (var key in (string[])["endpoint", "region", "path_style", "ca_file", "credentials", "access_key_file"])
                map.Refuse(key, "requires an s3:// URL");
            if (Array.Find([archive, data], own => $"{store}/".StartsWith($"{own.TrimEnd('/')}/", StringComparison.Ordinal)) is { } parent)
                map.Error("url", $"is inside {parent}, and would be lost with this core's data", "a directory elsewhere");
        }

        map.End();
        return id is null || secret is null ? settings : settings with { CredentialFiles = (id, secret, token) };

        string? FileOf(string key, bool required = false) => map.Value(key, text => PathOf(key, text), "a file name", required);

        string PathOf(string key, string? text)
        {
            if (string.IsNullOrEmpty(text) || text.Contains('\0')) map.Error(key, "must name a file");
            else if (text.Length >= KeyDigits / 2 && text.All(char.IsAsciiHexDigit)) map.Error(key, "must name a file, not contain a key");
            else return Path.GetFullPath(text, directory);
            return "";
        }
    }

    // The error does not repeat the text, which may contain credentials.
    private static string ReadUrl(YamlMap map)
    {
        var text = map.Text("url");
        var url = text.Trim().TrimEnd('/');
        var error = url.Split('/', 4) switch
        {
            ["file:", "", "", var path] when !Uri.UnescapeDataString(path).Contains('\0') => null,
            ["file:", ..] => "needs three slashes and an absolute path",
            ["s3:", "", var bucket, ..] when S3Syntax.BucketOf(bucket) is null =>
                "needs a bucket name of 3 to 63 characters of a-z, 0-9, '.' and '-'; the endpoint and credentials have their own keys",
            ["s3:", "", _, var prefix] when S3Syntax.PrefixOf(prefix) is null =>
                "needs a prefix of up to 512 letters, digits and ._=- with / between names",
            ["s3:", "", _, ..] => null,
            ["http:" or "https:", ..] => "is the address of a server, which belongs in endpoint",
            _ => "is not the URL of a bucket or directory",
        };
        if (error is not null && text.Length > 0) map.Error("url", error, "s3://BUCKET/PREFIX, file:///PATH");
        return error is null ? url : "";
    }

    private static byte[] ReadKey(string file)
    {
        var bytes = new byte[MaxKeyFileBytes + 1];
        try
        {
            using var stream = File.OpenRead(file);
            bytes = bytes[..stream.ReadAtLeast(bytes, bytes.Length, throwOnEndOfStream: false)];
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            var isMissing = failure is FileNotFoundException or DirectoryNotFoundException;
            throw new IOException($"the key file {file} {(isMissing ? "does not exist" : $"cannot be read: {failure.Message}")}", failure);
        }

        var text = (TextEncodings.Utf16Of(bytes) ?? Encoding.UTF8).GetString(bytes);
        var digits = string.Concat(text.Where(c => !char.IsWhiteSpace(c) && c is not ('\uFEFF' or '\u200B' or '\u001A' or ':'))).Trim('"');
        if (digits is ['0', 'x' or 'X', ..]) digits = digits[2..];
        var error = bytes.Length > MaxKeyFileBytes ? "is too large"
            : !digits.All(char.IsAsciiHexDigit) ? "has other characters"
            : digits.Length != KeyDigits ? FormattableString.Invariant($"has {digits.Length}") : null;
        return error is null
            ? Convert.FromHexString(digits)
            : throw new IOException($"the key file {file} must have 64 hexadecimal digits (openssl rand -hex 32), but {error}");
    }
}
