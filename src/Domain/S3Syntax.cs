using Massif.Configuration;

namespace Massif.Domain;

/// <summary>Where a node finds the credentials for an object store.</summary>
public enum S3CredentialSource
{
    /// <summary>In the files that the settings name.</summary>
    Files,

    /// <summary>In the standard AWS variables of its environment, or else from its role.</summary>
    Environment,
}

/// <summary>The settings that all users of S3 share. Each parser returns null for invalid text.</summary>
public static class S3Syntax
{
    /// <summary>The region of a store that has none.</summary>
    public const string DefaultRegion = "us-east-1";

    /// <summary>Describes what <see cref="EndpointOf"/> accepts.</summary>
    public const string EndpointFormat = "a URL without a path, such as https://s3.example.org:9000";

    /// <summary>Reads <c>credentials</c>, and reports the files that this source lacks or cannot use.</summary>
    public static void CheckCredentials(YamlMap map)
    {
        string[] keys = ["access_key_file", "secret_key_file", "session_token_file"];
        var implied = keys.Any(map.Has) ? S3CredentialSource.Files : S3CredentialSource.Environment;
        var source = map.Enum<S3CredentialSource>("credentials", implied);
        foreach (var key in keys)
        {
            if (source == S3CredentialSource.Environment) map.Refuse(key, "cannot be used with credentials: environment");
            else if (key != "session_token_file" && !map.Has(key)) map.Error(key, "is required unless credentials is environment");
        }
    }

    /// <summary>Parses the name of a bucket.</summary>
    public static string? BucketOf(string text) =>
        text.Length is >= 3 and <= 63 && text.All(c => char.IsAsciiLetterLower(c) || char.IsAsciiDigit(c) || c is '.' or '-') ? text : null;

    /// <summary>Parses the name of a region.</summary>
    public static string? RegionOf(string text) =>
        text.Length is >= 1 and <= 63 && text.All(c => char.IsAsciiLetterOrDigit(c) || c is '-') ? text : null;

    /// <summary>Parses a key prefix, and removes trailing slashes.</summary>
    public static string? PrefixOf(string text)
    {
        var prefix = text.TrimEnd('/');
        var isValid = prefix.Length <= 512 && prefix.Split('/').All(name =>
            name is not ("" or "." or "..") && name.All(c => char.IsAsciiLetterOrDigit(c) || c is '.' or '_' or '=' or '-'));
        return isValid ? prefix : null;
    }

    /// <summary>Parses the URL of a store.</summary>
    public static Uri? EndpointOf(string text) =>
        Uri.TryCreate(text, UriKind.Absolute, out var url) && url is { Scheme: "https" or "http", UserInfo: "", PathAndQuery: "/" }
        && url.Fragment.Length == 0
            ? url
            : null;
}
