using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Inputs.Kafka;

/// <summary>Creates a Kafka consumer.</summary>
internal sealed class KafkaFactory(KafkaOptions options) : IInputFactory
{
    public long MemoryBytes => KafkaSettings.MemoryBytes;

    public IInput Create(InputContext context) => new KafkaInput(options, context);
}
