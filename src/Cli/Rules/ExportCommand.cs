using System.CommandLine;
using Massif.Admin;

namespace Massif.Cli;

/// <summary><c>massif rules export</c>: all rules of a domain as a file.</summary>
internal static class ExportCommand
{
    /// <summary>Makes the command.</summary>
    public static Command Create()
    {
        var domain = OperatorAccess.DomainOption();
        var command = new Command(
            "export",
            "Print the domain's rules as a rule file. The output includes comments and examples and is valid input for \"massif rules " +
            "apply\".")
        {
            domain,
        };
        command.SetAction(async (parse, cancel) =>
        {
            if (await OperatorAccess.OpenSessionAsync(parse, parse.GetValue(domain)!, cancel) is not { } session) return ExitCodes.Usage;
            if (await RuleChange.PresentAsync(session, cancel) is not { } present) return ExitCodes.Failed;
            await parse.InvocationConfiguration.Output.WriteAsync(present);
            return ExitCodes.Ok;
        });
        return command.WithExamples("massif rules export --domain /root/massif > rules.yaml");
    }
}
