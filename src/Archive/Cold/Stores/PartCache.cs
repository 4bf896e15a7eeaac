namespace Massif.Archive;

/// <summary>The decrypted parts of cold objects that were read last. Thread-safe.</summary>
internal sealed class PartCache
{
    public const int MaxBytes = 8 * 1024 * 1024;

    private const int EntryBytes = 320;

    private readonly Lock _gate = new();
    private Dictionary<(string? Archive, string Key), Lazy<Task<byte[][]>>> _recent = [], _older = [];
    private long _recentBytes;

    /// <summary>Returns the bytes that an archive has cached under a key, or fetches them.</summary>
    public Task<byte[][]> ReadAsync((string? Archive, string Key) key, int length, Func<Task<byte[][]>> fetch)
    {
        Lazy<Task<byte[][]>>? read;
        lock (_gate)
        {
            read = _recent.GetValueOrDefault(key) ?? _older.GetValueOrDefault(key);
            if (read is null or { IsValueCreated: true, Value: { IsCompleted: true, IsCompletedSuccessfully: false } })
                read = new(fetch);
            if (!_recent.ContainsKey(key) && (_recentBytes += length + EntryBytes) > MaxBytes / 2)
                (_older, _recent, _recentBytes) = (_recent, [], length + EntryBytes);
            _recent[key] = read;
        }

        return read.Value;
    }

    public void Clear()
    {
        lock (_gate) (_older, _recent, _recentBytes) = ([], [], 0);
    }
}
