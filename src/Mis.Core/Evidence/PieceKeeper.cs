using System.Security.Cryptography;
using Massif.Contracts;
using Massif.Replicated.Evidence;
using Massif.Vault;

namespace Massif.Mis.Core.Evidence;

/// <summary>What a <see cref="PieceKeeper"/> needs from its core.</summary>
internal interface IRecordSource
{
    /// <summary>Builds and encrypts a record; null if that must wait.</summary>
    Task<(RecordHeader Header, byte[] Ciphertext)?> BuildAsync(StoredRecord record, CancellationToken cancel);

    /// <summary>Adds the pieces of other cores until the ciphertext is known, or all have been asked.</summary>
    Task FetchAsync(string id, PieceJoiner joiner, CancellationToken cancel);

    /// <summary>Reports that a piece could not be stored.</summary>
    void OnWriteError(Exception error);
}

/// <summary>Brings a core's pieces in line with the agreed state, in one epoch. It has no clock, so the simulation runs it too.</summary>
internal sealed class PieceKeeper(string self, PieceStore store, IRecordSource source)
{
    private const int MaxRoundBytes = 16 * 1024 * 1024, MaxRoundPieces = 64;

    private readonly Dictionary<(string Id, string? AlarmsOnly), RecordHeader> _built = [];
    private readonly HashSet<string> _verified = [];
    private readonly Dictionary<string, long> _failedIn = [];
    private long _round;

    /// <summary>Gets how many pieces were rebuilt from those of other cores.</summary>
    public long Rebuilt { get; private set; }

    /// <summary>Gets how many pieces were still missing after the last round.</summary>
    public int Missing { get; private set; }

    /// <summary>Has the drafts built again, because the domain's key has changed.</summary>
    public void ForgetBuilt() => _built.Clear();

    /// <summary>Stores this core's piece of a record from a backup. The next round reports it.</summary>
    /// <exception cref="InvalidDataException">The bytes are not those of a sealed record.</exception>
    public void Import(EvidenceTable table, string id, ReadOnlySpan<byte> ciphertext)
    {
        if (table.Released.Contains(id)) return;
        if (table.Find(id)?.Info.Header is not { } header || Convert.ToHexStringLower(SHA256.HashData(ciphertext)) != header.Sha256)
            throw new InvalidDataException("this is not the ciphertext of a record of this domain");
        store.Write(id, Piece.Of(header, ciphertext, table.Head.Needed, table.Head.Cores.Find(core => core.Id == self)!.Row));
        _verified.Add(id);
    }

    /// <summary>Does a bounded amount of work. Returns what the core must post; null if the agreed state says it all.</summary>
    public async Task<EvidencePost?> RunRoundAsync(EvidenceTable table, CancellationToken cancel)
    {
        if (table.Head.Cores.Find(core => core.Id == self) is not { Row: var row }) return null;
        foreach (var id in table.Released)
        {
            store.Delete(id); // E10: never because a record is unknown, which it also is after a rollback.
            _verified.Remove(id);
            _failedIn.Remove(id);
        }

        var built = await BuildAsync(table, cancel);
        var records = table.Records.Values.Where(record => record.Draft is null).Select(record => record.Info).ToList();
        await RepairAsync(records.Where(record => !Holds(record)), table.Head.Needed, row, cancel);
        var held = records.ToLookup(Holds);
        Missing = held[false].Count();
        foreach (var record in held[true].Where(record => record.State == RecordState.Safe)) store.Delete(record.Id, NameOf(record)); // E5
        var post = new EvidencePost(built, Unreported(holds: true), Unreported(holds: false));
        return post is { Built: [], Held: [], Lost: [] } ? null : post;

        string NameOf(EvidenceRecord record) => PieceStore.NameOf(record.Id, record.Header!, table.Head.Needed, row);

        // E6: a file from before a renewal can be an intruder's, with a valid checksum.
        bool Holds(EvidenceRecord record) =>
            store.Has(record.Id, NameOf(record)) && (record.Holders.Contains(self) || _verified.Contains(record.Id));

        List<string> Unreported(bool holds) =>
        [
            .. held[holds].Where(record => record.Holders.Contains(self) != holds || (!holds && IsLostSource(record)))
                .Select(record => record.Id).Take(EvidencePost.MaxIds),
        ];

        bool IsLostSource(EvidenceRecord record) => table.Records[record.Id].IsOn(self) && !store.HasAny(record.Id, record.Header!);
    }

    private async Task<List<RecordHeader>> BuildAsync(EvidenceTable table, CancellationToken cancel)
    {
        foreach (var key in _built.Keys.Where(key => !table.Drafts.ContainsKey(key.Id))) _built.Remove(key);
        var (headers, bytes) = (new List<RecordHeader>(), 0);
        var wanted = table.Drafts.Values
            .Where(record => record.Info.State == RecordState.Building && !record.Draft!.Proposals.Exists(one => one.Core == self))
            .OrderBy(record => (record.Info.Owner.StartsWith(EvidenceUsage.Rules, StringComparison.Ordinal), record.Info.Number));
        foreach (var record in wanted.TakeWhile(_ => headers.Count < EvidencePost.MaxBuilt && bytes < MaxRoundBytes))
        {
            var key = (record.Info.Id, record.Draft!.AlarmsOnly);
            if (!_built.ContainsKey(key) && await source.BuildAsync(record, cancel) is var (header, ciphertext))
            {
                // E2: this may be the only correct core among the f + 1 that seal the record.
                if (!TryWrite(key.Id, new(header, 1, 0, ciphertext))) break;
                (_built[key], bytes) = (header, bytes + ciphertext.Length);
            }

            if (_built.TryGetValue(key, out var known)) headers.Add(known);
        }

        return headers;
    }

    private async Task RepairAsync(IEnumerable<EvidenceRecord> missing, int needed, int row, CancellationToken cancel)
    {
        var bytes = 0;
        foreach (var record in missing.OrderBy(one => (_failedIn.GetValueOrDefault(one.Id), one.Holders.Count)).Take(MaxRoundPieces))
        {
            var joiner = new PieceJoiner(record.Header!);
            var isLocal = store.Serve(record.Id, record.Header!) is { IsEmpty: false } own && joiner.Add(self, own);
            if (!isLocal) await source.FetchAsync(record.Id, joiner, cancel);
            if (joiner.Ciphertext is not { } ciphertext || !TryWrite(record.Id, Piece.Of(record.Header!, ciphertext, needed, row)))
            {
                _failedIn[record.Id] = ++_round; // It may have cost timeouts. The next round starts with the others.
                return;
            }

            _verified.Add(record.Id);
            _failedIn.Remove(record.Id);
            if (!isLocal) Rebuilt++;
            if ((bytes += ciphertext.Length) >= MaxRoundBytes) return;
        }
    }

    private bool TryWrite(string id, Piece piece)
    {
        try
        {
            store.Write(id, piece);
            return true;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            source.OnWriteError(error);
            return false;
        }
    }
}
