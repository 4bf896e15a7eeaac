using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Collectors.S3;

/// <summary>Reads the logs in a bucket. It learns of new objects from a queue, or else by listing the bucket.</summary>
internal sealed class S3Collector(S3CollectorOptions options, TimeProvider time) : ICollector
{
    // An administrator's shell has these, but a service that systemd starts does not.
    private static readonly string[] ShellVariables = ["AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY", "AWS_SESSION_TOKEN", "AWS_PROFILE"];

    private AwsConnection? _connection;
    private IObjectFinder? _finder;

    public async Task<bool> CollectAsync(ICollectorSink sink, CancellationToken cancel)
    {
        _finder ??= sink.IsTrial ? await StartTrialAsync(sink, cancel) : Start();
        return await _finder.CollectAsync(sink, cancel);
    }

    public void Dispose() => _connection?.Dispose();

    private IObjectFinder Start()
    {
        _connection = new(options, Environment.GetEnvironmentVariable);
        var reader = new ObjectReader(options, _connection);
        return options.QueueUrl is null
            ? new BucketLister(options, _connection, reader, time)
            : new QueueReader(options, new(_connection, options.QueueUrl), reader, time);
    }

    private async Task<IObjectFinder> StartTrialAsync(ICollectorSink sink, CancellationToken cancel)
    {
        _connection = new(options, name => ShellVariables.Contains(name) ? null : Environment.GetEnvironmentVariable(name));
        if (options.CredentialFiles is null && Array.Find(ShellVariables, IsSet) is { } ignored)
            sink.ReportGap($"{ignored} of this shell is ignored, because the edge will not have it. Trying {_connection.IdentitySource}");
        var reader = new ObjectReader(options, _connection);
        if (options.QueueUrl is not null) await QueueTrial.RunAsync(options, new(_connection, options.QueueUrl), reader, sink, cancel);
        return new BucketLister(options, _connection, reader, time);

        static bool IsSet(string name) => !string.IsNullOrEmpty(Environment.GetEnvironmentVariable(name));
    }
}

/// <summary>Finds the new objects of a bucket, and has them read.</summary>
internal interface IObjectFinder
{
    /// <inheritdoc cref="ICollector.CollectAsync"/>
    Task<bool> CollectAsync(ICollectorSink sink, CancellationToken cancel);
}
