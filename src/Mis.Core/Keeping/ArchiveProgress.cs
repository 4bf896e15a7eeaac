using System.Text.Json;
using Massif.Archive;
using Massif.Contracts;
using Massif.Domain;
using Massif.Storage;

namespace Massif.Mis.Core.Keeping;

/// <summary>Records how far the archives of all tenants have stored the feed. An idle one has no block that would show it.</summary>
/// <remarks>Only a domain with tenants has the file. Not thread-safe.</remarks>
internal sealed class ArchiveProgress
{
    private readonly string _path;
    private readonly uint _restart;
    private readonly Stored? _stored;
    private byte[] _written;

    /// <summary>Reads the file. Without a valid one, each archive continues after its last block.</summary>
    /// <param name="directory">The directory of the default archive.</param>
    /// <param name="restart">The last epoch that began with a restart of the domain, and the last position that stayed valid.</param>
    /// <exception cref="IOException">The file cannot be read.</exception>
    public ArchiveProgress(string directory, (uint Epoch, ulong Position) restart)
    {
        _path = Path.Combine(directory, "tenants.json");
        var exists = File.Exists(_path);
        IsFirst = !exists && !Directory.Exists(Path.Combine(directory, ArchiveSettings.TenantsFolder));
        _written = exists ? File.ReadAllBytes(_path) : [];
        _stored = ApiJson.TryRead<Stored>(_written);
        _restart = Math.Max(restart.Epoch, _stored?.Restart ?? 0);
        if (_stored?.Restart < restart.Epoch) _stored = _stored.UpTo(restart.Position);
    }

    /// <summary>Gets whether the core has never had a tenant, so that none has events before the default archive's end.</summary>
    public bool IsFirst { get; }

    /// <summary>Gets the position before which all archives had stored the feed.</summary>
    public ulong Next => _stored?.Next ?? 1;

    /// <summary>Returns where the blocks of a tenant ended then.</summary>
    public ArchiveMark MarkOf(DomainTenant tenant) =>
        _stored?.Marks.GetValueOrDefault(tenant.Name) is { } mark ? new(mark.LastStored, mark.Unwritten) : default;

    /// <summary>Replaces the file if anything has changed. All that the archives have taken must be durable.</summary>
    /// <exception cref="IOException">The disk cannot be written.</exception>
    public void Save(IReadOnlyList<TenantArchive> archives)
    {
        var marks = archives.Select(own => (own.Tenant.Name, own.Archive.View.Mark)).Where(one => one.Mark.Unwritten > 1)
            .ToDictionary(one => one.Name, one => new StoredMark(one.Mark.LastStored, one.Mark.Unwritten));
        var stored = new Stored(_restart, archives.Min(own => own.Archive.Next), marks);
        var bytes = JsonSerializer.SerializeToUtf8Bytes(stored, ApiJson.Options);
        if (bytes.AsSpan().SequenceEqual(_written)) return;
        AtomicFile.Write(_path, bytes);
        _written = bytes;
    }

    private sealed record StoredMark(ulong LastStored, ulong Unwritten);

    private sealed record Stored(uint Restart, ulong Next, IReadOnlyDictionary<string, StoredMark> Marks)
    {
        public Stored UpTo(ulong last) => this with
        {
            Next = Math.Min(Next, last + 1),
            Marks = Marks.ToDictionary(
                one => one.Key, one => new StoredMark(Math.Min(one.Value.LastStored, last), Math.Min(one.Value.Unwritten, last + 1))),
        };
    }
}
