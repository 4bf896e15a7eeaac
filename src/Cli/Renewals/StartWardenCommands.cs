using System.CommandLine;
using Massif.Domain;
using Massif.Provisioning;
using Massif.Warden;
using Microsoft.Extensions.Logging;

namespace Massif.Cli;

/// <summary>The two steps of the start warden that <c>massif join --install</c> adds. systemd runs them.</summary>
internal static class StartWardenCommands
{
    /// <summary>Creates <c>massif warden verify</c>.</summary>
    public static Command CreateVerify() => Create(
        "verify",
        "Verify the installed program before a node starts, as its start warden. The node's unit runs this.\n\n" +
        "Exit status:\n0: The installation is intact.\n1: The program is altered, or a library is preloaded.\n2: Invalid arguments.",
        async (warden, _) => await warden.VerifyAsync() ? ExitCodes.Ok : ExitCodes.Failed);

    /// <summary>Creates <c>massif warden attest</c>.</summary>
    public static Command CreateAttest() => Create(
        "attest",
        "Record the latest result of a start warden in the ledger, and again after a restore. " +
        "The unit massif-attest@ runs this.",
        async (warden, cancel) =>
        {
            await warden.AttestAsync(cancel);
            return ExitCodes.Ok;
        });

    private static Command Create(string name, string description, Func<StartWarden, CancellationToken, Task<int>> run)
    {
        var node = new Argument<string>("ID") { Description = "The node." };
        var command = new Command(name, description) { node };
        command.SetAction(async (parse, cancel) =>
        {
            var id = parse.GetValue(node)!;
            if (!DomainNames.IsValid(id)) throw Admin.Failure.Invalid($"\"{id}\" is not a valid ID. Allowed: {DomainNames.Format}.");
            using var logging = NodeLog.Create(LogLevel.Information);
            try
            {
                return await run(new(id, StartWardenFiles.HomeOf(id), NodeLog.Start(logging, $"warden/{id}")), cancel);
            }
            catch (OperationCanceledException) when (cancel.IsCancellationRequested)
            {
                return ExitCodes.Ok;
            }
        });
        return command.WithExamples($"massif warden {name} edge1");
    }
}
