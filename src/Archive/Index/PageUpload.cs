namespace Massif.Archive;

/// <summary>Encrypts the pages of one index file, and uploads each object when it is full. Not thread-safe.</summary>
/// <remarks>The methods throw <see cref="IOException"/> if the store does not work.</remarks>
internal sealed class PageUpload(IColdStore store, StoredPages pages, CancellationToken cancel)
{
    private readonly byte[] _object = GC.AllocateUninitializedArray<byte>(StoredPages.ObjectBytes);
    private int _filled;

    public StoredPages Pages => pages;

    /// <summary>Appends the next page.</summary>
    public void Write(int number, ReadOnlySpan<byte> page)
    {
        for (var rest = pages.Encrypt(number, page).AsSpan(); !rest.IsEmpty;)
        {
            var count = Math.Min(rest.Length, _object.Length - _filled);
            rest[..count].CopyTo(_object.AsSpan(_filled));
            rest = rest[count..];
            _filled += count;
            pages.Length += count;
            if (_filled == _object.Length) Flush();
        }
    }

    /// <summary>Uploads the current object. Only the last one may be short.</summary>
    public void Flush()
    {
        if (_filled == 0) return;
        var name = pages.NameAt(pages.Length - 1);
        using var content = new MemoryStream(_object, 0, _filled, writable: false);
        var stored = store.CreateAsync(name, content, lockUntil: null, cancel).GetAwaiter().GetResult();
        if (stored.Length != _filled) throw new ColdStoreException($"{name} has another length in {store.Url} than was uploaded");
        _filled = 0;
    }
}
