using Massif.Events;
using Massif.Mis.Edge.Quiet;
using Massif.Mis.Edge.Tenants;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Storage.Marks;

namespace Massif.Mis.Edge;

/// <summary>An input's request to be told when the events of its tenant are durable.</summary>
/// <param name="Tenant">The tenant.</param>
/// <param name="Number">The number of the request.</param>
/// <param name="IsAwaited">Whether a sender waits for the response.</param>
internal readonly record struct ServedQuestion(TenantPath Tenant, long Number, bool IsAwaited);

/// <summary>The open batches of the tenants that one stream of a shared edge serves, besides its owner.</summary>
/// <remarks>
/// Each batch costs every node a fixed amount, so all tenants share a budget for those that are not full, and the oldest goes
/// first. With many busy tenants a batch therefore waits, and grows. A quiet tenant's batch overtakes them. Unless a sender
/// waits for it, no batch leaves before its round.
/// </remarks>
/// <param name="timer">The delays of the stream.</param>
/// <param name="pace">The rounds of the stream.</param>
/// <param name="requestWatermark">Asks the other edges for promises up to a time.</param>
/// <param name="publish">Takes a closed batch, which it must copy.</param>
internal sealed class ServedBatches(BatchTimer timer, BatchPace pace, Action<long> requestWatermark, ServedBatches.Publisher publish)
{
    /// <summary>The budget: as many batches as an edge without tenants closes at the default delay.</summary>
    public const int BatchesPerSecond = 200;

    /// <summary>Above this memory of all open batches, the oldest is closed without regard to the budget.</summary>
    public const int MaxOpenBytes = 64 * 1024 * 1024;

    /// <summary>The pause between the oldest batches while the cores lag. Those would only queue, and larger ones cost less.</summary>
    public const int LaggingMilliseconds = 25;

    private const int BurstMilliseconds = 100;
    private const int BusyMilliseconds = 1_000; // For so long after a large batch, its tenant does not count as quiet.
    private const int LaggingBusyMilliseconds = 10_000; // The same while the cores lag: a busy tenant's turns are then seconds apart.

    private readonly Dictionary<ushort, OpenBatch> _byTenant = [];
    private readonly LinkedList<OpenBatch> _open = []; // Oldest first.
    private readonly LinkedList<OpenBatch> _prompt = []; // Those of them that overtake.
    private readonly LinkedList<OpenBatch> _paced = []; // Those that will overtake from their round on.
    private readonly Queue<ServedQuestion> _covered = [];
    private readonly Stack<byte[]> _freePages = [];
    private readonly RateQuota _budget = new(BatchesPerSecond, BurstMilliseconds);
    private readonly BatchBuilder _builder = new();
    private readonly OpenMarks _marks = new(); // Those of the builder.
    private OpenBatch? _last; // Events of one tenant often follow each other.
    private bool _wasPrompt;
    private bool _coresLag;
    private long _lastTime; // Of the last batch. Its round can be later than the trusted time, which advances only with events.
    private int _openBytes;
    private int _awaited; // The open batches for which a sender waits.
    private Instant? _pausedUntil;

    /// <summary>Takes a closed batch.</summary>
    public delegate void Publisher(BatchBuilder batch, ushort tenant, SourceMark[] marks, long trusted, in ClockReading now);

    /// <summary>Gets how many events were added since the start.</summary>
    public long Events { get; private set; }

    /// <summary>Gets the trusted time of the oldest event that waits; null if none does.</summary>
    public long? OldestTime => _open.First?.Value.FirstTime;

    /// <summary>Gets when <see cref="CloseDue"/> has something to do.</summary>
    public Instant? NextDeadline => Instant.Earlier(CloseDeadline, _paced.First?.Value.Round?.Due);

    private Instant? CloseDeadline =>
        Instant.Earlier(OldestDue, PromptDue) is not { } due ? null : due > _budget.PaidUntil ? due : _budget.PaidUntil;

    private Instant? PromptDue => _prompt.First?.Value.PromptSince.PlusMilliseconds(timer.DelayMilliseconds);

    private Instant? OldestDue
    {
        get
        {
            if (_open.First?.Value is not { } oldest) return null;
            var due = oldest.Since.PlusMilliseconds(Math.Max(timer.DelayMilliseconds, oldest.IsAwaited ? 0 : timer.BusyDelayMilliseconds));
            if (_awaited == 0 && oldest.Round is { } round) due = round.Due;
            return _awaited == 0 && _pausedUntil > due ? _pausedUntil : due;
        }
    }

    /// <summary>Adds an event to the batch of a tenant.</summary>
    public void Add(ushort tenant, in EventView view, in SourceMark mark, long trusted, in ClockReading now)
    {
        var batch = _last = _last?.Tenant == tenant ? _last : BatchOf(tenant);
        if (batch.Events.Count == 0) Open(batch, view.TimeObserved, now);
        _openBytes -= batch.MemoryBytes;
        batch.Events.Add(view);
        if (mark.IsSet) (batch.Marks ??= []).Enqueue((batch.Events.Count, mark));
        _openBytes += batch.MemoryBytes;
        Events++;
        if (view.Parser == EventParser.Internal) Hurry(batch, now.Now); // The cores act on an edge's own events.
        if (batch.Round is not null && BatchPace.IsLarge(batch.Events.Count, batch.Events.BatchBytes)) EndRounds();
        if (batch.IsFull) Close(batch, trusted, now);
        while (_openBytes > MaxOpenBytes) Close(_open.First!.Value, trusted, now);
    }

