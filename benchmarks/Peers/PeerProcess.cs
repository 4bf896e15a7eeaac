using System.Diagnostics;

namespace Massif.Benchmarks;

/// <summary>The process of another program that is measured. Disposing it kills the process and removes its directory.</summary>
internal sealed class PeerProcess : IDisposable
{
    private readonly string _name;
    private readonly string _directory;
    private readonly Process _process;

    /// <summary>Starts a command in a temporary directory, which also receives its output.</summary>
    public PeerProcess(string name, string directory, IEnumerable<string> command)
    {
        (_name, _directory) = (name, directory);
        var start = new ProcessStartInfo("/bin/sh", ["-c", "exec \"$@\" >>\"$0\" 2>&1", Log, .. command]) { WorkingDirectory = directory };
        _process = Process.Start(start) ?? throw new BenchException($"{name} did not start");
    }

    /// <summary>Gets the id of the process.</summary>
    public int Id => _process.Id;

    /// <summary>Gets whether it has ended.</summary>
    public bool HasExited => _process.HasExited;

    private string Log => Path.Combine(_directory, "output.log");

    /// <summary>Returns the path of a program on the PATH or in other directories; null if it is not there.</summary>
    public static string? Find(string program, params string[] others) =>
        (Environment.GetEnvironmentVariable("PATH") ?? "").Split(Path.PathSeparator).Concat(others)
            .Select(place => Path.GetFullPath(Path.Combine(place, program)))
            .FirstOrDefault(File.Exists);

    /// <summary>Returns the CPU time that it has used.</summary>
    /// <exception cref="BenchException">It has ended.</exception>
    public Usage Used()
    {
        if (_process.HasExited) throw new BenchException($"{_name} exited unexpectedly: {LastWords()}");
        _process.Refresh();
        return new(new Dictionary<string, TimeSpan> { [_name] = _process.TotalProcessorTime });
    }

    /// <summary>Returns its peak memory in MiB.</summary>
    public Dictionary<string, double> Memory()
    {
        _process.Refresh();
        return new() { [_name] = Math.Round(_process.PeakWorkingSet64 / 1048576.0, 1) };
    }

    /// <summary>Returns the last lines that it printed.</summary>
    public string LastWords() => File.Exists(Log) ? string.Join(Environment.NewLine, File.ReadLines(Log).TakeLast(5)) : "";

    /// <inheritdoc />
    public void Dispose()
    {
        if (!_process.HasExited) _process.Kill();
        _process.WaitForExit();
        _process.Dispose();
        Directory.Delete(_directory, recursive: true);
    }
}
