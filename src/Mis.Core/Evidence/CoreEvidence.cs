using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Core.Api;
using Massif.Mis.Core.Evidence;
using Massif.Mis.Core.Ledgers;
using Massif.Replicated.Evidence;
using Massif.Telemetry;
using Microsoft.Extensions.Logging;
using EventId = Massif.Events.EventId;

namespace Massif.Mis.Core;

/// <summary>The service that builds records and maintains a core's pieces. It sleeps while the store is empty.</summary>
internal sealed class CoreEvidence : IDisposable
{
    private static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(250), RoundPause = TimeSpan.FromMilliseconds(20);
    private static readonly TimeSpan PostWait = TimeSpan.FromSeconds(1), PostTimeout = TimeSpan.FromSeconds(5);

    private readonly SemaphoreSlim _changed = new(0), _keeping = new(1);
    private readonly ICoreReadModel _model;
    private readonly VotingClient _client;
    private readonly Poster _poster;
    private readonly CoreRecordSource _source;
    private readonly PieceKeeper _keeper;
    private volatile EvidenceTable _table = new();

    public CoreEvidence(NodeConfig config, ICoreReadModel model, CoreLedger ledger, ILogger logger)
    {
        Store = new(new PieceDirectory(config.Options.DataDirectory, config.Options.Core!.StopAtFreePercent));
        (_model, _client) = (model, new(ClientOptions.For(config.Domain, config.Identity.Certificate, DomainTenant.DefaultName)));
        _poster = new(_client, config.Domain, Claim.NameOfCore(config.Self.Id), config.Keys.Signature);
        _source = new(config, FindInJournalAsync, ledger, _client, logger);
        _keeper = new(config.Self.Id, Store, _source);
    }

    public PieceStore Store { get; }

    public async Task RunAsync(CancellationToken cancel)
    {
        var scrubber = new PieceScrubber(Store, TimeProvider.System);
        while (true)
        {
            var damage = Store.DamageFound;
            var isBusy = await RunRoundAsync(cancel);
            await Task.Delay(RoundPause, cancel);
            do
            {
                scrubber.Step(_table);
            }
            while (!await _changed.WaitAsync(isBusy || !_table.Records.IsEmpty ? Tick : Timeout.InfiniteTimeSpan, cancel)
                && !isBusy && damage == Store.DamageFound);
        }
    }

    /// <summary>Stores this core's piece of a record from a backup.</summary>
    public async Task ImportAsync(string id, ReadOnlyMemory<byte> ciphertext, CancellationToken cancel)
    {
        var table = await _model.QueryAsync(state => state.Evidence!.Table, cancel);
        await _keeping.WaitAsync(cancel);
        try
        {
            _keeper.Import(table, id, ciphertext.Span);
        }
        finally
        {
            _keeping.Release();
        }

        if (_changed.CurrentCount == 0) _changed.Release();
    }

    public IEnumerable<Metric> Metrics()
    {
        var table = _table;
        var status = table.Status(DomainTenant.Default);
        return
        [
            Metric.Of("massif_vault_records", table.Usage.Total.Records),
            Metric.Of("massif_vault_bytes", table.Usage.Total.Bytes),
            Metric.Of("massif_vault_unsafe_records", status.Unsafe),
            Metric.By(
                "reason", "massif_vault_rejected_total",
                table.Head.Rejected.AggregateBy(one => one.Reason, 0L, (sum, one) => sum + one.Count)),
            Metric.Of("massif_vault_missing_pieces", _keeper.Missing),
            Metric.Of("massif_vault_damaged_pieces_total", Store.DamageFound),
            Metric.Of("massif_vault_rebuilt_pieces_total", _keeper.Rebuilt),
            Metric.By("core", "massif_vault_false_pieces_total", _source.FalsePieces),
            Metric.Of("massif_vault_write_errors_total", _source.WriteErrors),
        ];
    }

    /// <summary>The host and the service must have stopped.</summary>
    public void Dispose()
    {
        _client.Dispose();
        _changed.Dispose();
        _keeping.Dispose();
    }

    /// <summary>Returns whether work remains even if the state does not change.</summary>
    private async Task<bool> RunRoundAsync(CancellationToken cancel)
    {
        try
        {
            var (table, key) = await _model.QueryAsync(
                state =>
                {
                    state.Evidence!.Changed = OnChanged;
                    return (_table = state.Evidence.Table, state.Custody.PublicKey);
                },
                cancel);
            if (!key.AsSpan().SequenceEqual(_source.PublicKey)) _keeper.ForgetBuilt();
            _source.PublicKey = key;
            _source.Waits.Retain(table.Drafts.ContainsKey);
            if (await KeepAsync(table, cancel) is not { } post)
                return _keeper.Missing > 0 || table.Drafts.Count > table.Settling.Count;
            // The next round repeats what was not applied, so it need not wait for a core that hangs.
            await Task.WhenAny(PostAsync(post, cancel), Task.Delay(PostWait, cancel));
            return true;
        }
        catch (StateMissingException)
        {
            return true;
        }
    }

    private async Task<EvidencePost?> KeepAsync(EvidenceTable table, CancellationToken cancel)
    {
        await _keeping.WaitAsync(cancel);
        try
        {
            return await _keeper.RunRoundAsync(table, cancel);
        }
        finally
        {
            _keeping.Release();
        }
    }

    private async Task PostAsync(EvidencePost post, CancellationToken cancel)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        timeout.CancelAfter(PostTimeout);
        await _poster.PostAsync(EvidencePost.Topic, ApiJson.Write(post), timeout.Token);
    }

    private void OnChanged(EvidenceTable table)
    {
        if (table.Records != _table.Records && _changed.CurrentCount == 0) _changed.Release();
        _table = table;
    }

    private async Task<FoundBatch?> FindInJournalAsync(DomainTenant tenant, EventId id, CancellationToken cancel) =>
        await _model.For(tenant).FindReadableBatchAsync(id, cancel) is { } one ? FoundBatch.Of(one.Batch.Unpack().Bytes) : null;
}
