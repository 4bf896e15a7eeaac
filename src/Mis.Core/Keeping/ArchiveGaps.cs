using System.Collections.Immutable;
using System.Text.Json;
using Massif.Contracts;
using Massif.Storage;

namespace Massif.Mis.Core.Keeping;

/// <summary>The durable list of gaps in an archive, a JSON file in its directory. One writer at a time; any thread may read.</summary>
internal sealed class ArchiveGaps
{
    /// <summary>The maximum length of the list. Beyond it, the two oldest gaps are merged into one of unknown size.</summary>
    public const int GapsMax = 256;

    private readonly string _path;
    private volatile ImmutableList<ArchiveGap> _all = [];

    /// <summary>Reads the list.</summary>
    /// <exception cref="IOException">The file cannot be read or is corrupt.</exception>
    public ArchiveGaps(string directory)
    {
        _path = Path.Combine(directory, "gaps.json");
        if (!File.Exists(_path)) return;
        var stored = ApiJson.TryRead<Stored>(File.ReadAllBytes(_path))
            ?? throw new IOException($"{_path} is corrupt. Delete it to discard the list of gaps");
        _all = [.. stored.Gaps];
    }

    /// <summary>Gets the gaps, oldest first.</summary>
    public IReadOnlyList<ArchiveGap> All => _all;

    /// <summary>Records a gap, and returns whether it is new. After a restart, the archive may skip the same positions again.</summary>
    public bool Add(ArchiveGap gap)
    {
        var gaps = _all;
        if (gaps is [.., var last] && gap.First <= last.Last + 1)
        {
            if (gap.Last <= last.Last) return false;
            var events = gap.First <= last.First ? gap.Events : gap.First > last.Last ? last.Events + gap.Events : null;
            (gaps, gap) = (gaps.RemoveAt(gaps.Count - 1), gap with { First = Math.Min(gap.First, last.First), Events = events });
        }

        gaps = gaps.Add(gap);
        if (gaps.Count > GapsMax) gaps = gaps.RemoveAt(0).SetItem(0, gaps[1] with { First = gaps[0].First, Events = null });
        Save(gaps);
        return true;
    }

    /// <summary>Removes the gaps that were recorded before a time, because retention would have deleted their events.</summary>
    public void Expire(DateTimeOffset before)
    {
        if (_all.Exists(gap => gap.Time < before)) Save(_all.RemoveAll(gap => gap.Time < before));
    }

    /// <summary>Removes the positions from this one on, because the archive has them or is storing them.</summary>
    public void CutFrom(ulong position)
    {
        if (_all is not [.., var last] || last.Last < position) return;
        Save([.. _all.Where(gap => gap.First < position)
            .Select(gap => gap.Last < position ? gap : gap with { Last = position - 1, Events = null })]);
    }

    private void Save(ImmutableList<ArchiveGap> gaps)
    {
        AtomicFile.Write(_path, JsonSerializer.Serialize(new Stored(gaps), ApiJson.Options));
        _all = gaps;
    }

    private sealed record Stored(IReadOnlyList<ArchiveGap> Gaps);
}
