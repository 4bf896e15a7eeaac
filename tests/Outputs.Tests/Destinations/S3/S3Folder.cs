using Massif.Domain;
using Massif.Outputs.Destinations.S3;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace Massif.Outputs.Tests.Destinations.S3;

/// <summary>The directory, credentials and clock of a gateway with an S3 output.</summary>
internal sealed class S3Folder : IDisposable
{
    public const string AccessKey = SeaweedFs.AccessKey;
    public const string SecretKey = SeaweedFs.SecretKey;

    public S3Folder()
    {
        File.WriteAllText(At("access"), AccessKey);
        File.WriteAllText(At("secret"), SecretKey + "\n");
    }

    public string Root { get; } = Directory.CreateTempSubdirectory("massif-s3-").FullName;

    public FakeTimeProvider Time { get; } = new(DateTimeOffset.UnixEpoch.AddTicks(Samples.Received / 100));

    public string At(string name) => Path.Combine(Root, name);

    public S3DestinationOptions Options(Uri endpoint) => new("logs")
    {
        Endpoint = endpoint,
        PathStyle = true,
        AccessKeyFile = At("access"),
        SecretKeyFile = At("secret"),
        Compression = S3Compression.None,
    };

    public async Task<S3Destination> OpenAsync(S3DestinationOptions options, string data = "data")
    {
        var destination = new S3Destination(options, new("lake", DomainTenant.Default, At(data), Time, NullLogger.Instance));
        await destination.OpenAsync(default, default);
        return destination;
    }

    /// <summary>Copies the data directory as a killed gateway would leave it, and returns the name of the copy.</summary>
    public string Crash(string data = "data")
    {
        var copy = Directory.CreateDirectory(At(data + "-crashed"));
        using var cp = System.Diagnostics.Process.Start("cp", ["-a", At(data) + "/.", copy.FullName]); // It ignores advisory locks.
        cp.WaitForExit();
        return copy.Name;
    }

    public void Dispose() => Directory.Delete(Root, recursive: true);
}
