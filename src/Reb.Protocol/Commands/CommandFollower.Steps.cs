namespace Massif.Reb.Protocol;

/// <content>The steps behind the inputs.</content>
public sealed partial class CommandFollower
{
    private static readonly TimeSpan LongestSetting = TimeSpan.FromDays(1); // A setting can drop events (K7).

    private Instant? _lastAsk;

    /// <summary>Returns the state that an offer makes; null if it does not follow the state of this edge.</summary>
    private CommandState? Build(CommandOffer offer)
    {
        if (!offer.Change.IsWhole && offer.From > State.Index) return null;
        var built = State.With(offer.Epoch, offer.Index, offer.Change);
        return built.Digest == offer.Digest ? built : null; // A replica can sign one state and send another.
    }

    private void Accept(CommandState next, Instant now, long own, ICommandEffects effects)
    {
        var before = State;
        (State, NeedsAll) = (next, false);
        foreach (var offers in _offers) offers.RemoveAll(one => one.Index <= next.Index);
        var changed = next.Commands.Values.Where(one => before.Commands.GetValueOrDefault(one.Target) != one).ToList();
        var removed = before.Commands.Keys.Where(target => !next.Commands.ContainsKey(target)).ToList();
        if (changed.Count + removed.Count > 0) effects.Store(next, new(false, changed, removed));

        var isOver = false;
        var left = next.Commands.Values.Select(one => one.Id).ToHashSet();
        foreach (var (id, one) in _progress.Where(one => !left.Contains(one.Key)).ToList())
        {
            _progress.Remove(id);
            if (one.End is not null) continue;
            if (one.IsOpenBlock) Blocks--;
            isOver |= one.IsGiven;
            Lift(one, CommandOutcome.Withdrawn, "", effects);
        }

        foreach (var command in changed) Take(command, now, own, effects);
        isOver |= Advance(now, own, effects);
        effects.Ask(0);
        if (isOver) Enforce(now, effects); // Lifting a block does not wait for the disk, which may be full.
    }

    private void Take(EdgeCommand command, Instant now, long own, ICommandEffects effects)
    {
        if (_progress.TryGetValue(command.Id, out var known))
        {
            known.Command = command;
            if (!command.IsConfirmed) return;
            if (known.Proof is not { } proof) known.ConfirmBy = null;
            else if (known.ConfirmBy is not null) known.ConfirmBy = proof.From.PlusMilliseconds(ConfirmMs);
            return;
        }

        var one = new Progress(command) { Epoch = State.Epoch, Index = State.Index, NewUntil = now.PlusMilliseconds(NewMs) };
        one.IsForOthers = !IsOwn(command);
        Limit(one, now, own);
        _progress.Add(command.Id, one);
        if (one.IsOpenBlock) Blocks++;
        if (effects.Refusal(command) is { } refusal) End(one, CommandOutcome.Refused, refusal, effects);
    }

    private void Limit(Progress one, Instant now, long own)
    {
        var most = one.Command.Kind is CommandKind.Set or CommandKind.Detail && Longest > LongestSetting ? LongestSetting : Longest;
        if (one.Command.IsBlock || one.Command.Kind is CommandKind.Set or CommandKind.Detail)
            one.Longest = new(now.Nanoseconds + (long)(most.TotalSeconds * 1e9));
        (one.EndsBy, one.IsEndAgreed) = (EndOf(one, now, own), _clock.IsKnown);
        one.IsInDoubt = !_clock.IsKnown && own >= one.Command.Until && one.Command.Kind != CommandKind.Query;
    }

    private Instant EndOf(Progress one, Instant now, long own)
    {
        var end = new Instant(now.Nanoseconds + Math.Clamp(one.Command.Until - _clock.Read(now, own), 0, long.MaxValue / 4));
        return Instant.Earlier(end, one.Longest)!.Value;
    }

