using System.Buffers;
using System.Collections.Concurrent;
using System.Net;
using Massif.Get.Parsers;
using Massif.Hosting;
using Massif.Mis.Edge.Inputs.Gateways;
using Massif.Mis.Edge.Inputs.Sockets;
using Massif.Mis.Edge.Settings;
using Massif.Reb.Kernel;
using Massif.Storage.Marks;
using Massif.Telemetry;

namespace Massif.Mis.Edge.Inputs;

/// <summary>Passes data from the inputs to the host, within memory limits. It is closed while the spool is full.</summary>
/// <remarks>
/// Connections share a few inboxes by their number, so a flooding sender fills one inbox and delays only a few others. A reader of a
/// stream waits here before it reads, and so does its sender. Therefore the number of chunks in transit per inbox is limited, for any
/// number of connections. A datagram that does not fit is lost, and its input counts it. Inputs that do their own framing wait like
/// readers of streams. They share one inbox, and get its places in turn: of each input, only one message waits there.
/// While only the bulk spool is full, the gate can stay open for the connections and inputs that have not been paused.
/// </remarks>
internal sealed class InputGate : IInputSink, ILossSink, IBundleSink
{
    private const int StreamInboxes = 16;

    /// <summary>Most bytes of streams between sockets and host, 8 MiB: per inbox, 4 chunks in it and 4 that wait for it.</summary>
    public const long StreamBytesMax = 2L * StreamInboxes * ChunksPerInbox * TcpConnection.ChunkBytes;

    /// <summary>Most bytes of whole messages that wait for the host, 32 MiB: 128 of the largest, each with its text for parsers.</summary>
    public const long MessageBytesMax = MessagesMax * 2 * MessageOptions.BytesLimitMax;

    private const int ChunksPerInbox = 4;
    private const int MessagesMax = 128;

    private readonly Inbox<EdgeInput>[] _streams;
    private readonly SemaphoreSlim[] _readers; // Not disposed, because they have no wait handle.
    private readonly ChunkBuffers _buffers = new((int)(StreamBytesMax / TcpConnection.ChunkBytes));
    private readonly Inbox<EdgeInput> _datagrams;
    private readonly Inbox<EdgeInput> _messages;
    private readonly Inbox<EdgeInput> _bundles;
    private readonly ConcurrentDictionary<int, SemaphoreSlim> _turns = []; // By the number of the input.
    private readonly ConcurrentDictionary<long, TaskCompletionSource> _questions = [];
    private readonly ConcurrentDictionary<int, long> _accepted = []; // Datagrams, by the number of the input.
    private readonly ConcurrentDictionary<int, TaskCompletionSource> _stopping = []; // By the number of the input.
    private readonly ConcurrentDictionary<int, string?> _readings = []; // By the number of the input.
    private readonly DatagramMemory _datagramMemory = new();
    private long _lastQuestion;
    private readonly Lock _lock = new();
    private volatile TaskCompletionSource _open = Opened();
    private volatile TaskCompletionSource _openForUrgent = Opened(); // Open whenever _open is.
    private readonly ConcurrentDictionary<long, bool> _paused = []; // Connections, and the complements of input numbers.
    private bool _released;

    public InputGate(HostHandle<EdgeInput> host)
    {
        _streams = [.. Enumerable.Range(0, StreamInboxes).Select(i => host.AddInbox($"streams-{i}", ChunksPerInbox))];
        _readers = [.. Enumerable.Range(0, StreamInboxes).Select(_ => new SemaphoreSlim(ChunksPerInbox))];
        _datagrams = host.AddInbox("datagrams", DatagramMemory.BatchesMax);
        _messages = host.AddInbox("messages", MessagesMax);
        _bundles = host.AddInbox("bundles", IBundleSink.QueuedMax);
    }

    /// <summary>Adds the memory of what waits for the host.</summary>
    public static void AddTo(MemoryBound bound)
    {
        bound.Add("queued data from connections", StreamBytesMax);
        bound.Add("reusable receive buffers", StreamBytesMax);
        bound.Add("queued datagrams", DatagramMemory.BytesMax);
        bound.Add("queued complete messages", MessageBytesMax);
    }

    public Task Accepting => _open.Task;

    public TenantGates Tenants { get; } = new();

    public ReadRest Rest { get; } = new(TimeProvider.System);

    /// <inheritdoc />
    public Task Rested => Rest.End;

