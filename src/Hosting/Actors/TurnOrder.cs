using System.Collections.Concurrent;
using System.Diagnostics.CodeAnalysis;

namespace Massif.Hosting;

/// <summary>A message from one of several senders that are served in turn.</summary>
internal interface IFromSender
{
    /// <summary>Gets the number of the sender, from 0.</summary>
    int Sender { get; }

    /// <summary>Gets the state that all messages of the sender share.</summary>
    SenderState State { get; }
}

/// <summary>Lets a host leave the messages of one sender in the mailbox.</summary>
internal sealed class SenderState
{
    /// <summary>Gets or sets whether the mailbox skips the sender. Only the host's thread may set it.</summary>
    public bool IsPaused { get; set; }

    /// <summary>Gets or sets whether its last input was bulk work.</summary>
    public bool IsBulk { get; set; }

    /// <summary>Gets or sets until when it is never paused, because it also carries urgent work; in nanoseconds.</summary>
    public long UrgentUntil { get; set; } = long.MinValue;
}

/// <summary>Sent by the mailbox after the last input of a turn.</summary>
internal sealed class TurnEnd
{
    /// <summary>Most inputs of one turn: 64, the same as the votes in one frame.</summary>
    public const int InputsMax = 64;

    /// <summary>The only one.</summary>
    public static readonly TurnEnd Instance = new();

    private TurnEnd()
    {
    }
}

/// <summary>One queue for each sender, served in turn. So a flooding sender delays another one by only one input.</summary>
/// <remarks>
/// After <see cref="TurnEnd.InputsMax"/> inputs, or when it is empty, it ends the turn. No extra message is needed, and one sync serves
/// the whole turn. It has no limit of its own, because <see cref="Inbox{T}"/> limits the inputs of each sender.
/// </remarks>
/// <typeparam name="T">A message, or its envelope.</typeparam>
/// <param name="turnEnd">The message that ends a turn.</param>
internal sealed class TurnOrder<T>(T turnEnd)
{
    private readonly Lock _growing = new();

    // The first queue is for messages without a sender number. The array is replaced when a sender is added.
    private SenderQueue[] _queues = [new()];
    private int _count;
    private int _next;
    private int _taken;

    public bool HasMessages =>
        _taken > 0 || (Volatile.Read(ref _count) > 0 && Array.Exists(Volatile.Read(ref _queues), static queue => queue.IsReady));

    public int Count => Math.Max(0, Volatile.Read(ref _count));

    public void Enqueue(T message, IFromSender? from)
    {
        var index = from is null ? 0 : from.Sender + 1;
        var queues = Volatile.Read(ref _queues);
        if (index >= queues.Length) queues = Grow(index + 1);
        queues[index].State ??= from?.State;
        queues[index].Enqueue(message);
        Interlocked.Increment(ref _count); // Incremented last, so every counted message is already in a queue.
    }

    public bool TryDequeue([MaybeNullWhen(false)] out T message)
    {
        if (_taken < TurnEnd.InputsMax && Volatile.Read(ref _count) > 0)
        {
            var queues = Volatile.Read(ref _queues);
            for (var looked = 0; looked < queues.Length; looked++)
            {
                if (_next >= queues.Length) _next = 0;
                var queue = queues[_next++];
                if (queue.IsPaused || !queue.TryDequeue(out message)) continue;
                Interlocked.Decrement(ref _count);
                _taken++;
                return true;
            }
        }

        message = default;
        if (_taken == 0) return false;
        _taken = 0;
        message = turnEnd;
        return true;
    }

    /// <summary>Removes all messages, including those of paused senders.</summary>
    public IEnumerable<T> Drain()
    {
        foreach (var queue in Volatile.Read(ref _queues))
        {
            while (queue.TryDequeue(out var message)) yield return message;
        }
    }

    private SenderQueue[] Grow(int length)
    {
        lock (_growing)
        {
            if (_queues.Length >= length) return _queues;
            var more = Enumerable.Range(0, length - _queues.Length).Select(_ => new SenderQueue());
            Volatile.Write(ref _queues, [.. _queues, .. more]);
            return _queues;
        }
    }

    private sealed class SenderQueue : ConcurrentQueue<T>
    {
        public SenderState? State { get; set; }

        public bool IsPaused => State is { IsPaused: true };

        public bool IsReady => !IsPaused && !IsEmpty;
    }
}
