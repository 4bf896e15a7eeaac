namespace Massif.Archive;

/// <summary>The part of a cold store below <c>tenants/NAME/</c>, which has one tenant's objects.</summary>
/// <param name="store">The whole store.</param>
/// <param name="tenant">The name of the tenant.</param>
public sealed class TenantStore(IColdStore store, string tenant) : IColdStore
{
    /// <summary>How the names of all tenants' objects begin in the whole store.</summary>
    public const string Root = "tenants/";

    private readonly string _prefix = $"{Root}{tenant}/";

    /// <summary>Gets whether others use the whole store too, so that it is not disposed of.</summary>
    public bool IsShared { get; init; }

    /// <inheritdoc />
    public string Url => $"{store.Url}/{Root}{tenant}";

    /// <inheritdoc />
    public Task<StoredObject> CreateAsync(string name, Stream seekableContent, DateTimeOffset? lockUntil, CancellationToken cancel) =>
        store.CreateAsync(_prefix + name, seekableContent, lockUntil, cancel);

    /// <inheritdoc />
    public Task<StoredObject?> FindAsync(string name, string? version, CancellationToken cancel) =>
        store.FindAsync(_prefix + name, version, cancel);

    /// <inheritdoc />
    public Task ReadAsync(string name, string? version, long offset, Memory<byte> bytes, CancellationToken cancel) =>
        store.ReadAsync(_prefix + name, version, offset, bytes, cancel);

    /// <inheritdoc />
    public Task<StoredObject> LockAsync(string name, string? version, DateTimeOffset until, CancellationToken cancel) =>
        store.LockAsync(_prefix + name, version, until, cancel);

    /// <inheritdoc />
    public Task DeleteAsync(string name, string? version, CancellationToken cancel) =>
        store.DeleteAsync(_prefix + name, version, cancel);

    /// <inheritdoc />
    public IAsyncEnumerable<string> ListAsync(string prefix, CancellationToken cancel) =>
        store.ListAsync(_prefix + prefix, cancel).Where(IsOwn).Select(Shorten);

    /// <inheritdoc />
    public IAsyncEnumerable<(string Name, string? Version)> ListVersionsAsync(string prefix, CancellationToken cancel) =>
        store.ListVersionsAsync(_prefix + prefix, cancel).Where(one => IsOwn(one.Name)).Select(one => (Shorten(one.Name), one.Version));

    /// <inheritdoc />
    public IAsyncEnumerable<ListedObject> ListLengthsAsync(string prefix, CancellationToken cancel) =>
        store.ListLengthsAsync(_prefix + prefix, cancel).Where(one => IsOwn(one.Name))
            .Select(one => one with { Name = Shorten(one.Name) });

    /// <inheritdoc />
    public Task<string?> TestLockAsync(CancellationToken cancel) => store.TestLockAsync(cancel);

    /// <inheritdoc />
    public void Dispose()
    {
        if (!IsShared) store.Dispose();
    }

    private bool IsOwn(string name) => name.StartsWith(_prefix, StringComparison.Ordinal); // A listing is not trusted.

    private string Shorten(string name) => name[_prefix.Length..];
}
