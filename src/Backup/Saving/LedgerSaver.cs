using System.Buffers;
using System.Runtime.CompilerServices;
using System.Text;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.Ledger;
using static System.FormattableString;

namespace Massif.Backup;

/// <summary>Copies the leaves and bodies of the ledger, and the signed descriptions, that a backup lacks.</summary>
/// <param name="run">The backup.</param>
/// <param name="ledger">The cores' ledger, which extends that of the state.</param>
/// <param name="client">The cores.</param>
/// <param name="domain">The domain.</param>
internal sealed class LedgerSaver(BackupRun run, LedgerReader ledger, VotingClient client, DomainDescription domain)
{
    private (long Bundle, ILookup<long, Body>? Bodies) _seals = (-1, null);

    /// <summary>Gets what copies the seals.</summary>
    public SealSaver Seals => new(run, ledger, FindSealAsync);

    private long Last => run.Point.LedgerSize - 1;

    /// <summary>Returns whether the cores' history continues from a point.</summary>
    public static async Task<bool> ExtendsAsync(LedgerReader ledger, BackupPoint point, CancellationToken cancel)
    {
        var tree = ledger.Tree;
        if (point.LedgerSize > tree.Head.Size || Base64Text.Of(await tree.HashAsync(new(0, point.LedgerSize), cancel)) != point.LedgerRoot)
            return false;
        // A recovery can also drop batches of the open block, which have no leaf yet.
        return point.LedgerSize == tree.Head.Size
            || (long)(await ledger.ReadLeafAsync(point.LedgerSize, cancel)).Position >= point.Position;
    }

    /// <summary>Copies the descriptions that follow the epochs before that of the state, as far as the cores have them.</summary>
    public async Task SaveChainAsync(CancellationToken cancel)
    {
        foreach (var (first, last) in Coverage.Holes(run.PartsOf(Part.Chain), 1, run.Point.Epoch - 1))
        {
            var (texts, pages, start) = (new List<string>(), (IReadOnlyList<ChainPage>)[], first);
            for (var epoch = (uint)first; epoch <= last; epoch++)
            {
                if (pages.Count(page => page.After(epoch) is not null) <= 2 * domain.Quorums.Faults)
                    pages = await ChainClient.ReadAsync(client, domain, epoch, cancel);
                if (pages.Count <= domain.Quorums.Faults)
                    throw new BackupException("fewer than f + 1 cores sent the domain's descriptions");
                if (ChainCopy.Merge(pages, domain.Quorums.Faults, epoch, null) is { } next)
                    texts.Add(Encoding.UTF8.GetString(next.ToFile()));
                if (epoch < last && texts.Count < ChainPage.CountMax) continue;
                run.Add(new(Part.Chain, start, epoch), Encoding.UTF8.GetBytes(ApiJson.Write(new ChainResponse(texts))));
                (texts, start) = ([], epoch + 1);
            }
        }
    }

    /// <summary>Copies the ledger. Bodies that have been erased since an earlier run are removed from the backup.</summary>
    public async Task SaveAsync(CancellationToken cancel)
    {
        foreach (var (first, last) in Coverage.Holes(run.PartsOf(Part.Leaves), 0, Last)) await SaveLeavesAsync(first, last, cancel);
        run.Erased.UnionWith(await ledger.ReadErasedAsync(run.Point.LedgerSize, cancel)); // The cores no longer have those either.
        var outdated = run.PartsOf(Part.Bodies).Where(part => part.Count > 0 || part.Id != ErasuresIn(part.First, part.Last));
        foreach (var part in outdated.ToList()) await ReplaceAsync(part, cancel);
        foreach (var (first, last) in Coverage.Holes(run.PartsOf(Part.Bodies), 0, Last))
            await foreach (var (part, content) in FetchBodiesAsync(first, last, cancel)) run.Add(part, content.Span);
        await Seals.SaveAsync(cancel);
        if (run.PartsOf(Part.Bodies).Sum(part => part.Count) is > 0 and var missing)
            run.AddShortfall(Invariant($"The bodies of {missing:N0} ledger entries are missing, because no core has them."));
    }

