using Massif.Client;
using Massif.Domain;
using Massif.Mis.Core.Api;
using Massif.Telemetry;
using Microsoft.Extensions.Logging;

namespace Massif.Mis.Core;

/// <summary>Submits a core's record of its API reads. What is waiting when the node stops or the epoch ends goes to a file.</summary>
internal sealed partial class AuditModule : CoreModule, IDisposable
{
    private Action? _save;

    /// <summary>Gets or sets the records that are not in the ledger yet; null without the feature.</summary>
    public AuditQueue? Queue { get; set; }

    public override void Open(CoreContext core)
    {
        if (!core.Domain.Has(Feature.Audit)) return;
        var config = core.Config;
        var file = Path.Combine(config.Options.DataDirectory, AuditQueue.FileName);
        var client = new VotingClient(ClientOptions.For(config.Domain, config.Identity.Certificate, DomainTenant.DefaultName));
        var queue = Queue = new(TimeProvider.System);
        Warn(queue.Load(file));
        _save = () => Warn(queue.Save(file));
        core.Resources.Push(client);
        core.Resources.Push(this);
        var reporter = new AuditReporter(queue, client, config.Domain, Claim.NameOfCore(config.Self.Id), config.Keys.Signature)
        {
            Warn = Warn,
        };
        core.Services.Add(new("audit", reporter.RunAsync) { ShowsInHealth = false });
        core.Memory.Add("waiting audit records", 2, AuditQueue.BytesMax);
        core.Metrics.Add(() =>
            [Metric.Of("massif_audit_waiting_bytes", queue.WaitingBytes), Metric.Of("massif_audit_omitted_total", queue.Omitted)]);

        void Warn(string? warning)
        {
            if (warning is not null) LogWarning(core.Logger, warning);
        }
    }

    public override void Map(ApiRouter api) => api.Audit = Queue is null ? null : new(Queue, api.Polls, TimeProvider.System);

    public void Dispose() => _save?.Invoke();

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Warning}")]
    private static partial void LogWarning(ILogger logger, string warning);
}
