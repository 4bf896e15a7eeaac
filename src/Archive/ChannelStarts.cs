using System.Collections.Immutable;
using System.Collections.ObjectModel;
using System.Globalization;
using Massif.Archive.Blocks;
using Massif.Events;
using Massif.Storage;

namespace Massif.Archive;

/// <summary>
/// Knows from which position on the archive has everything of the channels that are kept apart. It is in a file, because the files of
/// events do not show what was deleted before them.
/// </summary>
/// <remarks>
/// The file has a line for each channel: its name, <see cref="Start.First"/>, <see cref="Start.Apart"/>. From feature level 2, a line that
/// begins with <c>+</c> has the first and last position of an earlier run at which the channel is complete, so that only gaps are fetched.
/// </remarks>
internal sealed class ChannelStarts
{
    public const string FileName = "channels";

    private const int RunsMax = 256; // Per channel. Positions of a run that is forgotten are compared with other archives again.

    private readonly string _path;
    private readonly SortedDictionary<string, Start> _starts = new(StringComparer.Ordinal);

    /// <summary>Reads the file.</summary>
    /// <exception cref="IOException">The file cannot be read, or is damaged.</exception>
    public ChannelStarts(string directory)
    {
        _path = Path.Combine(directory, FileName);
        Holes = new(directory);
        var stored = File.Exists(_path) ? RegularFile.ReadAllText(_path) : "";
        foreach (var line in stored.Split('\n', StringSplitOptions.RemoveEmptyEntries)) Read(line);
    }

    /// <summary>Reads the file, and compares it with the settings.</summary>
    /// <param name="directory">The directory of the archive.</param>
    /// <param name="channels">The channels that are kept apart from now on.</param>
    /// <param name="first">The first position from which the archive has everything of the others.</param>
    /// <param name="next">The next position whose events will be kept apart.</param>
    /// <exception cref="IOException">The file cannot be read, or is damaged.</exception>
    public ChannelStarts(string directory, IReadOnlyCollection<string> channels, ulong first, ulong next)
        : this(directory)
    {
        foreach (var (name, start) in _starts.ToList())
        {
            if (channels.Contains(name)) continue;
            if (start.First <= first && Holes.Of(name).Count == 0) _starts.Remove(name);
            else _starts[name] = start with { Apart = ulong.MaxValue }; // Its new events are with the others again.
        }

        foreach (var name in channels)
        {
            if (!_starts.TryGetValue(name, out var start) || start.Apart == ulong.MaxValue) Holes.Add(name, Holes.Shared);
            if (!_starts.ContainsKey(name)) _starts[name] = new(first, next);
            else if (start.Apart == ulong.MaxValue) _starts[name] = new(Math.Max(start.First, first), next);
        }

        if (_starts.Count > 0 || File.Exists(_path)) Save();
    }

    /// <summary>Gets the ranges that have expired after held events. Those positions stay complete here.</summary>
    public ArchiveHoles Holes { get; }

    /// <summary>Gets the holes of each channel. One that is not apart has those of the shared files too.</summary>
    public ExpiredRanges Expired => Holes.IsEmpty ? ExpiredRanges.None : new(_starts
        .Select(one => (one.Key, Holes.Of(one.Key).Concat(one.Value.Apart == ulong.MaxValue ? Holes.Shared : [])))
        .Append((ChannelSplitter.Others, Holes.Shared)));

    /// <summary>Returns the first position of each channel from which the archive has everything.</summary>
    /// <param name="first">The same for the other channels.</param>
    /// <param name="firstOf">Returns that position for a channel alone.</param>
    public IReadOnlyDictionary<string, ulong> Firsts(ulong first, Func<string, ulong> firstOf)
    {
        var firsts = _starts.ToDictionary(
            one => one.Key, one => one.Value.Apart == ulong.MaxValue ? Math.Max(firstOf(one.Key), first) : firstOf(one.Key));
        foreach (var (name, own) in firsts.ToList())
            if (own == first && Holes.IsEmpty) firsts.Remove(name); // Holes differ by channel, so a backup needs all names.
        return firsts.Count > 0 ? firsts : ReadOnlyDictionary<string, ulong>.Empty;
    }

    /// <summary>Returns the first position from which the archive has all events of a channel that it lists.</summary>
    public ulong FirstOf(string channel) => _starts[channel].First;

    /// <summary>Returns the position from which no events of a channel that it lists are in the shared files.</summary>
    public ulong ApartFrom(string channel) => _starts[channel].Apart;

