using Massif.Archive.Blocks;
using Massif.Archive.Members;

namespace Massif.Archive;

/// <summary>
/// Hands new blocks to members for compaction, moves packed files to them, and drains those that leave. It never waits for a member. Not
/// thread-safe, except where stated.
/// </summary>
internal sealed class Offloader(ArchiveOptions options, IArchiveMembers members, ArchiveFiles files, RunningSearches searches) : IDisposable
{
    /// <summary>The length at which a file for a member is full, exceeded by at most one block.</summary>
    public const int UnitBytes = 4 * 1024 * 1024;

    /// <summary>The most hand-overs and moves that are in flight.</summary>
    public const int HandOversMax = 6, MovesMax = 4;

    private const int ClosedMax = 256; // If more files wait, the members are too slow, and the core helps them.
    private const int SmallArchiveFiles = 32;

    private static readonly TimeSpan IdleTime = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan RetryPause = TimeSpan.FromSeconds(1); // Doubles with each failure of the same file.

    private readonly string[] _channels = [.. options.Channels.Select(channel => channel.Name)];
    private readonly List<Transfer> _handOvers = []; // Of the first fresh files. They are recorded in that order.
    private readonly List<Transfer> _moves = [];
    private readonly Dictionary<ArchiveFile, (int Count, DateTimeOffset Retry)> _failures = [];
    private readonly Dictionary<string, Sweeper> _sweepers = [];
    private readonly Queue<(long Search, BlockFile File)> _closing = [];
    private readonly HashSet<string> _removed = []; // Members that are not listed but hold files. They have been reported.
    private volatile Usage _usage = new(files.Catalog.Bytes.ToDictionary(), [], 0, []);
    private IReadOnlyList<ArchiveMember> _listed = [];
    private HashSet<string> _leaving = [];
    private (ulong Last, DateTimeOffset Since) _idle;
    private DateTimeOffset _nextMoves;
    private ulong _key = (ulong)files.Catalog.Files.Count;
    private volatile int _waitingMoves;
    private bool _hasMissedFile;

    /// <summary>Gets whether a member accepted blocks at the last step.</summary>
    public bool CanPlace { get; private set; } = members.CanPlace;

    /// <summary>Gets the events at which a file for a member is full. A small archive has small files, so that it spreads evenly.</summary>
    public long UnitEvents => Math.Clamp(files.Catalog.Events / SmallArchiveFiles, options.UnitEvents, 8L * options.UnitEvents);

    /// <summary>Gets the number of packed files that are moving or waiting to. For any thread.</summary>
    public int WaitingMoves => _waitingMoves;

    /// <summary>Gets whether a reply is expected.</summary>
    public bool IsBusy => _handOvers.Count + _moves.Count > 0 || _sweepers.Values.Any(sweeper => sweeper.IsBusy);

    /// <summary>Gets whether the core's disk is nearly full while a listed member holds files.</summary>
    public bool IsShortOfSpace =>
        options.Space().Room < Retention.MarginOf(options) && members.Listed.Any(member => files.Catalog.Bytes.ContainsKey(member.Id));

    /// <summary>Returns whether a member is going to pack the oldest closed file.</summary>
    public bool Takes(BlockFile fresh) => files.Closed <= ClosedMax && (IsMoving(_handOvers, fresh) || CanHandOver(fresh));

    /// <summary>Returns the bytes that depend on a member. For a leaving member, 0 means that nothing will arrive either.</summary>
    public long BytesOn(string member)
    {
        var usage = _usage;
        if (usage.Bytes.GetValueOrDefault(member) is > 0 and var bytes) return bytes;
        if (usage.Excluded.Contains(member)) return 0;
        return Math.Max(usage.InFlight, members.Listed.Any(one => one.Id == member && one.IsLeaving) ? 1 : 0);
    }

    /// <summary>Returns how many files were missing at the last inventory of a member. For any thread.</summary>
    public int FilesLostBy(string member) => _usage.Lost.GetValueOrDefault(member);

    /// <summary>Returns the members that are not listed but hold files. For any thread.</summary>
    public List<KeyValuePair<string, long>> RemovedHolders() =>
        [.. _usage.Bytes.Where(held => held.Value > 0 && !members.Listed.Any(member => member.Id == held.Key))];

    /// <summary>Returns the listed members that may still have a file that the archive has removed.</summary>
    public List<string> FindUnswept()
    {
        var isPending = files.Retired.OfType<MemberFile>().Any() || _handOvers.Concat(_moves).Any(one => one.Source.IsRemoved);
        var listed = members.Listed.Select(member => member.Id);
        return [.. listed.Where(id => isPending || _sweepers.GetValueOrDefault(id)?.IsSwept is not true)];
    }

