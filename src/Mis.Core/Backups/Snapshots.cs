using Massif.Contracts;
using Massif.Domain;
using Massif.Reb.Marks;
using Massif.Reb.Protocol;
using Massif.Reb.Protocols.Order;
using NSec.Cryptography;

namespace Massif.Mis.Core.Backups;

/// <summary>Runs a function in a turn of a core that has a state, and returns the number of a cut from it.</summary>
public delegate Task<ulong> OrderQuery(Func<OrderProtocol, ulong> query, CancellationToken cancel);

/// <summary>Takes and signs snapshots of the replicated state for backups. It holds one at a time. Thread-safe.</summary>
/// <param name="domain">The domain in its current epoch.</param>
/// <param name="key">The core's signature key.</param>
/// <param name="ask">Reaches the total order.</param>
public sealed class Snapshots(DomainDescription domain, Key key, OrderQuery ask)
{
    private const int BytesPerMillisecond = 16 * 1024; // Writing a state blocks the consensus thread, so snapshots are spaced by size.

    private static readonly TimeSpan IdleAfter = TimeSpan.FromMilliseconds(400), Lifetime = TimeSpan.FromMinutes(2);

    private Held? _held;
    private long _allowedFrom;
    private int _isBusy;

    /// <summary>Gets the function that returns the source marks, or null. It is called in the turn that takes the state.</summary>
    public Func<MarkSnapshot?> TakeMarks { get; init; } = static () => null;

    /// <summary>Returns the source marks of a snapshot that is still held; null for any other.</summary>
    public MarkSnapshot? FindMarks(string sha256) => Volatile.Read(ref _held) is { } held && held.Sha256 == sha256 ? held.Marks : null;

    /// <summary>Returns a snapshot that is still held; null for any other.</summary>
    public ReadOnlyMemory<byte>? Find(string sha256) =>
        Volatile.Read(ref _held) is { } held && held.Sha256 == sha256 ? held.Bytes : default(ReadOnlyMemory<byte>?);

    /// <summary>Takes a snapshot after a cut, or earlier if the order is idle.</summary>
    /// <exception cref="IOException">Another one is being taken, or the last one is too recent.</exception>
    public async Task<SnapshotResponse> TakeAsync(ulong height, CancellationToken cancel)
    {
        var current = await ask(order => order.Core.Agreed.Height, cancel);
        if (current >= height) return new(current);
        if (Environment.TickCount64 < Volatile.Read(ref _allowedFrom) || Interlocked.Exchange(ref _isBusy, 1) == 1)
            throw new IOException("another snapshot is in progress; try again");
        var taken = new TaskCompletionSource<(CapturedState, MarkSnapshot?)>(TaskCreationOptions.RunContinuationsAsynchronously);
        try
        {
            for (var isFirst = true; !taken.Task.IsCompleted; isFirst = false)
            {
                current = await ask(order => Poll(order, isFirst, current), cancel);
                if (isFirst && current >= height) return new(current);
                await Task.WhenAny(taken.Task, Task.Delay(IdleAfter, cancel));
            }

            var (captured, marks) = await taken.Task;
            return Hold(captured, marks);
        }
        finally
        {
            if (!taken.Task.IsCompleted) _ = ask(Withdraw, CancellationToken.None);
            Volatile.Write(ref _isBusy, 0);
        }

        ulong Poll(OrderProtocol order, bool isFirst, ulong before)
        {
            var reached = order.Core.Agreed.Height;
            if (isFirst && reached < height) order.Capture.Request(height, state => taken.TrySetResult((state, TakeMarks())));
            else if (!isFirst && reached == before && order.Core.Applied is { } idle) order.Capture.Take(idle);
            return reached;
        }

        static ulong Withdraw(OrderProtocol order)
        {
            order.Capture.Cancel();
            return 0;
        }
    }

    private SnapshotResponse Hold(CapturedState state, MarkSnapshot? marks)
    {
        var (held, description) = (new Held(Digest.Of(state.Bytes.Span).ToString(), state.Bytes, marks), DomainText.Of(domain));
        Volatile.Write(ref _held, held);
        Volatile.Write(ref _allowedFrom, Environment.TickCount64 + (state.Bytes.Length / BytesPerMillisecond));
        _ = ForgetAsync(new(held));
        var time = DateTimeOffset.FromUnixTimeSeconds(state.Time / 1_000_000_000);
        var statement = new StateAttestation(time, held.Sha256, StateAttestation.HashOf(description), new Dictionary<string, string>());
        var signature = BackupSignatures.State.Sign(key, domain.Name, statement.Statement());
        return new(state.Height, new(time, held.Sha256, state.Bytes.Length, description, signature));
    }

    // The reference is weak, so that a snapshot that was replaced is not kept alive.
    private async Task ForgetAsync(WeakReference<Held> reference)
    {
        await Task.Delay(Lifetime);
        if (reference.TryGetTarget(out var held) && ReferenceEquals(held, Volatile.Read(ref _held))) Volatile.Write(ref _held, null);
    }

    private sealed record Held(string Sha256, ReadOnlyMemory<byte> Bytes, MarkSnapshot? Marks);
}