    /// <summary>Gets what answers <see cref="StoredNumber"/> on the host's thread.</summary>
    public Func<int, UInt128, long> StoredNumberAtHost { get; init; } = (_, _) => 0;

    /// <summary>Gets what does <see cref="IInputHost.ExchangeReading"/> on the host's thread.</summary>
    public Func<int, string?, string?> ReadingAtHost { get; init; } = (_, _) => null;

    public Task CallAsync(Action action, CancellationToken cancel) => new Call(action).SendAsync(_messages, cancel);

    /// <summary>Runs an action on the host's thread, after the data that a connection has queued.</summary>
    public Task CallAsync(long connection, Action action, CancellationToken cancel) =>
        new Call(action).SendAsync(_streams[InboxOf(connection)], cancel);

    /// <summary>Completes when the host has processed the data that is queued now.</summary>
    public Task DrainAsync(CancellationToken cancel) =>
        Task.WhenAll(_streams.Concat([_datagrams, _messages]).Select(inbox => new Call(null).SendAsync(inbox, cancel)));

    /// <summary>Opens or closes the gate; called by the host after each turn.</summary>
    /// <param name="open">Whether it is open for all senders.</param>
    /// <param name="openForUrgent">Whether it is open at least for those that are not paused.</param>
    public void Set(bool open, bool openForUrgent = false)
    {
        openForUrgent |= open;
        if (open == _open.Task.IsCompleted && openForUrgent == _openForUrgent.Task.IsCompleted) return;
        lock (_lock)
        {
            if (_released) return;
            if (open) _paused.Clear();
            (_open, _openForUrgent) = (Switch(_open, open), Switch(_openForUrgent, openForUrgent));
        }
    }

    /// <summary>Makes the sender of some data wait until the gate is open for all: its connection, or else its whole input.</summary>
    public void Pause(in EdgeInput data) => _paused[data.Kind == EdgeInputKind.Chunk ? data.Connection : ~data.InputNumber] = true;

    /// <summary>Called when the host has processed the end of a connection.</summary>
    public void Forget(long connectionId)
    {
        _paused.TryRemove(connectionId, out _);
        Tenants.Forget(connectionId);
    }

    /// <summary>
    /// Opens the gate permanently, because the node stops. Data that was already read goes into the spool even above its limit.
    /// Otherwise a full spool would block the readers, and the node could not stop.
    /// </summary>
    public void Release()
    {
        lock (_lock)
        {
            ReadsToTheEnd = _open.Task.IsCompleted;
            _released = true;
            _open.TrySetResult();
            _openForUrgent.TrySetResult();
        }

        Tenants.Release();
    }

    /// <summary>Like <see cref="Release"/>, for the messages of one input that is stopping.</summary>
    public async Task ReleaseUntilAsync(int input, Task stopped)
    {
        Stopping(input).TrySetResult();
        await stopped;
        _stopping.TryRemove(input, out _);
    }

    /// <inheritdoc />
    public bool ReadsToTheEnd { get; private set; } = true;

    /// <inheritdoc />
    public ValueTask Opened(int input, long connectionId, IPEndPoint peer, string? subject = null)
    {
        Tenants.OnOpened(input, connectionId, subject);
        return PostAsync(new(EdgeInputKind.Opened, default, input, connectionId, Peer: peer, Subject: subject));
    }

    /// <inheritdoc />
    public async ValueTask Enter(long connectionId)
    {
        await OpenFor(connectionId);
        await _readers[InboxOf(connectionId)].WaitAsync();
        // The pause is checked last, so that a tenant's many waiting connections do not all pass when it ends.
        while (Tenants.OfConnection(connectionId) is { IsCompleted: false } pause)
        {
            Leave(connectionId);
            await pause;
            await OpenFor(connectionId);
            await _readers[InboxOf(connectionId)].WaitAsync();
        }
    }

    /// <inheritdoc />
    public void Leave(long connectionId) => _readers[InboxOf(connectionId)].Release();

    /// <inheritdoc />
    public ValueTask Chunk(long connectionId, ReadOnlyMemory<byte> bytes) =>
        PostAsync(new(EdgeInputKind.Chunk, Connection: connectionId, Bytes: bytes));

    /// <inheritdoc />
    public byte[] LendBuffer() => _buffers.Take();

