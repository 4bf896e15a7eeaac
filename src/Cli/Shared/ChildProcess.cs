using System.Diagnostics;
using System.Globalization;
using System.Runtime.InteropServices;

namespace Massif.Cli;

/// <summary>One node as a separate process of the operating system, which can be restarted.</summary>
/// <param name="id">The node's id in the domain.</param>
internal abstract class ChildProcess(string id) : IDisposable
{
    private const int SignalTerm = 15;
    private const int SignalContinue = 18; // This number and the next are those of Linux.
    private const int SignalStop = 19;

    private readonly Lock _gate = new();
    private Process? _process;
    private bool _killed;

    /// <summary>Gets the node's id.</summary>
    public string Id => id;

    /// <summary>Gets the process id while it runs; null otherwise.</summary>
    public int? ProcessId
    {
        get
        {
            lock (_gate) return IsAlive(_process) ? _process!.Id : null;
        }
    }

    /// <summary>Gets whether it has exited with code 0.</summary>
    public bool HasSucceeded
    {
        get
        {
            lock (_gate) return _process is { HasExited: true, ExitCode: 0 };
        }
    }

    /// <summary>Gets how often it was started.</summary>
    public int Starts { get; private set; }

    /// <summary>Gets how the process ended: "killed" if this program killed it, otherwise its exit code; null while it runs.</summary>
    public string? Ended
    {
        get
        {
            lock (_gate)
            {
                if (_process is null) return "not started";
                if (IsAlive(_process)) return null;
                return _killed ? "killed" : string.Create(CultureInfo.InvariantCulture, $"exited with code {_process.ExitCode}");
            }
        }
    }

    /// <summary>Starts it, or starts it again.</summary>
    public void Start()
    {
        lock (_gate)
        {
            if (IsAlive(_process)) return;
            _process?.Dispose();
            _killed = false;
            var start = Describe();
            start.RedirectStandardInput = true; // Stays open while this program runs; see --stop-with-input.
            start.Environment["DOTNET_EnableDiagnostics"] = "0"; // Otherwise a killed process leaves its debugger sockets behind.
            _process = Process.Start(start) ?? throw new InvalidOperationException($"{id} did not start.");
            Starts++;
            OnStarted(_process);
        }
    }

    /// <summary>Kills the process with kill -9. Returns the id of the process that ended.</summary>
    public int? Kill()
    {
        lock (_gate)
        {
            if (!IsAlive(_process)) return null;
            var pid = _process!.Id;
            _killed = true;
            _process.Kill();
            _process.WaitForExit();
            return pid;
        }
    }

    /// <summary>Asks it to stop (SIGTERM).</summary>
    public void AskToStop()
    {
        lock (_gate)
        {
            if (!IsAlive(_process)) return;
            _killed = true; // This program ended it, so the exit code does not matter.
            _ = SendSignal(_process!.Id, SignalTerm);
        }
    }

    /// <summary>Freezes the process (SIGSTOP).</summary>
    public void Freeze() => Send(SignalStop);

    /// <summary>Lets a frozen process run again (SIGCONT).</summary>
    public void Resume() => Send(SignalContinue);

    /// <summary>Waits until the process has ended; false if it is still running after this time.</summary>
    public bool WaitForEnd(TimeSpan most)
    {
        Process? process;
        lock (_gate) process = _process;
        return process is null || process.WaitForExit(most);
    }

    /// <inheritdoc />
    public void Dispose()
    {
        lock (_gate)
        {
            if (IsAlive(_process)) _process!.Kill();
            _process?.Dispose();
            _process = null;
        }
    }

    /// <summary>Returns how to start the process: program, arguments, and destination of its output.</summary>
    protected abstract ProcessStartInfo Describe();

    /// <summary>Called after each start.</summary>
    protected virtual void OnStarted(Process process)
    {
    }

    private void Send(int signal)
    {
        lock (_gate)
            if (IsAlive(_process)) _ = SendSignal(_process!.Id, signal);
    }

    private static bool IsAlive(Process? process) => process is { HasExited: false };

    [DllImport("libc", EntryPoint = "kill", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int SendSignal(int processId, int signal);
}
