using Massif.Configuration;

namespace Massif.Domain;

/// <summary>The cold store of a core, from <c>core.archive.cold</c> in its <c>node.yaml</c> or the domain. All paths are full.</summary>
/// <param name="Url"><c>s3://BUCKET/PREFIX</c> or <c>file:///PATH</c>, without a trailing slash.</param>
/// <param name="KeyFile">The file with the key that encrypts new objects; empty for the domain's store.</param>
public sealed record ColdSettings(string Url, string KeyFile)
{
    private const int DefaultScrubSeconds = 15, MaxScrubSeconds = 365 * 86_400;

    private static readonly string[] AccessKeys =
    [
        "ca_file", "credentials", "access_key_file", "secret_key_file", "session_token_file", "scrub_seconds", "index_history",
        "encryption", "kms_key",
    ];

    private static readonly string[] StoreKeys = ["url", "key_file", "old_key_files", "endpoint", "region", "path_style", "object_lock"];

    /// <summary>Gets the files with earlier keys, which only decrypt.</summary>
    public IReadOnlyList<string> OldKeyFiles { get; init; } = [];

    /// <summary>Gets whether objects are locked in compliance mode.</summary>
    public bool ObjectLock { get; init; }

    /// <summary>Gets the time between two objects of which a core reads a sample.</summary>
    public TimeSpan ScrubInterval { get; init; } = TimeSpan.FromSeconds(DefaultScrubSeconds);

    /// <summary>Gets whether cold events without an index are downloaded to index them.</summary>
    /// <remarks>Under a warden it is off by default, because each renewal would download the whole history.</remarks>
    public bool IndexesHistory { get; init; } = !NodeOptions.IsPinned;

    /// <summary>Gets the URL of the S3 server; null for that of the environment.</summary>
    public Uri? Endpoint { get; init; }

    /// <summary>Gets the region; null for that of the environment.</summary>
    public string? Region { get; init; }

    /// <summary>Gets whether the bucket is part of the path; null if it is so with a custom endpoint.</summary>
    public bool? PathStyle { get; init; }

    /// <summary>Gets the file with the CAs of the server's certificate; null for those of the environment or system.</summary>
    public string? CaFile { get; init; }

    /// <summary>Gets the server-side encryption, which is in addition to that with the key file; null for the bucket's default.</summary>
    public S3Encryption? Encryption { get; init; }

    /// <summary>Gets the files with the credentials; null for the keys in the environment or the core's role.</summary>
    public (string AccessKey, string SecretKey, string? SessionToken)? CredentialFiles { get; init; }

    /// <summary>Gets the local file in which the core records that a directory store exists.</summary>
    public string? SeenFile { get; init; }

    /// <summary>Gets the directory of the store; null for a bucket.</summary>
    public string? Directory => Url.StartsWith("file:///", StringComparison.Ordinal)
        ? Path.GetFullPath(Uri.UnescapeDataString(Url["file://".Length..]))
        : null;

    /// <summary>Gets the keys that the core was given; null for none.</summary>
    public ColdKeyring? Keyring { get; init; }

    /// <summary>Gets the store that the description names; null for none.</summary>
    public DomainColdStore? OfDomain { get; init; }

    /// <summary>Returns the location and the lock, without keys.</summary>
    public DomainColdStore ToStore() =>
        new(Url, "") { ObjectLock = ObjectLock, Endpoint = Endpoint, Region = Region, PathStyle = PathStyle };

