using System.CommandLine;
using Massif.Admin;
using Massif.Configuration;
using Massif.Hosting;
using Massif.Mis.Edge.Agent;
using Massif.Storage;
using Microsoft.Extensions.Logging;

namespace Massif.Cli;

/// <summary><c>massif agent</c>: sends what happens on a machine to an edge, until SIGTERM or Ctrl-C.</summary>
internal static partial class AgentCommand
{
    private const string Id = "agent";

    private const string Settings = """
        A complete agent.yaml:

          send_to: edge1.example:2514    # a listener under edge.relp
          tls: {ca: edge-ca.pem}         # omit if the listener has no certificate
          data: /var/lib/massif-agent
          inputs:                        # any input that an edge supports
            journal:
              - {name: journal}
            files:
              - name: shop
                paths: ["/srv/shop/**/app.log"]
        """;

    /// <summary>Makes the command with the subcommands that this program has.</summary>
    public static Command Create(params IEnumerable<Command> subcommands)
    {
        var file = new Option<string>("--config", "-c") { Description = "Path to agent.yaml.", Required = true, HelpName = "FILE" };
        var command = new NodeCommand(
            "agent",
            "Run an agent that ships this machine's logs to an edge. The agent reads files, the journal, and other inputs, and queues " +
            "events on disk until the edge acknowledges them.\n\n" +
            $"{Settings}\n\n" +
            $"{ExitCodes.OfAgents}")
        {
            file,
        };
        command.SetAction((parse, _) => RunAsync(parse, parse.GetValue(file)!));
        foreach (var subcommand in subcommands) command.Add(subcommand);
        return command.WithExamples("massif agent -c /etc/massif/agent.yaml", "massif check-config /etc/massif/agent.yaml");
    }

    private static async Task<int> RunAsync(ParseResult parse, string file)
    {
        var (options, errors) = AgentOptions.Load(file);
        if (Report.Errors(errors, parse) is { } code) return code;
        if (options!.LacksEnrollment)
            throw Failure.Invalid($"{file}: fleet: requires an enrollment in {options.DataDirectory}. See: massif agent join --help");
        using var logging = NodeLog.Create(options.LogLevel);
        var logger = NodeLog.Start(logging, Id);
        try
        {
            var host = await NodeHost.StartWithoutActorsAsync(
                supervisor => AgentNode.StartAsync(options, supervisor, logger), logger, ownsProcess: true);
            LogStarted(logger, options.SendTo, Environment.ProcessId);
            await host.WaitForStopAsync();
            code = NodeExit.Explain(host.Completion.Exception?.GetBaseException(), logger);
            return await host.StopAsync() ? code : ExitCodes.Failed; // The end of the process also ends threads that hang.
        }
        catch (OperationCanceledException)
        {
            return NodeExit.Explain(null, logger); // A signal came before the start.
        }
        catch (DiskFailedException failure)
        {
            return NodeExit.Explain(failure, logger);
        }
        catch (Exception failure) when (failure is IOException or StorageFormatException or UnauthorizedAccessException)
        {
            await parse.InvocationConfiguration.Error.WriteLineAsync($"{Id}: {failure.Message}");
            return StartFailure.CodeOf(failure);
        }
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "agent for the edge {Edge} runs as process {ProcessId}")]
    private static partial void LogStarted(ILogger logger, HostPort edge, int processId);
}
