namespace Massif.Cli;

/// <summary>The common log of all nodes: each line begins with the id of the node that wrote it.</summary>
/// <param name="output">The destination of the log.</param>
/// <param name="ids">The ids of the nodes, which determine the width of the first column.</param>
/// <param name="verbose">Whether routine lines of the nodes are shown too.</param>
internal sealed class UpLog(TextWriter output, IEnumerable<string> ids, bool verbose = false)
{
    private const string Self = "up";
    private readonly int _width = ids.Append(Self).Max(id => id.Length);
    private readonly Lock _gate = new();
    private readonly QuietFilter _filter = new();

    /// <summary>Writes a line of a node. If the reader of the log is slow, the node waits.</summary>
    public void Write(string id, string line)
    {
        lock (_gate)
            if (verbose || _filter.Shows(id, line)) Print(id, line);
    }

    /// <summary>Writes a line of <c>massif up</c> itself.</summary>
    public void Say(string line)
    {
        lock (_gate) Print(Self, line);
    }

    /// <summary>Prints the startup warnings that still apply. From now on, every warning is printed at once.</summary>
    public void EndStartup()
    {
        lock (_gate)
            foreach (var (id, line) in _filter.EndStartup()) Print(id, line);
    }

    /// <summary>Notes that all nodes are being stopped.</summary>
    public void BeginShutdown()
    {
        lock (_gate) _filter.IsStopping = true;
    }

    private void Print(string id, string line) => output.WriteLine($"{id.PadRight(_width)} | {line}");
}