    /// <summary>Reads the 32-byte keys: the current one first, then those in the key files and those that the core was given.</summary>
    /// <exception cref="IOException">The current key is missing, or a file cannot be used. The message contains no key.</exception>
    public IReadOnlyList<byte[]> ReadKeys()
    {
        var given = Keyring?.Read() ?? [];

        // A new or restored machine may lack the key files, and needs none if the core was given the keys of its store.
        var hasSubstitute = OfDomain is null ? given.Count > 0 : OfDomain.Url == Url;
        var files = OldKeyFiles.Prepend(KeyFile).Where(file => file.Length > 0 && (!hasSubstitute || File.Exists(file))).ToList();
        var keys = files.Select(ColdKeys.ReadFile).Concat(given).DistinctBy(ColdKeys.FingerprintOf).ToList();

        // The key file stays in use until the domain retires its key.
        if (files.Contains(KeyFile) && OfDomain?.OldKeys.Contains(ColdKeys.FingerprintOf(keys[0])) != true) return keys;
        var wanted = OfDomain?.Key ?? ColdKeys.FingerprintOf(given[0]);
        var current = keys.Find(key => ColdKeys.FingerprintOf(key) == wanted) ?? throw new IOException(
            $"no other core has supplied the domain's key {ColdKeys.IdOf(wanted)} yet. If none has it, run: "
            + "massif archive set --cold-key FILE");
        return [current, .. keys.Where(key => key != current)];
    }

    /// <summary>Returns the settings with which this machine uses the domain's store.</summary>
    internal ColdSettings For(DomainColdStore store) => this with
    {
        Url = store.Url,
        ObjectLock = store.ObjectLock,
        Endpoint = store.Endpoint,
        Region = store.Region,
        PathStyle = store.PathStyle,
        OfDomain = store,
    };

    /// <summary>Returns the settings of a core whose file has no section. They have no URL.</summary>
    internal static ColdSettings In(string data) =>
        new("", "") { SeenFile = Path.Combine(data, "cold-store"), Keyring = ColdKeyring.In(data) };

    /// <summary>Reads the section. It has no URL if it only says how this machine gets access to the domain's store.</summary>
    internal static ColdSettings Read(YamlMap map, string data, string archive, string directory)
    {
        var settings = In(data);
        if (StoreKeys.Any(map.Has) || !AccessKeys.Any(map.Has))
        {
            settings = settings.For(DomainColdStore.ReadLocation(map)) with
            {
                KeyFile = FileOf("key_file", required: true) ?? "",
                OldKeyFiles =
                    [.. map.List("old_key_files", 0, ColdKeys.MaxOld).Select(item => PathOf("old_key_files", (item as YamlScalar)?.Text))],
                OfDomain = null,
            };
        }

        var scrubSeconds = map.Integer("scrub_seconds", 1, MaxScrubSeconds, DefaultScrubSeconds);
        settings = settings with
        {
            CaFile = FileOf("ca_file"),
            Encryption = S3Encryption.Read(map),
            ScrubInterval = TimeSpan.FromSeconds(scrubSeconds),
            IndexesHistory = map.Flag("index_history", settings.IndexesHistory),
        };
        var (id, secret, token) = (FileOf("access_key_file"), FileOf("secret_key_file"), FileOf("session_token_file"));
        S3Syntax.CheckCredentials(map);
        if (settings.Directory is not null)
        {
            foreach (var key in (string[])["ca_file", "credentials", "access_key_file", "encryption"])
                map.Refuse(key, "requires an s3:// URL");
            if (settings.FindParent(archive, data) is { } parent)
                map.Error("url", $"is inside {parent}, and would be lost with this core's data", "a directory elsewhere");
        }

        map.End();
        return id is null || secret is null ? settings : settings with { CredentialFiles = (id, secret, token) };

        string? FileOf(string key, bool required = false) => map.Value(key, text => PathOf(key, text), "a file name", required);

        string PathOf(string key, string? text)
        {
            if (string.IsNullOrEmpty(text) || text.Contains('\0')) map.Error(key, "must name a file");
            else if (text.Length >= ColdKeys.Digits / 2 && text.All(char.IsAsciiHexDigit))
                map.Error(key, "must name a file, not contain a key");
            else return Path.GetFullPath(text, directory);
            return "";
        }
    }

    /// <summary>Returns the first of some directories that contains the store; null if none does.</summary>
    public string? FindParent(params string[] directories) => Directory is { } store
        ? Array.Find(directories, own => $"{store}/".StartsWith($"{own.TrimEnd('/')}/", StringComparison.Ordinal))
        : null;
}
