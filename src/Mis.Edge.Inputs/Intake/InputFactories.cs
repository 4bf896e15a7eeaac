using Massif.Mis.Edge.Inputs.Beats;
using Massif.Mis.Edge.Inputs.Collections;
using Massif.Mis.Edge.Inputs.Containers;
using Massif.Mis.Edge.Inputs.Files;
using Massif.Mis.Edge.Inputs.Forward;
using Massif.Mis.Edge.Inputs.Gateways;
using Massif.Mis.Edge.Inputs.Gelf;
using Massif.Mis.Edge.Inputs.Http;
using Massif.Mis.Edge.Inputs.Integrity;
using Massif.Mis.Edge.Inputs.Journal;
using Massif.Mis.Edge.Inputs.Kafka;
using Massif.Mis.Edge.Inputs.Kubernetes;
using Massif.Mis.Edge.Inputs.Relp;
using Massif.Mis.Edge.Inputs.StandardInput;
using Massif.Mis.Edge.Inputs.SyslogTcp;
using Massif.Mis.Edge.Inputs.SyslogUdp;
using Massif.Mis.Edge.Settings;
using Massif.Reb.Protocol;

namespace Massif.Mis.Edge.Inputs;

/// <summary>Finds the implementation of each kind of input. The settings do not know it, so that tools can read them alone.</summary>
public static class InputFactories
{
    /// <inheritdoc cref="IInputFactory.Create" />
    public static IInput Create(this InputOptions options, InputContext context) => FactoryOf(options).Create(context);

    /// <inheritdoc cref="IInputFactory.MemoryBytes" />
    public static long MemoryBytes(this InputOptions options) => FactoryOf(options).MemoryBytes;

    private static IInputFactory FactoryOf(InputOptions options) => options switch
    {
        IInputFactory custom => custom,
        BeatsOptions beats => new BeatsFactory(beats),
        CollectionOptions collection => new CollectionFactory(collection),
        CollectorOptions collector => new CollectorFactory(collector),
        ContainersOptions containers => new ContainersFactory(containers),
        FilesOptions files => new FilesFactory(files),
        ForwardOptions forward => new ForwardFactory(forward),
        GatewaysOptions gateways => new GatewaysFactory(gateways),
        GelfTcpOptions gelf => new GelfTcpFactory(gelf),
        GelfUdpOptions gelf => new GelfUdpFactory(gelf),
        HttpOptions http => new HttpFactory(http),
        IntegrityOptions integrity => new IntegrityFactory(integrity),
        JournalOptions journal => new JournalFactory(journal),
        KafkaOptions kafka => new KafkaFactory(kafka),
        KubernetesOptions kubernetes => new KubernetesFactory(kubernetes),
        RelpOptions relp => new RelpFactory(relp),
        StandardInputOptions stdin => new StandardInputFactory(stdin),
        SyslogTcpOptions syslog => new SyslogTcpFactory(syslog),
        SyslogUdpOptions syslog => new SyslogUdpFactory(syslog),
        _ => throw new InvariantViolationException($"No factory for {options.GetType().Name}."),
    };
}
