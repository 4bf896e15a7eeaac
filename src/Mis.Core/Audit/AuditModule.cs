using Massif.Client;
using Massif.Domain;
using Massif.Hosting;
using Massif.Telemetry;
using Microsoft.Extensions.Logging;

namespace Massif.Mis.Core;

/// <summary>Submits a core's record of its API reads. What is waiting when the node stops or the epoch ends goes to a file.</summary>
internal sealed partial class CoreAudit : IDisposable
{
    private readonly string _file;
    private readonly VotingClient _client;
    private readonly Action<string> _warn;

    public CoreAudit(NodeConfig config, ILogger logger)
    {
        (_file, _warn) = (Path.Combine(config.Options.DataDirectory, AuditQueue.FileName), warning => LogWarning(logger, warning));
        _client = new(ClientOptions.For(config.Domain, config.Identity.Certificate));
        if (Queue.Load(_file) is { } error) _warn(error);
        var reporter = new AuditReporter(Queue, _client, config.Domain, Claim.NameOfCore(config.Self.Id), config.Keys.Signature)
        {
            Warn = _warn,
        };
        Service = new("audit", reporter.RunAsync) { ShowsInHealth = false };
    }

    /// <summary>Gets the records that are not in the ledger yet.</summary>
    public AuditQueue Queue { get; } = new(TimeProvider.System);

    /// <summary>Gets the service that submits them.</summary>
    public Service Service { get; }

    /// <summary>Returns the metrics.</summary>
    public IEnumerable<Metric> Metrics() =>
        [Metric.Of("massif_audit_waiting_bytes", Queue.WaitingBytes), Metric.Of("massif_audit_omitted_total", Queue.Omitted)];

    /// <summary>Saves the queue. The API and the service must have stopped.</summary>
    public void Dispose()
    {
        if (Queue.Save(_file) is { } error) _warn(error);
        _client.Dispose();
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Warning}")]
    private static partial void LogWarning(ILogger logger, string warning);
}
