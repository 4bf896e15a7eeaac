using System.CommandLine;

namespace Massif.Cli;

/// <summary>The documentation of one command, from which help, references, and completion scripts are generated.</summary>
/// <remarks>
/// A description consists of paragraphs separated by empty lines. Its first sentence is the summary. An indented paragraph is printed
/// verbatim. A paragraph that starts with the line "Exit status:" has one "CODE: meaning" per line.
/// </remarks>
internal sealed class CommandPage(Command command)
{
    private const string ExitHeading = "Exit status:\n";
    private readonly string[] _paragraphs = (command.Description ?? "").Split("\n\n");

    /// <summary>Gets the name of the command.</summary>
    public string Name => command.Name;

    /// <summary>Gets its name and its aliases.</summary>
    public IEnumerable<string> Names => command.Aliases.Prepend(command.Name);

    /// <summary>Gets the words that invoke it, such as <c>massif domain add</c>.</summary>
    public string Path => PathOf(command);

    /// <summary>Gets whether this is the program itself.</summary>
    public bool IsRoot => command is RootCommand;

    /// <summary>Gets whether it can be run without a subcommand.</summary>
    public bool IsRunnable => command.Action is not null && !IsRoot;

    /// <summary>Gets the first sentence of the description, without its period.</summary>
    public string Summary => FirstSentence(_paragraphs[0]);

    /// <summary>Gets the paragraphs of the description.</summary>
    public IEnumerable<string> Paragraphs => _paragraphs.Where(text => !text.StartsWith(ExitHeading, StringComparison.Ordinal));

    /// <summary>Gets the documented exit codes.</summary>
    public IEnumerable<(string Label, string Text)> ExitStatus => _paragraphs.Except(Paragraphs)
        .SelectMany(text => text.Split('\n').Skip(1)).Select(line => line.Split(": ", 2)).Select(parts => (parts[0], parts[1]));

    /// <summary>Gets the positional arguments.</summary>
    public IReadOnlyList<Parameter> Arguments { get; } = [.. command.Arguments.Select(Parameter.Of)];

    /// <summary>Gets the visible options. Only the root lists <c>--help</c>.</summary>
    public IReadOnlyList<Parameter> Options { get; } = [.. command.Options.Where(option => !option.Hidden).Select(Parameter.Of)];

    /// <summary>Gets the visible subcommands.</summary>
    public IEnumerable<CommandPage> Children => command.Subcommands.Where(child => !child.Hidden).Select(child => new CommandPage(child));

    /// <summary>Gets this page and all pages below it, depth first.</summary>
    public IEnumerable<CommandPage> Tree => Children.SelectMany(child => child.Tree).Prepend(this);

    /// <summary>Gets the subcommands under their headings.</summary>
    public IEnumerable<(string Title, IReadOnlyList<CommandPage> Pages)> Groups =>
        Children.GroupBy(child => child.Group, (title, pages) => (title, (IReadOnlyList<CommandPage>)[.. pages]));

    /// <summary>Gets the environment variables; only the root lists them.</summary>
    public IEnumerable<(string Label, string Text)> Variables
    {
        get
        {
            if (!IsRoot) yield break;
            if (Tree.Any(page => page.Options.Any(option => option.Names.Contains(DomainLocation.OptionName))))
                yield return (DomainLocation.Variable, "Default for --domain.");
            yield return ("COLUMNS", "Width of the help text. Default: the terminal width, or 80.");
        }
    }

    /// <summary>Gets the examples; a remark may be empty.</summary>
    public IEnumerable<(string Line, string Remark)> Examples => Help.ExamplesOf(command)
        .Select(example => example.Split("  #", 2, StringSplitOptions.TrimEntries))
        .Select(parts => (parts[0], parts.ElementAtOrDefault(1) ?? ""));

    /// <summary>Gets the forms in which the command can be invoked.</summary>
    public IEnumerable<string> Synopsis
    {
        get
        {
            if (IsRunnable)
            {
                var required = Options.Where(option => option.IsRequired).Select(option => $"{option.Names[0]} {option.Placeholder}");
                string[] others = Options.Any(option => !option.IsRequired) ? ["[OPTIONS]"] : [];
                yield return string.Join(' ', [Path, .. Arguments.Select(Form), .. required, .. others]);
            }

            if (command.Subcommands.Count > 0) yield return $"{Path} COMMAND ...";
        }
    }

    private string Group => Help.GroupOf(command);

    /// <summary>Returns the words that invoke a command.</summary>
    public static string PathOf(Command command) =>
        command.Parents.OfType<Command>().FirstOrDefault() is { } parent ? $"{PathOf(parent)} {command.Name}" : "massif";

    /// <summary>Returns the first sentence of a text, without its period.</summary>
    public static string FirstSentence(string text) => text.Split(". ", 2)[0].TrimEnd('.');

    /// <summary>Returns whether a paragraph is printed verbatim.</summary>
    public static bool IsVerbatim(string paragraph) => paragraph.StartsWith("  ", StringComparison.Ordinal);

    private static string Form(Parameter argument)
    {
        var name = argument.Placeholder + (argument.IsList ? "..." : "");
        return argument.IsRequired ? name : $"[{name}]";
    }
}
