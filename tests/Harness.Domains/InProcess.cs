using System.CommandLine;
using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using Massif.Cli;

namespace Massif.Tests.Support;

/// <summary>Runs <c>massif</c> inside the test. Each run has its own streams, so any number can run at once.</summary>
internal static partial class InProcess
{
    /// <summary>Gets the option that gives replicas enough time to answer on a busy machine.</summary>
    public static string[] Patient { get; } = ["--timeout", Wait.Hang.TotalSeconds.ToString(CultureInfo.InvariantCulture)];

    public static Task<(int Code, string Output, string Error)> RunAsync(params string[] arguments) => RunAsync(arguments, "", null);

    /// <summary>Runs a command with a text as its standard input.</summary>
    public static Task<(int Code, string Output, string Error)> PipeAsync(string input, params string[] arguments) =>
        RunAsync(arguments, input, null);

    /// <summary>Runs a command of a root that exists already, because creating it takes longer than printing help.</summary>
    public static Task<(int Code, string Output, string Error)> RunWithAsync(RootCommand root, params string[] arguments) =>
        RunAsync(arguments, "", root);

    /// <summary>Removes the note about slow replicas, which a command without <c>--timeout</c> prints on a busy machine.</summary>
    public static string WithoutSlowNotes(string error) => SlowNote().Replace(error, "");

    private static async Task<(int Code, string Output, string Error)> RunAsync(string[] arguments, string input, RootCommand? root)
    {
        using var stream = new MemoryStream(Encoding.UTF8.GetBytes(input));
        using var output = new StringWriter();
        using var error = new StringWriter();
        var code = await CommandLine.RunAsync(arguments, new CommandStreams { Input = stream, Output = output, Error = error }, root);
        return (code, output.ToString(), error.ToString());
    }

    [GeneratedRegex(@"(Fewer than \d+ cores|No core) responded within 2 s; waiting up to 10 s\.\n")]
    private static partial Regex SlowNote();
}
