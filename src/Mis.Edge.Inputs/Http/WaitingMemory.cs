using System.Net;

namespace Massif.Mis.Edge.Inputs.Http;

/// <summary>The memory of a listener whose senders wait for it, because the protocol cannot tell them to try again.</summary>
/// <remarks>
/// Requests grow as they arrive, so incomplete ones can fill the memory and then all wait for each other. One request at a time therefore
/// continues in a spare area, and frees its part of the shared memory when it ends.
/// A sender without acknowledgments can lose an evicted request. So requests are evicted only once slow senders have held up another one
/// for seconds, and never while it is the edge that holds up the spare area.
/// </remarks>
/// <param name="requestMebibytesMax">The maximum size of one decompressed request, in MiB.</param>
/// <param name="time">The clock.</param>
internal sealed class WaitingMemory(int requestMebibytesMax, TimeProvider time)
{
    private const int PatientRetries = 20; // Five seconds, in which a burst of senders that keep sending clears by itself.

    private static readonly TimeSpan RetryInterval = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan EvictionPeriod = TimeSpan.FromMinutes(1); // So that not every request has to wait again.

    private readonly BodyMemory _shared = new(requestMebibytesMax);
    private readonly BodyMemory _spare = new(requestMebibytesMax);
    private readonly TimeProvider _time = time;
    private Request? _spareOwner;
    private long _evictsUntil = long.MinValue; // A timestamp.

    /// <inheritdoc cref="BodyMemory.RequestBytesMax" />
    public int RequestBytesMax => _shared.RequestBytesMax;

    /// <summary>Gets how many bytes are in use.</summary>
    public long Used => (long)_shared.Used + _spare.Used;

    private bool IsHeldUpBySender => Volatile.Read(ref _spareOwner) is { IsUnfinished: true };

    private bool MayEvict => IsHeldUpBySender && _time.GetTimestamp() < Interlocked.Read(ref _evictsUntil);

    /// <summary>Returns the most memory of all requests in bytes. The spare area is limited like one address.</summary>
    public static long BoundOf(int requestMebibytesMax) => new BodyMemory(requestMebibytesMax).BytesMax / 4 * 7L;

    /// <summary>Begins a request.</summary>
    /// <param name="sender">Its address.</param>
    /// <param name="close">Closes its connection, if it is evicted.</param>
    public Request Begin(IPAddress sender, Action close) => new(this, sender, close);

    private void StartEvicting() =>
        Interlocked.Exchange(ref _evictsUntil, _time.GetTimestamp() + ((long)EvictionPeriod.TotalSeconds * _time.TimestampFrequency));

    /// <summary>The memory of one request.</summary>
    public sealed class Request(WaitingMemory memory, IPAddress sender, Action close) : IDisposable
    {
        private BodyMemory.Share? _buffer;
        private int _retries;

        /// <summary>Gets whether it waits for memory.</summary>
        public bool IsWaiting { get => Volatile.Read(ref field); private set => Volatile.Write(ref field, value); }

        /// <summary>Gets whether its sender has more to send.</summary>
        public bool IsUnfinished { get => Volatile.Read(ref field); private set => Volatile.Write(ref field, value); }

        private bool HasSpare => Volatile.Read(ref memory._spareOwner) == this;

        /// <summary>Waits for the memory of a larger buffer, and frees that of the previous one.</summary>
        public async Task GrowAsync(int bytes, CancellationToken cancel)
        {
            IsUnfinished = true;
            var larger = await RunAsync(Take, cancel);
            _buffer?.Dispose();
            _buffer = larger;
            larger.AllowEviction(close);

            Task Take(BodyMemory.Share share)
            {
                share.Take(bytes);
                return Task.CompletedTask;
            }
        }

        /// <summary>Records that all of the request has arrived, so that it is no longer evicted.</summary>
        /// <exception cref="OperationCanceledException">It was evicted just before.</exception>
        public void Finish()
        {
            IsUnfinished = false;
            if (_buffer?.TryKeep() == false) throw new OperationCanceledException("The request was evicted.");
        }

        /// <summary>Repeats a step until it gets the memory that it needs. The caller must free the result.</summary>
        /// <exception cref="RefusedRequestException">The step has failed, or does not even fit in the spare area.</exception>
        public async Task<BodyMemory.Share> RunAsync(Func<BodyMemory.Share, Task> step, CancellationToken cancel)
        {
            while (true)
            {
                var share = (HasSpare ? memory._spare : memory._shared).Begin(sender, memory.MayEvict);
                try
                {
                    await step(share);
                    IsWaiting = false;
                    return share;
                }
                catch (Exception error)
                {
                    share.Dispose();
                    if ((error as RefusedRequestException)?.Refusal != Refusal.TooMany || HasSpare) throw;
                }

                IsWaiting = true;
                var isSpareTaken = Interlocked.CompareExchange(ref memory._spareOwner, this, null) is not null;
                if (!isSpareTaken) continue;
                if (memory.IsHeldUpBySender && ++_retries >= PatientRetries) memory.StartEvicting();
                await Task.Delay(RetryInterval, memory._time, cancel);
            }
        }

        /// <inheritdoc />
        public void Dispose()
        {
            _buffer?.Dispose();
            Interlocked.CompareExchange(ref memory._spareOwner, null, this);
        }
    }
}
