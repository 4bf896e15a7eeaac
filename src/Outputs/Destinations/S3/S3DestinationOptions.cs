using Massif.Configuration;
using Massif.Domain;
using Massif.Outputs.Destinations.Http;

namespace Massif.Outputs.Destinations.S3;

/// <summary>How objects are compressed.</summary>
public enum S3Compression
{
    /// <summary>With gzip (RFC 1952).</summary>
    Gzip,

    /// <summary>With Zstandard (RFC 8878).</summary>
    Zstd,

    /// <summary>Not at all.</summary>
    None,
}

/// <summary>The settings of an output to Amazon S3 or a compatible object store.</summary>
/// <param name="Bucket">The name of the bucket.</param>
public sealed record S3DestinationOptions(string Bucket) : DestinationOptions
{
    /// <summary>Gets the start of every key, without a trailing slash; null for the name of the output.</summary>
    public string? Prefix { get; init; }

    /// <summary>Gets the region.</summary>
    public string Region { get; init; } = S3Syntax.DefaultRegion;

    /// <summary>Gets the URL of the store; null for Amazon S3.</summary>
    public Uri? Endpoint { get; init; }

    /// <summary>Gets whether the bucket is part of the path instead of the host name.</summary>
    public bool PathStyle { get; init; }

    /// <summary>Gets the file with the CAs of the store's certificate; null for those of the system.</summary>
    public string? CaFile { get; init; }

    /// <summary>Gets the file with the access key ID; null for the keys in the environment or the gateway's role.</summary>
    public string? AccessKeyFile { get; init; }

    /// <summary>Gets the file with the secret access key.</summary>
    public string? SecretKeyFile { get; init; }

    /// <summary>Gets the file with the session token of temporary credentials; null if there is none.</summary>
    public string? SessionTokenFile { get; init; }

    /// <summary>Gets the server-side encryption; null for the bucket's default.</summary>
    public S3Encryption? Encryption { get; init; }

    /// <summary>Gets the canned ACL; null to send none.</summary>
    public string? Acl { get; init; }

    /// <summary>Gets how objects are compressed.</summary>
    public S3Compression Compression { get; init; }

    /// <summary>Gets the size in MiB, before compression, at which an object is uploaded.</summary>
    public int ObjectMebibytes { get; init; } = 64;

    /// <summary>Gets how long the first record of an object waits for more.</summary>
    public TimeSpan AgeMax { get; init; } = TimeSpan.FromMinutes(5);

    /// <summary>Gets how long one upload may take.</summary>
    public TimeSpan Timeout { get; init; } = TimeSpan.FromMinutes(5);

    /// <inheritdoc />
    public override string FormatDefault => "ecs";

    /// <inheritdoc />
    public override string Target => $"s3://{Bucket}/{Prefix}{(Endpoint is null ? "" : $" at {Endpoint.Authority}")}";

    /// <summary>Gets the name of the output's format, and whether its records are JSON.</summary>
    internal (string Name, bool IsJson) Format { get; init; } = ("ecs", true);

    /// <summary>Reads the settings.</summary>
    public static S3DestinationOptions Read(YamlMap map)
    {
        var bucket = map.Value("bucket", S3Syntax.BucketOf, "3 to 63 characters of a-z, 0-9, '.' and '-'");
        var endpoint = map.Value("endpoint", S3Syntax.EndpointOf, S3Syntax.EndpointFormat, required: false);
        var region = map.Value("region", S3Syntax.RegionOf, "a region such as eu-central-1", required: !map.Has("endpoint"));
        var options = new S3DestinationOptions(bucket ?? "")
        {
            Prefix = map.Value("prefix", S3Syntax.PrefixOf, "up to 512 letters, digits and ._=- with / between names", required: false),
            Region = region ?? S3Syntax.DefaultRegion,
            Endpoint = endpoint,
            PathStyle = map.Flag("path_style", endpoint is not null),
            CaFile = HttpSettings.FileOf(map, "ca_file"),
            AccessKeyFile = HttpSettings.FileOf(map, "access_key_file"),
            SecretKeyFile = HttpSettings.FileOf(map, "secret_key_file"),
            SessionTokenFile = HttpSettings.FileOf(map, "session_token_file"),
            Encryption = S3Encryption.Read(map),
            Acl = OneOf("acl", "private", "bucket-owner-read", "bucket-owner-full-control"),
            Compression = map.Enum<S3Compression>("compress", S3Compression.Gzip),
            ObjectMebibytes = (int)map.Integer("object_mib", 1, 1024, 64),
            AgeMax = map.Duration("max_age", TimeSpan.FromSeconds(1), TimeSpan.FromDays(1), TimeSpan.FromMinutes(5)),
            Timeout = map.Duration("timeout", TimeSpan.FromSeconds(1), TimeSpan.FromHours(1), TimeSpan.FromMinutes(5)),
        };
        S3Syntax.CheckCredentials(map);
        return options;

        string? OneOf(string key, params string[] words) =>
            map.Value(key, text => Array.Find(words, word => word == text), string.Join(", ", words), required: false);
    }

    /// <inheritdoc />
    public override IDestination Create(DestinationContext context) => new S3Destination(this, context);
}
