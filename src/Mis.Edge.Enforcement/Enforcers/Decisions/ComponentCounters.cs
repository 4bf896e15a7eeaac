using Massif.Configuration;
using Massif.Hosting;
using Massif.Telemetry;

namespace Massif.Mis.Edge.Enforcement.Enforcers.Decisions;

/// <summary>Counts the requests of remediation components. Thread-safe.</summary>
internal sealed class ComponentCounters
{
    private readonly Lock _gate = new();
    private readonly ConnectionLimiter _limiter;
    private readonly Counters.Counter _answers;
    private readonly Counters.Counter _blocks;
    private readonly Dictionary<ComponentRefusal, Counters.Counter> _refused;

    public ComponentCounters(Counters counters, ConnectionLimiter limiter)
    {
        _limiter = limiter;
        _answers = counters.Of("massif_component_answers_total");
        _blocks = counters.Of("massif_component_blocks");
        _refused = Enum.GetValues<ComponentRefusal>().ToDictionary(
            reason => reason,
            reason => counters.Of($"massif_component_refused_total{{reason=\"{YamlMap.Word(reason)}\"}}"));
    }

    /// <summary>Counts an answer.</summary>
    public void Answered() => Change(() => _answers.Add());

    /// <summary>Counts a refusal.</summary>
    public void Refused(ComponentRefusal reason) => Change(() => _refused[reason].Add());

    /// <summary>Notes how many blocks are in force.</summary>
    public void InForce(int count) => Change(() => _blocks.Value = count);

    private void Change(Action change)
    {
        lock (_gate)
        {
            change();
            _refused[ComponentRefusal.MadeRoom].Value = _limiter.Evicted;
            _refused[ComponentRefusal.Silent].Value = _limiter.Silent;
        }
    }
}

/// <summary>Why a request or a connection was refused.</summary>
internal enum ComponentRefusal
{
    /// <summary>The key is missing or wrong.</summary>
    WrongKey,

    /// <summary>The query has a mistake.</summary>
    WrongQuery,

    /// <summary>There is no such path or method.</summary>
    UnknownPath,

    /// <summary>The TLS handshake failed.</summary>
    TlsHandshake,

    /// <summary>The connection was closed to make room for others.</summary>
    MadeRoom,

    /// <summary>The connection sent nothing.</summary>
    Silent,
}
