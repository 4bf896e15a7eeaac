using System.Collections.Concurrent;
using System.Collections.Immutable;
using Massif.Archive.Blocks;
using Massif.Archive.Members;
using Massif.Storage;
using static System.FormattableString;

namespace Massif.Archive;

/// <summary>Rewrites the files with erased events, on the core and its members. One thread takes the steps.</summary>
/// <remarks>
/// A local file is written anew beside the old one, without the archive's lock, and renamed. A member's blocks are stored
/// on the core before the catalog drops the file, and move to a member again like any others.
/// </remarks>
internal sealed class FileEraser(IFileHost host, KnownErasures known, BlockEraser eraser, string directory, TimeProvider time)
{
    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(10);

    private readonly ConcurrentDictionary<ArchiveFile, (string Error, long Time)> _failures = [];
    private HashSet<ImmutableList<ArchiveBlock>> _clean = []; // A file has a new list after each change.
    private ErasedSet _cleanOf = ErasedSet.Empty;

    /// <summary>Gets whether the last step found no file that may have erased events.</summary>
    public bool IsSettled { get; private set; }

    private string Temporary => Path.Combine(directory, "erasing.tmp");

    /// <summary>Deletes the temporary files that a crash has left. No rewrite or repair may be in progress.</summary>
    public void DeleteAbandoned()
    {
        File.Delete(Temporary);
        File.Delete(Path.Combine(directory, BlockFile.TemporaryName));
    }

    /// <summary>Examines one file, and rewrites it if necessary. Returns false if none is due.</summary>
    public bool Step(ErasedSet erased, CancellationToken cancel)
    {
        if (_cleanOf != erased) (_clean, _cleanOf) = ([], erased);
        foreach (var gone in _failures.Keys.Where(file => file.IsRemoved)) _failures.TryRemove(gone, out _);

        var touched = Touched(host.Files, erased).ToList();
        _clean = [.. touched.Where(blocks => _clean.Contains(blocks) || !blocks.Exists(block => known.MayHave(erased, block)))];
        IsSettled = _clean.Count == touched.Count;
        if (touched.Find(blocks => !_clean.Contains(blocks) && IsDue(erased, blocks)) is not { } due) return false;
        try
        {
            Purge(erased, due, cancel);
            _failures.TryRemove(due[0].File, out _);
        }
        catch (Exception failure) when (!cancel.IsCancellationRequested)
        {
            _failures[due[0].File] = (failure.Message, time.GetTimestamp()); // Altered bytes can make any decoder fail.
        }

        return true;
    }

    /// <summary>Returns what some files may still have of some erased events.</summary>
    public IEnumerable<ErasureRemain> FindRemains(ErasedSet events, IEnumerable<ImmutableList<ArchiveBlock>> files) =>
        from block in Touched(files, events).SelectMany(blocks => blocks)
        where events.Overlaps(block.Head.First, block.Head.Last) && known.MayHave(known.Current, block)
        group block by (Member: (block.File as MemberFile)?.Member, State: StateOf(block)) into alike
        let owner = alike.Key.Member is { } member ? $" on the member {member}" : ""
        let error = alike.Select(one => _failures.GetValueOrDefault(one.File).Error).FirstOrDefault(text => text is not null)
        let reason = Invariant($"blocks{owner} that {alike.Key.State}: {alike.Count()}")
        select new ErasureRemain(
            owner == "" ? ErasurePlace.Local : ErasurePlace.Member, error is null ? reason : $"{reason} ({error})");

    private static IEnumerable<ImmutableList<ArchiveBlock>> Touched(
        IEnumerable<ImmutableList<ArchiveBlock>> files, ErasedSet erased) =>
        files.Where(blocks => !blocks.IsEmpty && erased.Overlaps(blocks[0].Head.First, blocks[^1].Head.Last));

    // The repair replaces a member's file as a whole.
    private static bool AwaitsRepair(ArchiveBlock block) => block.File is MemberFile ? block.File.IsDamaged : block.IsDamaged;

    private bool AwaitsPacking(ArchiveFile file) => host.PacksFirst && file is BlockFile { IsPacked: false };

    private string StateOf(ArchiveBlock block) =>
        AwaitsRepair(block) ? "are damaged, and wait for their repair"
        : AwaitsPacking(block.File) ? "wait up to 20 minutes for the end of their segment, or for massif archive offload"
        : "are not rewritten yet";

    private bool IsDue(ErasedSet erased, ImmutableList<ArchiveBlock> blocks)
    {
        var file = blocks[0].File;
        if (AwaitsPacking(file)) return false;
        if (_failures.TryGetValue(file, out var failure) && time.GetElapsedTime(failure.Time) < RetryInterval) return false;
        return blocks.Exists(block => !AwaitsRepair(block) && known.MayHave(erased, block));
    }

    private void Purge(ErasedSet erased, ImmutableList<ArchiveBlock> blocks, CancellationToken cancel)
    {
        var file = blocks[0].File;
        var found = eraser.Examine(erased, blocks.Where(block => !AwaitsRepair(block)), cancel);
        if (found.Count == 0) return;
        if (host.Room < file.Length) throw new IOException($"the disk of {directory} has no space for a copy of {file.Path}");
        if (file is MemberFile held) host.Replace(held, eraser.Rebuild(erased, blocks, found, cancel));
        else Rewrite((BlockFile)file, erased, blocks, found, cancel);
    }

    private void Rewrite(
        BlockFile file, ErasedSet erased, ImmutableList<ArchiveBlock> blocks, HashSet<ArchiveBlock> found,
        CancellationToken cancel)
    {
        File.Delete(Temporary);
        try
        {
            using var output =
                new FileStream(Temporary, FileMode.CreateNew, FileAccess.Write, FileShare.ReadWrite | FileShare.Delete);
            eraser.Write(output, erased, blocks, found, cancel);
            output.Sync(); // Before the lock, because it can take long.
            host.Replace(file, Temporary, () => TryAddLater(output));
        }
        finally
        {
            File.Delete(Temporary);
        }

        // The archive may have appended blocks meanwhile, or have packed, moved or cut the file.
        bool TryAddLater(FileStream output)
        {
            if (file.IsRemoved || !ReferenceEquals(file.Blocks.ElementAtOrDefault(blocks.Count - 1), blocks[^1])) return false;
            foreach (var block in file.Blocks.Skip(blocks.Count)) eraser.Copy(output, block);
            output.Sync();
            return true;
        }
    }
}