    private void Enforce(Instant now, ICommandEffects effects)
    {
        foreach (var one in _progress.Values.Where(one => one.IsDue))
        {
            if (IsStopped)
            {
                (one.IsGiven, one.ConfirmBy) = (true, null);
                continue;
            }

            if (one.MustBeConfirmed) one.ConfirmBy ??= now.PlusMilliseconds(ConfirmMs);
            one.IsGiven = true;
        }

        Plan();
        effects.Enforce();
    }

    /// <summary>Ends what is over. Returns whether that changes what must be in force.</summary>
    private bool Advance(Instant now, long own, ICommandEffects effects)
    {
        var (isOther, time) = (false, _clock.Read(now, own));
        foreach (var one in _progress.Values.Where(one => one.End is null).ToList())
        {
            if (one.IsInDoubt && !_clock.IsKnown) continue;
            isOther |= one.IsInDoubt && time < one.Command.Until;
            one.IsInDoubt = false;
            CommandOutcome outcome;
            if (now >= one.EndsBy || time >= one.Command.Until) outcome = CommandOutcome.Expired;
            else if (now >= one.ConfirmBy) outcome = CommandOutcome.Reverted;
            else continue;
            var detail = outcome == CommandOutcome.Reverted ? "the cores did not confirm it within 30 s: it may have cut this edge off"
                : now >= one.Longest ? "it has reached the longest time that this edge allows" : "";
            isOther |= one.IsGiven;
            End(one, outcome, detail, effects);
        }

        Plan();
        return isOther;
    }

    private void End(Progress one, CommandOutcome outcome, string detail, ICommandEffects effects)
    {
        if (one.IsOpenBlock) Blocks--;
        (one.End, one.ConfirmBy) = (outcome, null);
        effects.StoreEnd(one.Command.Id, outcome);
        Lift(one, outcome, detail, effects);
    }

    /// <summary>Answers a question, once. No enforcer is needed for that, and also an edge that has stopped all commands answers.</summary>
    private static void Answer(Progress one, ICommandEffects effects)
    {
        if (one is { IsOnlyAnswered: true, IsDurable: true, End: null }) Tell(one, "", effects);
    }

    /// <summary>Reports whether a command is in force, if this is news.</summary>
    /// <param name="one">The command.</param>
    /// <param name="error">Why it is not; empty if it is.</param>
    /// <param name="effects">Gets the effects.</param>
    private static void Tell(Progress one, string error, ICommandEffects effects)
    {
        if (one.Told == error) return;
        one.Told = error;
        one.WasInForce |= error.Length == 0;
        effects.Report(one.Command, error.Length == 0 ? CommandOutcome.Active : CommandOutcome.Failed, error);
    }

    /// <summary>Returns which enforcers still work on a command; null if all have tried it.</summary>
    private static string? WhyUnfinished(EdgeCommand command, long list, EnforcedList result) =>
        list > result.Number ? result.Late : result.Unfinished.GetValueOrDefault(command.Id);

    /// <summary>Reports an end. That of something which was in force is reported when it is not any more.</summary>
    private void Lift(Progress one, CommandOutcome outcome, string detail, ICommandEffects effects)
    {
        if (one is { IsGiven: true, NeedsEnforcers: true }) _lifting.Add(new(one.Command, outcome, detail));
        else effects.Report(one.Command, outcome, detail);
    }

    /// <summary>An enforcer cannot lift a block that ended before the edge started. That is reported until it works, too.</summary>
    private void AddUnknownLiftings(EnforcedList result)
    {
        var known = _lifting.Select(one => one.Command.Id).ToHashSet();
        foreach (var id in result.Failures.Keys.Order())
        {
            var stored = _progress.GetValueOrDefault(id);
            if (known.Contains(id) || stored is { End: null }) continue;
            var command = stored?.Command ?? new(id, CommandKind.Deny, "of an earlier run", "", 0, IsConfirmed: true);
            _lifting.Add(new(command, CommandOutcome.Withdrawn, "") { List = Math.Max(1, result.Number) });
        }
    }

