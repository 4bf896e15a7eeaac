using Massif.Cep;
using Massif.Domain;
using Massif.Hosting;
using Massif.Mis.Core.Api;
using Massif.Reb.Kernel;
using Massif.Replicated;
using Massif.Replicated.Ledgers;
using Massif.Telemetry;
using Microsoft.Extensions.Logging;

namespace Massif.Mis.Core;

/// <summary>The parts of a core that a module may use, and what the modules add to it.</summary>
internal sealed record CoreContext(
    NodeRuntime<HostInput> Runtime,
    NodeConfig Config,
    MemoryBound Memory,
    RuleSet Rules,
    ICoreReadModel Model,
    ILedgerStore? LedgerStore,
    ILogger Logger)
{
    public DomainDescription Domain => Config.Domain;

    /// <summary>Gets the services, which start after the host and before the API.</summary>
    public List<Service> Services { get; } = [];

    public List<Func<IEnumerable<Metric>>> Metrics { get; } = [];

    /// <summary>Gets what runs on the host's thread after each turn.</summary>
    public List<Action<ReplicatedState>> AfterTurn { get; } = [];

    /// <summary>Gets what is disposed of when the host and all services have stopped.</summary>
    public Stack<IDisposable> Resources { get; } = [];
}
