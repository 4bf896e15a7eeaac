using System.CommandLine;
using Massif.Admin;
using Massif.Contracts;

namespace Massif.Cli;

/// <summary><c>massif notice [TEXT]</c></summary>
internal static class NoticeCommand
{
    public static Command Create()
    {
        var domain = OperatorAccess.DomainOption();
        var text = new Argument<string?>("TEXT") { Description = "The new notice.", Arity = ArgumentArity.ZeroOrOne };
        var command = new Command("notice", "Show or replace the notice for the next shift.") { text, domain };
        command.SetAction(async (parse, cancel) =>
        {
            if (await OperatorAccess.OpenSessionAsync(parse, parse.GetValue(domain)!, cancel) is not { } session) return ExitCodes.Usage;
            if (parse.GetValue(text) is { } next) return await Decision.MakeAsync(session, NoticeApi.Kind, next, cancel);
            using var client = session.Connect();
            if (await client.QueryAsync(NoticeApi.Get, Empty.Value, cancel) is not { } notice) return ExitCodes.Failed;
            await session.Output.WriteLineAsync(Output.Printable(notice.Text));
            return ExitCodes.Ok;
        });
        return command.WithExamples("massif notice 'The VPN gateway is being replaced.'");
    }
}
