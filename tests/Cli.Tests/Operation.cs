using System.CommandLine;
using Massif.Admin;

namespace Massif.Cli.Tests;

/// <summary>Runs an operation without its command, prints its result or failure as a command would, and returns the exit code.</summary>
internal static class Operation
{
    public static int Run(TextWriter output, Func<ChangeResult> operation) =>
        RunAsync(output, () => Task.FromResult(operation())).GetAwaiter().GetResult();

    public static Task<int> RunAsync(TextWriter output, Func<Task<ChangeResult>> operation)
    {
        var parse = new RootCommand().Parse("");
        parse.InvocationConfiguration.Output = parse.InvocationConfiguration.Error = output;
        return Report.StepAsync(parse, async () =>
        {
            foreach (var line in (await operation()).Lines) await output.WriteLineAsync(line);
        });
    }
}
