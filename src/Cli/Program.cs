using Massif.Admin;
using Massif.Cli;

RuntimeSettings.Apply(args);
if (AgentPackage.Reject(args) is not { } error) return await CommandLine.RunAsync(args);
await Console.Error.WriteLineAsync(error);
return ExitCodes.Usage;
