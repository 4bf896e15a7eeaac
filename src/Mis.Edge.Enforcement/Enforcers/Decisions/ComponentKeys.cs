using System.Security.Cryptography;
using System.Text;
using Massif.Mis.Edge.Settings;
using Microsoft.Extensions.Logging;

namespace Massif.Mis.Edge.Enforcement.Enforcers.Decisions;

/// <summary>Checks the keys of components. A changed file counts from the next request; while it has a mistake, the old one does.</summary>
internal sealed partial class ComponentKeys
{
    private readonly string _path;
    private readonly ILogger _logger;
    private readonly Lock _gate = new();
    private IReadOnlyList<ComponentKey> _keys;
    private (DateTime At, long Length) _changed;
    private string? _error; // While there is one, each request reads the file: chmod and chown repair it without a new time.

    /// <summary>Reads the file, and makes it if it is missing.</summary>
    /// <exception cref="IOException">It cannot be read or made, or has a mistake.</exception>
    public ComponentKeys(string path, ILogger logger)
    {
        (_path, _logger) = (path, logger);
        if (!File.Exists(path))
        {
            ComponentKeyFile.Make(path);
            LogMade(logger, path);
        }

        _changed = Look();
        _keys = ComponentKeyFile.Load(path);
    }

    /// <summary>Returns the key of the file that is equal to the one of a request; null if there is none.</summary>
    public ComponentKey? Find(string? shown)
    {
        var hash = SHA256.HashData(Encoding.UTF8.GetBytes(shown ?? ""));
        ComponentKey? found = null;
        foreach (var key in Present()) // All of them, so that the time says nothing about the keys.
            if (CryptographicOperations.FixedTimeEquals(hash, key.Hash)) found = key;
        return found;
    }

    private IReadOnlyList<ComponentKey> Present()
    {
        var changed = Look();
        lock (_gate)
        {
            if (changed == _changed && _error is null) return _keys;
            _changed = changed;
            try
            {
                _keys = ComponentKeyFile.Load(_path);
                _error = null;
                LogChanged(_logger, _path, _keys.Count);
            }
            catch (IOException error)
            {
                if (_error != error.Message) LogKept(_logger, error.Message);
                _error = error.Message;
            }

            return _keys;
        }
    }

    private (DateTime At, long Length) Look()
    {
        var file = new FileInfo(_path);
        return file.Exists ? (file.LastWriteTimeUtc, file.Length) : default;
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "created {File} with an API key for a bouncer")]
    private static partial void LogMade(ILogger logger, string file);

    [LoggerMessage(Level = LogLevel.Information, Message = "reloaded {File}: {Count} bouncer keys")]
    private static partial void LogChanged(ILogger logger, string file, int count);

    [LoggerMessage(Level = LogLevel.Warning, Message = "keeping the previous bouncer keys: {Reason}")]
    private static partial void LogKept(ILogger logger, string reason);
}
