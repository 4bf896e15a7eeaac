using Massif.Archive.Blocks;
using Massif.Archive.Members;

namespace Massif.Archive;

/// <summary>Decides which files an archive deletes. Not thread-safe.</summary>
internal sealed class Retention(ArchiveOptions options)
{
    private const long NanosecondsPerDay = 86_400_000_000_000;
    private const int FilesPerAge = 10; // Files are deleted whole. So events may stay a tenth longer than the settings say.

    private readonly Dictionary<string, ulong> _deleted = [];
    private volatile ArchiveUsage _usage = new(0, long.MaxValue, options.Days, null, null);
    private ulong _deletedOfAll;
    private long? _heldWhenFull; // The bytes on members when the core's disk became nearly full.

    /// <summary>Gets whether the core's disk is over its limit, and only giving up the files on members could change that.</summary>
    public bool IsOutOfSpace { get; private set; }

    /// <summary>Returns the usage of an archive. For any thread.</summary>
    public ArchiveUsage UsageOf(ArchiveView view) => _usage with { Bytes = view.Range.Bytes, Oldest = view.Oldest, Newest = view.Newest };

    /// <summary>Returns the space on the core that the files need while they wait for members.</summary>
    public static long MarginOf(ArchiveOptions options) => 4 * options.PackedFileBytes;

    /// <summary>Returns a time in nanoseconds since 1970 UTC.</summary>
    public static long TimeOf(DateTimeOffset time) => (time - DateTimeOffset.UnixEpoch).Ticks * 100;

    /// <summary>Returns the longest time that a packed file of a channel should span, in nanoseconds.</summary>
    public long FileTimeOf(string channel) => DaysOf(channel) * NanosecondsPerDay / FilesPerAge;

    /// <summary>Returns the last position of a channel that it has deleted since the start. Earlier ones are not fetched again.</summary>
    public ulong DeletedUpTo(string channel) => Math.Max(_deletedOfAll, _deleted.GetValueOrDefault(channel));

    /// <summary>Returns whether a file of new blocks spans so long a time that later events belong in another one.</summary>
    public bool IsLongFresh(ArchiveFile file, long time) =>
        IsLong(file, time, options.Channels.Select(channel => channel.Days).Append(options.Days).Min());

    /// <summary>Returns the same for a packed file.</summary>
    public bool IsLongPacked(ArchiveFile file, long time) => IsLong(file, time, DaysOf(file.Channel));

    /// <summary>Returns the files to delete.</summary>
    /// <param name="packed">The packed files, oldest first.</param>
    /// <param name="fresh">The files of new blocks, oldest first.</param>
    /// <param name="time">The time in nanoseconds since 1970 UTC.</param>
    /// <param name="limits">How large all files may be, and how large those on the core's own disk.</param>
    /// <param name="members">The listed members.</param>
    public List<ArchiveFile> Expired(
        IReadOnlyList<ArchiveFile> packed,
        IReadOnlyList<ArchiveFile> fresh,
        long time,
        (long All, long Local) limits,
        IReadOnlyList<ArchiveMember> members)
    {
        _usage = _usage with { LimitBytes = limits.All };
        var (expired, kept) = (new List<ArchiveFile>(), new List<ArchiveFile>());
        var excess = options.Channels.Where(channel => channel.LimitBytes is not null).ToDictionary(
            channel => channel.Name,
            channel => packed.Where(file => file.Channel == channel.Name).Sum(file => file.Length) - channel.LimitBytes!.Value);
        foreach (var file in packed)
        {
            var isExpired = file.Ordered < time - (DaysOf(file.Channel) * NanosecondsPerDay) || excess.GetValueOrDefault(file.Channel) > 0;
            (isExpired ? expired : kept).Add(file);
            if (isExpired && excess.ContainsKey(file.Channel)) excess[file.Channel] -= file.Length;
        }

        var held = kept.Where(file => file is MemberFile).Sum(file => file.Length);
        var local = kept.Concat(fresh).Sum(file => file.Length) - held;
        var staying = members.Where(member => !member.IsLeaving).ToList();
        limits = WithMembers(limits, held, local, areFull: staying.Count > 0 && staying.TrueForAll(member => member.IsFull));
        IsOutOfSpace = false;

        // A channel does not lose room of its own to others.
        var shared = kept.Where(file => !excess.ContainsKey(file.Channel));
        foreach (var file in shared.Concat(kept.Where(file => excess.ContainsKey(file.Channel))).Concat(fresh))
        {
            var isTooLarge = held + local > limits.All;
            if (!isTooLarge && local <= limits.Local) break;
            IsOutOfSpace = !isTooLarge && file is MemberFile { Member: var holder } && members.Any(member => member.Id == holder);
            if (IsOutOfSpace) break;
            expired.Add(file);
            if (file is MemberFile) held -= file.Length;
            else local -= file.Length;
        }

        foreach (var file in expired)
        {
            if (file is BlockFile { IsPacked: false }) _deletedOfAll = file.Last;
            else _deleted[file.Channel] = Math.Max(file.Last, DeletedUpTo(file.Channel));
        }

        return expired;
    }

    private static bool IsLong(ArchiveFile file, long time, int days) =>
        time - file.Blocks[0].Head.Ordered > days * NanosecondsPerDay / FilesPerAge;

    /// <summary>Adjusts the limits of an archive that has files on members.</summary>
    /// <remarks>
    /// The newest files are on the core, and deleting one of them would make all older ones useless. If all members are full, the archive
    /// stops growing instead: its oldest files make room on the members for those that wait on the core.
    /// </remarks>
    private (long All, long Local) WithMembers((long All, long Local) limits, long held, long local, bool areFull)
    {
        if (held == 0) return limits;
        var margin = MarginOf(options);
        var nearlyFull = Math.Max(limits.Local - margin, options.PackedFileBytes);
        _heldWhenFull = local > nearlyFull ? Math.Max(_heldWhenFull ?? 0, held) : null;
        var all = !areFull || _heldWhenFull is null ? limits.All : Math.Min(limits.All, _heldWhenFull.Value + nearlyFull);
        return (all, nearlyFull + margin);
    }

    private int DaysOf(string channel)
    {
        for (var i = 0; i < options.Channels.Count; i++)
            if (options.Channels[i].Name == channel) return options.Channels[i].Days;
        return options.Days;
    }
}
