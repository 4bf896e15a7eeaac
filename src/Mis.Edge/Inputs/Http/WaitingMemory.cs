using System.Net;

namespace Massif.Mis.Edge.Inputs.Http;

/// <summary>The memory of a listener whose senders wait for it, because the protocol cannot tell them to try again.</summary>
/// <remarks>
/// Requests grow as they arrive, so incomplete ones can fill the memory and then all wait for each other. One request at a time therefore
/// continues in a spare area, and frees its part of the shared memory when it ends.
/// </remarks>
/// <param name="requestMebibytesMax">The maximum size of one decompressed request, in MiB.</param>
/// <param name="time">The clock.</param>
internal sealed class WaitingMemory(int requestMebibytesMax, TimeProvider time)
{
    private static readonly TimeSpan RetryInterval = TimeSpan.FromMilliseconds(250);

    private readonly BodyMemory _shared = new(requestMebibytesMax);
    private readonly BodyMemory _spare = new(requestMebibytesMax);
    private readonly TimeProvider _time = time;
    private Request? _spareOwner;

    /// <inheritdoc cref="BodyMemory.RequestBytesMax" />
    public int RequestBytesMax => _shared.RequestBytesMax;

    /// <summary>Gets how many bytes are in use.</summary>
    public long Used => (long)_shared.Used + _spare.Used;

    /// <summary>Returns the most memory of all requests in bytes. The spare area is limited like one address.</summary>
    public static long BoundOf(int requestMebibytesMax) => new BodyMemory(requestMebibytesMax).BytesMax / 4 * 7L;

    /// <summary>Begins a request.</summary>
    public Request Begin(IPAddress sender) => new(this, sender);

    /// <summary>The memory of one request.</summary>
    public sealed class Request(WaitingMemory memory, IPAddress sender) : IDisposable
    {
        private BodyMemory.Share? _buffer;

        /// <summary>Gets whether it waits for memory.</summary>
        public bool IsWaiting { get => Volatile.Read(ref field); private set => Volatile.Write(ref field, value); }

        private bool HasSpare => Volatile.Read(ref memory._spareOwner) == this;

        /// <summary>Waits for the memory of a larger buffer, and frees that of the previous one.</summary>
        public async Task GrowAsync(int bytes, CancellationToken cancel)
        {
            var larger = await RunAsync(Take, cancel);
            _buffer?.Dispose();
            _buffer = larger;

            Task Take(BodyMemory.Share share)
            {
                share.Take(bytes);
                return Task.CompletedTask;
            }
        }

        /// <summary>Repeats a step until it gets the memory that it needs. The caller must free the result.</summary>
        /// <exception cref="RefusedRequestException">The step has failed, or does not even fit in the spare area.</exception>
        public async Task<BodyMemory.Share> RunAsync(Func<BodyMemory.Share, Task> step, CancellationToken cancel)
        {
            while (true)
            {
                var share = (HasSpare ? memory._spare : memory._shared).Begin(sender);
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
                if (isSpareTaken) await Task.Delay(RetryInterval, memory._time, cancel);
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
