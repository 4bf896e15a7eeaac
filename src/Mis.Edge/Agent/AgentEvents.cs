using Massif.Events;
using Massif.Get.Audit;
using Massif.Get.Parsers;
using Massif.Get.Records;
using Massif.Mis.Edge.Parsers;
using Massif.Mis.Edge.Pipeline;
using Massif.Mis.Edge.Probes;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Telemetry;

namespace Massif.Mis.Edge.Agent;

/// <summary>The probes and the pipeline of an agent. They see the events that the edge will make of its messages.</summary>
/// <param name="probes">The probes.</param>
/// <param name="pipeline">The steps that drop messages; null if there are none.</param>
/// <param name="parsers">Read the messages for them.</param>
/// <param name="counters">Gets the counters of probes and parsers.</param>
internal sealed class AgentEvents(IReadOnlyList<ProbeOfFile> probes, EventPipeline? pipeline, ParserSet parsers, Counters counters)
{
    private readonly EdgeProbes _probes = new(probes, [], "agent", counters);
    private readonly ParserFailures _failures = new(parser => counters.Of($"massif_parser_failures_total{{parser=\"{parser}\"}}").Add());
    private readonly AuditRecords _audit = new();
    private readonly EventDraft _draft = new();
    private readonly EncodedEvent _alert = new();

    /// <summary>Gets the memory that the probes, the pipeline and their parsers can use, in bytes.</summary>
    public long MemoryBytes =>
        _probes.MemoryBytes + (pipeline?.MemoryBytes ?? 0) + AuditRecords.MemoryBytes + parsers.PluginBytes(threads: 1);

    /// <summary>Gets when <see cref="Advance"/> has something to do; null if there is nothing.</summary>
    public Instant? NextDeadline => _probes.NextDeadline;

    /// <summary>Processes one message of an input, and returns whether the pipeline keeps it. The probes see every message.</summary>
    public bool Take(ReadOnlySpan<byte> text, in AgentFacts known, in ClockReading now)
    {
        var context = known.ContextAt(new() { Trusted = TimeOf(now), Failures = _failures, Audit = _audit });
        parsers.Translator.TranslateDespiteFailures(text, context, _draft, known.IsCut ? EventFlags.Truncated : EventFlags.None);
        if (_failures.Any) _failures.TakeReports(now.Now.Nanoseconds); // This gives a parser that was left out its next try.
        _draft.Time ??= known.ReadAt;
        if (probes.Count > 0) _probes.Take(_draft, now.Now);
        return pipeline?.Take(_draft, new(now.Now, IsAwaited: false)).GoesOn != false;
    }

    /// <summary>Ends the states whose time has passed.</summary>
    public void Advance(Instant now) => _probes.Advance(now);

    /// <summary>Returns the next alert, which is valid until the next call; null if there is none.</summary>
    public EncodedEvent? NextAlert(in ClockReading now)
    {
        if (!_probes.TryRead(_draft, TimeOf(now))) return null;
        _alert.Set(_draft);
        return _alert;
    }

    // Only an edge has trusted time.
    private static TrustedTime TimeOf(in ClockReading now) => new(now.WallNanoseconds, null, TimeQuality.Unsync, ClockStep: false);
}