    /// <summary>Returns the runs of positions at which each channel is complete, given the last position of the archive.</summary>
    public IReadOnlyDictionary<string, List<(ulong First, ulong Last)>> Runs(ulong last) =>
        _starts.ToDictionary(one => one.Key, one => one.Value.Earlier.Add((one.Value.First, last)).ToList());

    /// <summary>Notes that some positions of a channel are missing.</summary>
    public void Miss(string channel, ulong first, ulong last) => Change(name => name == channel, start => start.Missing(first, last));

    /// <summary>Notes that a channel is complete at some positions.</summary>
    public void Complete(string channel, ulong first, ulong last) => Change(name => name == channel, start => start.With(first, last));

    /// <summary>Notes that some positions of all channels are missing, and that earlier ones stay.</summary>
    public void Miss(ulong first, ulong last) => Change(_ => true, start => start.Missing(first, last));

    /// <summary>Notes that the events of a channel up to a position are deleted. To be called before that happens.</summary>
    public void Delete(string channel, ulong last)
    {
        _starts.TryAdd(channel, new(0, ulong.MaxValue)); // It may have been apart once.
        Change(name => name == channel, start => start.Without(last));
        Holes.Retain(channel, last + 1, ulong.MaxValue);
    }

    /// <summary>Notes that files or objects of a channel are about to be deleted, although earlier ones may stay.</summary>
    /// <param name="channel">Their channel.</param>
    /// <param name="deleted">Their positions.</param>
    /// <param name="remainingOf">Returns the positions of the files and objects of a channel that stay.</param>
    public void Expire(string channel, IEnumerable<ColdRun> deleted, Func<string, PositionSet> remainingOf)
    {
        var runs = new PositionSet(deleted).Runs;
        var remaining = remainingOf(channel);
        if (channel != ChannelSplitter.Others)
        {
            Delete(channel, 0);
            var widened = runs.Select(run => run with { First = FindStartOfHole(channel, run.First, remaining) });
            AddOwnHoles(channel, widened, remaining);
            return;
        }

        var holes = runs.SelectMany(run => remaining.Lacking(run.First, run.Last)).ToList();
        foreach (var (name, start) in _starts.Where(one => one.Value.Apart is > 1 and < ulong.MaxValue))
            AddOwnHoles(name, holes.Select(hole => hole with { Last = Math.Min(hole.Last, start.Apart - 1) }), remainingOf(name));
        Holes.Add(channel, holes.Select(hole => (hole.First, hole.Last)));
    }

    /// <summary>
    /// Notes that the end of a gap has expired elsewhere. For the shared files, it also names the other channels.
    /// </summary>
    public void SkipExpired(string channel, IEnumerable<string> except, ulong first, ulong last)
    {
        foreach (var name in except) NoteLacking(name, first, last);
        Holes.Add(channel, [(first, last)]);
        Complete(channel, first, last);
    }

    /// <summary>Notes that the files of a channel are about to be deleted up to a position. Null stands for fresh files.</summary>
    public void DeleteFiles(string? channel, ulong last)
    {
        if (channel is null) SkipTo(last + 1);
        else if (channel == ChannelSplitter.Others) DeleteShared(last);
        else Delete(channel, last);
    }

    /// <summary>Notes that new shared blocks lack a channel, which may have been in the shared files at their positions.</summary>
    public void NoteLacking(string channel, ulong first, ulong last)
    {
        Delete(channel, 0);
        if (ApartFrom(channel) is var apart && first < apart) Miss(channel, first, Math.Min(last, apart - 1));
    }

    /// <summary>Notes that shared blocks up to a position may have events of a channel.</summary>
    public void NoteShared(string channel, ulong last) =>
        Change(name => name == channel, start => start with { Apart = Math.Max(start.Apart, last + 1) });

    /// <summary>Notes that events of all channels up to a position are deleted, except of those that were apart then.</summary>
    public void DeleteShared(ulong last)
    {
        Change(_ => true, start => start.Without(Math.Min(last, start.Apart - 1)));
        Holes.Retain(ChannelSplitter.Others, last + 1, ulong.MaxValue);
    }

    /// <summary>Notes that nothing before a position is complete.</summary>
    public void SkipTo(ulong position)
    {
        Change(_ => true, start => start.Without(position - 1));
        Holes.Retain(null, position, ulong.MaxValue);
    }