    /// <summary>The block ends in 30 s, unless the replicas answer a question that is asked from a time on (K6).</summary>
    private void AwaitProof(Progress one, Instant now, Instant from)
    {
        if (!one.MustBeConfirmed) one.ConfirmBy = now.PlusMilliseconds(ConfirmMs); // Otherwise the time runs already.
        one.Proof = (_question, from);
    }

    private void Plan()
    {
        _next = null;
        foreach (var one in _progress.Values.Where(one => one.End is null))
        {
            if (!one.IsInDoubt) _next = Instant.Earlier(_next, Instant.Earlier(one.EndsBy, one.ConfirmBy));
            else if (_clock.IsKnown) _next = Instant.Earlier(_next, _lastAsk); // At once.
        }
    }

    private void Ask(Instant now, ICommandEffects effects)
    {
        // One question that is lost must not end a block.
        var isAwaited = _progress.Values.Any(one => one is { Proof: not null, End: null });
        (_lastAsk, _askAt) = (now, now.PlusMilliseconds(isAwaited ? AgreedClock.AnswerMs : AskMs));
        _clock.Ask(++_question, now);
        effects.Ask(_question);
    }

    /// <summary>A command that has ended, and was in force.</summary>
    private sealed class Lifting(EdgeCommand command, CommandOutcome outcome, string detail)
    {
        public EdgeCommand Command { get; } = command;

        public CommandOutcome Outcome { get; } = outcome;

        public string Detail { get; } = detail;

        /// <summary>Gets or sets the number of the first list without it; 0 before there is one.</summary>
        public long List { get; set; }

        public string? Told { get; set; }
    }

    /// <summary>How far a command of the state is here.</summary>
    private sealed class Progress(EdgeCommand command)
    {
        public EdgeCommand Command { get; set; } = command;

        public uint Epoch { get; init; }

        public long Index { get; init; }

        public bool IsDurable { get; set; }

        public bool IsGiven { get; set; }

        /// <summary>Gets or sets the number of the first list with it; 0 before there is one.</summary>
        public long List { get; set; }

        public string? Told { get; set; }

        /// <summary>Gets or sets whether all enforcers have had all of it in force in this run.</summary>
        public bool WasInForce { get; set; }

        /// <summary>Gets or sets when the firewall that fetched it last has carried it out; null if none has fetched it.</summary>
        public Instant? AppliedBy { get; set; }

        public Instant EndsBy { get; set; }

        /// <summary>Gets or sets when it ends whatever the replicas say; null if the edge sets no limit.</summary>
        public Instant? Longest { get; set; }

        /// <summary>Gets or sets whether <see cref="EndsBy"/> comes from the clocks of the replicas.</summary>
        public bool IsEndAgreed { get; set; }

        /// <summary>
        /// Gets or sets whether it is over by the edge's own clock only, which may be wrong. It has no effect then, and has not ended (K5).
        /// </summary>
        public bool IsInDoubt { get; set; }

        public Instant? ConfirmBy { get; set; }

        /// <summary>Gets or sets which questions prove by their answers that the edge is not cut off; null if none is needed.</summary>
        public (ulong After, Instant From)? Proof { get; set; }

        /// <summary>Gets until when it counts as new; null if it is from an earlier run.</summary>
        public Instant? NewUntil { get; init; }

        public CommandOutcome? End { get; set; }

        public bool IsForOthers { get; set; }

        public bool IsOnlyAnswered => IsForOthers || Command.Kind == CommandKind.Query;

        public bool IsOpenBlock => End is null && Command.IsBlock;

        public bool NeedsEnforcers => Command.IsBlock || Command.Kind == CommandKind.Allow;

        /// <summary>Gets whether it must be in force now. A question is answered instead.</summary>
        public bool IsDue => IsDurable && End is null && !IsInDoubt && !IsOnlyAnswered;

        public bool MustBeConfirmed => Command is { IsConfirmed: false, IsBlock: true };
    }
}
