using System.Collections.Concurrent;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Core.Ledgers;
using Massif.Replicated.Evidence;
using Massif.Vault;
using Massif.Vault.Sharing;
using Microsoft.Extensions.Logging;
using EventId = Massif.Events.EventId;

namespace Massif.Mis.Core.Evidence;

/// <summary>Reads events from a core's journal and archive, and pieces from the other cores.</summary>
internal sealed partial class CoreRecordSource(
    NodeConfig config, Func<DomainTenant, EventId, CancellationToken, Task<FoundBatch?>> findInJournal, CoreLedger ledger,
    VotingClient client, ILogger logger) : IRecordSource
{
    private static readonly TimeSpan Penalty = TimeSpan.FromMinutes(1);

    private readonly Dictionary<string, TimeSpan> _delays =
        config.Domain.Replicas.Where(core => core.Id != config.Self.Id).ToDictionary(core => core.Id, _ => TimeSpan.Zero);

    public ArchiveWaits Waits { get; } = new();

    /// <summary>Gets or sets the domain's public key; null until the custodians have generated it.</summary>
    public byte[]? PublicKey { get; set; }

    /// <summary>Gets how many false pieces each core has sent.</summary>
    public ConcurrentDictionary<string, long> FalsePieces { get; } = new();

    public long WriteErrors { get; private set; }

    public async Task<(RecordHeader Header, byte[] Ciphertext)?> BuildAsync(StoredRecord record, CancellationToken cancel)
    {
        if (PublicKey is not { } key) return null;
        var tenant = config.Domain.FindTenant(record.Info.Tenant ?? DomainTenant.DefaultName); // Null once it is removed.
        var archive = config.Options.Core!.Archive is null || tenant is null ? null : new ArchivedBatches(ledger, tenant.Name);
        var plain = await RecordAssembler.BuildAsync(
            config.Domain.Name, record,
            async batch => tenant is null ? null : await findInJournal(tenant, batch, cancel) ?? archive?.Find(batch, cancel));
        // All cores reopen their archives when an epoch begins, and must not agree on a record without events meanwhile.
        if (archive is not null && Waits.MustWait(record.Info.Id, archive.Delay, TimeProvider.System.GetElapsedTime(0))) return null;
        return RecordCodec.Seal(plain, record.Draft!.Salt, seed => KeyWrap.Wrap(key, seed));
    }

    public async Task FetchAsync(string id, PieceJoiner joiner, CancellationToken cancel)
    {
        // A core that was slow, unavailable or wrong is asked last.
        foreach (var core in _delays.OrderBy(one => one.Value).Select(one => one.Key).ToList())
        {
            var start = TimeProvider.System.GetTimestamp();
            var bytes = await PieceClient.GetAsync(client, core, id, cancel);
            _delays[core] = TimeProvider.System.GetElapsedTime(start) + (bytes is null ? Penalty : TimeSpan.Zero);
            if (bytes is not null && joiner.Add(core, bytes)) break;
        }

        foreach (var core in joiner.FalseSources)
        {
            if (_delays.ContainsKey(core)) _delays[core] = 2 * Penalty;
            if (long.IsPow2(FalsePieces.AddOrUpdate(core, 1, (_, count) => count + 1))) LogFalsePiece(logger, core, id);
        }
    }

    public void OnWriteError(Exception error)
    {
        if (long.IsPow2(++WriteErrors)) LogWriteError(logger, error.Message);
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "evidence: {Core} has a false piece of record {Id}; it was left out")]
    private static partial void LogFalsePiece(ILogger logger, string core, string id);

    [LoggerMessage(Level = LogLevel.Error, Message = "evidence: cannot store a piece: {Error}")]
    private static partial void LogWriteError(ILogger logger, string error);
}
