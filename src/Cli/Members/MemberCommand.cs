using System.CommandLine;
using System.Security.Cryptography.X509Certificates;
using Massif.Configuration;
using Massif.Domain;
using Massif.Hosting;
using Massif.Mis.Core.Members;
using Massif.Mis.Edge.Members;
using Microsoft.Extensions.Logging;

namespace Massif.Cli;

/// <summary><c>massif member</c>: runs a member of a core or an edge, until SIGTERM or Ctrl-C.</summary>
internal static partial class MemberCommand
{
    /// <summary>Makes the command.</summary>
    public static Command Create()
    {
        var file = new Option<string>("--config", "-c") { Description = "Path to member.yaml.", Required = true, HelpName = "FILE" };
        var withInput = NodeCommands.StopWithInputOption();
        var command = new NodeCommand(
            "member",
            "Run a member of a core or an edge. A core's members match rules and hold its archive, and an edge's members parse. Members " +
            "are optional. Create one with \"massif domain add member NODE ID --address HOST\".\n\n" +
            $"{ExitCodes.OfNodes}")
        {
            file, withInput,
        };
        command.SetAction((parse, _) => RunAsync(parse, parse.GetValue(file)!, parse.GetValue(withInput)));
        return command.WithExamples("massif member -c /etc/massif/members/m1/member.yaml");
    }

    private static async Task<int> RunAsync(ParseResult parse, string file, bool stopWithInput)
    {
        var errors = new ConfigErrors();
        var options = MemberOptions.Load(file, errors);
        var certificate = options is null ? null : MemberOptions.LoadCertificate(file, errors);
        if (Report.Errors(errors.Items, parse) is { } code) return code;
        using var logging = NodeLog.Create(LogLevel.Information);
        var logger = NodeLog.Start(logging, options!.Id);
        try
        {
            var host = await NodeHost.StartAsync(
                options.Id, (_, _) => Task.FromResult(Start(options, certificate!, file, logger)), logger, ownsProcess: true);
            LogStarted(logger, options.Id, options.Node.Id, Environment.ProcessId);
            if (stopWithInput) NodeCommands.StopWithInput(host);
            await host.WaitForStopAsync();
            code = NodeExit.Explain(host.Completion.Exception?.GetBaseException(), logger);
            return await host.StopAsync() ? code : ExitCodes.Failed;
        }
        catch (OperationCanceledException)
        {
            return NodeExit.Explain(null, logger); // A signal came before the start.
        }
        catch (IOException taken)
        {
            await parse.InvocationConfiguration.Error.WriteLineAsync($"{options.Id}: {taken.Message}");
            return StartFailure.CodeOf(taken);
        }
    }

    private static INode Start(MemberOptions options, X509Certificate2 certificate, string file, ILogger logger) =>
        options.Role == NodeRole.Edge
            ? EdgeMember.Start(options, certificate, logger)
            : CoreMember.Start(options, certificate, MemberOptions.DataDirectoryOf(file), logger);

    [LoggerMessage(Level = LogLevel.Information, Message = "member {Id} of {Core} runs as process {ProcessId}")]
    private static partial void LogStarted(ILogger logger, string id, string core, int processId);
}
