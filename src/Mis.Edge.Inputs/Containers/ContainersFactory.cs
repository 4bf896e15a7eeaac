using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Inputs.Containers;

/// <summary>Creates an input for containers.</summary>
internal sealed class ContainersFactory(ContainersOptions options) : IInputFactory
{
    public long MemoryBytes => EnvelopeRoom.MemoryBytes + ((long)ContainersOptions.LogsMax
        * (ContainerLog.BufferBytes + ((options.Lines is null ? 2 : 4) * LogCutter.BytesOf(options.Messages.BytesMax))));

    public IInput Create(InputContext context) => new ContainersInput(options, context);
}
