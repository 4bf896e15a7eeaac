using System.CommandLine;
using Massif.Admin;

namespace Massif.Cli;

/// <summary><c>massif rules export</c>: all rules of a domain as a file.</summary>
internal static class ExportCommand
{
    /// <summary>Makes the command.</summary>
    public static Command Create()
    {
        var command = new Command(
            "export",
            "Print the domain's rules as a rule file. The output includes comments and examples and is valid input for \"massif rules " +
            "apply\".");
        command.Bind(async (parse, session, cancel) =>
        {
            var present = await RuleOperations.ReadAsync(session, cancel);
            await parse.InvocationConfiguration.Output.WriteAsync(present);
        });
        return command.WithExamples("massif rules export --domain /root/massif > rules.yaml");
    }
}
