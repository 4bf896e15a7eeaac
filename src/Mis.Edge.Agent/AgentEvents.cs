using Massif.Events;
using Massif.Get.Parsers;
using Massif.Get.Processes;
using Massif.Get.Recognition;
using Massif.Get.Records;
using Massif.Mis.Edge.Inputs;
using Massif.Mis.Edge.Processing.Parsers;
using Massif.Mis.Edge.Processing.Pipeline;
using Massif.Mis.Edge.Processing.Probes;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Telemetry;

namespace Massif.Mis.Edge.Agent;

/// <summary>The probes and the pipeline of an agent. They see the events that the edge will make of its messages.</summary>
/// <param name="probes">The probes.</param>
/// <param name="steps">The steps of the pipeline.</param>
/// <param name="isOn">Returns whether a detail is switched on.</param>
/// <param name="parsers">Read the messages for them.</param>
/// <param name="counters">Gets the counters of probes, steps and parsers.</param>
internal sealed class AgentEvents(
    IReadOnlyList<ProbeOfFile> probes, IReadOnlyList<StepOptions> steps, Func<string, bool> isOn, ParserSet parsers, Counters counters)
{
    private readonly EdgeProbes _probes = new(probes, steps, "agent", counters);
    private readonly ParserFailures _failures = new(parser => counters.Of($"massif_parser_failures_total{{parser=\"{parser}\"}}").Add());
    private readonly (IReadOnlyList<StepOptions> Steps, Counters Counters) _local = (steps, counters);
    private readonly EventMemory _earlier = new();
    private readonly EventDraft _draft = new(), _parsed = new();
    private readonly EncodedEvent _encoded = new();

    public EventPipeline Pipeline { get; } = new(steps, counters) { IsDetailOn = isOn };

    /// <summary>Gets the memory that the probes, the pipeline and their parsers can use, in bytes.</summary>
    public long MemoryBytes =>
        _probes.MemoryBytes + Pipeline.MemoryBytes + EventMemory.MemoryBytes + parsers.PluginBytes(threads: 1);

    /// <summary>Gets when <see cref="Advance"/> or <see cref="TryRelease"/> has something to do; null if there is nothing.</summary>
    public Instant? NextDeadline => Instant.Earlier(_probes.NextDeadline, Pipeline.NextRelease);

    /// <summary>Processes one message, and returns whether to send it now. The text and the facts are then those to send.</summary>
    public bool Take(ref ReadOnlySpan<byte> text, scoped ref AgentFacts known, InputState input, bool isOwn, ClockReading now)
    {
        Parse(text, known, _earlier, _draft, now);
        if (isOwn && probes.Count > 0) _probes.Take(_draft, now.Now);
        var result = Pipeline.Take(_draft, new(now.Now, input.IsAwaited) { Input = input.Number, Known = new(known) });
        if (result.Result != StepResult.Changed) return result.GoesOn;
        text = _draft.Raw;
        known = Describe(known, now);
        return true;
    }

    /// <summary>Returns the next aggregated message, which is valid until the next call.</summary>
    public bool TryRelease(KeptEvents which, ClockReading now, out ReadOnlySpan<byte> text, out AgentFacts known)
    {
        var isReleased = Pipeline.TryRelease(_draft, now.Now, which);
        text = _draft.Raw;
        known = isReleased ? Describe(Pipeline.Released!.Value, now) : default;
        return isReleased;
    }

    public void SetCentral(IReadOnlyList<StepOptions> central, ParserSet all)
    {
        foreach (var parser in ParserChange.Of(parsers, all).Names) _failures.Forget(parser);
        parsers = all;
        Pipeline.SetCentral(central, _local.Counters);
        _probes.SetPipeline(_local.Steps.Concat(central));
    }

    /// <summary>Ends the states whose time has passed.</summary>
    public void Advance(Instant now) => _probes.Advance(now);

    /// <summary>Returns the next alert, which is valid until the next call; null if there is none.</summary>
    public EncodedEvent? NextAlert(in ClockReading now)
    {
        if (!_probes.TryRead(_draft, TimeOf(now))) return null;
        _encoded.Set(_draft);
        return _encoded;
    }

    private void Parse(ReadOnlySpan<byte> text, in AgentFacts known, EventMemory? earlier, EventDraft draft, in ClockReading now)
    {
        var context = known.ContextAt(new() { Trusted = TimeOf(now), Failures = _failures, Earlier = earlier });
        parsers.Translator.TranslateDespiteFailures(text, context, draft, known.IsCut ? EventFlags.Truncated : EventFlags.None);
        if (_failures.Any) _failures.TakeReports(now.Now.Nanoseconds); // This gives a parser that was left out its next try.
        draft.Time ??= known.ReadAt;
    }

    /// <summary>Returns the facts with which the edge creates the event of the draft from its line.</summary>
    private AgentFacts Describe(AgentFacts known, in ClockReading now)
    {
        known = known with { Facts = known.Facts with { Changes = [] } };
        if (Pipeline.Hides)
            known = known with { Facts = Anonymous(known.Facts), Zones = known.Zones?.Zone is { } zone ? new(zone, null) : null };
        Parse(_draft.Raw, known, earlier: null, _parsed, now);
        _encoded.Set(_draft);
        return known with { Facts = known.Facts with { Changes = AgentChanges.Between(_parsed, _draft, _encoded.View) } };
    }

    /// <summary>Takes every text from the anonymized event, so that the facts cannot reveal more than it does.</summary>
    private MessageFacts Anonymous(MessageFacts facts)
    {
        var (labels, origin) = (new List<MessageLabel>(), default(ReadOnlyMemory<byte>));
        var given = facts.Labels.ToLookup(label => EventText.Decode(label.Name.Span));
        // A pod's container has moved to fields, and a label of that name is the line's.
        EventField[] moved =
            !facts.IsShipped && given.Contains(PodLabels.Names[0]) ? [EventField.ContainerName, EventField.ContainerImage] : [];
        labels.AddRange(moved.Select(field => MessageLabel.Of(FieldNames.NameOf(field), EventText.Decode(_draft.Text(field)))));
        for (var one = _draft.Attributes; one.MoveNext();)
        {
            if (one.IsNumber || given[EventText.Decode(one.Name)].FirstOrDefault() is not { Name.IsEmpty: false } label) continue;
            labels.Add(label with { Value = one.Value.ToArray() });
            if (label.Value.Span.SequenceEqual(facts.Origin.Span)) origin = labels[^1].Value;
        }

        return facts with
        {
            Host = facts.Host.IsEmpty ? null : _draft.Text(EventField.Host).ToArray(),
            App = facts.App.IsEmpty ? null : _draft.Text(EventField.App).ToArray(),
            ProcId = facts.ProcId.IsEmpty ? null : _draft.Text(EventField.ProcId).ToArray(),
            Text = default,
            Origin = origin,
            Labels = labels,
        };
    }

    // Only an edge has trusted time.
    private static TrustedTime TimeOf(in ClockReading now) => new(now.WallNanoseconds, null, TimeQuality.Unsync, ClockStep: false);
}
