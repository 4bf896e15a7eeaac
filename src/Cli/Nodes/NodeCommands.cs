using System.CommandLine;
using Massif.Configuration;
using Massif.Domain;
using Massif.Hosting;
using Massif.Mis.Core;
using Massif.Mis.Edge;
using Massif.Mis.Edge.Settings;
using Massif.Outputs.Gateway;
using Massif.Reb.Overlay;
using Massif.RuleFiles;
using Massif.Storage;
using Massif.WebConsole.Reports;
using Microsoft.Extensions.Logging;

namespace Massif.Cli;

/// <summary>
/// <c>massif edge</c>, <c>massif core</c> and <c>massif relay</c>: run one node in the foreground until SIGTERM or Ctrl-C.
/// </summary>
internal static partial class NodeCommands
{
    /// <summary>Makes the command for an edge.</summary>
    public static Command CreateEdge() => Create(
        "edge",
        "Run an edge node. An edge receives events, stores them in a durable spool, and sends them to the replicas.",
        NodeRole.Edge,
        (config, actors, logger, _) => EdgeNode.StartAsync(config, actors, logger));

    /// <summary>Makes the command for a core replica.</summary>
    public static Command CreateCore() => Create(
        "core",
        "Run a core replica. A core reaches consensus on events with the other replicas, correlates them, and serves the HTTPS API.",
        NodeRole.Core,
        (config, actors, logger, _) =>
        {
            var errors = new ConfigErrors();
            var rules = LocalRules.Load(config.Options.Core!.RulesFile, errors);
            if (rules is not null) RuleFile.CheckLevel(config.Options.Core.RulesFile, rules, config.Domain, errors);
            if (rules is null || !errors.None) throw new ConfigException(errors.Items);
            AlarmWarmUp.Schedule(config.Domain, logger);
            return CoreNode.StartAsync(config, actors, rules, logger);
        });

    /// <summary>Makes the command for a gateway.</summary>
    public static Command CreateGateway() => Create(
        "gateway",
        "Run a gateway node. A gateway writes events and alarms to a SIEM, queue, or file. It accepts only data confirmed by f + 1 " +
        "replicas.",
        NodeRole.Gateway,
        (config, actors, logger, _) => GatewayNode.StartAsync(config, actors, logger, CoreReportSource.Connect));

    /// <summary>Makes the command for a relay.</summary>
    public static Command CreateRelay()
    {
        var misbehave = new Option<string>("--misbehave")
        {
            Description = "Comma-separated faults to inject for a demonstration: corrupt, delay, replay, drop, misroute. Requires demo: " +
                "true in domain.yaml.",
            HelpName = "KINDS",
        };
        var when = new Option<string>("--misbehave-when")
        {
            Description = "Inject the faults only while this file exists. Default: always.",
            HelpName = "FILE",
        };
        var command = Create(
            "relay",
            "Run a relay node. A relay forwards messages between edges and replicas. The other nodes do not need to trust it.",
            NodeRole.Relay,
            (config, actors, logger, parse) =>
            {
                var kinds = Parse(parse.GetValue(misbehave));
                var file = parse.GetValue(when);
                return RelayNode.StartAsync(config, actors, kinds, file is null ? () => true : () => File.Exists(file), logger);
            });
        command.Add(misbehave);
        command.Add(when);
        return command;
    }

    private delegate Task<INode> StartNode(NodeConfig config, NodeSupervisor actors, ILogger logger, ParseResult parse);

    private static Command Create(
        string name,
        string description,
        NodeRole role,
        StartNode start)
    {
        var file = new Option<string>("--config", "-c")
        {
            Description = "Path to the node's node.yaml.",
            Required = true,
            HelpName = "FILE",
        };
        var withInput = StopWithInputOption();
        var hold = new Option<bool>("--hold")
        {
            Description = "After an exit that needs an operator, wait at the next start until the file \"held\" in the data directory " +
                "is deleted. For Kubernetes and Docker, which restart after every exit.",
        };
        var command = new NodeCommand(name, $"{description}\n\n{ExitCodes.OfNodes}") { file, hold, withInput };
        command.SetAction((parse, _) =>
            RunAsync(parse, parse.GetValue(file)!, role, start, parse.GetValue(withInput), parse.GetValue(hold)));
        return command.WithExamples(
            $"massif {name} -c /etc/massif/nodes/{name}1/node.yaml",
            $"massif check-config /etc/massif/nodes/{name}1/node.yaml");
    }

