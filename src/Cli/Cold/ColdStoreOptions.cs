using System.CommandLine;
using Massif.Domain;

namespace Massif.Cli;

/// <summary>The options that name a cold store and its keys. They match the settings of <c>core.archive.cold</c>.</summary>
internal sealed class ColdStoreOptions
{
    private readonly Option<string?> _store = new("--store")
    {
        Description = "The cold store: s3://BUCKET/PREFIX, or a directory as a path or file URL.",
        HelpName = "URL",
    };

    private readonly Option<string[]> _keys = new("--key")
    {
        Description = "A file with a key of the cold store. Repeatable.",
        HelpName = "FILE",
    };

    private readonly Option<string?> _endpoint = new("--endpoint") { Description = "The S3 server. Default: AWS.", HelpName = "URL" };
    private readonly Option<string?> _region = new("--region") { Description = "The region of the bucket.", HelpName = "NAME" };
    private readonly Option<bool?> _pathStyle = new("--path-style")
    {
        Description = "Whether the bucket is part of the path. Default: with --endpoint.",
    };

    private readonly Option<string?> _ca = FileOption("--ca-file", "The CAs of the S3 server's certificate.");
    private readonly Option<string?> _accessKey = FileOption("--access-key-file", "The S3 access key. Default: from the environment.");
    private readonly Option<string?> _secretKey = FileOption("--secret-key-file", "The S3 secret key.");
    private readonly Option<string?> _token = FileOption("--session-token-file", "The S3 session token.");

    /// <summary>Creates the options.</summary>
    /// <param name="isRequired">Whether the store and a key must be given.</param>
    public ColdStoreOptions(bool isRequired)
    {
        _store.Required = isRequired;
        _keys.Required = isRequired;
    }

    public void AddTo(Command command)
    {
        foreach (var option in (Option[])[_store, _keys, _endpoint, _region, _pathStyle, _ca, _accessKey, _secretKey, _token])
            command.Add(option);
        command.Validators.Add(result =>
        {
            if (TextOf(_store) is { } store && UrlOf(store) is null)
                result.AddError("--store must be s3://BUCKET/PREFIX, file:///PATH or a directory. A server belongs in --endpoint.");
            if (TextOf(_endpoint) is { } endpoint && S3Syntax.EndpointOf(endpoint) is null)
                result.AddError($"--endpoint must be {S3Syntax.EndpointFormat}.");
            if (TextOf(_region) is { } region && S3Syntax.RegionOf(region) is null)
                result.AddError("--region must be a region such as eu-central-1.");
            if ((TextOf(_accessKey) is null) != (TextOf(_secretKey) is null))
                result.AddError("--access-key-file and --secret-key-file require each other.");
            if (TextOf(_token) is not null && TextOf(_accessKey) is null)
                result.AddError("--session-token-file requires --access-key-file.");

            string? TextOf(Option option) => result.GetResult(option)?.Tokens is [.., var last] ? last.Value : null;
        });
    }

    /// <summary>Returns the store; null if none is given. Its keys come from <see cref="ReadKeys"/>.</summary>
    public ColdSettings? Read(ParseResult parse) =>
        parse.GetValue(_store) is { } store ? ReadAccess(parse) with { Url = UrlOf(store)! } : null;

    /// <summary>Returns how to reach a store, without its URL.</summary>
    public ColdSettings ReadAccess(ParseResult parse) => new("", "")
    {
        Endpoint = parse.GetValue(_endpoint) is { } endpoint ? S3Syntax.EndpointOf(endpoint) : null,
        Region = parse.GetValue(_region),
        PathStyle = parse.GetValue(_pathStyle),
        CaFile = parse.GetValue(_ca),
        CredentialFiles = parse.GetValue(_accessKey) is { } id ? (id, parse.GetValue(_secretKey)!, parse.GetValue(_token)) : null,
    };

    /// <summary>Reads the keys.</summary>
    /// <exception cref="IOException">A file cannot be used.</exception>
    public IReadOnlyList<byte[]> ReadKeys(ParseResult parse) =>
        [.. (parse.GetValue(_keys) ?? []).Select(ColdKeys.ReadFile).DistinctBy(ColdKeys.FingerprintOf)];

    private static Option<string?> FileOption(string name, string description) =>
        new(name) { Description = description, HelpName = "FILE" };

    private static string? UrlOf(string text)
    {
        if (text.Length == 0) return null;
        if (!text.Contains("://", StringComparison.Ordinal))
            return $"file://{Path.GetFullPath(text).Replace("%", "%25", StringComparison.Ordinal)}";
        var url = text.TrimEnd('/');
        var isValid = url.Split('/', 4) switch
        {
            ["file:", "", "", _] => true,
            ["s3:", "", var bucket] => S3Syntax.BucketOf(bucket) is not null,
            ["s3:", "", var bucket, var prefix] => S3Syntax.BucketOf(bucket) is not null && S3Syntax.PrefixOf(prefix) is not null,
            _ => false,
        };
        return isValid ? url : null;
    }
}
