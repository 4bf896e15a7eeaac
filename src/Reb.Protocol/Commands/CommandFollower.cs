namespace Massif.Reb.Protocol;

/// <summary>
/// The commands at an edge: takes a state that f + 1 replicas signed, and sees to it that each command takes effect, and ends, as it should
/// (docs/internals/protocols/commands.md).
/// </summary>
public sealed partial class CommandFollower
{
    /// <summary>A block that the replicas do not confirm in this time is undone, in milliseconds (K6).</summary>
    public const int ConfirmMs = 30_000;

    /// <summary>How often the edge asks for the newest state, in milliseconds.</summary>
    public const int AskMs = 30_000;

    /// <summary>The shortest time between two questions, in milliseconds.</summary>
    public const int AskAgainMs = 1_000;

    /// <summary>How the detail of a report begins if a command has ended, but may still take effect.</summary>
    public const string NotLifted = "not lifted yet";

    private const int ApplyMs = 5_000; // The time that a firewall gets to carry out what it has fetched.
    private const int NewMs = 600_000; // An older block has been in force elsewhere; one more firewall must not put it at risk.
    private const string Stopped = "all commands are stopped at this edge";
    private const int OffersMax = 8; // Of one replica: while much changes, the others may be some states behind.
    private const int OfferBytesMax = 2 * 1024 * 1024;

    private readonly Dictionary<ulong, Progress> _progress = []; // One for each command of the state.
    private readonly List<CommandOffer>[] _offers;
    private readonly Quorums _quorums;
    private readonly uint _epoch;
    private readonly List<Lifting> _lifting = []; // What has ended, until the enforcers have a list without it.
    private AgreedClock _clock;
    private Instant? _next;
    private Instant _askAt;
    private ulong _question;

    /// <summary>Makes it with the state that the edge has stored.</summary>
    /// <param name="quorums">The quorums of the replicas.</param>
    /// <param name="epoch">The present epoch.</param>
    /// <param name="state">The state.</param>
    /// <param name="ended">The commands in it that have ended here.</param>
    /// <param name="question">A random number, so that answers to questions of an earlier run do not count.</param>
    public CommandFollower(
        Quorums quorums, uint epoch, CommandState state, IReadOnlyDictionary<ulong, CommandOutcome> ended, ulong question)
    {
        (_quorums, _epoch, _clock, _question, State) = (quorums, epoch, new(quorums), question, state);
        _offers = [.. Enumerable.Range(0, quorums.Replicas).Select(_ => new List<CommandOffer>())];
        foreach (var command in state.Commands.Values)
            _progress[command.Id] = new(command) { IsDurable = true, End = ended.TryGetValue(command.Id, out var end) ? end : null };
        Blocks = _progress.Values.Count(one => one.IsOpenBlock);
    }

    /// <summary>Gets the longest time for which this edge blocks something, whatever the replicas say (K7).</summary>
    public TimeSpan Longest { get; init; } = TimeSpan.FromDays(366);

    /// <summary>
    /// Gets whether a command is for this node. An edge and its agents follow the same state. A command for another node is reported as
    /// active when it is durable, and is never in force here (K10).
    /// </summary>
    public Func<EdgeCommand, bool> IsOwn { get; init; } = _ => true;

    /// <summary>Gets the state that was accepted last.</summary>
    public CommandState State { get; private set; }

    /// <summary>
    /// Gets whether differences do not lead to the newest state, so that the edge needs all of it: its own may come from a disk that was
    /// restored.
    /// </summary>
    public bool NeedsAll { get; private set; }

    /// <summary>Gets whether the operator of the edge has stopped all commands; see <see cref="Stop"/>.</summary>
    public bool IsStopped { get; private set; }

    /// <summary>Gets the commands that must be in force now: nothing else may be.</summary>
    public IEnumerable<EdgeCommand> InForce => IsStopped ? [] : _progress.Values.Where(one => one.IsDue).Select(one => one.Command);

