using System.CommandLine;
using System.CommandLine.Parsing;
using Massif.Client.Queries;
using Massif.Events;
using Massif.Query;
using Massif.Query.Stages;

namespace Massif.Cli;

/// <summary>Queries on the command line.</summary>
internal static class QueryArgument
{
    /// <summary>Creates the argument for a query, which may be given in several parts.</summary>
    public static Argument<string?> Argument(QueryAdvice advice, string description)
    {
        var query = new Argument<string?>("CONDITION") { Description = description, Arity = ArgumentArity.ZeroOrMore, CustomParser = Join };
        query.Validators.Add(result =>
        {
            if (Join(result) is { } text && ErrorIn(text, advice) is { } error) result.AddError($"CONDITION: {Output.Printable(error)}");
        });
        return query;

        // A part of the filter that has several terms stays a unit, as in: massif search "root OR admin" failed
        string? Join(ArgumentResult result)
        {
            if (result.Tokens.Count < 2) return result.Tokens is [var only] ? only.Value : null;
            var (pipe, end) = (StageSyntax.IndexOfStages(string.Join(' ', result.Tokens)), -1);
            return string.Join(' ', result.Tokens.Select(token => token.Value).Select(text =>
            {
                var start = end + 1;
                end = start + text.Length;
                var filter = pipe < 0 ? text : text[..Math.Clamp(pipe - start, 0, text.Length)];
                var isUnit = filter.Trim().Contains(' ', StringComparison.Ordinal) && ErrorIn(filter, advice) is null;
                return isUnit ? $"({filter}){text[filter.Length..]}" : text;
            }));
        }
    }

    /// <summary>Prints the hints for a valid query on standard error, and returns its condition; null for all events.</summary>
    public static string? Of(string? typed, QueryAdvice advice, ParseResult parse) => Read(typed, advice, parse, zone: null).Condition;

    /// <summary>Prints the hints for a valid query on standard error, and returns it with its times read in a zone.</summary>
    public static UserQuery Read(string? typed, QueryAdvice advice, ParseResult parse, TimeZoneInfo? zone)
    {
        var query = UserQuery.Parse(typed, advice, SearchMoment.At(TimeProvider.System.GetUtcNow(), zone));
        foreach (var hint in query.Hints) parse.InvocationConfiguration.Error.WriteLine($"Warning: {EventText.Printable(hint.Message)}");
        return query;
    }

    /// <summary>Returns the error in a query; null if it is valid.</summary>
    public static string? ErrorIn(string typed, QueryAdvice advice) =>
        string.IsNullOrWhiteSpace(typed) ? "the query is empty. Omit it to select all events." : UserQuery.Parse(typed, advice).Error;

    /// <summary>Quotes a query as one shell argument.</summary>
    public static string Quote(string query) => EventText.Printable($"'{query.Replace("'", @"'\''", StringComparison.Ordinal)}'");
}
