using System.Buffers;
using System.Collections.Immutable;
using Massif.Cep;
using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Core.Api;
using Massif.Mis.Core.Members;
using Massif.Mis.Core.Outputs;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Replicated.Alarms;
using Massif.Replicated.Commands;
using Massif.Replicated.Rules;

namespace Massif.Mis.Core;

/// <summary>The API's view of a running replica: every question is an input of the host and answered in one of its turns.</summary>
/// <param name="post">Posts an input to the host's inbox for questions, waiting while it is full; false when the host has ended.</param>
/// <param name="growth">Tells when the feed has grown.</param>
/// <param name="descriptions">The descriptions that the node received.</param>
/// <param name="version">Version of the program.</param>
public sealed class CoreReadModel(
    Func<HostInput, CancellationToken, ValueTask<bool>> post,
    FeedGrowth growth,
    DescriptionFiles descriptions,
    string version) : ICoreReadModel
{
    private static readonly TimeSpan StatePause = TimeSpan.FromMilliseconds(100);

    private volatile SignedText? _restart; // The last one that the host took. Its file is written when the epoch has ended.

    /// <summary>Gets or sets what says why no new events can be searched; null if nothing is wrong.</summary>
    public Func<string?> ArchiveTrouble { get; set; } = static () => null;

    /// <summary>Gets or sets what returns the machines that help this replica to correlate.</summary>
    public Func<ImmutableArray<MemberStatus>> Members { get; set; } = static () => [];

    /// <summary>Gets the function that describes the core's features. It is called in a turn of the host.</summary>
    public required Func<CoreFeatures> Features { get; init; }

    /// <inheritdoc />
    public Task<CoreFeatures> GetFeaturesAsync(CancellationToken cancel) => AskAnyTimeAsync(_ => Features(), cancel);

    /// <inheritdoc />
    public IFeedReader OpenFeed(OutputContent content) => new Reader(this, growth, content);

    /// <inheritdoc />
    public async Task<CoreStatus> GetStatusAsync(CancellationToken cancel)
    {
        var status = await AskAnyTimeAsync(host => host.Status(Environment.ProcessId, version), cancel);
        status = status with { ArchiveTrouble = ArchiveTrouble(), Members = Members() };
        return status with { Time = DateTimeOffset.UtcNow }; // Last, so that a client can measure how far the clocks differ.
    }

    /// <inheritdoc />
    public async Task<(uint Epoch, ulong Position)> GetFeedRestartAsync(CancellationToken cancel)
    {
        while (await AskAnyTimeAsync(host => host.Replica.Order.LacksStart, cancel)) await Task.Delay(StatePause, cancel);
        return await AskAsync(host => host.Feed.LastRestart, cancel);
    }

    /// <inheritdoc />
    public Task<AlarmPage> GetAlarmsAsync(long after, int limit, long? known, CancellationToken cancel) =>
        AskAsync(host => host.Correlation.Store.After(after, limit, known), cancel);

    /// <inheritdoc />
    public Task<Alarm?> FindAlarmAsync(AlarmId id, CancellationToken cancel) =>
        AskAsync(host => host.Correlation.Store.Find(id), cancel);

    /// <inheritdoc />
    public Task<AlarmCasesPage> GetAlarmCasesAsync(long after, CancellationToken cancel) =>
        AskAsync(host => host.Cases.After(after), cancel);

    /// <inheritdoc />
    public Task<CommandPage> GetCommandsAsync(long after, CancellationToken cancel) =>
        AskAsync(host => host.Commands.After(after), cancel);

    /// <inheritdoc />
    public Task<DeliveredBatch?> FindBatchAsync(string edge, ulong incarnation, ulong seq, CancellationToken cancel) =>
        AskAsync(host => host.FindBatch(edge, incarnation, seq), cancel);

    /// <inheritdoc />
    public Task<Rejection?> DecideAsync(ReadOnlyMemory<byte> decision, CancellationToken cancel) =>
        AskAnyTimeAsync(host => host.Decide(decision.Span, TimeProvider.System.GetUtcNow()), cancel);

    /// <inheritdoc />
    public Task<Receipt?> FindReceiptAsync(string digest, CancellationToken cancel) =>
        AskAsync(host => host.State.Decisions.FindReceipt(digest), cancel);

    /// <inheritdoc />
    public Task<IReadOnlyList<PastDecision>> GetHistoryAsync(CancellationToken cancel) => AskAsync(host => host.History.Decisions, cancel);

    /// <inheritdoc />
    public Task<(string Text, long Version)> GetOutputsAsync(CancellationToken cancel) =>
        AskAsync(host => (host.Feed.Outputs.Text, host.Feed.OutputsVersion), cancel);

    /// <inheritdoc />
    public Task<(string Text, long Version)> GetRulesAsync(CancellationToken cancel) =>
        AskAsync(host => host.Correlation.DecidedRules, cancel);

    /// <inheritdoc />
    public Task<(string Text, long Version)> GetEarlierRulesAsync(CancellationToken cancel) =>
        AskAsync(host => (host.EarlierRules.Text, host.Correlation.DecidedRules.Version), cancel);

    /// <inheritdoc />
    public Task<(IReadOnlyList<RuleVersion> Versions, long Version)> GetRuleHistoryAsync(CancellationToken cancel) =>
        AskAsync(host => (host.EarlierRules.Versions, host.Correlation.DecidedRules.Version), cancel);

    /// <inheritdoc />
    public Task<(string? Text, long Version)> FindRulesAsync(long number, CancellationToken cancel) =>
        AskAsync(host => (host.EarlierRules.Find(number), host.Correlation.DecidedRules.Version), cancel);

    /// <inheritdoc />
    public Task<PeopleList> GetPeopleAsync(CancellationToken cancel) => AskAsync(host => host.People.List, cancel);

    /// <inheritdoc />
    public Task<RestartPoint> GetRestartPointAsync(CancellationToken cancel) => AskAnyTimeAsync(host => host.RestartPoint(), cancel);

    /// <inheritdoc />
    public Task<ReadOnlyMemory<byte>> GetRestartStateAsync(CancellationToken cancel) => AskAnyTimeAsync(
        host =>
        {
            var state = new ArrayBufferWriter<byte>();
            if (!host.Replica.Order.LacksStart) host.Replica.Order.WriteStateForRestart(state);
            return state.WrittenMemory;
        },
        cancel);

    /// <inheritdoc />
    public async Task<string?> RestartAsync(RestartRequest request, CancellationToken cancel)
    {
        ArgumentNullException.ThrowIfNull(request);
        var refusal = await AskAnyTimeAsync(host => host.Restart(request), cancel);
        if (refusal is null) _restart = request.Decision;
        return refusal;
    }

    /// <inheritdoc />
    public ReadOnlyMemory<byte>? DescriptionAfter(uint epoch) =>
        descriptions.After(epoch) ?? (_restart is { } restart && restart.Epoch == epoch ? restart.ToBytes() : null);

    /// <summary>
    /// Asks about the agreed state. If f + 1 new replicas gave their empty one, a client would believe it. A change that is made from it
    /// would replace the real rules, outputs or people.
    /// </summary>
    /// <exception cref="StateMissingException">The replica lacks the state with which the epoch began.</exception>
    private async Task<T> AskAsync<T>(Func<CoreHost, T> question, CancellationToken cancel)
    {
        var (lacksStart, answer) = await AskAnyTimeAsync(host => (host.Replica.Order.LacksStart, question(host)), cancel);
        return lacksStart ? throw new StateMissingException() : answer;
    }

    /// <summary>Asks about the replica itself, or reads its feed from a known position, which waits for what is not there yet.</summary>
    private async Task<T> AskAnyTimeAsync<T>(Func<CoreHost, T> question, CancellationToken cancel)
    {
        var request = new Question<T>(question);
        if (!await post(HostInput.OfRequest(request), cancel)) throw new InvalidOperationException("The replica has stopped.");
        return await request.Answered.WaitAsync(cancel);
    }

    /// <summary>Asks the host for each part. Only the host uses what is behind it.</summary>
    private sealed class Reader(CoreReadModel model, FeedGrowth growth, OutputContent content) : IFeedReader
    {
        private FeedReader? _reader;

        public Task<FeedPart> ReadAsync(ulong position, CancellationToken cancel) =>
            model.AskAnyTimeAsync(host => ReaderOf(host).Read(position), cancel);

        public Task<(ulong Position, bool MayLack)> FindAsync(long? time, CancellationToken cancel) =>
            model.AskAsync(host => time is { } since ? ReaderOf(host).FindTime(since) : (host.Feed.Head + 1, false), cancel);

        public Task<long?> CountEventsAsync(ulong position, CancellationToken cancel) =>
            model.AskAsync(host => ReaderOf(host).CountEvents(position), cancel);

        public Task ReachAsync(ulong position, CancellationToken cancel) => growth.ReachAsync(position, cancel);

        private FeedReader ReaderOf(CoreHost host) => _reader ??= host.OpenFeed(content);
    }

    private sealed class Question<T>(Func<CoreHost, T> question) : IHostRequest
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
