using Amazon.Runtime;
using Amazon.Runtime.CredentialManagement;

namespace Massif.Aws;

/// <summary>Gets temporary credentials from the SDK's providers, in the order of its default chain. They cache and renew them.</summary>
/// <remarks>
/// Unlike that chain, it reads a profile only if AWS_PROFILE names one, and does not go on to the machine's role when the role of a pod
/// is set up wrongly. Either would make a node act as someone else without saying so.
/// </remarks>
internal sealed class AwsRole(Func<string, string?> environment)
{
    // Outside AWS, the SDK tries to reach the metadata service for more than half a minute.
    private const int WaitSeconds = 10;

    private const string Advice = "Give the node a role, set access_key_file and secret_key_file, or set AWS_ACCESS_KEY_ID";

    private readonly Lock _gate = new();
    private Task<ImmutableCredentials>? _request;
    private AWSCredentials? _provider;

    public string Name => Choose().Name;

    /// <exception cref="AwsIdentityException">The provider has failed or has not responded yet.</exception>
    public async Task<ImmutableCredentials> ReadAsync(CancellationToken cancel)
    {
        Task<ImmutableCredentials> request;
        lock (_gate)
        {
            // The providers block and cannot be canceled, so all callers share one request.
            if (_request is not { IsCompleted: false }) _request = Task.Run(Request, CancellationToken.None);
            request = _request;
        }

        try
        {
            return await request.WaitAsync(TimeSpan.FromSeconds(WaitSeconds), cancel);
        }
        catch (Exception failure) when (!cancel.IsCancellationRequested)
        {
            var cause = request.IsCompleted ? failure.GetBaseException().Message.TrimEnd('.') : $"no response within {WaitSeconds} s";
            throw new AwsIdentityException($"has no credentials from {Name}: {cause}. {Advice}");
        }
    }

    private ImmutableCredentials Request()
    {
        // A provider that fails is not kept, because it may remember a role that was replaced.
        var provider = _provider ?? Choose().Create();
        _provider = null;
        var credentials = provider.GetCredentials();
        _provider = provider;
        return credentials;
    }

    private (string Name, Func<AWSCredentials> Create) Choose()
    {
        if (Variable("AWS_WEB_IDENTITY_TOKEN_FILE") is not null)
            return ("the role in AWS_ROLE_ARN", AssumeRoleWithWebIdentityCredentials.FromEnvironmentVariables);
        if (Variable("AWS_PROFILE") is { } profile) return ($"the profile {profile}", () => OfProfile(profile));
        if ((Variable("AWS_CONTAINER_CREDENTIALS_RELATIVE_URI") ?? Variable("AWS_CONTAINER_CREDENTIALS_FULL_URI")) is not null)
            return ("the role of the pod or task", () => new GenericContainerCredentials());
        return ("the instance role", OfInstance);
    }

    private static AWSCredentials OfProfile(string name) => new CredentialProfileStoreChain().TryGetAWSCredentials(name, out var found)
        ? found
        : throw new AmazonClientException("it does not exist");

    private static InstanceRole OfInstance() => Amazon.Util.EC2InstanceMetadata.IsIMDSEnabled
        ? new()
        : throw new AmazonClientException("AWS_EC2_METADATA_DISABLED is set");

    private string? Variable(string name) => environment(name) is { Length: > 0 } value ? value : null;

    // Its base class would keep the expired credentials of a role that was replaced.
    private sealed class InstanceRole : InstanceProfileAWSCredentials
    {
        protected override CredentialsRefreshState GenerateNewCredentials()
        {
            Role = GetAvailableRoles().FirstOrDefault() ?? Role;
            return base.GenerateNewCredentials();
        }
    }
}
