using System.CommandLine;
using Massif.Admin;
using Massif.Configuration;
using Massif.Mis.Edge.Processing.Parsers;

namespace Massif.Cli;

/// <summary>The option <c>--parsers</c> of the commands that run rules over log lines.</summary>
internal sealed class ParsersOption : Option<string?>
{
    public ParsersOption()
        : base("--parsers")
    {
        Description = "Also use the parser files in this directory, like edge.parsers in node.yaml. A domain's central parsers are " +
            "used in any case.";
        HelpName = "DIR";
    }

    /// <summary>Returns the parsers of the option and of a domain.</summary>
    public Task<OwnParsers> ReadAsync(ParseResult parse, OperationContext domain, CancellationToken cancel) =>
        OwnParsers.ReadAsync(domain, Load(parse), cancel);

    /// <summary>The same for a command that needs no domain, and so only warns if it cannot ask the cores.</summary>
    public async Task<OwnParsers> ReadAsync(ParseResult parse, bool hasDomain, CancellationToken cancel)
    {
        var local = Load(parse);
        if (!hasDomain) return new(local, []);
        try
        {
            using var session = await OperatorAccess.OpenSessionAsync(parse, cancel);
            return await OwnParsers.ReadAsync(session, local, cancel);
        }
        catch (OperationException failure)
        {
            await parse.InvocationConfiguration.Error.WriteLineAsync(
                $"Warning: the domain's central parsers are not used. {failure.Message}".TrimEnd());
            return new(local, []);
        }
    }

    private ParserSet Load(ParseResult parse)
    {
        var errors = new ConfigErrors();
        return parse.GetValue(this) is { } directory
            ? ParserSet.Load(directory, errors) ?? throw Failure.Of(errors.Items)
            : ParserSet.Standard;
    }
}
