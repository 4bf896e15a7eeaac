namespace Massif.Cli;

/// <summary>The rules that apply to all commands, for the references.</summary>
internal static class Conventions
{
    /// <summary>Gets the text.</summary>
    public static IReadOnlyList<string> Paragraphs { get; } =
    [
        "Every command accepts --help. An unknown argument that starts with two hyphens is an error. The argument -- ends the options, " +
        "so \"massif search -- --force\" searches for that text. An option's value follows a space or an equals sign; if the option " +
        "accepts several values, a value that starts with two hyphens needs the equals sign.",
        "An argument @FILE is replaced by the arguments in that file. An argument that starts with @timestamp is ordinary text unless " +
        "such a file exists.",
        "In the descriptions, f is the number of faulty replicas that the domain tolerates.",
    ];
}
