using System.Globalization;
using Massif.Contracts;
using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Telemetry;

namespace Massif.Outputs.Gateway;

/// <summary>Health and metrics of one output at its gateway.</summary>
internal sealed class OutputHealth
{
    private readonly string _name;
    private readonly Counters.Counter _records, _refused, _position, _stuck, _shortened, _gaps;
    private readonly Counters _counters;
    private readonly Standstill _standstill = new();
    private Counters.Counter[] _forwarders = []; // By replica.

    /// <summary>Makes the metrics of an output.</summary>
    public OutputHealth(string name, DomainDescription domain, Counters counters)
    {
        _name = name;
        _counters = counters;
        _records = counters.Of($"massif_output_records_total{{output=\"{name}\"}}");
        _refused = counters.Of($"massif_output_refused_records{{output=\"{name}\"}}");
        _position = counters.Of($"massif_output_position{{output=\"{name}\"}}");
        _stuck = counters.Of($"massif_output_stuck{{output=\"{name}\"}}");
        _shortened = counters.Of($"massif_output_shortened_records_total{{output=\"{name}\"}}");
        _gaps = counters.Of($"massif_output_gaps_total{{output=\"{name}\"}}");
        ChangeDomain(domain);
    }

    /// <summary>
    /// Gets why nothing was written for <see cref="OutputDefinition.StuckAfter"/> although something waits; null if nothing is wrong.
    /// </summary>
    public string? Error { get; private set; }

    /// <summary>Continues with the replicas of another epoch.</summary>
    public void ChangeDomain(DomainDescription domain)
    {
        foreach (var forwarder in _forwarders) forwarder.Value = 0;
        _forwarders = [.. domain.Replicas.Select(
            core => _counters.Of($"massif_output_forwarder{{output=\"{_name}\",core=\"{core.Id}\"}}"))];
    }

    /// <summary>Notes how the output stands at the end of a turn.</summary>
    /// <param name="now">The clocks.</param>
    /// <param name="progress">What is written.</param>
    /// <param name="forwarder">The replica that sends the next items; null if none is known.</param>
    /// <param name="waits">Whether something waits to be written.</param>
    /// <param name="fails">Whether the writer fails. The position passes held records and unsent notifications.</param>
    /// <param name="reason">Why nothing is written, if the writer knows it.</param>
    public void Look(in ClockReading now, OutputProgress progress, ReplicaId? forwarder, bool waits, bool fails, string reason)
    {
        (_records.Value, _refused.Value, _position.Value) = ((long)progress.Records, (long)progress.Refused, (long)progress.Position);
        (_shortened.Value, _gaps.Value) = (progress.Counts.Shortened, progress.Counts.Gaps);
        for (var i = 0; i < _forwarders.Length; i++) _forwarders[i].Value = forwarder?.Index == i ? 1 : 0;
        _standstill.Look(progress.Position, waits, fails, now.Now);
        var stands = TimeSpan.FromTicks(_standstill.Nanoseconds / TimeSpan.NanosecondsPerTick);
        Error = stands > OutputDefinition.StuckAfter ? Describe(now, stands, reason) : null;
        _stuck.Value = Error is null ? 0 : 1;
    }

    /// <summary>The output ends here; what it has written stays in the metrics.</summary>
    public void End()
    {
        foreach (var forwarder in _forwarders) forwarder.Value = 0;
        (_stuck.Value, Error) = (0, null);
    }

    private string Describe(in ClockReading now, TimeSpan stands, string reason)
    {
        var since = DateTimeOffset.UnixEpoch.AddTicks(now.WallNanoseconds / TimeSpan.NanosecondsPerTick) - stands;
        var why = reason.Length > 0 ? reason : "the cores are not sending the next entries";
        return string.Create(
            CultureInfo.InvariantCulture, $"output {_name} has written nothing since {since:yyyy-MM-dd HH:mm:ss} UTC: {why}");
    }
}
