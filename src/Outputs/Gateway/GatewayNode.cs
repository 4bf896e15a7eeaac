using Massif.Contracts;
using Massif.Domain;
using Massif.Hosting;
using Massif.Outputs.Reports;
using Massif.Reb.Kernel;
using Massif.Storage;
using Microsoft.Extensions.Logging;

namespace Massif.Outputs.Gateway;

/// <summary>A gateway: <see cref="GatewayHost"/>, links, writers, metrics.</summary>
public sealed class GatewayNode : INode, ISynchronousHost<HostInput>
{
    private const int StopAtFreePercent = 2;

    private readonly NodeRuntime<HostInput> _runtime;
    private readonly OutputWriters _writers;
    private readonly GatewayHost _host;
    private readonly BrokerServices? _mqtt;

    private GatewayNode(NodeConfig config, NodeSupervisor actors, ILogger logger)
    {
        _runtime = new(config, actors, static input => input, logger);
        var disk = _runtime.OpenDisk(StopAtFreePercent);
        var reports = _runtime.Host.AddInbox("writers", 4_096);
        var expiry = new ExpiryClockFile(Path.Combine(config.Options.DataDirectory, ExpiryClockFile.Name), TimeProvider.System);
        _writers = new(config.Domain, config.Options.DataDirectory, expiry, logger, input => reports.PostAsync(input));
        _runtime.Memory.Add("items per output waiting for their digests or for the destination", 2 * GatewayOutput.ItemBytesMax);
        if (config.Options.Mqtt is { } mqtt) _mqtt = new(_runtime, mqtt, disk, logger);
        _host = new(config.Domain, config.Index, _runtime.Links, disk, _writers, _runtime.Counters, _mqtt?.Broker, _writers);
        _runtime.OnShown = new EpochChanger(_runtime, ChangeDomain, logger).OnShown;
    }

    /// <inheritdoc />
    public Task Completion => _runtime.Completion;

    /// <inheritdoc />
    public SignedText? Next => _runtime.Next;

    /// <summary>Starts a gateway.</summary>
    /// <param name="config">Its checked configuration.</param>
    /// <param name="actors">The tree of actors to which the parts of the node are added.</param>
    /// <param name="logger">The log of the node.</param>
    /// <param name="reports">Connects to the cores for scheduled reports; null to send none.</param>
    /// <exception cref="IOException">An address or the data directory cannot be used.</exception>
    /// <exception cref="StorageFormatException">The state has another format version.</exception>
    public static async Task<INode> StartAsync(
        NodeConfig config, NodeSupervisor actors, ILogger logger, Func<NodeConfig, IReportSource>? reports = null)
    {
        var node = new GatewayNode(config, actors, logger);
        try
        {
            var reportService = reports is null ? null : node.CreateReportService(reports, logger);
            await node._runtime.StartAsync(node);
            if (reportService is not null) node._runtime.Start(new("reports", reportService.RunAsync));
            if (node._mqtt is { } mqtt) await mqtt.StartAsync();
            await node._runtime.ServeMetricsAsync(error: node.Error);
            return node;
        }
        catch
        {
            await node.DisposeAsync();
            throw;
        }
    }

    /// <inheritdoc />
    public async ValueTask DisposeAsync()
    {
        await _writers.DisposeAsync();
        await _runtime.DisposeAsync();
    }

    private ReportService CreateReportService(Func<NodeConfig, IReportSource> connect, ILogger logger)
    {
        var directory = _runtime.Config.Options.DataDirectory;
        var sender = new ReportSender(directory, _writers.FindMailOutput, _runtime.Counters, TimeProvider.System, logger);
        return new(() => _runtime.Config, connect, () => _writers.HasMailOutput, sender);
    }

    private void ChangeDomain(NodeConfig next)
    {
        _writers.ChangeDomain(next.Domain);
        _mqtt?.ChangeDomain(next);
        _host.ChangeDomain(next.Domain);
    }

    /// <summary>Returns why this gateway does not write what it should; null if it does.</summary>
    private string? Error()
    {
        var domain = _runtime.Config.Domain;
        var (linked, needed) = (domain.Replicas.Count(core => _runtime.Links.IsUp(core.Index)), domain.Quorums.OneCorrect);
        if (linked < needed) return $"connected to {linked} of {domain.Replicas.Count} cores, {needed} required";
        return _host.Error ?? _mqtt?.Error;
    }

    long? ISynchronousHost<HostInput>.NextDeadlineNanoseconds => _host.NextDeadline?.Nanoseconds;

    void ISynchronousHost<HostInput>.Step(in HostInput input) => _host.Step(input, _runtime.Clock.Read());

    void ISynchronousHost<HostInput>.OnDeadline()
    {
        // The end of the turn does what is due.
    }

    void ISynchronousHost<HostInput>.EndTurn() => _host.EndTurn(_runtime.Clock.Read());
}
