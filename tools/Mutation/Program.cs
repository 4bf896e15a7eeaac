using Massif.Mutation;
using Massif.Mutation.Workers;

if (args is [WorkerProgram.Option, var host, .. var replacements]) return WorkerProgram.Run(host, replacements);

return await Runner.RunAsync(Environment.CurrentDirectory, args, Console.Out);
