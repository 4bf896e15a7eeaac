using System.Security.Cryptography;
using Massif.Contracts;
using Massif.Vault;
using Massif.Vault.Signing;
using NSec.Cryptography;

namespace Massif.Client;

/// <summary>Gets a sealed record from the custodians and the cores.</summary>
/// <param name="cores">The cores.</param>
/// <param name="onFalse">Receives the ID of a core, and the false data from it that was left out.</param>
public sealed class RecordFetcher(VotingClient cores, Action<string, string> onFalse)
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(45), Pause = TimeSpan.FromMilliseconds(250);

    /// <summary>Returns the record, and the signature of its manifest if there are enough valid shares.</summary>
    /// <param name="record">A sealed record.</param>
    /// <param name="dealing">The signing key; null if there is none.</param>
    /// <param name="decide">Puts the read on record.</param>
    /// <param name="cancel">Cancels the read.</param>
    /// <exception cref="EvidenceException">Too few shares or pieces arrived.</exception>
    public async Task<(PlainRecord Record, byte[]? Signature)> ReadAsync(
        EvidenceRecord record, SigningDealing? dealing, Func<ReadRequest, Task> decide, CancellationToken cancel)
    {
        using var reader = Key.Create(KeyAgreementAlgorithm.X25519);
        var request = new ReadRequest(record.Id, Convert.ToBase64String(reader.PublicKey.Export(KeyBlobFormat.RawPublicKey)));
        await decide(request);
        var (header, ciphertext) = (record.Header!, await JoinAsync(record, cancel));
        (byte[]? Signature, IReadOnlyList<string> False) signed = (null, []);
        var answers = await new CustodyClient(cores).CollectAsync(
            request.CustodyId(), reader, result => IsSigned(result.SignatureShares), Timeout, cancel);
        foreach (var core in answers.False) onFalse(core, "decryption share");
        if (signed.False.Count > 0 && (await new EvidenceClient(cores).GetKeyAsync(cancel)).Dealing?.Replaces == dealing?.Replaces)
            foreach (var core in signed.False) onFalse(core, "signature share"); // Otherwise they may belong to the new key.
        var key = answers.Key ?? throw new EvidenceException(
            $"Fewer than f + 1 custodians sent a valid key share (no answer: {string.Join(", ", answers.Silent.DefaultIfEmpty("none"))}). "
            + "See: massif check");
        var plain = RecordCodec.Open(header, ciphertext, key);
        CryptographicOperations.ZeroMemory(key);
        return (plain, signed.Signature);

        bool IsSigned(IReadOnlyDictionary<string, byte[]> shares) =>
            dealing is null || (signed = SigningShares.Combine(dealing, header.ManifestHash(), shares)).Signature is not null;
    }

    private async Task<byte[]> JoinAsync(EvidenceRecord record, CancellationToken cancel)
    {
        var (joiner, errors) = (new PieceJoiner(record.Header!), new SortedDictionary<string, string?>(StringComparer.Ordinal));
        using var end = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        end.CancelAfter(Timeout);
        try
        {
            await Task.WhenAll(cores.Connections.Select(FetchAsync));
        }
        catch (OperationCanceledException) when (!cancel.IsCancellationRequested)
        {
            // The pieces that have arrived may suffice.
        }

        foreach (var core in joiner.FalseSources) onFalse(core, "piece");
        return joiner.Ciphertext ?? throw new EvidenceException(
            $"Fewer than f + 1 cores sent a valid piece. {string.Concat(errors.Select(one => $"{one.Key}: {one.Value}. "))}"
            + "See: massif check");

        // A core that is behind rejects the request until it has applied the read.
        async Task FetchAsync(ReplicaConnection core)
        {
            for (var id = core.Address.Id; ; await Task.Delay(Pause, end.Token))
            {
                var response = await core.GetBytesAsync(EvidenceApi.Piece.PathFor(new(record.Id)), end.Token);
                lock (errors)
                {
                    if (response.Bytes is not { } bytes)
                    {
                        errors[id] = response.Error;
                        continue;
                    }

                    errors.Remove(id);
                    if (joiner.Add(id, bytes)) end.CancelAfter(Pause);
                    return;
                }
            }
        }
    }
}