    /// <inheritdoc />
    public ValueTask ChunkInLentBuffer(long connectionId, byte[] buffer, int count) =>
        PostAsync(new(EdgeInputKind.Chunk, Connection: connectionId, Bytes: buffer.AsMemory(0, count)) { LentBuffer = buffer });

    /// <summary>Called when the host has processed the chunk or bundle in a lent buffer.</summary>
    public void Took(EdgeInputKind kind, byte[] buffer)
    {
        if (kind == EdgeInputKind.Published) ArrayPool<byte>.Shared.Return(buffer);
        else _buffers.Return(buffer);
    }

    /// <inheritdoc />
    public async ValueTask<Task> PublishAsync(int input, ArraySegment<byte> bundle, bool isResent, CancellationToken cancel)
    {
        await _open.Task.WaitAsync(cancel);
        var question = Interlocked.Increment(ref _lastQuestion);
        var answer = _questions[question] = new(TaskCreationOptions.RunContinuationsAsynchronously);
        var published = new EdgeInput(EdgeInputKind.Published, InputNumber: input, Bytes: bundle, Count: question)
        {
            IsResent = isResent,
            LentBuffer = bundle.Array,
        };
        if (!await _bundles.PostAsync(published, CancellationToken.None) && _questions.TryRemove(question, out _))
            answer.TrySetCanceled(CancellationToken.None);
        return answer.Task;
    }

    /// <inheritdoc />
    public ValueTask Closed(long connectionId, CloseReason reason) =>
        PostAsync(new(EdgeInputKind.Closed, Connection: connectionId));

    /// <inheritdoc />
    public int Datagrams(int input, ReadOnlySpan<Datagram> datagrams)
    {
        if (!OpenFor(~input).IsCompleted || !Tenants.OfInput(input).IsCompleted) return 0;
        var taken = _datagramMemory.Reserve(input, datagrams);
        if (taken == 0) return 0;
        var batch = datagrams[..taken].ToArray();
        if (!_datagrams.TryPost(new(EdgeInputKind.Datagram, InputNumber: input, Datagrams: batch)))
        {
            Took(input, batch);
            return 0;
        }

        _accepted.AddOrUpdate(input, static (_, more) => more, static (_, count, more) => count + more, (long)taken);
        return taken;
    }

    /// <inheritdoc />
    public ValueTask Message(int input, ReadOnlyMemory<byte> bytes, IPEndPoint? peer, MessageFacts? known = null) =>
        PostWhenOpenAsync(new(EdgeInputKind.Message, default, input, 0, bytes, peer, Known: known));

    /// <inheritdoc />
    public ValueTask MarkedMessage(int input, ReadOnlyMemory<byte> bytes, SourceMark mark, MessageFacts? known = null) =>
        PostWhenOpenAsync(new(EdgeInputKind.Message, default, input, 0, bytes, Known: known) { Mark = mark });

    /// <inheritdoc />
    public async Task<long> StoredNumber(int input, UInt128 origin, CancellationToken cancel)
    {
        var number = 0L;
        await CallAsync(() => number = StoredNumberAtHost(input, origin), cancel);
        return number;
    }

    /// <inheritdoc />
    public Task Durable(long connectionId) => AskAsync(new(EdgeInputKind.Durable, Connection: connectionId));

    /// <inheritdoc />
    public Task MessagesDurable(int input) => AskAsync(new(EdgeInputKind.Durable, InputNumber: input));

    /// <inheritdoc />
    public Task MessagesDurableLater(int input) => AskAsync(new(EdgeInputKind.Durable, InputNumber: input) { CanWait = true });

    /// <inheritdoc />
    public Task MessagesDurablePromptly(int input) => AskAsync(new(EdgeInputKind.Durable, InputNumber: input) { IsPrompt = true });

    /// <summary>Completes when the host has the marks that the cores keep for it, or has given up waiting for them.</summary>
    public async Task MarksKnown(int input)
    {
        await AskAsync(new(EdgeInputKind.Durable, InputNumber: input) { IsAboutMarks = true });
        await CallAsync(() => _readings[input] = ReadingAtHost(input, null), CancellationToken.None);
    }

    /// <summary>Does the same for no particular input.</summary>
    public Task MarksKnown() => AskAsync(new(EdgeInputKind.Durable, InputNumber: EdgeInput.NoInput) { IsAboutMarks = true });

    /// <inheritdoc />
    public string? KeptReading(int input) => _readings.GetValueOrDefault(input);

