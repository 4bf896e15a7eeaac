namespace Massif.Archive;

/// <summary>Confirms that objects are in a store, without a catalog, and without changing the store. Thread-safe.</summary>
/// <param name="store">The store.</param>
/// <param name="keys">At least one key.</param>
public sealed class ColdProbe(IColdStore store, IReadOnlyList<byte[]> keys)
{
    // Without Object Lock in the options, it extends no lock, and so needs neither a retention nor the time.
    private readonly ColdWriter _writer = new(new ColdReader(new(store, () => keys)), _ => 0);

    /// <summary>Returns whether some copy of an object has its length and its table.</summary>
    /// <exception cref="IOException">The store does not work, or the key is missing.</exception>
    public async Task<bool> IsIntactAsync(ColdObject entry, CancellationToken cancel) =>
        await _writer.LocateAsync(entry, ColdDepth.Table, DateTimeOffset.UnixEpoch, cancel) is not null;
}
