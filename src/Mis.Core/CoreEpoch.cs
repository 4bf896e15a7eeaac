using Massif.Cep;
using Massif.Domain;
using Massif.Hosting;
using Massif.Hosting.Members;
using Massif.Mis.Core.Ledgers;
using Massif.Reb.Kernel;
using Massif.Reb.Links;
using Massif.Storage;
using Massif.Telemetry;
using Microsoft.Extensions.Logging;

namespace Massif.Mis.Core;

/// <summary>The parts of a core that depend on the domain description: its keys, its host and its modules.</summary>
internal sealed class CoreEpoch : IDisposable
{
    private readonly PairwiseKeys _keys;
    private readonly RuleSet _rules;
    private readonly LedgerStaging? _staging;
    private CoreContext? _context;

    public CoreEpoch(NodeConfig config, RuleSet rules, NodeRuntime<HostInput> runtime, ILinks links, IDisk disk, Replica? ended)
    {
        (Config, _rules) = (config, rules);
        _keys = new(config.Domain, config.Index, config.Keys.Agreement);
        var options = config.Options.Core!;
        var parts = new ReplicaParts(
            config.Domain,
            config.Index,
            _keys,
            new(config.Domain, config.Index, config.Keys.Signature),
            new(config.Domain),
            links,
            disk,
            options.JournalLimitBytes,
            options.StopAtFreePercent,
            Nonces.Next,
            runtime.Counters)
        {
            BacklogDays = options.HasJournalLimit ? null : options.Archive?.Days ?? 0,
            Descriptions = config.Options.Descriptions,
            IsRestored = RestoreMark.Read(config.Options.File) is not null,
        };
        _staging = config.Domain.Has(Feature.Ledger) ? new LedgerStaging(disk) : null;
        Host = new(parts, rules, runtime.Clock.Read(), hasArchive: options.Archive is not null, _staging, ended);
    }

    public NodeConfig Config { get; }

    public CoreHost Host { get; }

    public required CoreModule[] Modules { get; init; }

    public IReadOnlyList<Service> Services => _context!.Services;

    /// <summary>Opens the modules, before the first turn of the host.</summary>
    public void Open(NodeRuntime<HostInput> runtime, MemoryBound memory, CoreReadModel model, NodeMembers members, ILogger logger)
    {
        _context = new(runtime, Config, memory, _rules, model, _staging, logger);
        foreach (var module in Modules) module.Open(_context);
        foreach (var module in Modules.OfType<IHostModule>()) module.Connect(_context, Host, model, members);
    }

    public void AfterTurn()
    {
        foreach (var action in _context!.AfterTurn) action(Host.State);
    }

    public IEnumerable<Metric> Metrics() => _context!.Metrics.SelectMany(metrics => metrics());

    public void Dispose()
    {
        while (_context is not null && _context.Resources.TryPop(out var resource)) resource.Dispose();
        _keys.Dispose();
    }
}
