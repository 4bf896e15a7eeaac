using System.CommandLine;
using Massif.Archive.Search;
using Massif.Client;
using Massif.Client.Queries;
using Massif.Events;
using Massif.Query;

namespace Massif.Cli;

/// <summary>The condition and the times of a command that prints events without a domain.</summary>
internal sealed class ExportSelection
{
    private static readonly QueryAdvice Advice = new("To aggregate, pipe the output into another program.");

    private readonly Argument<string?> _where = new("CONDITION")
    {
        Description = "As for massif search. Default: all events.",
        Arity = ArgumentArity.ZeroOrOne,
    };

    private readonly ClockOptions _times = new();
    private readonly Option<DateTimeOffset?> _since;
    private readonly Option<DateTimeOffset?> _until;

    public ExportSelection()
    {
        _since = _times.Time("--since", "Match events from this time on: 7d, 12h, 30m, or a timestamp such as 2026-12-01T08:00:00Z.");
        _until = _times.Time("--until", "Match events before this time.");
    }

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
        command.Add(_times.Clock);
        command.Add(_times.Zone);
    }

    /// <summary>Returns the question about all positions.</summary>
    public SearchQuestion Read(ParseResult parse)
    {
        var filter = default(EventFilter);
        if (QueryArgument.Read(parse.GetValue(_where), Advice, parse, parse.GetValue(_times.Zone)).Condition is { } condition
            && !EventFilter.TryParseSearch(condition, out filter, out var error))
        {
            throw new ArgumentException(error);
        }

        if (filter?.Lists.Any() == true) throw new ArgumentException("listed_in needs the lists of a domain; use massif search.");
        return new(1, long.MaxValue)
        {
            Where = filter,
            Clock = parse.GetValue(_times.Clock) == SearchClock.Event ? EventClock.Event : EventClock.Arrival,
            Since = NanosecondsOf(parse.GetValue(_since)) ?? long.MinValue,
            Until = NanosecondsOf(parse.GetValue(_until)) ?? long.MaxValue,
        };
    }

    private static long? NanosecondsOf(DateTimeOffset? time) =>
        time is { } given ? long.CreateSaturating((Int128)(given - DateTimeOffset.UnixEpoch).Ticks * 100) : null;
}
