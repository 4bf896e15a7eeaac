using Massif.Configuration;

namespace Massif.Domain;

/// <summary>A cold store as a description names it. It has no secrets: credentials stay on each machine.</summary>
/// <param name="Url"><c>s3://BUCKET/PREFIX</c> or <c>file:///PATH</c>, without a trailing slash.</param>
/// <param name="Key">The fingerprint of the key that encrypts new objects.</param>
public sealed record DomainColdStore(string Url, string Key)
{
    private const int MaxUrlLength = 1_024; // A bucket's name and prefix take at most 581.
    private const string FingerprintFormat = "the fingerprint of a key: 64 lowercase hexadecimal digits";

    /// <summary>Gets the fingerprints of earlier keys, which only decrypt.</summary>
    public IReadOnlyList<string> OldKeys { get; init; } = [];

    /// <summary>Gets whether objects are locked in compliance mode.</summary>
    public bool ObjectLock { get; init; }

    /// <summary>Gets the URL of the S3 server. Absent for that of each core's environment.</summary>
    public Uri? Endpoint { get; init; }

    /// <summary>Gets the region. Absent for that of each core's environment.</summary>
    public string? Region { get; init; }

    /// <summary>Gets whether the bucket is part of the path. Absent if it is so with a custom endpoint.</summary>
    public bool? PathStyle { get; init; }

    /// <summary>Returns the fingerprints of all keys, the current one first.</summary>
    public IEnumerable<string> AllKeys() => OldKeys.Prepend(Key);

    /// <summary>Returns the URL, followed by the address of a custom endpoint. Equal locations have the same objects.</summary>
    public string Location() => Endpoint is { IsAbsoluteUri: true } ? $"{Url} at {Endpoint.Authority}" : Url;

    /// <summary>Returns all settings in words, with the short IDs of the keys.</summary>
    public string Describe()
    {
        string?[] parts =
        [
            Endpoint is null ? Url : $"{Url} at {Endpoint}",
            Region is null ? null : $"region {Region}",
            PathStyle is null ? null : PathStyle.Value ? "path style" : "no path style",
            ObjectLock ? "Object Lock" : null,
            Key.Length == 0 ? null : $"key {ColdKeys.IdOf(Key)}",
            OldKeys.Count == 0 ? null : $"old keys {string.Join(' ', OldKeys.Select(ColdKeys.IdOf))}",
        ];
        return string.Join(", ", parts.OfType<string>());
    }

    /// <summary>Returns why a description cannot have these settings; empty if it can.</summary>
    public IReadOnlyList<string> FindErrors()
    {
        var errors = new ConfigErrors();
        if (YamlDocument.Parse("cold", ToYaml(), errors) is { } map) Read(map);
        return [.. errors.Items.Select(error => $"{error.Key} {error.Message}")];
    }

    /// <inheritdoc />
    public bool Equals(DomainColdStore? other) => other is not null && ToYaml() == other.ToYaml();

    /// <inheritdoc />
    public override int GetHashCode() => Url.GetHashCode(StringComparison.Ordinal);

    internal string ToYaml()
    {
        string?[] entries =
        [
            $"url: {YamlText.Value(Url)}",
            Endpoint is null ? null : $"endpoint: {YamlText.Value(Endpoint.ToString())}",
            Region is null ? null : $"region: {YamlText.Quoted(Region)}",
            PathStyle is null ? null : PathStyle.Value ? "path_style: true" : "path_style: false",
            ObjectLock ? "object_lock: true" : null,
            $"key: {YamlText.Value(Key)}",
            OldKeys.Count == 0 ? null : $"old_keys: [{string.Join(", ", OldKeys.Select(key => YamlText.Value(key)))}]",
        ];
        return $"{{{string.Join(", ", entries.OfType<string>())}}}";
    }

    internal static DomainColdStore Read(YamlMap map)
    {
        var location = ReadLocation(map);

        // Renewals are compared with the standard text line by line, where a # would begin a comment.
        if (location.Url.Length > MaxUrlLength || location.Url.Any(c => c is <= ' ' or > '~' or '#'))
            map.Error("url", "is too long, or has a character that must be percent-encoded", "printable ASCII without spaces and #");
        var key = map.Value("key", text => ColdKeys.IsFingerprint(text) ? text : null, FingerprintFormat);
        var oldKeys = new List<string>();
        foreach (var item in map.List("old_keys", 0, ColdKeys.MaxOld))
        {
            if (item is YamlScalar { Text: var text } && ColdKeys.IsFingerprint(text)) oldKeys.Add(text);
            else map.Error(item, "is not a fingerprint", FingerprintFormat);
        }

        map.End();
        return location with { Key = key ?? "", OldKeys = oldKeys };
    }

    /// <summary>Reads the keys that a <c>node.yaml</c> and a description have in common. The result has no key.</summary>
    internal static DomainColdStore ReadLocation(YamlMap map)
    {
        var store = new DomainColdStore(ReadUrl(map), "")
        {
            ObjectLock = map.Flag("object_lock", false),
            Endpoint = map.Value("endpoint", S3Syntax.EndpointOf, S3Syntax.EndpointFormat, required: false),
            Region = map.Value("region", S3Syntax.RegionOf, "a region such as eu-central-1", required: false),
            PathStyle = map.Flag("path_style", false) is var pathStyle && map.Has("path_style") ? pathStyle : null,
        };
        if (!store.Url.StartsWith("file:", StringComparison.Ordinal)) return store;
        if (store.ObjectLock) map.Error("object_lock", "requires an s3:// URL");
        foreach (var key in (string[])["endpoint", "region", "path_style"]) map.Refuse(key, "requires an s3:// URL");
        return store;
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
}