    private async Task SaveLeavesAsync(long first, long last, CancellationToken cancel)
    {
        var content = new ArrayBufferWriter<byte>();
        for (var index = first; index <= last;)
        {
            var bundle = await ledger.Tree.ReadBundleAsync(index / Tile.FullWidth, cancel);
            foreach (var leaf in bundle.Skip((int)(index % Tile.FullWidth)).TakeWhile(_ => index <= last))
            {
                content.Write(leaf);
                if (Leaf.IsOf(leaf, LeafKind.Erase))
                    run.Erased.UnionWith(await ledger.ReadTargetsAsync(Leaf.Parse(leaf), cancel));
                index++;
            }

            if (index <= last && content.WrittenCount < Part.TargetBytes) continue;
            run.Add(new(Part.Leaves, first, index - 1), content.WrittenSpan);
            content.ResetWrittenCount();
            first = index;
        }
    }

    // The backup may be encrypted, so the bodies that stay come from the cores again. If those lack some, the old part is worth more.
    private async Task ReplaceAsync(Part old, CancellationToken cancel)
    {
        var fetched = await FetchBodiesAsync(old.First, old.Last, cancel).ToListAsync(cancel);
        var (count, lacking) = (fetched.Sum(one => one.Part.Count), fetched.Sum(one => one.Part.Lacking ?? 0));
        if (count > 0 && (count != old.Count || lacking != old.Lacking))
        {
            if (old.Id == ErasuresIn(old.First, old.Last)) return;
            run.AddShortfall(Invariant($"Erased bodies among the ledger entries {old.First} to {old.Last} are still in the backup."));
            return;
        }

        run.Remove(part => ReferenceEquals(part, old));
        foreach (var (part, content) in fetched) run.Add(part, content.Span);
    }

    private async IAsyncEnumerable<(Part Part, ReadOnlyMemory<byte> Content)> FetchBodiesAsync(
        long first, long last, [EnumeratorCancellation] CancellationToken cancel)
    {
        var (content, missing) = (new ArrayBufferWriter<byte>(), (Count: 0L, Sum: 0L));
        await foreach (var (index, leaf, body) in ledger.ReadAsync(first, leaf => leaf.Kind != LeafKind.Seal, cancel))
        {
            if (index > last) break;
            if (leaf.Commitment is null || (leaf.IsErasable && run.Erased.Contains(index))) continue;
            if (body is { } present) present.Write(content);
            else missing = (missing.Count + 1, missing.Sum + index);
            if (content.WrittenCount < Part.TargetBytes || index == last) continue;
            yield return Close(index);
            (content, missing, first) = (new(), default, index + 1);
        }

        yield return Close(last);

        (Part, ReadOnlyMemory<byte>) Close(long end) => (
            new(Part.Bodies, first, end) { Count = missing.Count, Lacking = missing.Sum, Id = ErasuresIn(first, end) },
            content.WrittenMemory);
    }

    /// <summary>Asks all cores for the body of a seal. Null if n - f respond without it: it has then expired, or is lost.</summary>
    private async Task<Body?> FindSealAsync(long index, Leaf seal, CancellationToken cancel)
    {
        // A response that has bodies may have ended before this one.
        if (_seals.Bundle != index / Tile.FullWidth || (_seals.Bodies!.Count > 0 && !_seals.Bodies.Contains(index)))
        {
            var path = LedgerApi.Bodies.PathFor(new(index, "seals"));
            var responses = await Task.WhenAll(domain.Replicas.Select(core => new BackupClient(client).GetAsync(core.Id, path, cancel)));
            if (responses.Count(one => one.Bytes is not null) < client.Options.AllCorrect)
                throw new BackupException($"too few cores sent the ledger's seals ({responses.First(one => one.Bytes is null).Error})");
            _seals = (index / Tile.FullWidth, responses.SelectMany(one => Body.ReadAll(one.Bytes) ?? []).ToLookup(body => body.Index));
        }

        return _seals.Bodies![index].Where(body => body.Matches(seal)).Cast<Body?>().FirstOrDefault();
    }

    private string ErasuresIn(long first, long last) => Invariant($"{run.Erased.GetViewBetween(first, last).Count} erased");
}
