using System.CommandLine;
using Massif.Contracts;

namespace Massif.Cli;

/// <summary><c>massif notice [TEXT]</c></summary>
internal static class NoticeCommand
{
    public static Command Create()
    {
        var text = new Argument<string?>("TEXT") { Description = "The new notice.", Arity = ArgumentArity.ZeroOrOne };
        return new Command("notice", "Show or replace the notice for the next shift.") { text }.Bind(async (parse, session, cancel) =>
        {
            if (parse.GetValue(text) is { } next) await session.DecideAsync(NoticeApi.Kind, next, cancel);
            else session.Show((await session.Cores.QueryAsync(NoticeApi.Get, Empty.Value, cancel) ?? throw session.Unknown("it")).Text);
        }).WithExamples("massif notice 'The VPN gateway is being replaced.'");
    }
}