    /// <summary>Gets how many blocks of the state have not ended here, whether they are in force already or not.</summary>
    public int Blocks { get; private set; }

    /// <summary>Gets the time of the replicas when a quorum had answered the latest question; null until then.</summary>
    public ClockSample? ClockSample => _clock.Sample;

    /// <summary>Gets when <see cref="OnDeadline"/> is due.</summary>
    public Instant? NextDeadline => Instant.Earlier(_next, _askAt);

    /// <summary>
    /// Begins after a start of the edge. A command that was not confirmed is undone at once, because it may be why the edge was restarted.
    /// What had ended is reported again, because a crash may have taken the report.
    /// </summary>
    /// <param name="now">The monotonic time.</param>
    /// <param name="own">The edge's own clock, nanoseconds since 1970 UTC.</param>
    /// <param name="effects">Gets the effects.</param>
    public void Start(Instant now, long own, ICommandEffects effects)
    {
        foreach (var one in _progress.Values) one.IsForOthers = !IsOwn(one.Command);
        foreach (var one in _progress.Values)
            if (one.End is { } outcome) effects.Report(one.Command, outcome, "");
        foreach (var one in _progress.Values.Where(one => one is { End: null, MustBeConfirmed: true }).ToList())
            End(one, CommandOutcome.Reverted, "the edge was restarted before the cores had confirmed it", effects);
        foreach (var one in _progress.Values.Where(one => one is { End: null, IsForOthers: false, Command.Kind: CommandKind.Collect }))
            End(one, CommandOutcome.Refused, "the edge was restarted before the collection finished; it is not run again", effects); // K11
        foreach (var one in _progress.Values.Where(one => one.End is null).ToList())
            if (effects.Refusal(one.Command) is { } stricter) End(one, CommandOutcome.Refused, stricter, effects); // Limits can change.
        foreach (var one in _progress.Values) Limit(one, now, own);
        Advance(now, own, effects);
        foreach (var one in _progress.Values) Answer(one, effects);
        Enforce(now, effects); // Also without commands: enforcers may still have those of a disk that was lost.
        Ask(now, effects);
    }

    /// <summary>Continues in the next epoch: its replicas may be others, and their signatures are for this epoch only.</summary>
    public CommandFollower ContinueIn(Quorums quorums, uint epoch, Instant now, ICommandEffects effects)
    {
        var next = new CommandFollower(quorums, epoch, State, new Dictionary<ulong, CommandOutcome>(), _question)
        {
            IsStopped = IsStopped,
            Longest = Longest,
            IsOwn = IsOwn,
            _clock = new(quorums, _clock),
        };
        next._lifting.AddRange(_lifting);
        foreach (var (id, one) in _progress) next._progress[id] = one;
        next.Blocks = Blocks;
        next.Plan();
        next.Ask(now, effects);
        return next;
    }

    /// <summary>A replica can be reached again, and may have news.</summary>
    public void OnReachable(Instant now) => _askAt = Instant.Earlier(_askAt, _lastAsk?.PlusMilliseconds(AskAgainMs) ?? now)!.Value;

    /// <summary>A replica answers a question with its clock.</summary>
    /// <remarks>
    /// An end that was computed from the edge's own clock does not count any more. After that the earliest one counts, so that no later
    /// answer can make a block longer (K5).
    /// </remarks>
    public void OnAnswer(ReplicaId from, ulong question, long time, Instant now)
    {
        if (!_clock.OnAnswer(from, question, time, now)) return;
        foreach (var one in _progress.Values.Where(one => one.End is null))
        {
            var end = EndOf(one, now, own: 0);
            (one.EndsBy, one.IsEndAgreed) = (one.IsEndAgreed && one.EndsBy < end ? one.EndsBy : end, true);
            if (one.Proof is not { } proof || question == proof.After || _lastAsk < proof.From) continue;
            one.Proof = null;
            if (!one.MustBeConfirmed) one.ConfirmBy = null;
            if (_lastAsk < one.AppliedBy) AwaitProof(one, now, one.AppliedBy!.Value); // Another firewall has fetched it meanwhile.
        }

        Plan();
    }

