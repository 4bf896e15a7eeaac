using Massif.Domain;
using Massif.Mis.Edge.Settings;
using Massif.Telemetry;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace Massif.Mis.Edge.Inputs;

/// <summary>A running input: it receives or reads data and passes it to the sink. It does not interpret messages.</summary>
/// <remarks>
/// The supervisor calls <see cref="Open"/>, then <see cref="RunAsync"/>, and both again after a failed run. An input never restarts
/// itself.
/// </remarks>
public interface IInput : IDisposable
{
    /// <summary>
    /// Gets how many messages were lost since the start, before the sink could accept them. Losses are reported as an event. A loss
    /// of unknown size belongs in <see cref="InputContext.Gaps"/>.
    /// </summary>
    long Lost => 0;

    /// <summary>Gets a problem for health checks, despite which the input runs; null if there is none.</summary>
    string? Warning => null;

    /// <summary>Gets the refused senders for the log, with one item for each reason.</summary>
    IReadOnlyList<RefusedSenders> Refused => [];

    /// <summary>Gets the current values of the counters. May be called by any thread, at any time after <see cref="Open"/>.</summary>
    IReadOnlyList<InputCounter> Counters => [];

    /// <summary>Opens the socket or file. If this fails, the edge does not start.</summary>
    /// <exception cref="IOException">It cannot be opened; the message says what to do.</exception>
    void Open();

    /// <summary>
    /// Reads until cancelled, and then within a time limit what senders have already written. Returns after the sink has accepted
    /// everything.
    /// </summary>
    Task RunAsync(CancellationToken cancel);

    /// <summary>Closes a connection that the host has dropped. Does nothing if the connection is not of this input.</summary>
    void Close(long connection)
    {
    }
}

/// <summary>What an input needs to run.</summary>
/// <param name="Number">The number of the input in the sink: its position in the configuration.</param>
/// <param name="Sink">Receives the data.</param>
/// <param name="Time">The clock for time-outs.</param>
public sealed record InputContext(int Number, IInputSink Sink, TimeProvider Time)
{
    /// <summary>Gets the directory where this input alone keeps its state, such as its position in a file. It may not exist yet.</summary>
    public string StateDirectory { get; init; } = "";

    /// <summary>Gets whether the input belongs to an edge, whose marks the cores keep even if its disk is lost.</summary>
    public bool HasCores { get; init; }

    /// <summary>Gets the check that returns why an opened file must not be read, given its real path; null to allow all.</summary>
    public Func<string, string?>? FileGuard { get; init; }

    /// <summary>Gets the token for the stop of the node; null unless the input can be replaced while the node runs.</summary>
    public CancellationToken? Shutdown { get; init; }

    /// <summary>Gets the log of the node.</summary>
    public ILogger Logger { get; init; } = NullLogger.Instance;

    /// <summary>Gets where the input notes losses of unknown size. Each is reported as an event.</summary>
    public InputGaps Gaps { get; init; } = new();

    /// <summary>Gets what commands require of the inputs.</summary>
    public InputCommands Commands { get; init; } = new();

    /// <summary>Gets what signs a record with the key of the edge; null in an agent.</summary>
    public Func<ContainerRecord, SignedRecord>? Sign { get; init; }

    /// <summary>Gets what returns the edge's configuration in the current epoch; null in an agent.</summary>
    public Func<NodeConfig>? Config { get; init; }

    /// <summary>Gets what creates the input of a collector; null in an agent.</summary>
    public Func<CollectorOptions, InputContext, IInput>? CreateCollector { get; init; }
}

/// <summary>One number of an input, shown at <c>/metrics</c> with the label <c>listener</c>.</summary>
/// <param name="Name">Name of the metric; inputs that count the same thing use the same.</param>
/// <param name="Help">One sentence that explains the counter.</param>
/// <param name="Value">The current value.</param>
/// <param name="Reason">The label <c>reason</c>; null for none.</param>
public readonly record struct InputCounter(string Name, string Help, long Value, string? Reason = null)
{
    /// <summary>Creates a counter that is described in the catalog (<see cref="MetricHelp"/>).</summary>
    public InputCounter(string name, long value, string? reason = null)
        : this(name, MetricHelp.Of(name), value, reason)
    {
    }
}

/// <summary>Numbers of connections, unique among all inputs of a process.</summary>
public static class ConnectionNumber
{
    /// <summary>Upper limit of the numbers of inputs, exclusive.</summary>
    public const int InputsMax = 1 << (62 - SerialBits);

    private const int SerialBits = 40;

    /// <summary>Returns the number of an input's n-th connection.</summary>
    public static long Of(int input, long serial) => ((long)input << SerialBits) | serial;
}
