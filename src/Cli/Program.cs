using Massif.Archive.Sql;
using Massif.Cli;

if (args is [SqlWorker.Argument]) return SqlWorker.Run();
if (args is ["--version"] && ProgramVersion.TryPrint()) return ExitCodes.Ok;
RuntimeSettings.Apply(args);
using var startup = QueryStartup.Begin(args);
if (AgentPackage.Reject(args) is { } error)
{
    await Console.Error.WriteLineAsync(error);
    return ExitCodes.Usage;
}

var code = await CommandLine.RunAsync(args);
if (code == ExitCodes.Ok) startup?.Save();
return code;
