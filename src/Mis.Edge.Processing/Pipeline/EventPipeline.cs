using System.Globalization;
using System.Runtime.CompilerServices;
using System.Text;
using Massif.Events;
using Massif.Get.Records;
using Massif.Reb.Protocol;
using Massif.Telemetry;

namespace Massif.Mis.Edge.Processing.Pipeline;

/// <summary>What a pipeline did with one event.</summary>
/// <param name="Result">What the last step did that the event reached; <see cref="StepResult.Changed"/> if any step changed it.</param>
/// <param name="Step">Number from 1 of the step at which the event ended; 0 if it goes on.</param>
public readonly record struct PipelineResult(StepResult Result, int Step)
{
    /// <summary>Gets whether the event goes on to the spool.</summary>
    public bool GoesOn => Step == 0;
}

/// <summary>Follows the events that an input has passed on until some moment through the steps that can keep them.</summary>
/// <param name="input">The number of the input.</param>
public sealed class PipelineMark(int input)
{
    internal int Input => input;

    /// <summary>Gets or sets the index of the first step that may still keep one of them.</summary>
    internal int Stage { get; set; }

    /// <summary>Gets or sets until when this step keeps them; null if it was not asked yet.</summary>
    internal Instant? Until { get; set; }
}

/// <summary>The steps between translation and spool, in order. Deterministic: time is an argument. Not thread-safe.</summary>
public sealed class EventPipeline
{
    private readonly int _local;
    private readonly EncodedEvent _seen = new();
    private Stage[] _stages;

    /// <summary>Creates the steps with empty states.</summary>
    public EventPipeline(IReadOnlyList<StepOptions> steps, Counters counters)
    {
        _stages = Connect([.. steps.Select((step, index) => Stage.Of(index + 1, step, counters))]);
        _local = steps.Count;
    }

    /// <summary>Replaces the steps that follow the local ones. Release their events first.</summary>
    internal void SetCentral(IEnumerable<StepOptions> steps, Counters counters) =>
        _stages = Connect([.. _stages[.._local], .. steps.Select(step => Stage.Of(0, step, counters))]);

    /// <summary>Gets the number, kind and reason of each step, and its counter of dropped, changed or merged events.</summary>
    public IEnumerable<(int Number, string Kind, string? DropReason, long Events)> Steps =>
        _stages.Select((stage, index) => (index + 1, stage.Options.Kind, stage.Step.DropReason, stage.Events.Value));

    /// <summary>Gets what returns whether a detail is switched on, which suspends the steps that name it.</summary>
    public Func<string, bool> IsDetailOn { get; init; } = _ => false;

    /// <summary>Gets the memory that the states of the steps can use, in bytes.</summary>
    public long MemoryBytes => _stages.Sum(stage => stage.Step.MemoryBytes);

    /// <summary>Gets whether a step can hide lines from some readers: it masks or anonymizes them, or gives them a channel.</summary>
    public bool Hides => Array.Exists(_stages, stage => stage.Step is AnonymiseStep or MaskStep or ChannelStep);

    /// <summary>Gets whether a step gives events a channel.</summary>
    public bool HasChannels => Array.Exists(_stages, stage => stage.Step is ChannelStep);

    /// <summary>Gets when <see cref="TryRelease"/> has an event; null if no step keeps one.</summary>
    public Instant? NextRelease
    {
        get
        {
            Instant? next = null;
            foreach (var stage in _stages) next = Instant.Earlier(next, stage.Step.NextRelease);
            return next;
        }
    }

    /// <summary>Gets the <see cref="Arrival.Known"/> of the event that was released last.</summary>
    public StrongBox<AgentFacts>? Released { get; private set; }

    /// <summary>Processes one event. If it goes on, the draft has its new values.</summary>
    public PipelineResult Take(EventDraft draft, Arrival arrival) => Run(draft, first: 0, arrival);

    /// <summary>Fills the draft with the next event that a step has kept and that goes on now.</summary>
    /// <param name="draft">Receives the event.</param>
    /// <param name="now">The time.</param>
    /// <param name="which">Which events go on now.</param>
    /// <returns>Whether there was one.</returns>
    public bool TryRelease(EventDraft draft, Instant now, KeptEvents which = KeptEvents.Due)
    {
        // A later step can keep what an earlier one releases, so they are asked in order. A sender may wait for any of these events.
        for (var i = 0; i < _stages.Length; i++)
        {
            while (_stages[i].Step.TryRelease(draft, now, which))
            {
                Released = _stages[i].Step.Released;
                var arrival = new Arrival(now, IsAwaited: true) { Known = Released, Scope = _stages[i].Step.ReleasedScope };
                if (Run(draft, first: i + 1, arrival).GoesOn) return true;
            }
        }

        return false;
    }

    /// <summary>Returns whether no step keeps an event from before the first call with this mark. Later ones do not delay it.</summary>
    public bool HasPassed(PipelineMark mark)
    {
        // A later step can keep what an earlier one releases, so it is asked only then.
        for (; mark.Stage < _stages.Length; (mark.Stage, mark.Until) = (mark.Stage + 1, null))
        {
            var step = _stages[mark.Stage].Step;
            mark.Until ??= step.KeptUntil(mark.Input);
            if (step.NextRelease <= mark.Until) return false;
        }

        return true;
    }

