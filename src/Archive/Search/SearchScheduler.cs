using System.Diagnostics;

namespace Massif.Archive.Search;

/// <summary>How many searches may be in progress. Others are queued.</summary>
/// <param name="Total">The limit for all together.</param>
/// <param name="PerClient">The limit for one client.</param>
/// <param name="PerUser">The limit for one user of a client.</param>
public sealed record SearchLimits(int Total, int PerClient, int PerUser)
{
    /// <summary>Gets how many have a time slice at the same time. Default: the number of processors, from 2 to 6.</summary>
    public int Running { get; init; } = Math.Clamp(Environment.ProcessorCount, 2, 6);

    /// <summary>Gets how many may use a large amount of memory, each for a different client. Default 2.</summary>
    public int Large { get; init; } = 2;
}

/// <summary>Runs a bounded number of searches in time slices, so that a long one cannot starve the others. Thread-safe.</summary>
/// <remarks>
/// Slices rotate among clients, and within a client among its users. Of one user's searches, the one that has had the fewest goes first.
/// The caller bounds the queue: at a core, each waiting search holds a connection.
/// </remarks>
public sealed class SearchScheduler(SearchLimits limits)
{
    private static readonly TimeSpan Slice = TimeSpan.FromMilliseconds(20);

    private readonly object _gate = new();
    private readonly List<Turn> _queued = [], _started = [];
    private long _slices;

    private enum TurnState
    {
        Idle,
        Waiting,
        Running,
    }

    /// <summary>Runs a search on a thread of its own, because it blocks between its slices.</summary>
    /// <exception cref="OperationCanceledException">It was canceled.</exception>
    public async Task<T> RunAsync<T>(string client, string? user, Func<ISearchTurn, T> search, CancellationToken cancel)
    {
        var turn = new Turn(this, client, user, cancel);
        Update(() => _queued.Add(turn));
        try
        {
            await using var wake = cancel.Register(() => Update(() => { }));
            await turn.Admitted.Task.WaitAsync(cancel);
            return await Task.Factory.StartNew(() => turn.Run(search), cancel, TaskCreationOptions.LongRunning, TaskScheduler.Default);
        }
        finally
        {
            Update(() =>
            {
                _queued.Remove(turn);
                _started.Remove(turn);
            });
        }
    }

    /// <summary>Returns whether a search is the one that has to end for another reader to get a slot or memory.</summary>
    public bool BlocksOthers(ISearchTurn search)
    {
        lock (_gate) return _queued.Concat(_started).Any(turn => BlockerOf(turn) is { } one && one == search && !one.HasSameUser(turn));
    }

    private Turn? BlockerOf(Turn turn)
    {
        if (turn.State == TurnState.Waiting && !MayRun(turn))
            return _started.Find(other => other.HasMemory && turn.HasSameClient(other)) ?? _started.Find(other => other.HasMemory);
        var own = _started.Count(turn.HasSameUser);
        if (turn.Admitted.Task.IsCompleted || own >= limits.PerUser) return null;
        var rivals = _started.Count(turn.HasSameClient) < limits.PerClient ? _started : _started.FindAll(turn.HasSameClient);
        return rivals.Where(other => _started.Count(other.HasSameUser) > own).MaxBy(other => _started.Count(other.HasSameUser));
    }

    private void Update(Action change)
    {
        lock (_gate)
        {
            change();
            while (_queued.Where(MayStart).MinBy(turn => _started.Count(turn.HasSameClient)) is { } next) Start(next);
            while (_started.Count(turn => turn.State == TurnState.Running) < limits.Running
                && _started.Where(MayRun).MinBy(turn => (turn.ClientServed, turn.UserServed, turn.Slices)) is { } next) Grant(next);
            Monitor.PulseAll(_gate);
        }
    }

    private bool MayStart(Turn turn) => _started.Count < limits.Total
        && _started.Count(turn.HasSameClient) < limits.PerClient && _started.Count(turn.HasSameUser) < limits.PerUser;

    private bool MayRun(Turn turn) => turn.State == TurnState.Waiting && (turn.HasMemory || !turn.NeedsMemory
        || (_started.Count(other => other.HasMemory) < limits.Large
            && !_started.Exists(other => other.HasMemory && turn.HasSameClient(other))));

    private void Start(Turn turn)
    {
        turn.ClientServed = _started.Find(turn.HasSameClient)?.ClientServed ?? _slices;
        turn.UserServed = _started.Find(turn.HasSameUser)?.UserServed ?? _slices;
        _queued.Remove(turn);
        _started.Add(turn);
        turn.Admitted.SetResult();
    }

    private void Grant(Turn turn)
    {
        (turn.State, turn.HasMemory) = (TurnState.Running, turn.NeedsMemory);
        turn.Slices++;
        _slices++;
        foreach (var other in _started.Where(turn.HasSameClient)) other.ClientServed = _slices;
        foreach (var other in _started.Where(turn.HasSameUser)) other.UserServed = _slices;
    }

    private sealed class Turn(SearchScheduler scheduler, string client, string? user, CancellationToken cancel) : ISearchTurn
    {
        private readonly (string Client, string? User) _owner = (client, user);
        private int _thread;
        private long _sliceBegan;

        public TaskCompletionSource Admitted { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public TurnState State { get; set; }

        public bool NeedsMemory { get; private set; }

        public bool HasMemory { get; set; }

        /// <summary>Gets or sets the number of the last slice that its client got.</summary>
        public long ClientServed { get; set; }

        /// <summary>Gets or sets the number of the last slice that its user got.</summary>
        public long UserServed { get; set; }

        public long Slices { get; set; }

        public bool IsAlone
        {
            get
            {
                lock (scheduler._gate) return scheduler._started.Count == 1;
            }
        }

        private bool IsOwnThread => Environment.CurrentManagedThreadId == _thread;

        public bool HasSameClient(Turn other) => _owner.Client == other._owner.Client;

        public bool HasSameUser(Turn other) => _owner == other._owner;

        public T Run<T>(Func<ISearchTurn, T> search)
        {
            _thread = Environment.CurrentManagedThreadId;
            Yield();
            return search(this);
        }

        public void Yield()
        {
            cancel.ThrowIfCancellationRequested();
            if (IsOwnThread && (State != TurnState.Running || Stopwatch.GetElapsedTime(_sliceBegan) >= Slice)) WaitForSlice();
        }

        public void Release()
        {
            if (IsOwnThread) scheduler.Update(() => State = TurnState.Idle);
        }

        public void ReserveMemory()
        {
            ReadMeter.Current?.Charge(ReadMeter.MaxBytes);
            if (!IsOwnThread || HasMemory) return;
            NeedsMemory = true;
            WaitForSlice();
        }

        private void WaitForSlice()
        {
            lock (scheduler._gate)
            {
                scheduler.Update(() => State = TurnState.Waiting);
                while (State != TurnState.Running && !cancel.IsCancellationRequested) Monitor.Wait(scheduler._gate);
            }

            cancel.ThrowIfCancellationRequested();
            _sliceBegan = Stopwatch.GetTimestamp();
        }
    }
}