    /// <summary>Notes that events from a position on are removed, and others will come.</summary>
    public void Rewind(ulong next)
    {
        Holes.Retain(null, 0, next - 1);
        Change(_ => true, start => new(
            Math.Min(start.First, next), start.Apart == ulong.MaxValue ? start.Apart : Math.Min(start.Apart, next))
        {
            Earlier = start.Earlier.RemoveAll(run => run.Last >= next),
        });
    }

    // A hole includes the positions before it at which the channel had no events, or each file would leave one of its own.
    private ulong FindStartOfHole(string channel, ulong first, PositionSet remaining) =>
        Math.Min(first, Math.Max(remaining.RunUpTo(first).Last + 1, ApartFrom(channel)));

    // A gap stays one, because it may have held events.
    private void AddOwnHoles(string channel, IEnumerable<ColdRun> runs, PositionSet remaining) => Holes.Add(
        channel,
        from run in new PositionSet(runs).Runs
        from complete in _starts[channel].Earlier.Add((FirstOf(channel), ulong.MaxValue))
        from hole in remaining.Lacking(Math.Max(run.First, complete.First), Math.Min(run.Last, complete.Last))
        select (hole.First, hole.Last));

    private void Change(Func<string, bool> isMeant, Func<Start, Start> change)
    {
        var isChanged = false;
        foreach (var (name, start) in _starts.Where(one => isMeant(one.Key)).ToList())
        {
            _starts[name] = change(start);
            isChanged |= _starts[name] != start;
        }

        if (isChanged) Save();
    }

    private void Read(string line)
    {
        var words = line.Split(' ');
        if (words.Length != 3
            || !ulong.TryParse(words[1], NumberStyles.None, CultureInfo.InvariantCulture, out var first)
            || !ulong.TryParse(words[2], NumberStyles.None, CultureInfo.InvariantCulture, out var apart))
            throw new IOException($"{_path} is damaged.");
        if (words[0] is not ['+', .. var name]) _starts[words[0]] = new(first, apart);
        else if (_starts.TryGetValue(name, out var start)) _starts[name] = start with { Earlier = start.Earlier.Add((first, apart)) };
    }

    // Without a change, an archive also opens on a full disk.
    private void Save()
    {
        var text = string.Concat(_starts.SelectMany(one => one.Value.Earlier
            .Select(run => string.Create(CultureInfo.InvariantCulture, $"+{one.Key} {run.First} {run.Last}\n"))
            .Prepend(string.Create(CultureInfo.InvariantCulture, $"{one.Key} {one.Value.First} {one.Value.Apart}\n"))));
        if (!File.Exists(_path) || RegularFile.ReadAllText(_path) != text) AtomicFile.Write(_path, text);
    }

    /// <summary>Where a channel begins.</summary>
    /// <param name="First">The first position from which the archive has all its events.</param>
    /// <param name="Apart">The position from which its events are in files of its own; the greatest number if they are not now.</param>
    private readonly record struct Start(ulong First, ulong Apart)
    {
        /// <summary>Gets the runs before <see cref="First"/> at which the channel is complete, oldest first.</summary>
        public ImmutableList<(ulong First, ulong Last)> Earlier { get; init; } = [];

        public Start Without(ulong last) => Missing(0, last);

        public Start Missing(ulong first, ulong last)
        {
            if (last < First && !Earlier.Exists(run => run.First <= last && run.Last >= first)) return this;
            return Of(Earlier.Add((First, ulong.MaxValue))
                .SelectMany(run => new[]
                {
                    run with { Last = Math.Min(run.Last, Math.Max(first, 1) - 1) },
                    run with { First = Math.Max(run.First, last + 1) },
                })
                .Where(run => run.First <= run.Last && run.Last > 0));
        }

        public Start With(ulong first, ulong last) => Of(Earlier.Add((First, ulong.MaxValue)).Add((first, last)));

        private Start Of(IEnumerable<(ulong First, ulong Last)> runs)
        {
            var merged = new List<(ulong First, ulong Last)>();
            foreach (var run in runs.Order())
            {
                if (merged is not [.., var before] || Math.Max(run.First, 1) - 1 > before.Last) merged.Add(run);
                else merged[^1] = (before.First, Math.Max(before.Last, run.Last));
            }

            return this with { First = merged[^1].First, Earlier = [.. merged.SkipLast(1).TakeLast(RunsMax)] };
        }
    }
}
