using System.Diagnostics.CodeAnalysis;
using Massif.Archive;
using Massif.Contracts;

namespace Massif.Mis.Core.Cold;

/// <summary>A scan of a core's store that a client reads page by page. Not thread-safe.</summary>
[SuppressMessage("Design", "CA1001", Justification = "The cancellation releases its timer, at the latest when it is idle.")]
internal sealed class StoreScan
{
    // Listing a large store takes minutes, and no request may last that long.
    private static readonly TimeSpan PageTime = TimeSpan.FromSeconds(10);

    // A client that has gone must not leave a listing running.
    private static readonly TimeSpan IdleTime = TimeSpan.FromMinutes(5);

    private readonly CancellationTokenSource _end;
    private readonly ColdInventory _inventory;
    private IAsyncEnumerator<FoundObject>? _objects;
    private Task<bool>? _moving;

    /// <summary>Begins a scan.</summary>
    /// <param name="id">The client's name for it.</param>
    /// <param name="options">The store, which it disposes at its end.</param>
    /// <param name="inventory">Scans that store.</param>
    public StoreScan(string id, ColdOptions options, ColdInventory inventory)
    {
        Id = id;
        _end = new(IdleTime);
        _inventory = inventory;
        _objects = inventory.ScanAsync(_end.Token).Where(ColdListings.MayHaveEvents).GetAsyncEnumerator(_end.Token);
        _end.Token.Register(() =>
        {
            _objects = null;
            options.Store.Dispose();
        });
    }

    public string Id { get; }

    /// <summary>Returns the next page.</summary>
    /// <exception cref="IOException">The store does not work, or the scan has ended.</exception>
    public async Task<ColdScanResponse> ReadAsync(CancellationToken cancel)
    {
        var objects = _objects ?? throw new IOException("the scan has ended");
        _end.CancelAfter(IdleTime);
        var page = new List<ColdListing>();
        var timeout = Task.Delay(PageTime, cancel);
        while (!ColdListings.IsFull(page))
        {
            _moving ??= objects.MoveNextAsync().AsTask();
            if (await Task.WhenAny(_moving, timeout) == timeout) break;
            if (!await _moving)
            {
                End();
                return new(page, _inventory.Names, IsComplete: true);
            }

            _moving = null;
            page.Add(ColdListings.Of(objects.Current));
        }

        return new(page, _inventory.Names, IsComplete: false);
    }

    public void End() => _end.Cancel();
}
