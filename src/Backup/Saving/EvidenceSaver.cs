using System.Text;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.Vault;
using NSec.Cryptography;
using static System.FormattableString;

namespace Massif.Backup;

/// <summary>Copies the ciphertexts of kept records, and the shares of their key.</summary>
internal sealed class EvidenceSaver(BackupRun run, SavedState state, BackupClient cores, DomainDescription domain, Action<string> warn)
{
    /// <summary>Copies the records that the backup lacks, and removes those that were released.</summary>
    public async Task SaveRecordsAsync(CancellationToken cancel)
    {
        var records = state.Records.ToDictionary(record => record.Id);
        run.Remove(part => part.Kind == Part.Record && !records.ContainsKey(part.Id!));
        var (saved, missing) = (run.PartsOf(Part.Record).Select(part => part.Id).ToHashSet(), 0);
        var order = domain.Replicas.Select(core => core.Id).ToList();
        foreach (var record in records.Values.Where(record => !saved.Contains(record.Id)))
        {
            var joiner = new PieceJoiner(record.Header!);
            foreach (var core in order.ToList())
            {
                var piece = (await cores.GetAsync(core, BackupApi.Piece.PathFor(new(record.Id)), cancel)).Bytes;
                if (piece is not null && joiner.Add(core, piece)) break;
                if (piece is null && order.Remove(core)) order.Add(core); // It may have cost a timeout.
            }

            foreach (var core in joiner.FalseSources)
                warn($"WARNING: {core} sent a false piece of record {record.Id}, which was left out.");
            if (joiner.Ciphertext is { } ciphertext) run.Add(new(Part.Record) { Id = record.Id }, ciphertext);
            else if (state.IsReadable(record)) missing++;
        }

        if (missing > 0) run.AddShortfall(Invariant($"{missing:N0} kept records are missing, because too few cores sent their pieces."));
    }

    /// <summary>Copies the shares of the state's sharing, unless the backup has them.</summary>
    /// <exception cref="BackupException">They are not available, and the new state would make the saved ones useless.</exception>
    public async Task SaveSharesAsync(Key admin, CancellationToken cancel)
    {
        if (state.Key is not { } key) return;
        var saved = run.SecretsOf(Part.Shares).FirstOrDefault(part => part.Id == SavedShares.IdOf(key))?.Count ?? 0;
        if (saved >= key.Round.Custodians.Count - key.Round.Faults) return;
        using var reader = Key.Create(KeyAgreementAlgorithm.X25519);
        var responses = await Task.WhenAll(domain.Replicas.Select(async core =>
        {
            var request = ShareTransfers.RequestExport(domain, core.Id, admin, reader);
            var response = await cores.GetAsync(core.Id, BackupApi.Share.PathFor(new(request.Value, request.Signature)), cancel);
            return (Core: core.Id, response.Error, Share: ShareTransfers.Open(key, core.Id, reader, response.Bytes));
        }));
        var shares = responses.Where(one => one.Share is not null).ToDictionary(one => one.Core, one => one.Share!.Secret);
        if (saved > 0 && shares.Count <= saved) return;
        if (shares.Count > key.Round.Faults)
        {
            run.Remove(IsOfKey); // The shares of a key that was given up may be its last copy.
            var part = new Part(Part.Shares) { Id = SavedShares.IdOf(key), Count = shares.Count };
            run.Add(part, Encoding.UTF8.GetBytes(ApiJson.Write(new SavedShares(shares))));
            return;
        }

        var errors = responses.Where(one => one.Share is null).Select(one => $"{one.Core}: {one.Error ?? "a false share"}");
        var reason = $"fewer than f + 1 custodians sent their shares of the evidence key ({string.Join("; ", errors)})";
        if (!state.IsKeyLost && run.Parts.Any(IsOfKey)) throw new BackupException(reason);
        run.AddShortfall($"Kept evidence cannot be restored: {reason}.");

        bool IsOfKey(Part part) => part.Kind == Part.Shares && part.Id!.StartsWith(SavedShares.PrefixOf(key), StringComparison.Ordinal);
    }
}
