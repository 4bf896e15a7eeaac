using System.Collections.Immutable;
using Massif.Events;

namespace Massif.Replicated.Preparation;

/// <summary>Prepares delivered batches beside the host. No call waits.</summary>
internal interface IBatchWorkers
{
    /// <summary>Sets the rules and lists for the following jobs.</summary>
    void Use(MatchSetup setup);

    /// <summary>Starts preparing a batch; null if there is no worker or no memory for it.</summary>
    IBatchJob? Start(PackedBatch batch, ImmutableArray<OutputFilter> outputs);

    /// <summary>Like <see cref="Start"/>, with the setup of a tenant. Members know only that of the default tenant.</summary>
    IBatchJob? StartWith(MatchSetup setup, PackedBatch batch, ImmutableArray<OutputFilter> outputs) => null;
}

/// <summary>A batch that was given to the workers. Only the host calls it.</summary>
internal interface IBatchJob
{
    /// <summary>Gets the result, which is valid until <see cref="End"/>; null while there is none, possibly forever.</summary>
    PreparedBatch? Result { get; }

    /// <summary>Takes the batch back, unless somebody is working on it. Returns whether no result will come.</summary>
    bool TryCancel();

    /// <summary>Frees its memory.</summary>
    void End();
}
