using Massif.Mis.Edge.Collectors.Http;
using Massif.Mis.Edge.Collectors.S3;
using Massif.Mis.Edge.Inputs;
using Massif.Mis.Edge.Settings;
using Massif.Reb.Protocol;

namespace Massif.Mis.Edge.Collectors;

/// <summary>Finds the implementation of each type of collector.</summary>
public static class CollectorFactories
{
    /// <summary>Creates the input that runs a collector, without opening anything.</summary>
    public static IInput CreateInput(CollectorOptions options, InputContext context) =>
        new CollectorInput(options, context, () => Create(options, context.Time));

    /// <summary>Creates a collector. It reads its secrets and connects only in its rounds.</summary>
    internal static ICollector Create(CollectorOptions options, TimeProvider time) => options switch
    {
        PollerOptions poller => new HttpPoller(poller, time),
        S3CollectorOptions s3 => new S3Collector(s3, time),
        _ => throw new InvariantViolationException($"No collector for {options.GetType().Name}."),
    };
}
