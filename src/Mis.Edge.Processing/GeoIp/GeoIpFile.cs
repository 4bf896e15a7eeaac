using System.Net;
using Massif.Configuration;
using Massif.Events;

namespace Massif.Mis.Edge.Processing.GeoIp;

/// <summary>An MMDB file and its last usable contents. One thread refreshes it while others look up addresses.</summary>
public sealed class GeoIpFile(string path) : IDisposable
{
    private readonly Lock _lock = new();
    private GeoIpDatabase? _database;
    private Stamp? _seen, _loaded;
    private volatile string? _error;
    private volatile int _version;

    /// <summary>Gets the full path.</summary>
    public string Path => path;

    /// <summary>Gets what is wrong with the file, beginning with its path; null if nothing is.</summary>
    public string? Error => _error is { } error ? EventText.Printable($"{path} {error.TrimEnd('.')}") : null;

    /// <summary>Gets when the contents in use were built; null if there are none.</summary>
    public DateTimeOffset? Built => _database?.Built;

    /// <summary>Gets the size of the contents in use.</summary>
    public long Bytes { get; private set; }

    /// <summary>Gets how often the file has been loaded.</summary>
    public int Version => _version;

    /// <summary>Loads files for a short-lived command, and returns their errors as those of a <c>node.yaml</c>.</summary>
    public static IReadOnlyList<ConfigError> LoadAll(IEnumerable<GeoIpFile> files, string nodeFile)
    {
        var errors = new ConfigErrors();
        foreach (var file in files)
        {
            file.Refresh();
            if (file.Error is { } error) errors.Add(nodeFile, 0, "edge.pipeline.geoip", error);
        }

        return errors.Items;
    }

    /// <summary>Loads the file at the first call, and later when it has changed and then stayed the same between two calls.</summary>
    public void Refresh()
    {
        try
        {
            var (before, now) = (_seen, ReadStamp());
            _seen = now;
            if (now == _loaded || (before is not null && now != before)) return;
            Load(now);
        }
        catch (InvalidDataException e)
        {
            (_loaded, _error) = (_seen, e.Message);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            _loaded = null; // Permissions can be fixed without a change to the file, so the next call tries again.
            _error = e switch
            {
                _ when Directory.Exists(path) => "is a directory",
                FileNotFoundException or DirectoryNotFoundException => "does not exist",
                UnauthorizedAccessException => $"is not readable by the user {Environment.UserName}",
                _ => $"cannot be read: {e.Message}",
            };
        }
    }

    /// <inheritdoc />
    public void Dispose() => Replace(null);

    /// <summary>Looks up an address. A corrupt record gives an empty result and sets <see cref="Error"/>.</summary>
    internal GeoIpResult Find(IPAddress address)
    {
        lock (_lock)
        {
            try
            {
                return _database?.Find(address) ?? default;
            }
            catch (Exception e)
            {
                _error ??= $"has a corrupt record: {e.Message}";
                return default;
            }
        }
    }

    private void Load(Stamp stamp)
    {
        if (stamp.Length == 0) throw new InvalidDataException("is empty"); // So is a pipe, which would block.
        using var file = new FileStream(stamp.Target, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete);
        var database = GeoIpDatabase.Load(file);
        if (File.GetLastWriteTimeUtc(file.SafeFileHandle) != stamp.Written)
        {
            database.Dispose(); // The copy may mix two versions.
            return;
        }

        (_loaded, Bytes) = (stamp, stamp.Length);
        Replace(database);
    }

    private void Replace(GeoIpDatabase? next)
    {
        GeoIpDatabase? previous;
        lock (_lock)
        {
            (previous, _database, _error) = (_database, next, null);
            _version++;
        }

        previous?.Dispose();
    }

    private Stamp ReadStamp()
    {
        var file = new FileInfo(File.ResolveLinkTarget(path, returnFinalTarget: true)?.FullName ?? path);
        return new(file.FullName, file.Length, file.LastWriteTimeUtc);
    }

    private sealed record Stamp(string Target, long Length, DateTime Written);
}
