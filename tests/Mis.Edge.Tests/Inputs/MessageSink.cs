using System.Net;
using System.Runtime.InteropServices;
using System.Text;
using Massif.Get.Parsers;
using Massif.Mis.Edge.Inputs;
using Massif.Storage.Marks;

namespace Massif.Mis.Edge.Tests.Inputs;

/// <summary>Records whole messages, drops repeats by their marks as an edge does, and lets a test wait for them.</summary>
internal sealed class MessageSink : IInputSink
{
    private readonly List<(byte[] Bytes, IPEndPoint? Peer, MessageFacts? Known)> _messages = [];
    private readonly MarkTable _marks = new();
    private (byte[] Bytes, Task Room)? _blocked;

    /// <summary>Gets or sets what the input waits for before it takes data.</summary>
    public Task Room { get; set; } = Task.CompletedTask;

    /// <summary>Gets or sets what the input waits for after each message.</summary>
    public Task Taken { get; set; } = Task.CompletedTask;

    /// <summary>Gets or sets when messages are durable.</summary>
    public Func<Task> OnDurable { get; set; } = () => Task.CompletedTask;

    public IReadOnlyList<(byte[] Bytes, IPEndPoint? Peer, MessageFacts? Known)> Messages
    {
        get
        {
            lock (_messages) return [.. _messages];
        }
    }

    /// <summary>Gets the size of the largest buffer that a message kept in memory.</summary>
    public int LargestBuffer { get; private set; }

    public List<SourceMark> Marks { get; } = [];

    public int PromptQuestions { get; private set; }

    /// <summary>Gets or sets whether it stores marks, which an edge below their feature level does not.</summary>
    public bool HasMarks { get; set; } = true;

    public int Repeats { get; private set; }

    public IReadOnlyList<string> Texts => [.. Messages.Select(message => Encoding.UTF8.GetString(message.Bytes))];

    /// <summary>Waits for this number of messages, and returns them.</summary>
    public async Task<IReadOnlyList<string>> WaitAsync(int count)
    {
        await Wait.UntilAsync(
            () => Task.FromResult(Messages.Count >= count),
            () => $"{Messages.Count} of {count} messages: {string.Join(" | ", Texts.TakeLast(5))}");
        return Texts;
    }

    public Task SeeAsync(string text) =>
        Wait.UntilAsync(() => Task.FromResult(Texts.Contains(text)), () => $"no {text} in {string.Join(" | ", Texts.TakeLast(5))}");

    /// <summary>From now on an input ends as in a crash: its messages are stored, and it never learns that.</summary>
    public void KeepPositionsUnsaved() => OnDurable = () => Task.FromCanceled(new(canceled: true));

    /// <summary>Lets the input wait at this message, as a full spool does, until the test sets the result.</summary>
    public TaskCompletionSource Block(string message)
    {
        var room = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        lock (_messages) _blocked = (Encoding.UTF8.GetBytes(message), room.Task);
        return room;
    }

    public ValueTask Message(int input, ReadOnlyMemory<byte> bytes, IPEndPoint? peer, MessageFacts? known = null)
    {
        lock (_messages)
        {
            if (MemoryMarshal.TryGetArray(bytes, out var buffer)) LargestBuffer = Math.Max(LargestBuffer, buffer.Array!.Length);
            _messages.Add((bytes.ToArray(), peer, known));
            return _blocked is { } blocked && bytes.Span.SequenceEqual(blocked.Bytes) ? new(blocked.Room) : new(Taken);
        }
    }

    public ValueTask MarkedMessage(int input, ReadOnlyMemory<byte> bytes, SourceMark mark, MessageFacts? known = null)
    {
        lock (_messages)
        {
            Marks.Add(mark);
            if (!HasMarks || !mark.IsSet || _marks.Advance(mark)) return Message(input, bytes, peer: null, known);
            Repeats++;
            return default;
        }
    }

    /// <summary>Stores a mark without a message, as one from the cores.</summary>
    public void Adopt(SourceMark mark)
    {
        lock (_messages) _marks.Advance(mark);
    }

    public Task<long> StoredNumber(int input, UInt128 origin, CancellationToken cancel)
    {
        lock (_messages) return Task.FromResult(_marks.NumberOf(origin));
    }

    public Task MessagesDurable(int input) => OnDurable();

    public Task MessagesDurablePromptly(int input)
    {
        PromptQuestions++;
        return OnDurable();
    }

    public ValueTask Opened(int input, long connectionId, IPEndPoint peer, string? subject = null) => throw Unexpected();

    public async ValueTask Enter(long connectionId) => await Room;

    public void Leave(long connectionId)
    {
    }

    public ValueTask Chunk(long connectionId, ReadOnlyMemory<byte> bytes) => throw Unexpected();

    public ValueTask Closed(long connectionId, CloseReason reason) => throw Unexpected();

    public int Datagrams(int input, ReadOnlySpan<Datagram> datagrams) => throw Unexpected();

    public Task Durable(long connectionId) => throw Unexpected();

    private static InvalidOperationException Unexpected() => new("This input brings whole messages.");
}