    private static async Task<int> RunAsync(
        ParseResult parse,
        string file,
        NodeRole role,
        StartNode start,
        bool stopWithInput,
        bool holds)
    {
        var (config, errors) = NodeConfig.Load(file, EdgeOptions.Read);
        if (errors.Count > 0 && NodeConfig.WasReplaced(file, EdgeOptions.Read))
        {
            await parse.InvocationConfiguration.Error.WriteLineAsync(
                $"{file}: this node was removed from the domain or replaced. To start it, put the new node's files in its directory.");
            return ExitCodes.Removed;
        }

        if (errors.Count > 0)
            return Report.Errors(CheckConfigCommand.CheckNode(file), parse) ?? ExitCodes.Usage; // Includes the mistakes in the rules.
        var error = parse.InvocationConfiguration.Error;
        if (config!.Self.Role != role)
        {
            var actual = Word(config.Self.Role);
            var article = config.Self.Role == NodeRole.Edge ? "an" : "a";
            await error.WriteLineAsync($"{file}: the node {config.Self.Id} is {article} {actual}: run massif {actual} -c {file}");
            return ExitCodes.Usage;
        }

        using var logging = NodeLog.Create(config.Options.LogLevel);
        var logger = NodeLog.Start(logging, config.Self.Id);
        var hold = holds ? new NodeHold(config.Options, error) : null;
        try
        {
            if (hold is not null) await hold.WaitAsync();
            var host = await NodeHost.StartAsync(
                config.Self.Id,
                async (actors, next) =>
                {
                    if (next is null) return await start(config, actors, logger, parse);
                    using var before = config; // The node of the last epoch has stopped.
                    config = config.ContinueWith(next, EdgeOptions.Read);
                    NodeEpoch.Log(logger, config.Domain.Epoch, next.Operator);
                    return await start(config, actors, logger, parse);
                },
                logger,
                ownsProcess: true);
            LogStarted(logger, Word(role), config.Self.Id, config.Domain.Name, Environment.ProcessId);
            if (stopWithInput) StopWithInput(host);
            await host.WaitForStopAsync();
            var code = NodeExit.Explain(host.Completion.Exception?.GetBaseException(), logger);
            hold?.Mark(code, host.Completion.Exception?.GetBaseException());
            return await host.StopAsync() ? code : ExitCodes.Failed; // The end of the process also ends threads that hang.
        }
        catch (OperationCanceledException)
        {
            return NodeExit.Explain(null, logger); // A signal came before the start.
        }
        catch (ConfigException wrong)
        {
            return Report.Errors(wrong.Errors, parse) ?? ExitCodes.Usage;
        }
        catch (DiskFailedException failure)
        {
            var code = NodeExit.Explain(failure, logger);
            hold?.Mark(code, failure);
            return code;
        }
        catch (Exception failure) when (failure is IOException
            or StorageFormatException or UnauthorizedAccessException or InvalidOperationException or InvalidDataException)
        {
            await error.WriteLineAsync($"{config.Self.Id}: {failure.Message}");
            return StartFailure.CodeOf(failure);
        }
    }

    /// <summary>Makes the option for a program that starts nodes.</summary>
    internal static Option<bool> StopWithInputOption() => new("--stop-with-input")
    {
        Description = "Stop when standard input is closed, which signals that the parent process has exited.",
        Hidden = true,
    };

    /// <summary>Stops a node when standard input ends.</summary>
    internal static void StopWithInput(NodeHost host) => OnEndOfInput(host.RequestStop);

    /// <summary>Calls an action when standard input ends.</summary>
    /// <remarks>Reading blocks until the other end closes the pipe. The system closes it even if that process was killed.</remarks>
    internal static void OnEndOfInput(Action action)
    {
        void ReadToEnd()
        {
            using var input = Console.OpenStandardInput();
            while (input.ReadByte() >= 0)
            {
                // Only the end of the input matters, not its contents.
            }

            action();
        }

        new Thread(ReadToEnd) { IsBackground = true, Name = "stop with input" }.Start();
    }

    private static Misbehaviours Parse(string? kinds)
    {
        var all = Misbehaviours.None;
        foreach (var kind in kinds?.Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries) ?? [])
        {
            if (!Enum.TryParse<Misbehaviours>(kind, ignoreCase: true, out var one) || one == Misbehaviours.None)
                throw new InvalidOperationException($"--misbehave {kind}: not one of corrupt, delay, replay, drop, misroute.");
            all |= one;
        }

        return all;
    }

    private static string Word(NodeRole role) => role switch
    {
        NodeRole.Edge => "edge",
        NodeRole.Relay => "relay",
        NodeRole.Gateway => "gateway",
        _ => "core",
    };

    [LoggerMessage(Level = LogLevel.Information, Message = "{Role} {Id} of domain {Domain} runs as process {ProcessId}")]
    private static partial void LogStarted(ILogger logger, string role, string id, string domain, int processId);

    /// <summary>Mistakes in a file that the <c>node.yaml</c> names.</summary>
    private sealed class ConfigException(IReadOnlyList<ConfigError> errors) : Exception
    {
        public IReadOnlyList<ConfigError> Errors => errors;
    }
}
