namespace Massif.Reb.Protocol.Tests.Commands;

/// <summary>The commands of one edge, with four replicas that say what the test wants, and a disk that answers when it should.</summary>
internal sealed class FollowerRig : ICommandEffects
{
    public const long Second = 1_000_000_000;

    /// <summary>Agreed time at the start, nanoseconds since 1970 UTC.</summary>
    public const long Start = 1_800_000_000 * Second;

    private static readonly Quorums Four = Quorums.ForGroupOf(4);

    private readonly Dictionary<ulong, CommandOutcome> _ended = [];
    private CommandState _stored = CommandState.Empty;
    private long _lists;

    public FollowerRig(CommandState? stored = null)
    {
        _stored = stored ?? _stored;
        Follower = Restart();
    }

    public CommandFollower Follower { get; private set; }

    /// <summary>Gets the monotonic time.</summary>
    public Instant Now { get; private set; } = new(77 * Second);

    /// <summary>Gets or sets the edge's own clock, as the difference to agreed time.</summary>
    public long Skew { get; set; }

    /// <summary>Gets or sets whether syncs are not answered.</summary>
    public bool IsDiskStuck { get; set; }

    /// <summary>Gets or sets the longest block that the edge allows.</summary>
    public TimeSpan Longest { get; set; } = TimeSpan.FromDays(30);

    /// <summary>Gets the targets that the edge's own limits forbid.</summary>
    public HashSet<string> Forbidden { get; } = [];

    /// <summary>Gets what was reported, as in "192.0.2.7 active".</summary>
    public List<string> Reports { get; } = [];

    /// <summary>Gets the questions, 0 for those that need no answer.</summary>
    public List<ulong> Questions { get; } = [];

    /// <summary>Gets what is blocked at the edge.</summary>
    public IReadOnlyList<string> Blocked { get; private set; } = [];

    /// <summary>Gets agreed time.</summary>
    public long Time => Start + Now.Nanoseconds - (77 * Second);

    private long Own => Time + Skew;

    public static EdgeCommand Deny(ulong id, string target, int seconds = 3_600, bool isConfirmed = false) =>
        new(id, CommandKind.Deny, target, "", Start + (seconds * Second), isConfirmed);

    public static CommandState State(long index, params EdgeCommand[] commands) =>
        CommandState.Empty.With(1, index, new(true, commands, []));

    /// <summary>The edge starts with what its disk has.</summary>
    public CommandFollower Restart()
    {
        Follower = new(Four, 1, _stored, _ended, question: (ulong)(1_000 * (Questions.Count + 1)))
        {
            Longest = Longest,
            IsOwn = command => command.Value != "another node",
        };
        Follower.Start(Now, Own, this);
        return Follower;
    }

    /// <summary>Gets or sets why nothing can be blocked; null if it can.</summary>
    public string? Failure { get; set; }

    /// <summary>These replicas sign a state and send it.</summary>
    public Verdict Offer(CommandState state, params int[] replicas) => Offer(state, CommandChange.WholeOf(state), replicas);

    /// <summary>These replicas sign a state and send a change that may make another one.</summary>
    public Verdict Offer(CommandState state, CommandChange change, params int[] replicas)
    {
        var verdict = Verdict.Accepted;
        foreach (var replica in replicas)
        {
            var offer = new CommandOffer(state.Epoch, state.Index, state.Digest, 0, change, 100);
            verdict = Follower.OnOffer(new((byte)replica), offer, Now, Own, this);
        }

        return verdict;
    }

    /// <summary>Replicas answer the last question with their clocks, as differences to agreed time.</summary>
    public void Answer(params long[] skews)
    {
        for (byte replica = 0; replica < skews.Length; replica++)
            Follower.OnAnswer(new(replica), Questions.Last(question => question != 0), Time + skews[replica], Now);
    }

    /// <summary>Time passes, and the edge does in time what is due.</summary>
    public void Pass(double seconds)
    {
        var end = Now.Nanoseconds + (long)(seconds * Second);
        while (Follower.NextDeadline is { } next && next.Nanoseconds <= end)
        {
            if (next > Now) Now = next;
            Follower.OnDeadline(Now, Own, this);
        }

        Now = new(end);
    }

    /// <summary>The disk answers for everything before.</summary>
    public void Sync() => Follower.OnDurable(Follower.State.Epoch, Follower.State.Index, Now, this);

    void ICommandEffects.Store(CommandState state, CommandChange change)
    {
        if (IsDiskStuck) return;
        _stored = state;
    }

    void ICommandEffects.StoreEnd(ulong command, CommandOutcome outcome) => _ended[command] = outcome;

    void ICommandEffects.Enforce()
    {
        Blocked = [.. Follower.InForce.Select(command => command.Target).Order(StringComparer.Ordinal)];
        Follower.OnGiven(++_lists);
        Follower.OnSettings(new Dictionary<ulong, string>(), this);
        if (!IsBusy) TellResult();
    }

    /// <summary>Gets or sets whether the enforcers say nothing by themselves.</summary>
    public bool IsBusy { get; set; }

    /// <summary>Makes a result of enforcers that are not all as fast.</summary>
    /// <param name="tried">The last list that all have tried.</param>
    /// <param name="late">The last one whose time is over.</param>
    /// <param name="unfinished">A command on which one still works; 0 for none.</param>
    public static EnforcedList Result(long tried, long late = 0, ulong unfinished = 0) => new(tried, new Dictionary<ulong, string>())
    {
        LateNumber = late,
        Late = "busy",
        Unfinished = unfinished == 0 ? new Dictionary<ulong, string>() : new() { [unfinished] = "busy" },
    };

    /// <summary>The enforcers say what became of the last list.</summary>
    public void TellResult()
    {
        var failures = Failure is null ? [] : Follower.InForce.ToDictionary(command => command.Id, _ => Failure);
        Follower.OnEnforced(new(_lists, failures, Error: Failure), Now, this);
    }

    void ICommandEffects.Report(EdgeCommand command, CommandOutcome outcome, string detail) =>
        Reports.Add($"{command.Target} {outcome.ToString().ToLowerInvariant()}");

    void ICommandEffects.Ask(ulong question) => Questions.Add(question);

    string? ICommandEffects.Refusal(EdgeCommand command) => Forbidden.Contains(command.Target) ? "the edge forbids it" : null;
}
