using Massif.Mis.Edge.Settings;
using Massif.Reb.Protocol;

namespace Massif.Mis.Edge.Inputs;

/// <summary>Creates a collector through its context, because only an edge contains the collectors and their libraries.</summary>
internal sealed class CollectorFactory(CollectorOptions options) : IInputFactory
{
    public long MemoryBytes => options.MemoryBytes;

    public IInput Create(InputContext context) =>
        context.CreateCollector?.Invoke(options, context)
            ?? throw new InvariantViolationException($"No collector can run as {options.Name}.");
}