    /// <summary>Keeps a question until the open batch of its tenant is closed. False if there is no such batch.</summary>
    public bool TryDefer(in ServedQuestion question, Instant now)
    {
        if (_byTenant.GetValueOrDefault(question.Tenant.Number) is not { Events.Count: > 0 } batch) return false;
        batch.Questions.Add(question);
        if (question.IsAwaited && !batch.IsAwaited) _awaited++;
        batch.IsAwaited |= question.IsAwaited;
        if (question.IsAwaited) Hurry(batch, now);
        return true;
    }

    /// <summary>Returns a deferred question whose batch was closed.</summary>
    public bool TryTakeCovered(out ServedQuestion question) => _covered.TryDequeue(out question);

    /// <summary>Closes the batches that are due, as far as the budget allows.</summary>
    public void CloseDue(long trusted, bool coresLag, in ClockReading now)
    {
        _coresLag = coresLag;
        while (_paced.First?.Value is { } first && first.Round?.Due <= now.Now) Hurry(first, first.Since);
        while (CloseDeadline <= now.Now)
        {
            // While both kinds wait, they alternate, so that neither can starve the other.
            _wasPrompt = PromptDue <= now.Now && !(_wasPrompt && OldestDue <= now.Now);
            Close((_wasPrompt ? _prompt : _open).First!.Value, trusted, now);
            _budget.Spend(1, now.Now);
            if (coresLag && !_wasPrompt) _pausedUntil = now.Now.PlusMilliseconds(LaggingMilliseconds);
        }
    }

    /// <summary>Closes all batches.</summary>
    public void CloseAll(long trusted, in ClockReading now)
    {
        while (_open.First is { Value: var oldest }) Close(oldest, trusted, now);
    }

    private OpenBatch BatchOf(ushort tenant)
    {
        if (!_byTenant.TryGetValue(tenant, out var batch)) _byTenant.Add(tenant, batch = new(tenant, _freePages));
        return batch;
    }

    private void Open(OpenBatch batch, long firstTime, in ClockReading now)
    {
        (batch.Since, batch.FirstTime, batch.IsAwaited, batch.Round) = (now.Now, firstTime, false, pace.RoundFor(now));
        batch.IsQuiet = !(now.Now < batch.LastLarge?.PlusMilliseconds(_coresLag ? LaggingBusyMilliseconds : BusyMilliseconds));
        _open.AddLast(batch.AsOpen);
        if (batch.Round is null) Hurry(batch, now.Now);
        else if (batch.IsQuiet) _paced.AddLast(batch.AsPrompt);
    }

    // The oldest batch goes first, so none may wait in front of a large one.
    private void EndRounds()
    {
        foreach (var batch in _open) batch.Round = null;
        while (_paced.First?.Value is { } first) Hurry(first, first.Since);
    }

    private void Hurry(OpenBatch batch, Instant since)
    {
        if (!batch.IsQuiet || batch.AsPrompt.List == _prompt) return;
        batch.AsPrompt.List?.Remove(batch.AsPrompt);
        batch.PromptSince = since;
        _prompt.AddLast(batch.AsPrompt);
    }

    private void Close(OpenBatch batch, long trusted, in ClockReading now)
    {
        pace.OnClosed(now.Now);
        if (batch.Round is { } round && round.Due <= now.Now) trusted = round.TimeOf(trusted, now);
        else requestWatermark(trusted);
        _lastTime = trusted = Math.Max(trusted, Math.Min(_lastTime, now.WallNanoseconds));
        batch.AsPrompt.List?.Remove(batch.AsPrompt);
        _open.Remove(batch.AsOpen);
        if (batch.IsAwaited) _awaited--;
        if (batch.Events.Count >= BatchTimer.BusyEvents) batch.LastLarge = now.Now;
        _openBytes -= batch.MemoryBytes;
        for (var moved = 0; batch.Events.Count > 0;)
        {
            batch.Events.MoveTo(_builder);
            Invariant.Holds(_builder.Count > 0); // Every event fits into an empty batch.
            moved += _builder.Count;
            while (batch.Marks?.TryPeek(out var next) == true && next.Event <= moved) _marks.Add(batch.Marks.Dequeue().Mark);
            publish(_builder, batch.Tenant, _marks.Take(), trusted, now);
            _builder.Reset();
        }

        batch.Marks = null;
        batch.Questions.ForEach(_covered.Enqueue);
        batch.Questions.Clear();
    }

    private sealed class OpenBatch
    {
        // The headers need room too. If they need more, the last events become a second batch.
        private const int FullBytes = BatchBuilder.BytesMax / 16 * 15;
        private const int BytesPerMark = 96; // With the unused places of the queue.

        public OpenBatch(ushort tenant, Stack<byte[]> freePages) =>
            (Tenant, Events, AsOpen, AsPrompt) = (tenant, new(freePages), new(this), new(this));

        public ushort Tenant { get; }

        public EventQueue Events { get; }

        /// <summary>Gets or sets the marks, each with the number of its event from 1; null if there are none.</summary>
        public Queue<(int Event, SourceMark Mark)>? Marks { get; set; }

        public int MemoryBytes => Events.MemoryBytes + (BytesPerMark * (Marks?.Count ?? 0));

        public LinkedListNode<OpenBatch> AsOpen { get; }

        public LinkedListNode<OpenBatch> AsPrompt { get; }

        public List<ServedQuestion> Questions { get; } = [];

        public bool IsFull => Events.Count == BatchBuilder.EventsMax || Events.BatchBytes >= FullBytes;

        public Instant Since { get; set; }

        public Round? Round { get; set; }

        public Instant PromptSince { get; set; }

        public Instant? LastLarge { get; set; }

        public long FirstTime { get; set; }

        public bool IsQuiet { get; set; }

        public bool IsAwaited { get; set; }
    }
}
