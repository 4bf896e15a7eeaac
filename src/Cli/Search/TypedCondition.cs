using System.CommandLine;
using Massif.Client.Queries;
using Massif.Events;

namespace Massif.Cli;

/// <summary>Queries on the command line.</summary>
internal static class TypedCondition
{
    /// <summary>Prints the hints for a valid query on standard error, and returns its condition; null for all events.</summary>
    public static string? Of(string? typed, QueryAdvice advice, ParseResult parse)
    {
        var query = TypedQuery.Parse(typed, advice);
        foreach (var hint in query.Hints) parse.InvocationConfiguration.Error.WriteLine($"Warning: {EventText.Printable(hint.Message)}");
        return query.Condition;
    }

    /// <summary>Returns the error in a query; null if it is valid.</summary>
    public static string? ErrorIn(string typed, QueryAdvice advice) =>
        string.IsNullOrWhiteSpace(typed) ? "the query is empty. Omit it to select all events." : TypedQuery.Parse(typed, advice).Error;

    /// <summary>Quotes a query as one shell argument.</summary>
    public static string Quote(string query) => EventText.Printable($"'{query.Replace("'", @"'\''", StringComparison.Ordinal)}'");
}
