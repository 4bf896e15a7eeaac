using System.Diagnostics;
using System.Globalization;
using Massif.Cli;

namespace Massif.Tests.Support;

/// <summary><c>massif</c> as a separate process, with its output in a file.</summary>
internal sealed class TestProcess : IDisposable
{
    private readonly Process _process;

    /// <param name="logFile">Gets its output, after what is there.</param>
    /// <param name="arguments">Its arguments.</param>
    /// <param name="enter">The command that runs it; null for none. It must be replaced by the program too.</param>
    /// <param name="program">The start of the command line of another version; null for the current one.</param>
    public TestProcess(
        string logFile, IEnumerable<string> arguments, IReadOnlyList<string>? enter = null, IReadOnlyList<string>? program = null)
    {
        LogFile = logFile;
        program ??= SelfCommand.Line;
        // The shell only connects the output with the file and is then replaced by the program, with the same process id.
        _process = Shell.Start("/bin/sh", ["-c", "exec \"$@\" >>\"$0\" 2>&1", logFile, .. enter ?? [], .. program, .. arguments]);
    }

    public string LogFile { get; }

    public int Id => _process.Id;

    public bool HasEnded => _process.HasExited;

    /// <summary>kill -9.</summary>
    public void Kill()
    {
        _process.Kill();
        _process.WaitForExit();
    }

    /// <summary>SIGSTOP.</summary>
    public void Freeze() => Send("-STOP");

    /// <summary>SIGCONT, after <see cref="Freeze"/>.</summary>
    public void Resume() => Send("-CONT");

    /// <summary>SIGTERM; returns the exit code.</summary>
    public async Task<int> TerminateAsync()
    {
        Send("-TERM");
        using var timeout = new CancellationTokenSource(Wait.Hang);
        await _process.WaitForExitAsync(timeout.Token);
        return _process.ExitCode;
    }

    public string LastWords() => File.Exists(LogFile) ? string.Join('\n', File.ReadLines(LogFile).TakeLast(8)) : "";

    private void Send(string signal)
    {
        using var kill = Process.Start("kill", [signal, Id.ToString(CultureInfo.InvariantCulture)]);
        kill.WaitForExit();
    }

    public void Dispose()
    {
        if (!_process.HasExited) Kill();
        _process.Dispose();
    }
}
