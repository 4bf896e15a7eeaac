using System.CommandLine;
using Massif.Admin;

namespace Massif.Cli;

/// <summary>Commands that act on a domain as an operator.</summary>
internal static class SessionCommand
{
    /// <summary>Adds <c>--domain</c>, and an action that runs with the opened domain.</summary>
    public static Command Bind(Command command, Func<ParseResult, DomainSession, CancellationToken, Task<int>> run)
    {
        var domain = OperatorAccess.DomainOption();
        command.Add(domain);
        command.SetAction(async (parse, cancel) =>
            await OperatorAccess.OpenSessionAsync(parse, parse.GetValue(domain)!, cancel) is { } session
                ? await run(parse, session, cancel)
                : ExitCodes.Usage);
        return command;
    }
}
