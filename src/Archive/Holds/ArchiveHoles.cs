using System.Text;
using Massif.Archive.Blocks;
using Massif.Events;
using Massif.Storage;

namespace Massif.Archive;

/// <summary>The positions that retention has deleted after the start of a legal hold, for the files of each channel.</summary>
/// <remarks>They count as stored, so that the held events before them stay searchable, and nothing fetches them again.</remarks>
internal sealed class ArchiveHoles
{
    private const string FileName = "expired";

    private readonly string _path;
    private ExpiredRanges _all = ExpiredRanges.None;

    /// <summary>
    /// Reads the file, if there is one. If it is damaged, the holes are gaps until other cores have explained them.
    /// </summary>
    /// <exception cref="IOException">The file cannot be read.</exception>
    public ArchiveHoles(string directory)
    {
        _path = Path.Combine(directory, FileName);
        if (File.Exists(_path) && RegularFile.ReadAllText(_path).Split('\n') is [var text, var check] && check == CheckOf(text))
            _all = ExpiredRanges.Parse(text) ?? ExpiredRanges.None;
    }

    public bool IsEmpty => _all.IsEmpty;

    /// <summary>Gets those of the shared files.</summary>
    public IReadOnlyList<(ulong First, ulong Last)> Shared => Of(ChannelSplitter.Others);

    /// <summary>Returns those of the files of a channel.</summary>
    public IReadOnlyList<(ulong First, ulong Last)> Of(string channel) => _all.Channels.Contains(channel) ? _all.Of(channel) : [];

    /// <summary>Adds some durably.</summary>
    public void Add(string channel, IEnumerable<(ulong First, ulong Last)> runs) => Replace(channel, Of(channel).Concat(runs));

    /// <summary>Forgets those outside some positions. Null stands for all channels.</summary>
    public void Retain(string? channel, ulong first, ulong last)
    {
        if (IsEmpty) return;
        foreach (var name in _all.Channels.Where(name => (channel ?? name) == name).ToList())
            Replace(name, Of(name).Select(run => (Math.Max(run.First, first), Math.Min(run.Last, last))));
    }

    private static string CheckOf(string text) => FormattableString.Invariant($"{Crc32C.Of(Encoding.UTF8.GetBytes(text)):x8}");

    private void Replace(string channel, IEnumerable<(ulong First, ulong Last)> runs)
    {
        var next = new ExpiredRanges(_all.Channels.Select(name => (name, Of(name).AsEnumerable())).Append((channel, runs)));
        if (next.Of(channel).SequenceEqual(Of(channel))) return;
        if (next.IsEmpty) File.Delete(_path);
        else AtomicFile.Write(_path, $"{next}\n{CheckOf($"{next}")}");
        _all = next;
    }
}
