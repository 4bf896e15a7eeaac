using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;

namespace Massif.Hosting;

/// <summary>The counters of an inbox at one moment, for metrics.</summary>
/// <param name="Sender">The name of the sender.</param>
/// <param name="Capacity">Most inputs that may wait.</param>
/// <param name="Depth">Inputs that wait now.</param>
/// <param name="Refused">Inputs that <see cref="Inbox{T}.TryPost"/> refused.</param>
/// <param name="Waited">Posts that had to wait for room.</param>
public readonly record struct InboxCounters(string Sender, int Capacity, int Depth, long Refused, long Waited);

/// <summary>Passes the inputs of one sender to a host. The number of waiting inputs is limited; at the limit the sender waits.</summary>
/// <typeparam name="T">The host's input.</typeparam>
/// <remarks>Thread-safe. An actor's <c>Tell</c> cannot wait, so the sender reserves a place before it sends.</remarks>
[SuppressMessage("Design", "CA1001:Types that own disposable fields should be disposable", Justification = "See the field.")]
public sealed class Inbox<T>
{
    private readonly HostHandle<T> _host;
    private readonly int _number;
    private readonly SemaphoreSlim _places; // Not disposed, because it has no wait handle.
    private volatile bool _closed;
    private long _refused;
    private long _waited;

    internal Inbox(HostHandle<T> host, int number, string sender, int capacity)
    {
        (_host, _number, Sender, Capacity) = (host, number, sender, capacity);
        _places = new(capacity);
    }

    /// <summary>Gets the name of the sender.</summary>
    public string Sender { get; }

    /// <summary>Gets the largest number of inputs that may wait.</summary>
    public int Capacity { get; }

    /// <summary>Gets the number of inputs that wait now.</summary>
    public int Depth => Math.Clamp(Capacity - _places.CurrentCount, 0, Capacity);

    /// <summary>Gets all counters. Each is exact, but they are read one after another.</summary>
    public InboxCounters Counters => new(Sender, Capacity, Depth, Interlocked.Read(ref _refused), Interlocked.Read(ref _waited));

    /// <summary>Posts one input. Returns false and counts it if there is no room or the host has ended.</summary>
    public bool TryPost(T input)
    {
        if (_places.Wait(0) && TellOrGiveBack(input)) return true;
        Interlocked.Increment(ref _refused);
        return false;
    }

    /// <summary>Posts one input, and waits while there is no room. Returns false if the host has ended.</summary>
    /// <exception cref="OperationCanceledException">Cancelled while waiting: the input was not posted.</exception>
    public ValueTask<bool> PostAsync(T input, CancellationToken cancel = default) =>
        _places.Wait(0, CancellationToken.None) ? new(TellOrGiveBack(input)) : PostWhenRoomAsync(input, cancel);

    /// <summary>Gets whether the host has paused this sender.</summary>
    internal SenderState State { get; } = new();

    /// <summary>Gets whether all accepted inputs were taken; valid after <see cref="Close"/>.</summary>
    internal bool IsDrained => _places.CurrentCount > Capacity; // Close releases one more place.

    /// <summary>The host has taken an input from the mailbox, so there is room for another.</summary>
    internal void Took() => _places.Release();

    /// <summary>Refuses all further inputs; senders that wait for room get false. Call it only once.</summary>
    internal void Close()
    {
        _closed = true;
        _places.Release(); // Wakes one waiting sender, which releases the place again and so wakes the next.
    }

    [AsyncMethodBuilder(typeof(PoolingAsyncValueTaskMethodBuilder<>))]
    private async ValueTask<bool> PostWhenRoomAsync(T input, CancellationToken cancel)
    {
        Interlocked.Increment(ref _waited);
        await _places.WaitAsync(cancel).ConfigureAwait(false);
        return TellOrGiveBack(input);
    }

    private bool TellOrGiveBack(T input)
    {
        // Checked after the place was reserved. A stopping host waits until no place is reserved. So either it gets this input, or
        // this code sees that it has closed.
        if (_closed)
        {
            _places.Release();
            return false;
        }

        _host.Tell(new Input<T>(input, this, _number));
        return true;
    }
}

/// <summary>One input of a host as a message.</summary>
internal sealed class Input<T>(T value, Inbox<T> inbox, int sender) : IFromSender
{
    /// <summary>The input.</summary>
    public readonly T Value = value;

    /// <summary>Gets the inbox through which it came.</summary>
    public Inbox<T> Inbox => inbox;

    /// <inheritdoc />
    public int Sender => sender;

    /// <inheritdoc />
    public SenderState State => inbox.State;
}
