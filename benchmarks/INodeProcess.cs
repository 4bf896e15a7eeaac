namespace Massif.Benchmarks;

/// <summary>A node in a separate process. The program that calls the benchmarks knows how to start it.</summary>
public interface INodeProcess : IDisposable
{
    /// <summary>Gets the process id while it runs; null otherwise.</summary>
    int? ProcessId { get; }

    /// <summary>Gets whether it has exited with code 0.</summary>
    bool HasSucceeded { get; }

    /// <summary>Sets an environment variable for its next start.</summary>
    void SetVariable(string name, string value);

    /// <summary>Starts it.</summary>
    void Start();

    /// <summary>Asks it to stop (SIGTERM).</summary>
    void AskToStop();

    /// <summary>Kills it (SIGKILL) and waits for its end. Returns the id of the process that ended; null if it did not run.</summary>
    int? Kill();

    /// <summary>Freezes it (SIGSTOP): its connections stay open, and it does nothing.</summary>
    void Freeze();

    /// <summary>Lets it run again after <see cref="Freeze"/> (SIGCONT).</summary>
    void Resume();

    /// <summary>Waits until it has ended; false if it is still running after this time.</summary>
    bool WaitForEnd(TimeSpan most);

    /// <summary>Returns the last lines that it printed.</summary>
    string LastWords(int lines = 5);
}

/// <summary>Creates the process of a node without starting it.</summary>
/// <param name="id">The node's id.</param>
/// <param name="arguments">The command line after the program's name, such as <c>core -c FILE</c>.</param>
/// <param name="logFile">File for the output of the process.</param>
public delegate INodeProcess NodeLauncher(string id, IReadOnlyList<string> arguments, string logFile);