    /// <summary>
    /// A replica shows a state; its signature is valid. The state counts when f + 1 replicas have signed the same one, and it is newer than
    /// that of the edge (K3).
    /// </summary>
    public Verdict OnOffer(ReplicaId from, CommandOffer offer, Instant now, long own, ICommandEffects effects)
    {
        if (offer.Epoch != _epoch) return offer.Epoch < _epoch ? Verdict.Old : Verdict.Early;
        if (!CommandState.IsAfter(offer.Epoch, offer.Index, State))
            return (offer.Epoch, offer.Index, offer.Digest) == (State.Epoch, State.Index, State.Digest) ? Verdict.Duplicate : Verdict.Old;
        var offers = _offers[from.Index];
        if (offers.Exists(known => known.Index == offer.Index && known.Digest != offer.Digest)) return Verdict.Equivocation;
        offers.RemoveAll(known => known.Index == offer.Index);
        offers.Add(offer);
        while (offers.Count > OffersMax || (offers.Count > 1 && offers.Sum(one => (long)one.Bytes) > OfferBytesMax)) offers.RemoveAt(0);
        var same = _offers.SelectMany(one => one).Where(one => one.Index == offer.Index && one.Digest == offer.Digest).ToList();
        if (same.Count < _quorums.OneCorrect) return Verdict.Accepted;
        if (same.Select(Build).FirstOrDefault(built => built is not null) is not { } next)
        {
            NeedsAll = true;
            OnReachable(now);
            return Verdict.Accepted;
        }

        Accept(next, now, own, effects);
        return Verdict.Accepted;
    }

    /// <summary>A stored state is durable, as are all before it. Only now may its commands take effect (K4).</summary>
    public void OnDurable(uint epoch, long index, Instant now, ICommandEffects effects)
    {
        var isNew = false;
        foreach (var one in _progress.Values)
        {
            if (one.IsDurable || one.Epoch > epoch || (one.Epoch == epoch && one.Index > index)) continue;
            one.IsDurable = true;
            isNew |= one.IsDue;
            Answer(one, effects);
        }

        if (isNew) Enforce(now, effects);
    }

    /// <summary>Returns the time of the replicas, nanoseconds since 1970 UTC; null while it is not known.</summary>
    public long? TimeAt(Instant now) => _clock.IsKnown ? _clock.Read(now, 0) : null;

    /// <summary>The enforcers get a list with everything in <see cref="InForce"/>.</summary>
    /// <param name="list">Its number, from 1; rises with each list.</param>
    public void OnGiven(long list)
    {
        foreach (var one in _progress.Values)
            if (one.IsDue && one.List == 0) one.List = list;
        foreach (var one in _lifting)
            if (one.List == 0) one.List = list;
    }

    /// <summary>
    /// These commands block more than before, because an exception has ended. So they need another proof that they have not cut the edge
    /// off.
    /// </summary>
    public void OnGrown(IEnumerable<ulong> commands)
    {
        foreach (var id in commands)
            if (_progress.TryGetValue(id, out var one) && one.Told is not null)
                (one.Told, one.WasInForce) = ("it blocks more than before", false);
    }

    /// <summary>
    /// A firewall has fetched these blocks, so only now can they cut the edge off. New ones need another proof that they have not (K6).
    /// </summary>
    public void OnFetched(IEnumerable<ulong> commands, Instant now)
    {
        var from = now.PlusMilliseconds(ApplyMs);
        foreach (var id in commands)
        {
            if (IsStopped || _progress.GetValueOrDefault(id) is not { IsOpenBlock: true } one || !(now < one.NewUntil)) continue;
            one.AppliedBy = from;
            // A proof that is awaited is not put off, or many firewalls one after another would end the block.
            if (one.Proof is null) AwaitProof(one, now, from);
            _askAt = Instant.Earlier(_askAt, from)!.Value;
        }

        Plan();
    }

