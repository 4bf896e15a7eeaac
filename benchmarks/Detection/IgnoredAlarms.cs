using Massif.Cep;

namespace Massif.Benchmarks;

/// <summary>Discards the alarms of an engine whose speed is measured.</summary>
internal sealed class IgnoredAlarms : ICorrelationOutput
{
    /// <inheritdoc />
    public void OnAlarm(Alarm alarm)
    {
    }
}
