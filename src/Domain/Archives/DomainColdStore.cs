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
        var location = ColdSettings.ReadLocation(map);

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
}
