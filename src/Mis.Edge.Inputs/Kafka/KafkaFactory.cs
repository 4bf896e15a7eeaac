using Massif.Configuration;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Inputs.Kafka;

/// <summary>Creates a Kafka consumer.</summary>
internal sealed class KafkaFactory(KafkaOptions options) : IInputFactory
{
    public long MemoryBytes => KafkaSettings.MemoryBytes;

    public IInput Create(InputContext context) => AgentProgram.IsRunning
        ? throw new IOException($"the Kafka input {options.Name} needs librdkafka, which only the package massif includes")
        : new KafkaInput(options, context);
}
