using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Inputs.Collections;

/// <summary>Creates the input that runs a collection.</summary>
internal sealed class CollectionFactory(CollectionOptions options) : IInputFactory
{
    public long MemoryBytes => 3L * CollectionOutput.BytesMax;

    public IInput Create(InputContext context) => new CollectionInput(options, context);
}
