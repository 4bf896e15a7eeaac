using System.CommandLine;
using Massif.Configuration;
using Massif.Contracts;

namespace Massif.Cli;

/// <summary>Option types of the broker's commands.</summary>
internal static class TopicOptions
{
    /// <summary>Creates an option for 1s to 30d, whose value is in seconds. So is a number without a unit.</summary>
    public static Option<int?> Duration(string name, string description) => new(name)
    {
        Description = description,
        HelpName = "DURATION",
        CustomParser = result =>
        {
            var text = result.Tokens[0].Value;
            var duration = UserTime.ParseDuration(text.All(char.IsAsciiDigit) ? text + "s" : text);
            if (duration?.TotalSeconds is >= 1 and <= TopicRules.KeepSecondsMax and var seconds) return (int)Math.Ceiling(seconds);
            result.AddError($"{name} is {text}; allowed: 1s to 30d.");
            return null;
        },
    };

    /// <summary>Creates an option that names a file.</summary>
    public static Option<string?> File(string name, string description) => new(name)
    {
        Description = description,
        HelpName = "FILE",
        Validators =
        {
            result =>
            {
                if (result.Tokens is [{ Value: "" }]) result.AddError($"{name} is empty.");
            },
        },
    };

    /// <summary>Rejects command lines that have both options.</summary>
    public static Command Exclusive(this Command command, Option one, Option other)
    {
        command.Validators.Add(result =>
        {
            if (result.GetResult(one) is { Implicit: false } && result.GetResult(other) is { Implicit: false })
                result.AddError($"Give either {one.Name} or {other.Name}.");
        });
        return command;
    }
}
