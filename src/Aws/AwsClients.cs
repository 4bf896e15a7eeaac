using System.Security.Cryptography.X509Certificates;
using Amazon;
using Amazon.Runtime;
using Amazon.S3;
using Amazon.SQS;

namespace Massif.Aws;

/// <summary>Makes clients of the SDK that use a given HTTP client, and neither retry nor follow redirects.</summary>
/// <remarks>The SDK is always given credentials, a region and a defaults mode, or it would ask the instance metadata service.</remarks>
public static class AwsClients
{
    private const int MaxConnections = 32;

    /// <summary>Returns a client for Amazon S3, or for the store at an endpoint.</summary>
    public static AmazonS3Client S3(AwsIdentity identity, HttpClient http, string region, Uri? endpoint, bool pathStyle) =>
        new(identity.Credentials, Configure(new AmazonS3Config { ForcePathStyle = pathStyle }, http, region, endpoint));

    /// <summary>Returns a client for the queues at an endpoint.</summary>
    public static AmazonSQSClient Sqs(AwsIdentity identity, HttpClient http, string region, Uri endpoint) =>
        new(identity.Credentials, Configure(new AmazonSQSConfig(), http, region, endpoint));

    /// <summary>Returns a handler for a long-lived client.</summary>
    /// <param name="caFile">A PEM file with the CAs of the server; null for those of the system.</param>
    /// <exception cref="InvalidDataException">The file has no certificate.</exception>
    public static SocketsHttpHandler Handler(string? caFile)
    {
        var policy = caFile is null ? null : Trusting(caFile);
        return new()
        {
            AllowAutoRedirect = false,
            UseProxy = false,
            MaxConnectionsPerServer = MaxConnections,
            PooledConnectionLifetime = TimeSpan.FromMinutes(5), // The addresses of a store change.
            SslOptions = { CertificateChainPolicy = policy },
        };
    }

    private static X509ChainPolicy Trusting(string caFile)
    {
        var policy = new X509ChainPolicy
        {
            TrustMode = X509ChainTrustMode.CustomRootTrust,
            RevocationMode = X509RevocationMode.NoCheck,
            DisableCertificateDownloads = true,
        };
        policy.CustomTrustStore.ImportFromPemFile(caFile);
        return policy.CustomTrustStore.Count > 0 ? policy : throw new InvalidDataException($"{caFile} contains no PEM certificate");
    }

    private static T Configure<T>(T config, HttpClient http, string region, Uri? endpoint)
        where T : ClientConfig
    {
        config.DefaultConfigurationMode = DefaultConfigurationMode.Standard;
        config.RegionEndpoint = RegionEndpoint.GetBySystemName(region);
        config.IgnoreConfiguredEndpointUrls = true;
        config.MaxErrorRetry = 0;
        config.AllowAutoRedirect = false;
        config.RequestChecksumCalculation = RequestChecksumCalculation.WHEN_REQUIRED;
        config.ResponseChecksumValidation = ResponseChecksumValidation.WHEN_REQUIRED;
        config.HttpClientFactory = new GivenClient(http);
        if (endpoint is not null) (config.ServiceURL, config.AuthenticationRegion) = (endpoint.AbsoluteUri, region);
        return config;
    }

    private sealed class GivenClient(HttpClient http) : HttpClientFactory
    {
        public override HttpClient CreateHttpClient(IClientConfig clientConfig) => http;

        public override bool UseSDKHttpClientCaching(IClientConfig clientConfig) => false;

        public override bool DisposeHttpClientsAfterUse(IClientConfig clientConfig) => false;
    }
}
