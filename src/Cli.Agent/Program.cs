using Massif.Cli.Agent;

return await AgentCommandLine.RunAsync(args);
