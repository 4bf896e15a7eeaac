namespace Massif.Cli;

/// <summary>The command tree as lookup tables, which the script of every shell walks in the same way.</summary>
/// <remarks>
/// A kind says how to complete a value: <c>file</c>, <c>dir</c>, <c>text</c> (nothing to offer), <c>command</c> (the name of a
/// subcommand), or <c>words A B C</c>.
/// </remarks>
internal sealed class CompletionTable(CommandPage root)
{
    private readonly (string Path, CommandPage Page)[] _routes = [.. RoutesOf(root.Path, root)];

    /// <summary>
    /// Gets, per command, its subcommands and options with their summaries, and the kinds of its arguments. The last kind applies to all
    /// further arguments.
    /// </summary>
    public IEnumerable<(string Path, Candidate[] Commands, Candidate[] Options, string[] Kinds)> Commands => _routes.Select(route => (
        route.Path,
        route.Page.Children.SelectMany(child => child.Names.Select(name => new Candidate(name, child.Summary))).ToArray(),
        route.Page.Options.Concat(root.Options.Where(option => option.Names.Contains("--help")))
            .SelectMany(option => option.Names.Select(name => new Candidate(name, CommandPage.FirstSentence(option.Text))))
            .Distinct().ToArray(),
        route.Page.Arguments.Select(KindOf).Concat(route.Page.Arguments is [.., { IsList: true }] ? [] : ["text"]).ToArray()));

    /// <summary>
    /// Gets, per option with a value, "COMMAND OPTION", the kind of its first value, and the kind of further values (empty if it has none).
    /// </summary>
    public IEnumerable<(string Key, string First, string Further)> Values =>
        from route in _routes
        from option in route.Page.Options
        where option.Placeholder.Length > 0
        from name in option.Names
        select ($"{route.Path} {name}", KindOf(option), RestOf(option));

    /// <summary>Quotes a word for bash and zsh.</summary>
    public static string Quote(string word) => $"'{word.Replace("'", @"'\''", StringComparison.Ordinal)}'";

    // A command with an alias is reachable by several paths.
    private static IEnumerable<(string Path, CommandPage Page)> RoutesOf(string path, CommandPage page) =>
        page.Children.SelectMany(child => child.Names.SelectMany(name => RoutesOf($"{path} {name}", child))).Prepend((path, page));

    private static string KindOf(Parameter parameter) => parameter switch
    {
        { Choices.Count: > 0 } => $"words {string.Join(' ', parameter.Choices)}",
        { Placeholder: "FILE" or "PATH" } => "file",
        { Placeholder: "DIR" } => "dir",
        { Placeholder: "COMMAND" } => "command",
        _ => "text",
    };

    // A placeholder of several words, such as "KIND KEY=VALUE ...", has choices only for the first.
    private static string RestOf(Parameter option) =>
        !option.IsList ? "" : option.Placeholder.Contains(' ', StringComparison.Ordinal) ? "text" : KindOf(option);

    /// <summary>A word to offer, with its description.</summary>
    internal sealed record Candidate(string Word, string Summary);
}
