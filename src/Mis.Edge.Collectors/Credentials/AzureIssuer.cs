using Azure.Core;
using Azure.Core.Pipeline;
using Azure.Identity;
using Massif.Mis.Edge.Collectors.Http;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Collectors.Credentials;

/// <summary>Obtains the tokens of a managed or workload identity with Microsoft's library. It tries only the configured kind.</summary>
internal sealed class AzureIssuer(AzureIdentity identity, Func<HttpMessageHandler> createHandler, TimeSpan timeout)
    : ITokenIssuer, IDisposable
{
    // The library caches tokens and knows when they expire, so it is asked often.
    private static readonly TimeSpan AskInterval = TimeSpan.FromMinutes(1);

    private HttpClient? _http;
    private TokenCredential? _credential;

    public async Task<AccessGrant> IssueAsync(CancellationToken cancel)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        limit.CancelAfter(timeout);
        try
        {
            _credential ??= CreateCredential();
            var token = await _credential.GetTokenAsync(new([identity.Scope]), limit.Token);
            return new(token.Token, AskInterval);
        }
        catch (Exception failure) when (failure is AuthenticationFailedException or ArgumentException)
        {
            throw new CollectorException(CollectorFailure.Authentication, $"cannot sign in with the Azure identity: {failure.Message}");
        }
        catch (OperationCanceledException) when (!cancel.IsCancellationRequested)
        {
            throw new CollectorException(CollectorFailure.Connection, $"Azure issued no token within {timeout.TotalSeconds} s");
        }
    }

    public void Dispose() => _http?.Dispose();

    private TokenCredential CreateCredential()
    {
        if (identity.Kind == AzureIdentityKind.Managed)
        {
            var id = identity.ClientId is { } assigned
                ? ManagedIdentityId.FromUserAssignedClientId(assigned)
                : ManagedIdentityId.SystemAssigned;
            return new ManagedIdentityCredential(id);
        }

        _http ??= new(createHandler()) { MaxResponseContentBufferSize = ServiceTransport.SmallBytesMax };
        var options = new WorkloadIdentityCredentialOptions
        {
            AuthorityHost = identity.Authority,
            DisableInstanceDiscovery = true, // Only the configured sign-in service is contacted.
            TenantId = identity.TenantId,
            Transport = new HttpClientTransport(_http),
        };
        if (identity.ClientId is { } client) options.ClientId = client;
        if (identity.FederatedTokenFile is { } file) options.TokenFilePath = file;
        return new WorkloadIdentityCredential(options);
    }
}