    /// <summary>The settings in <see cref="InForce"/> hold, and no others. They need no enforcer.</summary>
    /// <param name="failures">Why some cannot hold, by the ids of their commands.</param>
    /// <param name="effects">Gets the effects.</param>
    public void OnSettings(IReadOnlyDictionary<ulong, string> failures, ICommandEffects effects)
    {
        foreach (var one in _progress.Values.Where(one => one is { IsDue: true, NeedsEnforcers: false }))
        {
            if (one.Command.Kind == CommandKind.Collect && !IsStopped) continue; // It is reported when it has run.
            Tell(one, IsStopped ? Stopped : failures.GetValueOrDefault(one.Command.Id) ?? "", effects);
        }
    }

    /// <summary>A collection has run. Its command ends whether it succeeded or not (K11).</summary>
    public void OnCollected(ulong command, bool hasSucceeded, string detail, ICommandEffects effects)
    {
        if (_progress.GetValueOrDefault(command) is not { End: null } one) return;
        End(one, hasSucceeded ? CommandOutcome.Completed : CommandOutcome.Refused, detail, effects);
        Plan();
    }

    /// <summary>The enforcers have tried a list.</summary>
    /// <remarks>
    /// The replicas also confirm a block that has failed so far. When it works later, it needs another proof that it has not cut the edge
    /// off: answers to a question that was asked after that (K6).
    /// </remarks>
    /// <param name="result">What became of it.</param>
    /// <param name="now">The monotonic time.</param>
    /// <param name="effects">Gets the effects.</param>
    public void OnEnforced(EnforcedList result, Instant now, ICommandEffects effects)
    {
        var failures = result.Failures;
        AddUnknownLiftings(result);
        foreach (var one in _lifting.Where(one => one.List > 0 && WhyUnfinished(one.Command, one.List, result) is null).ToList())
        {
            var error = failures.GetValueOrDefault(one.Command.Id) ?? result.Error ?? "";
            if (error.Length == 0) _lifting.Remove(one);
            if (one.Told == error) continue;
            one.Told = error;
            effects.Report(one.Command, one.Outcome, error.Length == 0 ? one.Detail : $"{NotLifted}: {error}");
        }

        foreach (var one in _progress.Values.Where(one => one is { IsDue: true, NeedsEnforcers: true, List: > 0 }).ToList())
        {
            var unfinished = WhyUnfinished(one.Command, one.List, result);
            if (unfinished is not null && one.List > result.LateNumber) continue; // It still has time.
            var error = IsStopped ? Stopped : unfinished ?? failures.GetValueOrDefault(one.Command.Id) ?? "";
            if (one.Told == error) continue;
            // What has worked before has had its proof. An enforcer that fails once while the replicas are away must not end it.
            if (one is { Told.Length: > 0, IsOpenBlock: true } && (!one.WasInForce || one.Proof is not null) && !IsStopped)
            {
                AwaitProof(one, now, from: now);
                OnReachable(now);
                Plan();
            }

            Tell(one, error, effects);
        }
    }

    /// <summary>Stops all commands at this edge, or lets them take effect again (K7).</summary>
    public void Stop(bool isStopped, Instant now, ICommandEffects effects)
    {
        if (isStopped == IsStopped) return;
        IsStopped = isStopped;
        foreach (var one in _progress.Values) one.List = 0; // What became of earlier lists says nothing about it now.
        Enforce(now, effects);
    }

    /// <summary>Ends the commands whose time is over or that were not confirmed, and asks for news.</summary>
    public void OnDeadline(Instant now, long own, ICommandEffects effects)
    {
        if (_next <= now && Advance(now, own, effects)) Enforce(now, effects);
        if (_askAt <= now) Ask(now, effects);
    }
}
