using System.Text;

namespace Massif.Ledger;

/// <summary>Reads a holder's directory without any core. Nothing in the directory is trusted.</summary>
public static class CopyReader
{
    /// <summary>Returns the checkpoint of a directory, and a reader of its entries.</summary>
    /// <param name="directory">The directory.</param>
    /// <param name="policyOf">Returns the policy that the checkpoint of an origin must satisfy.</param>
    /// <param name="onFalseData">Receives the directory and what is false in it.</param>
    /// <param name="cancel">Ends the reading.</param>
    /// <exception cref="LedgerGapException">The checkpoint is missing or invalid, or its partial tiles are.</exception>
    public static async Task<(Checkpoint Checkpoint, LedgerReader Reader)> OpenAsync(
        string directory, Func<string, Policy> policyOf, Action<string, string> onFalseData, CancellationToken cancel)
    {
        var files = new LedgerFiles(directory);
        var path = files.PathOf(HolderCopy.CheckpointName);
        var note = files.Read(HolderCopy.CheckpointName)
            ?? throw new LedgerGapException($"there is no file {path}; give the directory of: massif ledger keep");
        if (Checkpoint.Parse(Encoding.UTF8.GetString(note)) is not { } checkpoint || !NoteSignature.IsName(checkpoint.Head.Origin))
            throw new LedgerGapException($"the checkpoint {path} is malformed");
        if (policyOf(checkpoint.Head.Origin).Check(checkpoint) is { } error)
            throw new LedgerGapException($"the copy {directory} is not valid: {error}");
        var sources = new LedgerSources([files]) { OnFalseData = onFalseData };
        return (checkpoint, new(await sources.OpenAsync(checkpoint.Head, cancel), sources));
    }

    /// <summary>Returns the proof of an event that has its own entry, or of the newest revision of an alarm.</summary>
    /// <param name="checkpoint">The checkpoint.</param>
    /// <param name="reader">The reader of its tree.</param>
    /// <param name="kind">The kind of the entry.</param>
    /// <param name="id">The ID. That of an alarm may be a unique prefix.</param>
    /// <param name="cancel">Ends the search, which reads the entries from the newest on.</param>
    /// <returns>The proof, and how many later entries of that kind could not be read.</returns>
    /// <exception cref="LedgerGapException">There is no such entry.</exception>
    public static async Task<(Proof Proof, long Unread)> ProveAsync(
        Checkpoint checkpoint, LedgerReader reader, string kind, string id, CancellationToken cancel)
    {
        var (erased, unread, found, full) = (new HashSet<long>(), 0L, (LedgerEntry?)null, (string?)null);
        await foreach (var entry in reader.ReadBackwardAsync(leaf => leaf.Kind == kind || leaf.Kind == LeafKind.Erase, cancel))
        {
            erased.UnionWith(await reader.ReadTargetsAsync(entry.Leaf, cancel));
            if (entry.Leaf.Kind != kind || erased.Contains(entry.Index)) continue;
            if (entry.Body is null && found is null) unread++;
            if (entry.Body is not { } one || Subject.Of(one.Data.Span) is not { } subject) continue;
            if (subject != id && !(kind == LeafKind.Alarm && subject.StartsWith(id, StringComparison.OrdinalIgnoreCase))) continue;
            if (subject != (full ??= subject)) throw new LedgerGapException($"several alarms have an ID that starts with {id}");
            found ??= entry;
            if (subject == id) break;
        }

        if (found is not { Body: { } body })
        {
            throw new LedgerGapException(FormattableString.Invariant(
                $"the copy has no readable {kind} entry with this ID (bodies erased: {erased.Count}, unavailable: {unread})"));
        }

        var data = new ProofData(Encoding.ASCII.GetString(found.Leaf.ToBytes()), body.Salted[..Body.SaltLength], body.Data);
        var path = await reader.Tree.PathAsync(Merkle.InclusionRanges(found.Index, checkpoint.Head.Size), cancel);
        return (new Proof(data, found.Index, path, checkpoint).WithChecksum(), unread);
    }
}
