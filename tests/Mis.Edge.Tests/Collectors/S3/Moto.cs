using System.Collections.Concurrent;
using System.Diagnostics;
using System.Text.RegularExpressions;
using Amazon.Runtime;
using Amazon.S3;
using Amazon.SQS;

namespace Massif.Mis.Edge.Tests.Collectors.S3;

/// <summary>Moto, an independent implementation of S3 and SQS, on loopback. It starts on first use.</summary>
public sealed class Moto : IDisposable
{
    public const string Tool = "moto_server";

    private Process? _server;

    public Uri Endpoint { get; private set; } = null!;

    public AmazonS3Client Store { get; private set; } = null!;

    public AmazonSQSClient Queues { get; private set; } = null!;

    public async Task StartAsync()
    {
        if (_server is not null) return;
        var log = new ConcurrentQueue<string>();
        _server = Shell.Start(Tool, ["--host", $"{OwnAddress.Value}", "--port", "0"]);
        _server.ErrorDataReceived += (_, line) => log.Enqueue(line.Data ?? "");
        _server.BeginErrorReadLine();
        Match Announced() => Regex.Match(string.Join('\n', log), "Running on (http://[0-9.:]+)");
        await Wait.UntilAsync(() => Task.FromResult(Announced().Success || _server.HasExited), () => string.Join('\n', log));
        Assert.True(Announced().Success, string.Join('\n', log));
        Endpoint = new(Announced().Groups[1].Value);
        var key = new BasicAWSCredentials(SeaweedFs.AccessKey, SeaweedFs.SecretKey);
        Store = new(key, Aimed(new AmazonS3Config { ForcePathStyle = true }));
        Queues = new(key, Aimed(new AmazonSQSConfig()));
    }

    public void Dispose()
    {
        Store?.Dispose();
        Queues?.Dispose();
        _server?.Kill();
        _server?.WaitForExit();
        _server?.Dispose();
    }

    private T Aimed<T>(T config)
        where T : ClientConfig
    {
        config.DefaultConfigurationMode = DefaultConfigurationMode.Standard;
        (config.ServiceURL, config.AuthenticationRegion) = (Endpoint.AbsoluteUri, "us-east-1");
        return config;
    }
}
