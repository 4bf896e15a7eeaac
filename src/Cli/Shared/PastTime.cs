using System.CommandLine;
using Massif.Configuration;

namespace Massif.Cli;

/// <summary>The options that take a time.</summary>
internal static class PastTime
{
    /// <summary>Makes an option that takes every form of <see cref="UserTime"/>.</summary>
    public static Option<DateTimeOffset?> Option(string name, string description, params string[] aliases) => new(name, aliases)
    {
        Description = description,
        HelpName = "TIME",
        CustomParser = result =>
        {
            if (UserTime.Parse(result.Tokens[0].Value, DateTimeOffset.UtcNow) is { } time) return time;
            result.AddError($"{name} is {result.Tokens[0].Value}; allowed: {UserTime.Examples}.");
            return null;
        },
    };
}
