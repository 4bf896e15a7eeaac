using Massif.Configuration;
using Massif.Events;
using Massif.Get.Parsers;
using Massif.Mis.Edge.Inputs;
using Massif.Mis.Edge.Settings;
using Microsoft.Extensions.Logging;

namespace Massif.Mis.Edge.Collectors;

/// <summary>Turns the results of a collector's rounds into events, a warning for health checks, and metrics. Thread-safe.</summary>
/// <remarks>It measures only durations, so neither the edge's date nor the service's matters.</remarks>
internal sealed partial class CollectorHealth(CollectorOptions options, InputContext context)
{
    private const int FailuresBeforeEvent = 3; // Services fail single requests every day.

    private static readonly TimeSpan PauseBetweenChecks = TimeSpan.FromSeconds(1);

    private readonly Lock _gate = new();
    private readonly long[] _errors = new long[Enum.GetValues<CollectorFailure>().Length];
    private readonly HashSet<CollectorFailure> _reported = []; // Since it last caught up.
    private long _caughtUpAt = context.Time.GetTimestamp();
    private CollectorException? _lastError;
    private int _failedRounds; // Since the last that succeeded, without throttled ones.
    private bool _isBehind;

    public string? Warning
    {
        get
        {
            lock (_gate) return _failedRounds > 0 ? $"the collector fails: {_lastError!.Message}" : _isBehind ? BehindText() : null;
        }
    }

    public IReadOnlyList<InputCounter> Counters
    {
        get
        {
            lock (_gate)
            {
                return
                [
                    new("massif_collector_behind_seconds", (long)SinceCaughtUp.TotalSeconds),
                    new("massif_collector_failed_rounds", _failedRounds),
                    .. Enum.GetValues<CollectorFailure>().Select(ErrorsOf),
                ];
            }
        }
    }

    private TimeSpan SinceCaughtUp => context.Time.GetElapsedTime(_caughtUpAt);

    /// <summary>Checks for a delay until the result is disposed. A round that never ends, as at a full spool, is noticed too.</summary>
    public IDisposable Watch() => context.Time.CreateTimer(_ => CheckDelay(), null, PauseBetweenChecks, PauseBetweenChecks);

    public void Succeed(bool isCaughtUp)
    {
        lock (_gate)
        {
            (_failedRounds, _lastError) = (0, null);
            if (!isCaughtUp) return;
            _caughtUpAt = context.Time.GetTimestamp();
            if (_reported.Count > 0 || _isBehind) Report(EventActions.CollectorRecovered, "the collector has caught up");
            _reported.Clear();
            _isBehind = false;
        }
    }

    public void Fail(CollectorException failure)
    {
        lock (_gate)
        {
            _errors[(int)failure.Reason]++;
            var isNews = failure.Reason != _lastError?.Reason;
            if (failure.Reason == CollectorFailure.Throttled)
            {
                _lastError ??= failure;
                return;
            }

            _lastError = failure;
            if (isNews) LogFailure(context.Logger, options.Name, failure.Message);
            if (++_failedRounds < FailuresBeforeEvent || !_reported.Add(failure.Reason)) return;
            Report(EventActions.CollectorFailed, $"the collector fails: {failure.Message}");
        }
    }

    private InputCounter ErrorsOf(CollectorFailure reason) =>
        new("massif_collector_errors_total", _errors[(int)reason], YamlMap.Word(reason));

    private void CheckDelay()
    {
        lock (_gate)
        {
            if (_isBehind || SinceCaughtUp < options.BehindAfter) return;
            _isBehind = true;
            if (_reported.Count == 0) Report(EventActions.CollectorBehind, BehindText());
        }
    }

    private string BehindText()
    {
        var text = $"the collector has not reached the newest record for more than {(long)options.BehindAfter.TotalSeconds} s";
        return _lastError is null ? text : $"{text}: {_lastError.Message}";
    }

    private void Report(EventWord action, string text)
    {
        LogChange(context.Logger, action == EventActions.CollectorRecovered ? LogLevel.Information : LogLevel.Warning, options.Name, text);
        context.Gaps.Add(new(text, MessageLabel.Of("collector", options.Name)) { Action = action });
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "collector {Collector}: {Error}; it keeps trying")]
    private static partial void LogFailure(ILogger logger, string collector, string error);

    [LoggerMessage(Message = "collector {Collector}: {Change}")]
    private static partial void LogChange(ILogger logger, LogLevel level, string collector, string change);
}
