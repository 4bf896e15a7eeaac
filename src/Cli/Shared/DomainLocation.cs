using System.CommandLine;
using System.CommandLine.Parsing;

namespace Massif.Cli;

/// <summary>Where the domain directory comes from: <c>--domain</c>, then <c>MASSIF_DOMAIN</c>, then the current directory.</summary>
internal static class DomainLocation
{
    /// <summary>The environment variable that provides the default.</summary>
    public const string Variable = "MASSIF_DOMAIN";

    /// <summary>The name of the option.</summary>
    public const string OptionName = "--domain";

    /// <summary>The description of the option.</summary>
    public const string Help = $"The domain directory, or a copy of its clients/operator. Default: ${Variable}, or the current directory.";

    /// <summary>The description for a command that takes several.</summary>
    public const string RepeatedHelp = "A domain directory. Repeatable.";

    /// <summary>Gets the directory that the variable names; null if it is unset or empty.</summary>
    public static string? FromEnvironment => Environment.GetEnvironmentVariable(Variable) is { Length: > 0 } value ? value : null;

    /// <summary>Creates the option.</summary>
    public static Option<string> CreateOption() => new(OptionName)
    {
        Description = Help,
        HelpName = "DIR",
        DefaultValueFactory = result => FromOption(result) ?? FromEnvironment ?? ".",
    };

    /// <summary>Creates the option for a command that takes several domains.</summary>
    public static Option<string[]> CreateRepeatedOption() => new(OptionName) { Description = RepeatedHelp, HelpName = "DIR" };

    /// <summary>Returns all directories for a command that has the option.</summary>
    public static IReadOnlyList<string> AllOf(ParseResult parse) => AllFromOption(parse.CommandResult) is [_, ..] all ? all : [Of(parse)];

    /// <summary>Returns the directory for a command that has the option; of several, the first.</summary>
    public static string Of(ParseResult parse) => FromOption(parse.CommandResult) ?? FromEnvironment ?? ".";

    /// <summary>Returns the domain directory for its own clients/operator, and any other directory unchanged.</summary>
    public static string RootOf(string directory) =>
        new DirectoryInfo(Path.Combine(directory, ".")).Parent is { Name: "clients", Parent.FullName: var root }
        && Directory.Exists(Path.Combine(root, "nodes")) ? root : directory;

    /// <summary>Returns the option for a command that the user can paste.</summary>
    public static string Argument(string directory) => directory.All(letter => char.IsLetterOrDigit(letter) || "/._-".Contains(letter))
        ? $"{OptionName} {directory}"
        : $"{OptionName} '{directory.Replace("'", @"'\''", StringComparison.Ordinal)}'";

    /// <summary>Returns whether the user chose a directory, with the option or the variable.</summary>
    public static bool IsChosen(ParseResult parse) => (FromOption(parse.CommandResult) ?? FromEnvironment) is not null;

    /// <summary>Returns the name of the setting that selected a directory, for error messages.</summary>
    public static string SourceOf(string directory, ParseResult parse) =>
        FromOption(parse.CommandResult) is null && directory == FromEnvironment ? Variable : OptionName;

    private static string? FromOption(SymbolResult? result) => AllFromOption(result).FirstOrDefault();

    // In "rules add --domain DIR sigma ...", the option belongs to the parent command. It still overrides the variable.
    private static string[] AllFromOption(SymbolResult? result)
    {
        for (; result is not null; result = result.Parent)
        {
            if (result is CommandResult command && command.Command.Options.FirstOrDefault(option => option.Name == OptionName) is { } domain
                && command.GetResult(domain) is { Implicit: false, Tokens: [_, ..] tokens })
                return [.. tokens.Select(token => token.Value)];
        }

        return [];
    }
}
