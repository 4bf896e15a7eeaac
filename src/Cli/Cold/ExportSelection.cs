using System.CommandLine;
using Massif.Archive.Search;
using Massif.Cep;
using Massif.Client.Queries;

namespace Massif.Cli;

/// <summary>The condition and the times of a command that prints events without a domain.</summary>
internal sealed class ExportSelection
{
    private static readonly QueryAdvice Advice = new(
        "Select the time range with --since and --until.", "To aggregate, pipe the output into another program.");

    private readonly Argument<string?> _where = new("CONDITION")
    {
        Description = "As for massif search. Default: all events.",
        Arity = ArgumentArity.ZeroOrOne,
    };

    private readonly Option<DateTimeOffset?> _since = PastTime.Option(
        "--since", "Match events from this time on: 7d, 12h, 30m, or a timestamp such as 2026-12-01T08:00:00Z.");

    private readonly Option<DateTimeOffset?> _until = PastTime.Option("--until", "Match events before this time.");

    public void AddTo(Command command)
    {
        _where.Validators.Add(result =>
        {
            if (result.Tokens is [{ Value: var text }] && QueryArgument.ErrorIn(text, Advice) is { } error)
                result.AddError($"CONDITION: {Output.Printable(error)}");
        });
        command.Add(_where);
        command.Add(_since);
        command.Add(_until);
    }

    /// <summary>Returns the question about all positions.</summary>
    public SearchQuestion Read(ParseResult parse)
    {
        var filter = default(EventFilter);
        if (QueryArgument.Of(parse.GetValue(_where), Advice, parse) is { } condition
            && !EventFilter.TryParseSearch(condition, out filter, out var error))
        {
            throw new ArgumentException(error);
        }

        if (filter?.Lists.Any() == true) throw new ArgumentException("listed_in needs the lists of a domain; use massif search.");
        return new(1, long.MaxValue)
        {
            Where = filter,
            Since = NanosecondsOf(parse.GetValue(_since)) ?? long.MinValue,
            Until = NanosecondsOf(parse.GetValue(_until)) ?? long.MaxValue,
        };
    }

    private static long? NanosecondsOf(DateTimeOffset? time) =>
        time is { } given ? long.CreateSaturating((Int128)(given - DateTimeOffset.UnixEpoch).Ticks * 100) : null;
}
