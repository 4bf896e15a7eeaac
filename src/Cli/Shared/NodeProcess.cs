using System.Diagnostics;
using System.Runtime.InteropServices;

namespace Massif.Cli;

/// <summary>One node in a separate process, with its output in a file.</summary>
/// <param name="id">The node's id in the domain.</param>
/// <param name="arguments">The command line after the program's name, such as <c>core -c FILE</c>.</param>
/// <param name="logFile">File for the output of all runs of the process.</param>
/// <param name="program">The beginning of the command line; null for this program itself.</param>
internal class NodeProcess(
    string id, IReadOnlyList<string> arguments, string logFile, IReadOnlyList<string>? program = null) : ChildProcess(id)
{
    /// <summary>Gets the file with the output.</summary>
    public string LogFile => logFile;

    /// <summary>Returns the last lines that it printed.</summary>
    public string LastWords(int lines = 5)
    {
        if (!File.Exists(logFile)) return "";
        return string.Join(Environment.NewLine, File.ReadLines(logFile).TakeLast(lines));
    }

    /// <inheritdoc />
    protected override ProcessStartInfo Describe()
    {
        // The shell only connects the output with the file and is then replaced by the node, with the same process id. So the last
        // lines of a killed node are not lost, as they could be in a pipe. The shell does not interpret the command line.
        string[] line = ["-c", "exec \"$@\" >>\"$0\" 2>&1", logFile, .. program ?? SelfCommand.Line, .. arguments];
        return new("/bin/sh", line);
    }
}

/// <summary>How to start this program again as another process.</summary>
internal static class SelfCommand
{
    /// <summary>Gets or sets the beginning of the command line: the program itself, or dotnet and the program's assembly.</summary>
    public static IReadOnlyList<string> Line { get; set; } = Find();

    private static string Self => Environment.ProcessPath ?? throw new InvalidOperationException("This process has no program file.");

    /// <summary>Returns the beginning of the command line for a program in the directory of this one.</summary>
    public static string[] LineOf(string program)
    {
        var path = Path.Combine(AppContext.BaseDirectory, program);
        var isSelfContained = Path.GetDirectoryName(typeof(object).Assembly.Location) == Path.GetDirectoryName(path);
        return isSelfContained && Path.GetFileName(Self) != "dotnet" ? [path] : [FindDotnet(Self), $"{path}.dll"];
    }

    private static string[] Find() => Path.GetFileNameWithoutExtension(Self) == "massif" ? [Self] : LineOf("massif");

    /// <summary>Under a test host or the launcher of the .NET tool, this is the dotnet program of the running runtime.</summary>
    private static string FindDotnet(string self)
    {
        if (Path.GetFileNameWithoutExtension(self) == "dotnet") return self;
        var root = Path.GetFullPath(Path.Combine(RuntimeEnvironment.GetRuntimeDirectory(), "..", "..", ".."));
        var dotnet = Path.Combine(root, "dotnet");
        return File.Exists(dotnet) ? dotnet : "dotnet";
    }
}
