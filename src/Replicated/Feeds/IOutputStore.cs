using Massif.Contracts;
using Massif.Reb.Wire;

namespace Massif.Replicated.Feeds;

/// <summary>The outputs of one tenant. Those of the default tenant are part of the feed's state.</summary>
internal interface IOutputStore
{
    /// <summary>Gets the outputs. A change replaces this object.</summary>
    OutputList Outputs { get; }

    /// <summary>Gets when they were decided, in seconds since 1970 UTC; 0 before the first decision.</summary>
    long OutputsVersion { get; }

    /// <summary>Gets them with their numbers, as gateways get them.</summary>
    AgreedOutputs Agreed { get; }

    /// <summary>Replaces them. New ones that begin now start behind the entries of this cut.</summary>
    void Replace(OutputList outputs, long version);
}
