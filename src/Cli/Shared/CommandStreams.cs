using System.CommandLine;

namespace Massif.Cli;

/// <summary>The standard streams of one run of a command. The library's configuration has only output and error.</summary>
internal sealed class CommandStreams : InvocationConfiguration
{
    /// <summary>Gets standard input; null for that of the process.</summary>
    public Stream? Input { get; init; }

    /// <summary>Returns the standard input of a running command.</summary>
    public static Stream OpenInput(ParseResult parse) =>
        (parse.InvocationConfiguration as CommandStreams)?.Input ?? Console.OpenStandardInput();
}
