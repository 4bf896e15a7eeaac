using System.Collections.Immutable;
using Massif.Events;
using Massif.Mis.Core.Preparation;
using Massif.Replicated.Preparation;

namespace Massif.Simulation;

/// <summary>The workers and members of a core, with the code of production. Their results come early, late or never.</summary>
/// <remarks>The host must not act differently because of them, so they draw from a dedicated generator and schedule nothing.</remarks>
/// <param name="prng">The generator.</param>
/// <param name="trace">Gets the marks.</param>
internal sealed class SimulatedBatchWorkers(Prng prng, Trace trace) : IBatchWorkers
{
    // The host polls a job when it checks the format, when it orders the batch, and when the rules evaluate it.
    private const int Polls = 3;

    private MatchSetup? _setup, _plain;
    private BatchPreparer? _preparer;

    /// <inheritdoc />
    public void Use(MatchSetup setup) => (_setup, _plain) = (setup, setup.ToPlain());

    /// <inheritdoc />
    public IBatchJob? Start(PackedBatch batch, ImmutableArray<OutputFilter> outputs) =>
        StartJob(() => prng.Chance(50) ? OnMember(batch, outputs) : OnWorker(_setup!, batch, outputs));

    /// <inheritdoc />
    public IBatchJob? StartWith(MatchSetup setup, PackedBatch batch, ImmutableArray<OutputFilter> outputs) =>
        StartJob(() => OnWorker(setup, batch, outputs));

    private Job? StartJob(Func<PreparedBatch> prepare)
    {
        if (prng.OneIn(8)) return null;
        var missedPolls = prng.Chance(50) ? 0 : prng.Below(Polls + 1);
        var result = missedPolls == Polls ? null : prepare();
        return new(result, missedPolls, hasBegun: prng.Chance(70), trace);
    }

    private PreparedBatch OnWorker(MatchSetup setup, PackedBatch batch, ImmutableArray<OutputFilter> outputs)
    {
        var buffer = prng.Chance(70) ? new byte[Math.Min(batch.UnpackedLength, BatchBuilder.BytesMax)] : null;
        var prepared = PreparerFor(setup).Prepare(batch, outputs, buffer);
        return buffer is null ? prepared with { Events = null } : prepared;
    }

    private PreparedBatch OnMember(PackedBatch batch, ImmutableArray<OutputFilter> outputs)
    {
        var response = MemberResponse.ToBytes(PreparerFor(_plain!).Prepare(batch, outputs));
        return MemberResponse.Read(response.Span, _plain!, outputs)
            ?? throw new InvalidOperationException("The core cannot read the response of a correct member.");
    }

    private BatchPreparer PreparerFor(MatchSetup setup)
    {
        if (_preparer?.FeatureLevel != setup.FeatureLevel) _preparer = new(setup.FeatureLevel);
        _preparer.Use(setup);
        return _preparer;
    }

    private sealed class Job(PreparedBatch? result, int missedPolls, bool hasBegun, Trace trace) : IBatchJob
    {
        private int _polls;
        private bool _isCancelled;

        public PreparedBatch? Result
        {
            get
            {
                if (_isCancelled || _polls++ < missedPolls) return null;
                if (result is not null) trace.Mark(missedPolls == Polls - 1 ? Marks.ResultLate : Marks.ResultInTime);
                return result;
            }
        }

        public bool TryCancel() => _isCancelled = !hasBegun;

        public void End()
        {
            if (result is null) trace.Mark(Marks.ResultLost);
        }
    }
}
