using System.Net;
using System.Text;
using Massif.Get.Parsers;
using Massif.Reb.Kernel;
using Massif.Storage.Marks;

namespace Massif.Mis.Edge.Inputs;

/// <summary>The kinds of input of an edge host.</summary>
public enum EdgeInputKind : byte
{
    /// <summary>An input of the bus or the disk; see <see cref="EdgeInput.Bus"/>.</summary>
    Bus,

    /// <summary>A sender opened a connection to an input.</summary>
    Opened,

    /// <summary>Bytes arrived on a connection.</summary>
    Chunk,

    /// <summary>A connection ended.</summary>
    Closed,

    /// <summary>A datagram arrived: one message.</summary>
    Datagram,

    /// <summary>A whole message arrived from an input that does its own framing.</summary>
    Message,

    /// <summary>An input lost messages before this host saw them.</summary>
    Lost,

    /// <summary>An input may have lost an unknown number of messages. The bytes say so, and the labels name the place.</summary>
    Gap,

    /// <summary>
    /// An input asks whether everything that came before on this connection, or from this input, is durable. The answer is
    /// <see cref="IInputHost.TryTakeDurable"/>.
    /// </summary>
    Durable,

    /// <summary>The other machine of a paired edge sends a message: its kind, number and body.</summary>
    Partner,

    /// <summary>A gateway sends a bundle of published messages. It is answered like a <see cref="Durable"/>.</summary>
    Published,

    /// <summary>A worker has compressed a batch, which is published at the end of the turn.</summary>
    Packed,
}

/// <summary>One input of an edge host. It is a value, so that queueing allocates nothing.</summary>
/// <param name="Kind">What happened.</param>
/// <param name="Bus">The input of the bus.</param>
/// <param name="InputNumber">Place of the input in the node's configuration; for a message of the other machine, its kind.</param>
/// <param name="Connection">Number of the connection, unique in this run; 0 if there is none.</param>
/// <param name="Bytes">The bytes, which the host owns from now on.</param>
/// <param name="Peer">Address of the sender.</param>
/// <param name="Subject">Subject of the sender's TLS certificate; null if it has shown none. For a gap, the action of its event.</param>
/// <param name="Known">What the input knows of a <see cref="EdgeInputKind.Message"/> besides its bytes; null if nothing.</param>
/// <param name="Count">How many messages were lost; for other kinds, the number of the question or message.</param>
/// <param name="Datagrams">Datagrams that arrived together. The host gets each as an input of its own. Null for all other inputs.</param>
public readonly record struct EdgeInput(
    EdgeInputKind Kind,
    HostInput Bus = default,
    int InputNumber = 0,
    long Connection = 0,
    ReadOnlyMemory<byte> Bytes = default,
    IPEndPoint? Peer = null,
    string? Subject = null,
    MessageFacts? Known = null,
    long Count = 0,
    Datagram[]? Datagrams = null)
{
    /// <summary>The <see cref="InputNumber"/> of a <see cref="EdgeInputKind.Durable"/> for which no sender waits.</summary>
    public const int NoInput = -1;

    /// <summary>Gets whether a <see cref="EdgeInputKind.Durable"/> waits until the pipeline releases what it keeps.</summary>
    public bool CanWait { get; init; }

    /// <summary>Gets whether the sender of a <see cref="EdgeInputKind.Durable"/> waits after each message.</summary>
    public bool IsPrompt { get; init; }

    /// <summary>Gets whether a <see cref="EdgeInputKind.Durable"/> waits until the host knows the marks of all stored events.</summary>
    public bool IsAboutMarks { get; init; }

    /// <summary>Gets the input whose losses and datagrams a question with <see cref="NoInput"/> is about.</summary>
    public int LossInput { get; init; }

    /// <summary>Gets whether a <see cref="EdgeInputKind.Published"/> may have reached an edge before.</summary>
    public bool IsResent { get; init; }

    /// <summary>Gets the place of a <see cref="EdgeInputKind.Message"/> in its source; not set if its input has no position.</summary>
    public SourceMark Mark { get; init; }

    /// <summary>Gets the buffer of a chunk that is reused after the step; null for none. So hosts copy what they keep of chunks.</summary>
    internal byte[]? LentBuffer { get; init; }

    /// <summary>Gets whether it brings only what a sender did: its connection, its bytes or its message.</summary>
    internal bool IsOfSender =>
        Kind is EdgeInputKind.Opened or EdgeInputKind.Chunk or EdgeInputKind.Closed or EdgeInputKind.Datagram or EdgeInputKind.Message;

    /// <summary>Gets whether it only advances closed batches, so that waiting messages need not precede it.</summary>
    internal bool IsOfClosedBatches => Kind == EdgeInputKind.Packed
        || (Kind == EdgeInputKind.Bus && Bus.Kind is HostInputKind.Frame or HostInputKind.DiskSynced);

    /// <summary>Returns the input for a gap.</summary>
    public static EdgeInput OfGap(int input, InputGap gap)
    {
        var known = new MessageFacts { Labels = gap.Place is { } place ? [place] : [] };
        return new(EdgeInputKind.Gap, InputNumber: input, Bytes: Encoding.UTF8.GetBytes(gap.Text), Subject: gap.Action.Text, Known: known);
    }
}
