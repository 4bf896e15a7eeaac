using System.CommandLine;

namespace Massif.Cli;

/// <summary>The options of <c>massif agent invite</c> and <c>massif agent join</c>.</summary>
internal static class EnrollmentOptions
{
    public static Option<string?> Text(string name, string value, string help) => new(name) { Description = help, HelpName = value };

    public static Option<string[]> Paths() =>
        new("--allow-path") { Description = "Let central configurations read files in this directory. Repeatable.", HelpName = "DIR" };
}
