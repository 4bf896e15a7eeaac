using System.Security.Cryptography.X509Certificates;
using Massif.Domain;
using Massif.Telemetry;

namespace Massif.Mis.Core.Api;

/// <summary>Notes when the certificates of operators end that use the API, for metrics and the log. Thread-safe.</summary>
/// <param name="time">The clock.</param>
/// <param name="warn">Receives a warning once a day for each operator whose certificate ends soon.</param>
public sealed class OperatorCertificates(TimeProvider time, Action<string> warn)
{
    /// <summary>A domain has a few operators. A thief of the CA's key could make any number.</summary>
    private const int Max = 64;

    private readonly Dictionary<string, Seen> _seen = new(StringComparer.Ordinal);

    /// <summary>An operator has connected with a valid certificate.</summary>
    public void Saw(string id, X509Certificate2 certificate)
    {
        if (ServiceCertificate.Is(certificate))
        {
            lock (_seen) _seen.Remove(id); // Its dates do not count.
            return;
        }

        var now = time.GetUtcNow();
        var warning = OperatorCertificate.Warning(id, certificate, now);
        lock (_seen)
        {
            if (!_seen.TryGetValue(id, out var seen) && _seen.Count == Max) return;
            var warned = seen.Warned;
            if (warned == now.Date) warning = null;
            else if (warning is not null) warned = now.Date;
            _seen[id] = new(certificate.NotAfter.ToUniversalTime(), warned);
        }

        if (warning is not null) warn(warning);
    }

    /// <summary>Forgets all operators but these.</summary>
    public void KeepOnly(IEnumerable<string> ids)
    {
        lock (_seen)
        {
            foreach (var id in _seen.Keys.Except(ids).ToList()) _seen.Remove(id);
        }
    }

    /// <summary>Returns the days that are left, by operator.</summary>
    public Metric ToMetric()
    {
        var now = time.GetUtcNow();
        lock (_seen)
        {
            return Metric.By(
                "operator",
                "massif_operator_certificate_days",
                _seen.Select(one => KeyValuePair.Create(one.Key, (long)OperatorCertificate.DaysLeft(one.Value.End, now))));
        }
    }

    private readonly record struct Seen(DateTime End, DateTime Warned);
}
