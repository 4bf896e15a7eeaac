using System.Collections.Immutable;
using System.Globalization;
using Massif.Storage;

namespace Massif.Archive;

/// <summary>Records what size limits have deleted within its retention. One thread changes it, and any thread may read.</summary>
/// <remarks>The file has a line for each channel: the time of its last eviction in Unix seconds, the last position, and the name.</remarks>
internal sealed class Evictions
{
    private readonly string _path;
    private volatile State _state = new(ImmutableDictionary<string, ulong>.Empty, null, 0, 0);
    private bool _isSaved = true;

    /// <summary>Reads the file. It only explains deletions, so a damaged line is ignored.</summary>
    public Evictions(string directory)
    {
        _path = Path.Combine(directory, "evictions");
        foreach (var line in File.Exists(_path) ? RegularFile.ReadAllText(_path).Split('\n', StringSplitOptions.RemoveEmptyEntries) : [])
        {
            if (line.Split(' ') is [var time, var position, var channel]
                && uint.TryParse(time, CultureInfo.InvariantCulture, out var seconds)
                && ulong.TryParse(position, CultureInfo.InvariantCulture, out var last))
                _state = new(_state.Positions.SetItem(channel, last), DateTimeOffset.FromUnixTimeSeconds(seconds), 0, 0);
        }
    }

    /// <summary>Gets what has been recorded.</summary>
    public State Current => _state;

    /// <summary>Records the eviction of a file with the events of some channels.</summary>
    public void Add(Blocks.ArchiveFile file, IEnumerable<string> channels, DateTimeOffset now)
    {
        var (positions, _, events, bytes) = _state;
        foreach (var name in channels) positions = positions.SetItem(name, Math.Max(file.Last, positions.GetValueOrDefault(name)));
        (_state, _isSaved) = (new(positions, now, events + file.Events, bytes + file.Length), false);
    }

    /// <summary>Writes what is new. A full disk must not prevent an eviction, so a failure waits for the next call.</summary>
    public void Save()
    {
        if (_isSaved) return;
        var (state, seconds) = (_state, _state.Time!.Value.ToUnixTimeSeconds());
        try
        {
            AtomicFile.Write(_path, string.Concat(
                state.Positions.Select(one => string.Create(CultureInfo.InvariantCulture, $"{seconds} {one.Value} {one.Key}\n"))));
            _isSaved = true;
        }
        catch (IOException)
        {
            // The deletion makes room.
        }
    }

    /// <summary>The evictions so far.</summary>
    /// <param name="Positions">The last evicted position of each channel.</param>
    /// <param name="Time">The time of the last eviction.</param>
    /// <param name="Events">The number of events evicted since the archive was opened.</param>
    /// <param name="Bytes">Their size.</param>
    public sealed record State(ImmutableDictionary<string, ulong> Positions, DateTimeOffset? Time, long Events, long Bytes);
}
