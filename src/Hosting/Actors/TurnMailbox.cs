using System.Collections.Concurrent;
using Akka.Actor;
using Akka.Configuration;
using Akka.Dispatch;
using Akka.Dispatch.MessageQueues;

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
    /// <summary>The only one.</summary>
    public static readonly TurnEnd Instance = new();

    private TurnEnd()
    {
    }
}

/// <summary>The mailbox of a host; see <see cref="TurnQueue"/>. The configuration of the actor system refers to it by name.</summary>
public sealed class TurnMailbox(Settings settings, Config config) : MailboxType(settings, config), IProducesMessageQueue<TurnQueue>
{
    /// <inheritdoc />
    public override IMessageQueue Create(IActorRef owner, ActorSystem system) => new TurnQueue();
}

/// <summary>One queue for each sender, served in turn. So a flooding sender delays another one by only one input.</summary>
/// <remarks>
/// After <see cref="InputsPerTurn"/> inputs, or when it is empty, it ends the turn with <see cref="TurnEnd"/>. No extra message is
/// needed, and one sync serves the whole turn. It has no limit of its own, because <see cref="Inbox{T}"/> limits the inputs of each
/// sender.
/// </remarks>
public sealed class TurnQueue : IMessageQueue
{
    /// <summary>Most inputs of one turn: 64, the same as the votes in one frame.</summary>
    public const int InputsPerTurn = 64;

    private readonly Lock _growing = new();

    // The first queue is for messages without a sender number. The array is replaced when a sender is added.
    private SenderQueue[] _queues = [new()];
    private int _count;
    private int _next;
    private int _taken;

    /// <inheritdoc />
    public bool HasMessages =>
        _taken > 0 || (Volatile.Read(ref _count) > 0 && Array.Exists(Volatile.Read(ref _queues), static queue => queue.IsReady));

    /// <inheritdoc />
    public int Count => Math.Max(0, Volatile.Read(ref _count));

    /// <inheritdoc />
    public void Enqueue(IActorRef receiver, Envelope envelope)
    {
        var message = envelope.Message as IFromSender;
        var index = message is null ? 0 : message.Sender + 1;
        var queues = Volatile.Read(ref _queues);
        if (index >= queues.Length) queues = Grow(index + 1);
        queues[index].State ??= message?.State;
        queues[index].Enqueue(envelope);
        Interlocked.Increment(ref _count); // Incremented last, so every counted message is already in a queue.
    }

    /// <inheritdoc />
    public bool TryDequeue(out Envelope envelope)
    {
        if (_taken < InputsPerTurn && Volatile.Read(ref _count) > 0)
        {
            var queues = Volatile.Read(ref _queues);
            for (var looked = 0; looked < queues.Length; looked++)
            {
                if (_next >= queues.Length) _next = 0;
                var queue = queues[_next++];
                if (queue.IsPaused || !queue.TryDequeue(out envelope)) continue;
                Interlocked.Decrement(ref _count);
                _taken++;
                return true;
            }
        }

        envelope = _taken > 0 ? new(TurnEnd.Instance, ActorRefs.NoSender) : default;
        if (_taken == 0) return false;
        _taken = 0;
        return true;
    }

    /// <inheritdoc />
    public void CleanUp(IActorRef owner, IMessageQueue deadletters)
    {
        ArgumentNullException.ThrowIfNull(deadletters);
        foreach (var queue in Volatile.Read(ref _queues))
        {
            while (queue.TryDequeue(out var envelope)) deadletters.Enqueue(owner, envelope);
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

    private sealed class SenderQueue : ConcurrentQueue<Envelope>
    {
        public SenderState? State { get; set; }

        public bool IsPaused => State is { IsPaused: true };

        public bool IsReady => !IsPaused && !IsEmpty;
    }
}
