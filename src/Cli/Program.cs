using Massif.Archive.Sql;
using Massif.Cli;

if (args is [SqlWorker.Argument]) return SqlWorker.Run();
if (args is ["--version"] && ProgramVersion.TryPrint()) return ExitCodes.Ok;
RuntimeSettings.Apply(args);
using var startup = QueryStartup.Begin(args);
var code = await CommandLine.RunAsync(args);
if (code == ExitCodes.Ok) startup?.Save();
return code;
