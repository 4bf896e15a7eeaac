using System.CommandLine;
using Massif.Configuration;
using Massif.Warden;
using Microsoft.Extensions.Logging;

namespace Massif.Cli;

/// <summary><c>massif warden</c>: runs the warden of a node, and groups the commands about renewals.</summary>
internal static class WardenCommand
{
    /// <summary>Makes the command.</summary>
    public static Command Create()
    {
        var file = new Option<string>("--config", "-c") { Description = "Path to warden.yaml.", HelpName = "FILE" };
        var systemd = new Option<bool>("--systemd") { Description = "Use the systemd driver unless warden.yaml names another." };
        var withInput = NodeCommands.StopWithInputOption();
        var command = new Command(
            "warden",
            "Run the warden of a node, or manage renewals. A warden starts its node from a verified release and restarts it if it " +
            "dies. The warden of a core also renews it with new keys and a fresh directory.\n\n" +
            "Exit status:\n0: Stopped on request.\n1: An internal error occurred.\n2: Invalid arguments or configuration, or the " +
            "release was rejected.\n3: The disk of an edge, relay, or gateway failed.\n4: The warden's directory or a port of its " +
            "node is in use.\n5: The warden was removed from the domain or replaced.")
        {
            file, systemd, withInput, WardenStatusCommand.Create(), WardenRenewCommand.Create(),
            StartWardenCommands.CreateVerify(), StartWardenCommands.CreateAttest(),
        };
        command.SetAction((parse, cancel) => parse.GetValue(file) is { Length: > 0 } path
            ? RunAsync(parse, path, parse.GetValue(systemd) ? DriverKind.Systemd : DriverKind.Process, parse.GetValue(withInput), cancel)
            : Task.FromResult(Usage.Reject(command, ["Specify --config FILE or a command."], parse.InvocationConfiguration.Error)));
        return command.WithExamples("massif warden -c dom/wardens/core1/warden.yaml");
    }

    private static async Task<int> RunAsync(ParseResult parse, string file, DriverKind driver, bool withInput, CancellationToken cancel)
    {
        var errors = new ConfigErrors();
        using var config = WardenConfig.Load(file, driver, errors);
        if (config is null) return Report.Errors(errors.Items, parse) ?? ExitCodes.Usage;
        using var logging = NodeLog.Create(LogLevel.Information);
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        var inputEnd = new TaskCompletionSource();
        if (withInput) NodeCommands.OnEndOfInput(inputEnd.SetResult);
        try
        {
            var run = WardenService.RunAsync(config, NodeLog.Start(logging, $"warden/{config.Id}"), stop.Token);
            await Task.WhenAny(run, inputEnd.Task);
            await stop.CancelAsync();
            return await run;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            await parse.InvocationConfiguration.Error.WriteLineAsync($"{config.Id}: {failure.Message}");
            return StartFailure.CodeOf(failure);
        }
    }
}
