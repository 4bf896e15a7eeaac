using System.Text;
using Massif.Storage;
using static System.FormattableString;

namespace Massif.Ledger;

/// <summary>The folder <c>evidence</c> of a holder: conflicting checkpoints, and the log as it was before each recovery.</summary>
/// <remarks>Nothing in it is changed or deleted. The last file of each item is written after all others are durable.</remarks>
/// <param name="files">The holder's copy.</param>
internal sealed class HolderEvidence(LedgerFiles files)
{
    private const string Folder = "evidence";
    private const int ReasonLengthMax = 1_000;

    /// <summary>Gets the reason of the newest fork; null if there is no such evidence.</summary>
    public string? Fork
    {
        get
        {
            var reasons = ItemsOf("fork-").Select(item => $"{item}/reason").Where(name => files.Tree.Describe(name) is not null);
            if (reasons.MaxBy(name => files.Tree.Describe(name)?.Modified) is not { } newest) return null;
            var line = Encoding.UTF8.GetString(files.Read(newest) ?? []).Split('\n')[0];
            return line[..Math.Min(line.Length, ReasonLengthMax)];
        }
    }

    /// <summary>Returns whether a head has been kept as the last of its origin.</summary>
    public bool HasEnded(TreeHead head) => files.Read($"{NameOf("recovery", head)}/{HolderCopy.CheckpointName}") is not null;

    /// <summary>Returns whether a recovery has ended an origin.</summary>
    public bool HasEnded(string origin) => ItemsOf($"recovery-{IdOf(origin)}-").Count > 0;

    /// <summary>Keeps the first checkpoint that conflicts with an endorsed one. Returns the folder.</summary>
    public string KeepFork(Checkpoint endorsed, Checkpoint offered, string policy, string reason)
    {
        var folder = NameOf("fork", endorsed.Head);
        if (files.Read($"{folder}/reason") is null)
        {
            files.Write($"{folder}/endorsed", Encoding.UTF8.GetBytes($"{endorsed}"));
            files.Write($"{folder}/offered", Encoding.UTF8.GetBytes($"{offered}"));
            files.Write($"{folder}/policy", Encoding.UTF8.GetBytes(policy));
            files.Commit($"{folder}/reason", Encoding.UTF8.GetBytes(reason + "\n"));
        }

        return files.PathOf(folder);
    }

    /// <summary>Keeps the last checkpoint of an origin, and the tiles and bodies of dropped leaves. Returns the folder.</summary>
    /// <param name="endorsed">The checkpoint.</param>
    /// <param name="shared">How many leaves the new origin has too. Their bodies stay in the copy, where erasures reach them.</param>
    /// <param name="policy">A policy that the checkpoint satisfies.</param>
    public string KeepOrigin(Checkpoint endorsed, long shared, byte[]? policy)
    {
        var (folder, size) = (NameOf("recovery", endorsed.Head), endorsed.Head.Size);
        var kept = files.Below(folder);
        if (HasEnded(endorsed.Head)) return kept.Name;
        files.Write($"{folder}/policy", policy);
        foreach (var name in shared < size ? files.NamesIn("log/tile") : []) kept.Write(name, files.Read(name));
        for (var bundle = shared / Tile.FullWidth; shared < size && bundle <= (size - 1) / Tile.FullWidth; bundle++)
        {
            foreach (var ofSeals in new[] { false, true })
            {
                kept.Delete(LedgerFiles.NameOf(bundle, ofSeals));
                var dropped = files.ReadBodies(bundle, ofSeals).Where(body => body.Index >= shared && body.Index < size);
                kept.AppendBodies(bundle, ofSeals, dropped);
            }
        }

        files.Sync();
        kept.Commit(HolderCopy.CheckpointName, Encoding.UTF8.GetBytes($"{endorsed}"));
        return kept.Name;
    }

    private List<string> ItemsOf(string start)
    {
        using var folder = files.Tree.OpenFolder(Folder);
        if (folder is null) return [];
        var names = folder.Names().Where(name => name.StartsWith(start, StringComparison.Ordinal));
        return [.. names.Where(name => folder.Describe(name)?.Kind == EntryKind.Directory).Select(name => $"{Folder}/{name}")];
    }

    private static string NameOf(string kind, TreeHead head) => Invariant($"{Folder}/{kind}-{IdOf(head.Origin)}-{head.Size}");

    private static string IdOf(string origin) => string.Concat(origin.TakeLast(16).Select(c => char.IsAsciiLetterOrDigit(c) ? c : '-'));
}
