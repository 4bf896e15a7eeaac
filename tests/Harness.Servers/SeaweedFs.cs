using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using Amazon.Runtime;
using Amazon.S3;

namespace Massif.Tests.Support;

/// <summary>A real S3 server on loopback, which starts with the first bucket.</summary>
public sealed class SeaweedFs : IDisposable
{
    public const string Tool = "weed";
    public const string AccessKey = "test-access-key";
    public const string SecretKey = "test-secret-key";

    private readonly string _root = Directory.CreateTempSubdirectory("massif-weed-").FullName;
    private List<int> _ports = [];
    private Process? _server;

    public Uri Endpoint => new($"http://{OwnAddress.Value}:{_ports[0]}");

    public AmazonS3Client Client { get; private set; } = null!;

    /// <summary>Returns the variables with which a core reaches a server or proxy.</summary>
    public static Dictionary<string, string> Variables(Uri endpoint) => new()
    {
        ["AWS_ENDPOINT_URL"] = endpoint.AbsoluteUri,
        ["AWS_ACCESS_KEY_ID"] = AccessKey,
        ["AWS_SECRET_ACCESS_KEY"] = SecretKey,
        ["AWS_EC2_METADATA_DISABLED"] = "true",
    };

    /// <summary>Creates a bucket unless it exists.</summary>
    public async Task CreateBucketAsync(string name, bool objectLock = false)
    {
        if (_server is null) await StartAsync();
        if ((await Client.ListBucketsAsync()).Buckets?.Exists(bucket => bucket.BucketName == name) == true) return;
        await Client.PutBucketAsync(new Amazon.S3.Model.PutBucketRequest { BucketName = name, ObjectLockEnabledForBucket = objectLock });
    }

    public void Dispose()
    {
        Client?.Dispose();
        _server?.Kill();
        _server?.WaitForExit();
        _server?.Dispose();
        Directory.Delete(_root, recursive: true);
    }

    private async Task StartAsync()
    {
        // A proxy that drops signed headers has to drop the signature too, so anonymous requests are allowed.
        await File.WriteAllTextAsync(Path.Combine(_root, "s3.json"), $$"""
            {"identities":[{"name":"anonymous","actions":["Read","Write"]},
            {"name":"test","actions":["Admin"],"credentials":[{"accessKey":"{{AccessKey}}","secretKey":"{{SecretKey}}"}]}]}
            """);
        var log = Path.Combine(_root, "weed.log");
        await File.WriteAllTextAsync(log, "");
        string[] names = [.. "s3 master volume filer".Split(' ').SelectMany(part => (string[])[$"{part}.port", $"{part}.port.grpc"])];
        var listeners = names.Select(_ => new TcpListener(OwnAddress.AnyPort)).ToList();
        listeners.ForEach(listener => listener.Start());
        _ports = listeners.ConvertAll(listener => ((IPEndPoint)listener.LocalEndpoint).Port);
        listeners.ForEach(listener => listener.Dispose());
        string[] arguments =
        [
            "-c", "exec \"$@\" >weed.log 2>&1", "sh", Tool, "server", "-dir=.", $"-ip={OwnAddress.Value}", $"-ip.bind={OwnAddress.Value}",
            "-master.telemetry=false", "-master.peers=none", "-master.volumeSizeLimitMB=64", "-volume.max=64", "-volume.minFreeSpace=0",
            "-s3", "-s3.config=s3.json", "-s3.port.iceberg=0", "-s3.localSocket=s3.sock", "-filer.localSocket=filer.sock",
            .. names.Zip(_ports, (name, port) => $"-{name}={port}"),
        ];
        _server = Process.Start(new ProcessStartInfo("sh", arguments) { WorkingDirectory = _root })!;
        Client = new(new BasicAWSCredentials(AccessKey, SecretKey), new AmazonS3Config
        {
            DefaultConfigurationMode = DefaultConfigurationMode.Standard,
            ServiceURL = Endpoint.AbsoluteUri,
            AuthenticationRegion = "us-east-1",
            ForcePathStyle = true,
        });
        await Wait.UntilAsync(async () =>
        {
            Assert.False(_server.HasExited, await File.ReadAllTextAsync(log));
            using var probe = new TcpClient();
            return await Record.ExceptionAsync(() => probe.ConnectAsync(Endpoint.Host, Endpoint.Port)) is null;
        }, () => File.ReadAllText(log));
    }
}
