using Amazon.Runtime;
using Massif.Configuration;

namespace Massif.Aws;

/// <summary>A node has no usable credentials. The message continues a sentence that begins with the name of the store.</summary>
public sealed class AwsIdentityException(string message) : Exception(message);

/// <summary>The credentials with which a node signs its requests: keys in files, keys in its environment, or else its role.</summary>
/// <param name="files">The files with the keys; null if none are configured.</param>
/// <param name="endpoint">The server that gets the requests; null for Amazon's.</param>
/// <param name="environment">Returns the value of a variable.</param>
public sealed class AwsIdentity(
    (string AccessKey, string SecretKey, string? SessionToken)? files, Uri? endpoint, Func<string, string?> environment)
{
    private const string AccessKeyVariable = "AWS_ACCESS_KEY_ID";
    private const string SecretKeyVariable = "AWS_SECRET_ACCESS_KEY";
    private const int MaxFileBytes = 16 * 1024; // Long session tokens have 4 KB.

    private readonly AwsRole _role = new(environment);
    private volatile ImmutableCredentials? _latest;

    /// <summary>Gets the credentials for a client of the SDK. They are always those of the last <see cref="RefreshAsync"/>.</summary>
    public AWSCredentials Credentials => new LatestCredentials(this);

    /// <summary>Gets where the credentials come from, such as "the instance role".</summary>
    public string Source => files is { } named ? $"the key in {named.AccessKey}"
        : HasKeysInEnvironment ? $"the key in {AccessKeyVariable}"
        : _role.Name;

    // Half a key pair is an error. Using the role instead would hide it.
    private bool HasKeysInEnvironment => (Variable(AccessKeyVariable) ?? Variable(SecretKeyVariable)) is not null;

    /// <summary>Reads the credentials. Call it before each request, so that keys can be rotated and those of a role are renewed.</summary>
    /// <exception cref="AwsIdentityException">They are missing or cannot be used. The next call tries again.</exception>
    public async Task RefreshAsync(CancellationToken cancel)
    {
        var credentials = ReadKeys() ?? await _role.ReadAsync(cancel);
        if (credentials.UseToken && endpoint is { Scheme: "http", IsLoopback: false })
            throw new AwsIdentityException("would get the session token without encryption; use https");
        _latest = credentials;
    }

    private static string ReadKey(string file)
    {
        try
        {
            var text = new FileInfo(file).Length > MaxFileBytes ? "" : TextEncodings.ReadFile(file).Trim();
            return text.Length > 0 && !text.Any(char.IsControl)
                ? text
                : throw new AwsIdentityException($"has no credentials: {file} must have exactly one line");
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new AwsIdentityException($"has no credentials: {file} cannot be used: {failure.Message}");
        }
    }

    private ImmutableCredentials? ReadKeys()
    {
        if (files is var (accessKey, secretKey, token))
            return new(ReadKey(accessKey), ReadKey(secretKey), token is null ? null : ReadKey(token));
        return HasKeysInEnvironment ? new(Required(AccessKeyVariable), Required(SecretKeyVariable), Variable("AWS_SESSION_TOKEN")) : null;
    }

    private string? Variable(string name) => environment(name)?.Trim() is { Length: > 0 } value ? value : null;

    private string Required(string name) => Variable(name)
        ?? throw new AwsIdentityException($"has no credentials: set {name} for the node, or access_key_file and secret_key_file");

    private sealed class LatestCredentials(AwsIdentity identity) : AWSCredentials
    {
        public override ImmutableCredentials GetCredentials() =>
            identity._latest ?? throw new InvalidOperationException("The credentials have not been read.");
    }
}
