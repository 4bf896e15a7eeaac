using Microsoft.Extensions.Logging;

namespace Massif.Hosting;

/// <summary>Counts the runs of a service and remembers its last failure. Not thread-safe.</summary>
internal sealed partial class ServiceState(Service service, ILogger logger)
{
    private long _runs;
    private string? _error;
    private TimeSpan? _runsSince;

    public void Begin(TimeSpan now) => (_runs, _runsSince) = (_runs + 1, now);

    /// <summary>Records a failure, and logs it unless it repeats the one before.</summary>
    public void Fail(string reason, TimeSpan now)
    {
        if (reason != _error || IsWell(now)) LogFailed(logger, service.Name, reason);
        (_error, _runsSince) = (reason, null);
    }

    public ServiceStatus Status(TimeSpan now) =>
        new(service.Name, Math.Max(0, _runs - 1), IsWell(now) ? null : _error, service.ShowsInHealth);

    private bool IsWell(TimeSpan now) => now - _runsSince >= (service.Restart?.WellAfter ?? TimeSpan.Zero);

    [LoggerMessage(Level = LogLevel.Error, Message = "{Service} failed: {Reason}; restarting it until it recovers")]
    private static partial void LogFailed(ILogger logger, string service, string reason);
}
