using System.CommandLine;
using System.CommandLine.Parsing;
using Massif.Configuration;

namespace Massif.Cli;

/// <summary>The options that take a time.</summary>
internal static class PastTime
{
    /// <summary>Makes an option that takes every form of <see cref="UserTime"/>.</summary>
    public static Option<DateTimeOffset?> Option(string name, string description, params string[] aliases) =>
        InZone(name, description, _ => null, aliases);

    /// <summary>Makes such an option whose zone depends on the rest of the command line.</summary>
    public static Option<DateTimeOffset?> InZone(
        string name, string description, Func<ArgumentResult, TimeZoneInfo?> zoneOf, params string[] aliases) =>
        new(name, aliases)
        {
            Description = description,
            HelpName = "TIME",
            CustomParser = result =>
            {
                if (UserTime.Parse(result.Tokens[0].Value, DateTimeOffset.UtcNow, zoneOf(result)) is { } time) return time;
                result.AddError($"{name} is {result.Tokens[0].Value}; allowed: {UserTime.Examples}.");
                return null;
            },
        };
}