    /// <inheritdoc />
    public void KeepReading(int input, string reading) => _ = CallAsync(() => ReadingAtHost(input, reading), CancellationToken.None);

    /// <summary>The host answers a question of <see cref="Durable"/> or <see cref="MessagesDurable"/>.</summary>
    public void Answer(long question)
    {
        if (_questions.TryRemove(question, out var asked)) asked.TrySetResult();
    }

    /// <summary>The host has ended, so nobody answers the open questions.</summary>
    public void End()
    {
        foreach (var question in _questions.Keys)
            if (_questions.TryRemove(question, out var asked)) asked.TrySetCanceled();
    }

    /// <summary>Called when the host has processed datagrams; frees their memory for others.</summary>
    public void Took(int input, Datagram[] datagrams) => _datagramMemory.Release(input, datagrams);

    /// <inheritdoc />
    public bool TryPostLoss(EdgeInput loss) => _open.Task.IsCompleted && _datagrams.TryPost(loss);

    /// <inheritdoc />
    public long AcceptedDatagrams(int input) => _accepted.GetValueOrDefault(input);

    /// <inheritdoc />
    public Task LossesDurable(int input) =>
        AskAsync(new(EdgeInputKind.Durable, InputNumber: EdgeInput.NoInput) { LossInput = input });

    private static TaskCompletionSource Opened()
    {
        var open = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        open.SetResult();
        return open;
    }

    private static TaskCompletionSource Switch(TaskCompletionSource gate, bool open)
    {
        if (open) gate.TrySetResult();
        return open || !gate.Task.IsCompleted ? gate : new(TaskCreationOptions.RunContinuationsAsynchronously);
    }

    private TaskCompletionSource Stopping(int input) =>
        _stopping.GetOrAdd(input, static _ => new(TaskCreationOptions.RunContinuationsAsynchronously));

    private Task OpenFor(long sender) =>
        _open.Task is var all && (all.IsCompleted || _paused.ContainsKey(sender)) ? all : _openForUrgent.Task;

    private async ValueTask PostAsync(EdgeInput input)
    {
        if (input.Kind == EdgeInputKind.Opened) await _openForUrgent.Task; // For a chunk, the reader has already waited in Enter.
        await _streams[InboxOf(input.Connection)].PostAsync(input);
    }

    private async ValueTask PostWhenOpenAsync(EdgeInput message)
    {
        var input = message.InputNumber;
        if (Tenants.OfInput(input) is { IsCompleted: false } pause) await Task.WhenAny(pause, Stopping(input).Task);
        if (OpenFor(~input) is { IsCompleted: false } open) await Task.WhenAny(open, Stopping(input).Task);
        await PostInTurnAsync(message);
    }

    private async ValueTask<bool> PostInTurnAsync(EdgeInput message)
    {
        var turn = _turns.GetOrAdd(message.InputNumber, static _ => new(1));
        await turn.WaitAsync();
        try
        {
            return await _messages.PostAsync(message);
        }
        finally
        {
            turn.Release();
        }
    }

    /// <summary>
    /// Asks through the inbox that the data went through, so the host gets the question after the data. It does so while the spool is
    /// full, too.
    /// </summary>
    private async Task AskAsync(EdgeInput asked)
    {
        var question = Interlocked.Increment(ref _lastQuestion);
        var answer = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _questions[question] = answer;
        asked = asked with { Count = question };
        var isPosted = asked.InputNumber == EdgeInput.NoInput ? await _datagrams.PostAsync(asked)
            : asked.Connection == 0 ? await PostInTurnAsync(asked)
            : await _streams[InboxOf(asked.Connection)].PostAsync(asked);
        if (!isPosted && _questions.TryRemove(question, out _)) answer.TrySetCanceled();
        await answer.Task;
    }

    private static int InboxOf(long connection) => (int)(connection % StreamInboxes);

    private sealed class Call(Action? action) : TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously), IHostRequest
    {
        public async Task SendAsync(Inbox<EdgeInput> inbox, CancellationToken cancel)
        {
            if (!await inbox.PostAsync(new(EdgeInputKind.Bus, HostInput.OfRequest(this)), cancel)) SetCanceled(cancel);
            await Task.WaitAsync(cancel);
        }

        public void Answer(object host)
        {
            action?.Invoke();
            SetResult();
        }
    }
}
