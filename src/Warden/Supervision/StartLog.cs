using System.Collections.Immutable;
using Massif.Domain;
using Massif.Storage;

namespace Massif.Warden;

/// <summary>The IDs of a warden's latest starts. They are on disk, because it may end before the cores have got them.</summary>
internal sealed class StartLog
{
    private readonly string _file;
    private readonly WardenLog _log;
    private volatile IReadOnlyList<ulong> _recent;

    public StartLog(string directory, WardenLog log)
    {
        (_file, _log) = (Path.Combine(directory, "starts"), log);
        _recent = File.Exists(_file) ? StartIds.Parse(File.ReadAllText(_file).Trim()) : ImmutableArray<ulong>.Empty;
    }

    /// <summary>Occurs when an ID has been drawn.</summary>
    public event Action? Drawn;

    /// <summary>Gets the IDs, oldest first. A change replaces this object.</summary>
    public IReadOnlyList<ulong> Recent => _recent;

    /// <summary>Adds the ID for a start, and returns it as the value of <see cref="StartIds.Variable"/>.</summary>
    public string Draw()
    {
        var id = StartIds.Draw();
        _recent = [.. _recent.Append(id).TakeLast(StartIds.MaxCount)];
        try
        {
            AtomicFile.Write(_file, StartIds.Format(_recent), isPrivate: true);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            _log.Warn("start_not_saved", $"cannot save the ID of this start, which may cause a false alarm: {error.Message}");
        }

        Drawn?.Invoke();
        return StartIds.Format(id);
    }
}
