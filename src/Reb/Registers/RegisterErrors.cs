using System.Text.Json;
using Massif.Reb.Protocol;
using Massif.Telemetry;

namespace Massif.Reb.Registers;

/// <summary>Counts register errors by reason.</summary>
internal sealed class RegisterErrors(Counters counters)
{
    private readonly Dictionary<RegisterError, Counters.Counter> _counters = [];

    public void Add(RegisterError error)
    {
        if (!_counters.TryGetValue(error, out var counter))
        {
            var reason = JsonNamingPolicy.SnakeCaseLower.ConvertName(error.ToString());
            _counters[error] = counter = counters.Of($"massif_register_errors_total{{reason=\"{reason}\"}}");
        }

        counter.Add();
    }
}