    /// <summary>Schedules an inventory, because a search has missed a file. For any thread.</summary>
    public void OnMissedFile() => Volatile.Write(ref _hasMissedFile, true);

    /// <summary>Forgets the transfers in flight, because their files are about to change.</summary>
    public void Abandon()
    {
        _handOvers.Clear();
        _moves.Clear();
        foreach (var sweeper in _sweepers.Values) sweeper.Suspect(DateTimeOffset.MinValue);
    }

    /// <summary>Records the transfers that have ended, and returns whether files were replaced.</summary>
    public bool Record(DateTimeOffset now)
    {
        var isChanged = Record(_handOvers, now, file => file == files.Fresh[0]) | Record(_moves, now, _ => true);
        if (_failures.Count > 0)
            foreach (var gone in _failures.Keys.Where(file => file.IsRemoved).ToList()) _failures.Remove(gone);
        return isChanged;
    }

    /// <summary>Starts transfers and deletions. Searches that begin from here on must not see a retired file.</summary>
    public void Start(DateTimeOffset now)
    {
        var (listed, canPlace) = (members.Listed, members.CanPlace);
        if (canPlace != CanPlace || !listed.SequenceEqual(_listed)) _nextMoves = now;
        (_listed, CanPlace) = (listed, canPlace);
        _leaving = [.. listed.Where(member => member.IsLeaving).Select(member => member.Id)];
        if (Interlocked.Exchange(ref _hasMissedFile, false)) Suspect(now);
        CloseIfIdle(now);
        for (var i = 0; i < files.Closed && i < HandOversMax; i++)
        {
            var fresh = files.Fresh[i];
            if (!IsMoving(_handOvers, fresh) && CanHandOver(fresh)) _handOvers.Add(Send(fresh, StoreRequest.Build, [(int)fresh.Length]));
        }

        if (now >= _nextMoves && listed.Count > 0) StartMoves(now);
        else if (listed.Count == 0) _waitingMoves = 0;
        Sweep(now);
        PublishUsage();
    }

    public void Dispose()
    {
        foreach (var (_, file) in _closing) file.Dispose();
    }

    private static bool IsMoving(List<Transfer> transfers, ArchiveFile file) => transfers.Exists(transfer => transfer.Source == file);

    // A file that failed once is packed by the core, and moves later.
    private bool CanHandOver(BlockFile fresh) => CanPlace && fresh.Length <= Transfer.BytesMax && !_failures.ContainsKey(fresh);

    private bool Record(List<Transfer> transfers, DateTimeOffset now, Func<ArchiveFile, bool> isNext)
    {
        var isChanged = false;
        if (transfers.RemoveAll(transfer => transfer.Source.IsRemoved) > 0) Suspect(now);
        transfers.Sort((one, other) => one.Source.First.CompareTo(other.Source.First));
        while (transfers is [{ Result.IsCompleted: true, Source: var source } done, ..] && isNext(source))
        {
            transfers.RemoveAt(0);
            if (!done.Result.IsCompletedSuccessfully)
            {
                Fail(source, done.Result.Exception?.InnerException?.Message ?? "the request was cancelled", now);
                continue;
            }

            var (copies, blocks) = done.Result.Result;
            if (blocks is null) files.Replace(source, copies);
            else files.Replace((MemberFile)source, blocks);
            isChanged = true;
            if (transfers == _moves) _nextMoves = now;
        }

        return isChanged;
    }

    private void Fail(ArchiveFile source, string problem, DateTimeOffset now)
    {
        var count = _failures.GetValueOrDefault(source).Count;
        _failures[source] = (count + 1, now + (RetryPause * (1 << Math.Min(count, 3))));
        members.Warn(source is MemberFile held
            ? $"a file could not be moved off member {held.Member}: {problem}"
            : $"a file stays on the core until a member accepts it: {problem}");
        Suspect(now);
    }

    private void Suspect(DateTimeOffset now)
    {
        foreach (var sweeper in _sweepers.Values) sweeper.Suspect(now);
    }

    // The rest of a burst is handed over too, unless that would fill the catalog with tiny files.
    private void CloseIfIdle(DateTimeOffset now)
    {
        if (options.Cold is not null) return; // The other cores would cut elsewhere.
        if (files.Open is not { Length: > 0 } open) return;
        if (open.Last != _idle.Last) _idle = (open.Last, now);
        var isWorthIt = files.Catalog.Files.Count < SmallArchiveFiles || open.Events >= UnitEvents / 4;
        if (CanPlace && isWorthIt && now - _idle.Since >= IdleTime) files.Close();
    }

