using System.Buffers;
using System.Collections.Immutable;
using Massif.Cep;
using Massif.Contracts;
using Massif.Domain;
using Massif.Ledger;
using Massif.Mis.Core.Api;
using Massif.Mis.Core.Feeds;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Reb.Protocols.Broadcast;
using Massif.Reb.Wire;
using Massif.Replicated;
using Massif.Replicated.Alarms;
using Massif.Replicated.Detection;
using Massif.Replicated.Formats;

namespace Massif.Mis.Core;

/// <summary>The API's view of a running replica: every question is an input of the host and answered in one of its turns.</summary>
/// <param name="post">Posts an input to the host's inbox for questions, waiting while it is full; false when the host has ended.</param>
/// <param name="feed">The feed.</param>
/// <param name="domain">The domain in its current epoch.</param>
/// <param name="descriptions">The descriptions that the node received.</param>
/// <param name="version">Version of the program.</param>
public sealed class CoreReadModel(
    Func<HostInput, CancellationToken, ValueTask<bool>> post,
    Feed feed,
    DomainDescription domain,
    DescriptionFiles descriptions,
    string version) : ICoreReadModel
{
    private static readonly TimeSpan StatePause = TimeSpan.FromMilliseconds(100);

    private volatile Epoch _epoch = new(feed, domain);
    private volatile SignedText? _restart; // The last one that the host took. Its file is written when the epoch has ended.

    /// <summary>Gets or sets what says why no new events can be searched; null if nothing is wrong.</summary>
    public Func<string?> ArchiveTrouble { get; set; } = static () => null;

    /// <summary>Gets or sets the function that describes the archive; it returns null if there is none.</summary>
    public Func<ArchiveReport?> Archive { get; set; } = static () => null;

    /// <summary>Gets or sets the function that describes the time that the journal and the archive cover.</summary>
    public Func<RetentionReport?> Retention { get; set; } = static () => null;

    /// <summary>Gets or sets <see cref="Archive"/> for one tenant. It tells nothing of the others.</summary>
    public Func<DomainTenant, ArchiveReport?> ArchiveOf { get; set; } = static _ => null;

    /// <summary>Gets or sets the same for <see cref="Retention"/>.</summary>
    public Func<DomainTenant, RetentionReport?> RetentionOf { get; set; } = static _ => null;

    /// <summary>Gets or sets what returns the machines that help this replica to correlate.</summary>
    public Func<ImmutableArray<MemberReport>> Members { get; set; } = static () => [];

    /// <summary>Gets or sets the function that returns the erased events, which the journal can still have.</summary>
    public Func<CancellationToken, ValueTask<Redactions>> ReadRedactions { get; set; } = static _ => new(Redactions.Empty);

    /// <summary>Gets the function that describes the core's features. It is called in a turn of the host.</summary>
    public required Func<CoreFeatures> Features { get; init; }

    /// <inheritdoc />
    public Task<CoreFeatures> GetFeaturesAsync(CancellationToken cancel) => AskAnyTimeAsync(_ => Features(), cancel);

    /// <inheritdoc />
    public Task<PathsResponse> GetPathsAsync(CancellationToken cancel) =>
        AskAnyTimeAsync(host => PathListing.Of(_epoch.Domain, host.Replica.Paths, host.Now), cancel);

    /// <inheritdoc />
    public Task<FleetReports> GetFleetReportsAsync(CancellationToken cancel) => GetFleetReportsAsync(tenant: 0, cancel);

    internal Task<FleetReports> GetFleetReportsAsync(ushort tenant, CancellationToken cancel) =>
        AskAnyTimeAsync(host => host.Replica.Fleet?.Reports(tenant, host.Now) ?? new([]), cancel);

    /// <inheritdoc />
    public ICoreReadModel For(DomainTenant tenant) => tenant.IsDefault ? this : new TenantReadModel(this, tenant);

    /// <inheritdoc />
    public IFeedReader OpenFeed(OutputContent content) => Open(content, readsFetched: true, tenant: 0);

    /// <inheritdoc />
    public IFeedReader OpenJournal() => Open(OutputContent.Events, readsFetched: false, tenant: 0);

    /// <inheritdoc />
    public IFeedReader OpenJournalOfAllTenants() => Open(OutputContent.Events, readsFetched: false, tenant: null);

    /// <inheritdoc />
    public async Task<ReplicaReport> GetStatusAsync(CancellationToken cancel)
    {
        var status = await AskAnyTimeAsync(StatusOf, cancel);
        status = status with { Archive = Archive(), Retention = Retention(), Members = Members() };
        return status with { Time = DateTimeOffset.UtcNow }; // Last, so that a client can measure how far the clocks differ.
    }

    /// <summary>Returns the status without the reports that visit the archives of all tenants.</summary>
    internal ReplicaReport StatusOf(CoreHost host) =>
        host.Status(Environment.ProcessId, version) with { ArchiveTrouble = ArchiveTrouble(), Runtime = Environment.Version.ToString() };

    /// <inheritdoc />
    public async Task<(uint Epoch, ulong Position)> GetFeedRestartAsync(CancellationToken cancel)
    {
        while (await AskAnyTimeAsync(host => host.LacksState, cancel)) await Task.Delay(StatePause, cancel);
        return await AskAsync(host => host.Feed.LastRestart, cancel);
    }

    /// <inheritdoc />
    public Task<AlarmPage> GetAlarmsAsync(long after, int limit, long? known, bool withMoves, CancellationToken cancel) =>
        AskAsync(host => host.Correlation.Store.After(after, limit, known, withMoves), cancel);

    /// <inheritdoc />
    public Task<Alarm?> FindAlarmAsync(AlarmId id, CancellationToken cancel) =>
        AskAsync(host => host.Correlation.Store.Find(id), cancel);

    /// <inheritdoc />
    public Task<T> QueryAsync<T>(Func<ReplicatedState, T> query, CancellationToken cancel) => AskAsync(host => query(host.State), cancel);

    /// <inheritdoc />
    public Task<DeliveredBatch?> FindBatchAsync(string edge, ulong incarnation, ulong seq, CancellationToken cancel) =>
        FindBatchAsync(tenant: 0, edge, incarnation, seq, cancel);

    /// <inheritdoc />
    public Task<Rejection?> DecideAsync(ReadOnlyMemory<byte> decision, string sender, CancellationToken cancel) =>
        AskAnyTimeAsync(host => host.Decide(decision.Span, TimeProvider.System.GetUtcNow(), sender), cancel);

    /// <inheritdoc />
    public Task RequestSealAsync(long size, CancellationToken cancel) => AskAsync(
        host =>
        {
            host.Replica.Seals?.Request(size);
            return true;
        },
        cancel);

    /// <inheritdoc />
    public Task<Approval?> GetPermitAsync(string core, CancellationToken cancel) => AskAsync(host => host.Permit(core), cancel);

    /// <inheritdoc />
    public Task<RestartPoint> GetRestartPointAsync(CancellationToken cancel) => AskAnyTimeAsync(host => host.RestartPoint(), cancel);

    /// <inheritdoc />
    public Task<ReadOnlyMemory<byte>> GetRestartStateAsync(CancellationToken cancel) => AskAnyTimeAsync(
        host =>
        {
            var state = new ArrayBufferWriter<byte>();
            if (!host.Replica.Order.LacksStart) host.Replica.Order.Epoch.WriteStateForRestart(state);
            return state.WrittenMemory;
        },
        cancel);

    /// <inheritdoc />
    public async Task<string?> RestartAsync(RestartRequest request, CancellationToken cancel)
    {
        var refusal = await AskAnyTimeAsync(host => host.Restart(request, TimeProvider.System.GetUtcNow()), cancel);
        if (refusal is null) _restart = request.Decision;
        return refusal;
    }

    /// <inheritdoc />
    public ReadOnlyMemory<byte>? DescriptionAfter(uint epoch) =>
        descriptions.After(epoch) ?? (_restart is { } restart && restart.Epoch == epoch ? restart.ToBytes() : null);

    /// <summary>Passes the progress of the archive to <see cref="CoreHost.Pacer"/>.</summary>
    public async Task ReportArchivedAsync(ulong next, JournalPlace? last, CancellationToken cancel) => await AskAnyTimeAsync(
        host =>
        {
            host.Pacer?.OnProgress(next, last);
            return true;
        },
        cancel);

    /// <summary>Returns the description of the current epoch as it holds within a tenant.</summary>
    internal DomainDescription ViewOf(DomainTenant tenant) => _epoch.Domain.ViewOf(tenant);

    /// <summary>Returns a reader of one tenant's entries, or with null of those of all tenants.</summary>
    internal IFeedReader Open(OutputContent content, bool readsFetched, ushort? tenant) => new Reader(this, content, readsFetched, tenant);

    /// <summary>
    /// Returns a delivered batch if it belongs to a tenant. Only the archive has what remains of a redacted one.
    /// </summary>
    internal async Task<DeliveredBatch?> FindBatchAsync(
        ushort tenant, string edge, ulong incarnation, ulong seq, CancellationToken cancel) =>
        !(await ReadRedactions(cancel)).Touches(new(edge, incarnation, seq, 0))
        && await AskAsync(host => host.LocateBatch(edge, incarnation, seq), cancel) is var (stream, stored)
        && stored.Read() is { } batch && BatchHeader.TryRead(batch.Header.Span, out var header)
        && _epoch.Domain.TenantOf(header) == tenant
            ? new(stream, seq, new(
                BatchFormats.At(_epoch.Domain.FeatureLevel).Readable(batch.Payload, header.UnpackedLength),
                BatchFormats.At(_epoch.Domain.FeatureLevel).Rejects(batch.Payload.Span, header.UnpackedLength) ? 0 : header.UnpackedLength))
            : null;

    /// <summary>Continues with the feed of the next epoch. Open readers follow.</summary>
    internal void Continue(Feed nextFeed, DomainDescription nextDomain)
    {
        var ended = _epoch;
        _epoch = new(nextFeed, nextDomain);
        ended.Feed.Growth.End();
    }

    /// <summary>
    /// Asks about the agreed state. If f + 1 new replicas gave their empty one, a client would believe it. A change that is made from it
    /// would replace the real rules, outputs or people.
    /// </summary>
    /// <exception cref="StateMissingException">The replica lacks the state with which the epoch began.</exception>
    internal async Task<T> AskAsync<T>(Func<CoreHost, T> question, CancellationToken cancel)
    {
        var (lacksStart, answer) = await AskAnyTimeAsync(host => (host.LacksState, question(host)), cancel);
        return lacksStart ? throw new StateMissingException() : answer;
    }

    /// <summary>Asks about the replica itself, or reads its feed from a known position, which waits for what is not there yet.</summary>
    internal async Task<T> AskAnyTimeAsync<T>(Func<CoreHost, T> question, CancellationToken cancel)
    {
        var request = new Question<T>(question);
        if (!await post(HostInput.OfRequest(request), cancel)) throw new InvalidOperationException("The replica has stopped.");
        return await request.Answered.WaitAsync(cancel);
    }

    private Task<StoredBatch?[]> LocateAsync(IReadOnlyList<(StreamIncarnation Source, ulong Seq)> batches, CancellationToken cancel) =>
        AskAnyTimeAsync(host => batches.Select(one => host.Replica.Locate(one.Source, one.Seq)).ToArray(), cancel);

    /// <summary>Positions and counts are wrong until the replica has the state of its epoch, so those requests check that first.</summary>
    private sealed class Reader(CoreReadModel model, OutputContent content, bool readsFetched, ushort? tenant) : IFeedReader
    {
        private (Epoch? Epoch, FeedReader? Reader) _open;

        private FeedReader Current
        {
            get
            {
                var epoch = model._epoch;
                if (_open.Epoch == epoch) return _open.Reader!;
                _open = (epoch, new(epoch.Feed, content, tenant, source => StreamNames.Of(epoch.Domain, source), model.LocateAsync)
                {
                    ReadsFetched = readsFetched,
                });
                return _open.Reader!;
            }
        }

        public async Task<FeedPart> ReadAsync(ulong position, CancellationToken cancel)
        {
            while (true)
            {
                var reader = Current;
                var part = await reader.ReadAsync(position, cancel);
                if (part.IsGap && readsFetched)
                {
                    await WaitForFetchAsync(position, cancel);
                    part = await reader.ReadAsync(position, cancel);
                }

                if (reader != Current) continue; // Two replicas had a share in it.
                if (!readsFetched || await model.ReadRedactions(cancel) is not { Last: not null } erased) return part;
                return part with { Entries = [.. part.Entries.Select(entry => entry with { Erased = erased })] };
            }
        }

        public async Task<(ulong Position, bool MayLack)> FindAsync(long? time, CancellationToken cancel)
        {
            await model.AskAsync(static _ => true, cancel);
            var found = Current.FindTime(time);
            if (!found.MayLack || !readsFetched) return found;
            await WaitForFetchAsync(1, cancel); // The time can be anywhere in what is missing.
            return Current.FindTime(time);
        }

        public async Task<long?> CountEventsAsync(ulong position, CancellationToken cancel)
        {
            if (tenant > 0) return null; // The count includes the events of other tenants.
            await model.AskAsync(static _ => true, cancel);
            return Current.CountEvents(position);
        }

        public async Task ReachAsync(ulong position, CancellationToken cancel)
        {
            Epoch epoch;
            do
            {
                epoch = model._epoch;
                await epoch.Feed.Growth.ReachAsync(position, cancel);
            }
            while (epoch != model._epoch);
        }

        // A gap that is reported early would, together with a liar's, make the client skip events.
        public async Task WaitForFetchAsync(ulong position, CancellationToken cancel)
        {
            while (await model.AskAnyTimeAsync(host => host.Feed.IsFetching(position), cancel)) await Task.Delay(StatePause, cancel);
        }
    }

    /// <summary>A request that needs a running replica.</summary>
    internal interface IQuery : IHostRequest;

    private sealed record Epoch(Feed Feed, DomainDescription Domain);

    private sealed class Question<T>(Func<CoreHost, T> question) : IQuery
    {
        private readonly TaskCompletionSource<T> _answer = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public Task<T> Answered => _answer.Task;

        public void Answer(object host)
        {
            try
            {
                _answer.TrySetResult(question((CoreHost)host));
            }
            catch (Exception wrong) when (wrong is not InvariantViolationException)
            {
                _answer.TrySetException(wrong); // What a client sends ends only its own question.
            }
        }
    }
}