    /// <summary>
    /// Makes an event of the edge about a source as anonymous as those of the source. The conditions of the steps do not count for it.
    /// </summary>
    public void Anonymise(EventDraft draft)
    {
        foreach (var step in _stages.Select(stage => stage.Step).Where(step => step is AnonymiseStep or MaskStep))
        {
            _seen.Set(draft);
            if (step is AnonymiseStep anonymise) anonymise.Take(draft, _seen.View, isParsed: false);
            else step.Take(draft, _seen.View, default);
        }
    }

    /// <summary>Gives an event that does not go through the pipeline the channel that its steps <c>channel</c> choose.</summary>
    public void ChooseChannel(EventDraft draft, Instant now)
    {
        foreach (var (options, step, _) in _stages.Where(stage => stage.Step is ChannelStep))
        {
            _seen.Set(draft);
            if (options.If?.Holds(_seen.View) != false) step.Take(draft, _seen.View, new(now, IsAwaited: false));
        }
    }

    /// <summary>Gives an event that is known only in part the channel that the whole one got. It counts and keeps nothing.</summary>
    /// <param name="draft">The event. If it lacks a label, the whole one may still have had it.</param>
    /// <param name="isKnown">Returns whether it has the right value in a field.</param>
    /// <returns>False if the channel can depend on something else.</returns>
    public bool TryChooseChannel(EventDraft draft, Func<EventField, bool> isKnown)
    {
        var (isChosen, areValuesRight) = (true, true);
        foreach (var (options, step, _) in _stages)
        {
            areValuesRight &= step is not FieldStep;
            if (step is not (ChannelStep or TagStep or LabelStep or GeoIpStep or AnonymiseStep or MaskStep)) continue;
            _seen.Set(draft);
            if (options.If is { } condition && !(areValuesRight && condition.Fields.All(IsRight)))
            {
                isChosen &= step is not ChannelStep;
                areValuesRight &= step is ChannelStep;
            }
            else if (options.If?.Holds(_seen.View) != false)
            {
                step.Take(draft, _seen.View, default);
                isChosen |= step is ChannelStep;
            }
        }

        return isChosen;

        bool IsRight(string name) => FieldNames.TryParse(name, out var field)
            ? isKnown(field) && (isChosen || field != EventField.Channel)
            : _seen.View.Attributes.Find(Encoding.UTF8.GetBytes(name.Replace("labels.", "", StringComparison.Ordinal)));
    }

    /// <summary>Tells each mask which fields the steps before it compute.</summary>
    private static Stage[] Connect(Stage[] stages)
    {
        HashSet<string> computed = [];
        foreach (var (_, step, _) in stages)
        {
            if (step is MaskStep mask) mask.Computed = computed;
            if (step is FieldStep fields) computed = [.. computed, .. fields.Computes(computed).Select(field => field.Name)];
        }

        return stages;
    }

    private PipelineResult Run(EventDraft draft, int first, Arrival arrival)
    {
        var (isSeen, isChanged, lacksTable) = (false, false, false);
        for (var i = first; i < _stages.Length; i++)
        {
            var (options, step, events) = _stages[i];
            if (options.OnDemand is { } detail && IsDetailOn(detail)) continue;
            if (arrival.IsImport && step is LimitStep or AggregateStep) continue;
            if (!isSeen) _seen.Set(draft);
            isSeen = true;
            var view = _seen.View;
            if (lacksTable && (step is AggregateStep || options.If?.Fields.Any(name => !FieldNames.TryParse(name, out _)) == true))
            {
                // The missing table might have set a label of the condition, so the event is neither dropped nor exposed.
                if (step is ChannelStep) (draft.Channel, isSeen) = (ChannelStep.Unknown, false);
                if (step is not (AnonymiseStep or MaskStep)) continue;
            }
            else if (options.If is { } condition && condition.Holds(view) == step.IsForOthers)
            {
                continue;
            }

            // Agents report commands and configurations as ordinary messages, which the center must not suppress.
            if (i >= _local && step is not (AnonymiseStep or MaskStep) && arrival.IsReport) continue;
            var result = step.Take(draft, view, arrival);
            if (result is StepResult.Changed or StepResult.Dropped or StepResult.Merged) events.Add();
            if (result is not (StepResult.Passed or StepResult.Changed)) return new(result, i + 1);
            if (result != StepResult.Changed) continue;
            (isSeen, isChanged) = (false, true);
            lacksTable |= step is LookupStep { HasFailed: true };
        }

        return new(isChanged ? StepResult.Changed : StepResult.Passed, 0);
    }

    private readonly record struct Stage(StepOptions Options, PipelineStep Step, Counters.Counter Events)
    {
        public static Stage Of(int number, StepOptions options, Counters counters)
        {
            var step = options.Create();
            var name = options.Setting ?? number.ToString(CultureInfo.InvariantCulture);
            var events = step.DropReason is { } reason
                ? counters.Of($"massif_pipeline_dropped_events_total{{step=\"{name}\",reason=\"{reason}\"}}")
                : counters.Of($"massif_pipeline_changed_events_total{{step=\"{name}\",kind=\"{options.Kind}\"}}");
            return new(options, step, events);
        }
    }
}