    private void StartMoves(DateTimeOffset now)
    {
        var drained = _listed.Where(member => member is { IsLeaving: true, IsAvailable: true }).Select(member => member.Id).ToHashSet();
        var waiting = 0;
        foreach (var file in files.Packed)
        {
            if (file is MemberFile held ? !drained.Contains(held.Member) : !CanPlace) continue;
            waiting++;
            if (_failures.GetValueOrDefault(file).Retry > now) continue;
            if (_moves.Count < MovesMax && !IsMoving(_moves, file)) StartMove(file, now);
        }

        (_waitingMoves, _nextMoves) = (waiting, now + RetryPause); // The loop is too long to run at every step.
    }

    private void StartMove(ArchiveFile file, DateTimeOffset now)
    {
        var pieces = Split(file);
        if (CanPlace && pieces.Max() <= Transfer.BytesMax)
        {
            if (file is BlockFile local) local.IsSealed = true;
            _moves.Add(Send(file, StoreRequest.Put, pieces));
        }
        else if (file is not MemberFile held)
        {
            Fail(file, $"{file.Path} has a block that is too large to send", now);
        }
        else if (options.Space().Room >= _leaving.Sum(files.Catalog.Bytes.GetValueOrDefault) + Retention.MarginOf(options))
        {
            // All of it fits. A drain that filled the disk would pause the core.
            _moves.Add(Transfer.ToCore(held));
        }
        else
        {
            members.Warn($"member {held.Member} cannot be drained: no other member accepts blocks, and they do not fit on the core");
        }
    }

    /// <summary>Returns the lengths of the pieces in which a packed file is sent.</summary>
    private List<int> Split(ArchiveFile file)
    {
        var (pieces, events) = (new List<int>(), 0L);
        foreach (var head in file.Blocks.Select(block => block.Head))
        {
            if (pieces.Count == 0 || pieces[^1] + head.TotalLength > UnitBytes || (file is BlockFile && events >= UnitEvents))
            {
                pieces.Add(0);
                events = 0;
            }

            pieces[^1] += (int)head.TotalLength;
            events += head.Events;
        }

        return pieces;
    }

    private Transfer Send(ArchiveFile file, StoreRequest kind, List<int> lengths) => Transfer.ToMembers(
        members,
        file,
        kind == StoreRequest.Build && options.HasSegments ? StoreRequest.BuildSegments : kind,
        kind == StoreRequest.Build ? _channels : [file.Channel],
        [.. lengths.Select(length => (_key++, files.Catalog.NewId(), length))],
        _leaving);

    private void Sweep(DateTimeOffset now)
    {
        foreach (var gone in _sweepers.Keys.Except(_listed.Select(member => member.Id)).ToList()) _sweepers.Remove(gone);
        foreach (var member in _listed.Where(member => !_sweepers.ContainsKey(member.Id)))
            _sweepers.Add(member.Id, new(members, member.Id, files.Catalog, searches));
        while (files.Retired.TryDequeue(out var file))
        {
            if (file is MemberFile held) _sweepers.GetValueOrDefault(held.Member)?.Discard(held.Id, held.Length);
            else _closing.Enqueue((searches.Next, (BlockFile)file));
        }

        while (_closing.TryPeek(out var first) && first.Search <= searches.Oldest) _closing.Dequeue().File.Dispose();
        bool IsInFlight(ulong id) => _handOvers.Concat(_moves).Any(transfer => transfer.Requests.Contains(Catalog.RequestOf(id)));
        foreach (var member in _listed) _sweepers[member.Id].Step(member, IsInFlight, now);
        _removed.ExceptWith(_sweepers.Keys);
        foreach (var (member, bytes) in files.Catalog.Bytes)
        {
            if (_sweepers.ContainsKey(member) || !_removed.Add(member)) continue;
            members.Warn($"member {member} was removed while it held {bytes} bytes. Searches for those events depend on other cores");
        }
    }

    private void PublishUsage()
    {
        var (bytes, excluded, inFlight) = (files.Catalog.Bytes.ToDictionary(), _leaving.ToHashSet(), 0L);
        foreach (var (member, sweeper) in _sweepers) bytes[member] = bytes.GetValueOrDefault(member) + sweeper.Bytes;
        foreach (var transfer in _handOvers.Concat(_moves).Where(transfer => transfer.Requests.Count > 0))
        {
            excluded.IntersectWith(transfer.Excluded);
            inFlight += transfer.Source.Length;
        }

        _usage = new(bytes, excluded, inFlight, _sweepers.ToDictionary(one => one.Key, one => one.Value.Lost));
    }

    /// <summary>What depends on the members.</summary>
    /// <param name="Bytes">The bytes on each, including those that wait to be deleted.</param>
    /// <param name="Excluded">The leaving members on which no transfer can land.</param>
    /// <param name="InFlight">The bytes that are on their way to any other member.</param>
    /// <param name="Lost">The number of files that each has lost.</param>
    private sealed record Usage(Dictionary<string, long> Bytes, HashSet<string> Excluded, long InFlight, Dictionary<string, int> Lost);
}
