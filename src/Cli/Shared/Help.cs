using System.CommandLine;
using System.Runtime.CompilerServices;

namespace Massif.Cli;

/// <summary>Help texts that commands share, and the examples and headings that are attached to them.</summary>
internal static class Help
{
    /// <summary>The help of <c>--yes</c>, in a command that prompts and in one that does not.</summary>
    public const string SkipsPrompt = "Do not prompt for confirmation.", NeverPrompts = "Proceed at once. It never prompts.";

    private static readonly ConditionalWeakTable<Command, string[]> Examples = [];
    private static readonly ConditionalWeakTable<Command, string> Groups = [];
    private static readonly ConditionalWeakTable<Command, (string Title, string[] Names)[]> ShortLists = [];

    /// <summary>Sets the heading under which the parent's help lists a command.</summary>
    public static Command InGroup(this Command command, string title)
    {
        Groups.AddOrUpdate(command, title);
        return command;
    }

    /// <summary>Returns that heading.</summary>
    public static string GroupOf(Command command) => Groups.TryGetValue(command, out var title) ? title : "Commands";

    /// <summary>Sets the subcommands that the help lists without <c>--all</c>.</summary>
    public static void SetShortList(this Command command, (string Title, string[] Names)[] groups) =>
        ShortLists.AddOrUpdate(command, groups);

    /// <summary>Returns those subcommands; null if the help always lists all.</summary>
    public static (string Title, string[] Names)[]? ShortListOf(Command command) =>
        ShortLists.TryGetValue(command, out var groups) ? groups : null;

    /// <summary>Creates the option <c>--yes</c>.</summary>
    public static Option<bool> YesOption() => new("--yes", "-y") { Description = SkipsPrompt };

    /// <summary>Adds examples to a command: each is a command line, optionally followed by two spaces, a hash and a remark.</summary>
    public static Command WithExamples(this Command command, params string[] examples)
    {
        Examples.AddOrUpdate(command, examples);
        return command;
    }

    /// <summary>Returns the examples of a command; empty if it has none.</summary>
    public static IReadOnlyList<string> ExamplesOf(Command command) =>
        Examples.TryGetValue(command, out var examples) ? examples : [];
}
