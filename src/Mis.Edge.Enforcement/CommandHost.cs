using System.Globalization;
using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Edge.Enforcement.Enforcers;
using Massif.Mis.Edge.Inputs;
using Massif.Mis.Edge.Settings;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using Massif.Telemetry;

namespace Massif.Mis.Edge.Enforcement;

/// <summary>What an edge has to say of a command.</summary>
/// <param name="Command">The command.</param>
/// <param name="Outcome">What became of it.</param>
/// <param name="Detail">Why; may be empty.</param>
internal readonly record struct CommandNews(EdgeCommand Command, CommandOutcome Outcome, string Detail);

/// <summary>The part of an edge or agent that carries out commands of the cores (docs/internals/protocols/commands.md).</summary>
/// <remarks>Like the edge host it is deterministic; <see cref="IEnforcement"/> is its only way out.</remarks>
internal sealed class CommandHost : ICommandEffects
{
    private const long SecondNanoseconds = 1_000_000_000;
    private const string Relayed = "relayed to agents, which report the outcome as events";

    private static readonly TimeSpan ClocksApart = TimeSpan.FromMinutes(1); // Of this edge and the cores; it makes no block longer.

    private readonly CommandOptions _options;
    private readonly IEnforcement? _enforcement;
    private readonly CommandLog _log;
    private readonly Queue<(long Ticket, uint Epoch, long Index)> _syncs = [];
    private readonly Queue<CommandNews> _news = [];
    private readonly Queue<object> _inbox = []; // Results and surroundings, which come between the turns.
    private readonly EnforcementTracker _tracker;
    private readonly Counters.Counter _inForce, _refused;
    private readonly VerdictCounters _onOffer;
    private CommandParts _parts;
    private StatementVerifier _verifier;
    private CommandFollower _follower;
    private EdgeSurroundings _surroundings = new(new Dictionary<AddressRange, string>(), false);
    private bool _isUnsynced;
    private bool _mustEnforce;
    private bool _mustName; // The cores have to be told the addresses of this machine.
    private long _number;
    private long? _time; // That of the cores, nanoseconds since 1970 UTC.
    private long _clockOffset; // How far the clock of this machine is ahead of it, in nanoseconds.
    private Dictionary<ulong, string> _withoutEffect = [];
    private IReadOnlyList<Block> _blocks = []; // The last list.
    private RestrictionList _restrictions = RestrictionList.None;
    private EnforcementResult? _result; // The last one.
    private string _told = ""; // The trouble that was reported last.

    /// <summary>Opens the stored commands and begins.</summary>
    /// <exception cref="Storage.StorageFormatException">They have another format version.</exception>
    public CommandHost(CommandOptions options, CommandParts parts, IEnforcement? enforcement, in ClockReading now)
    {
        (_options, _enforcement, _parts, _verifier) = (options, enforcement, parts, new(parts.Domain));
        Relay = parts.OnDemand.Relays ? new() : null;
        Clock = new(parts.Counters);
        _log = new(parts.Disk);
        var filters = _log.State.Commands.Values.Where(one => one is { Kind: CommandKind.Set, Target: EdgeSetting.Filter });
        Settings = new(parts.Sources, parts.Counters, parts.Earlier.Among(filters.Select(one => one.Value)));
        _tracker = new(options);
        _inForce = parts.Counters.Of("massif_commands_in_force");
        _refused = parts.Counters.Of("massif_command_messages_refused_total{reason=\"malformed\"}");
        _onOffer = new("commands", parts.Counters);
        _follower = new(parts.Domain.Quorums, parts.Domain.Epoch, _log.State, _log.Ended, parts.Nonce)
        {
            Longest = options.Longest,
            IsOwn = parts.IsOwn,
        };
        _follower.Start(now.Now, now.WallNanoseconds, this);
    }

    /// <summary>Gets what relays the state to agents; null if no listener does.</summary>
    public CommandRelay? Relay { get; }

    /// <summary>Gets the details and collections.</summary>
    public OnDemandCommands Demands => _parts.OnDemand;

    private bool IsEdge => _parts.Sources is not null;

    /// <summary>Gets why stored commands were given up; null if they were not.</summary>
    public string? Damage => _log.Damage;

    /// <summary>Gets the state that was accepted last.</summary>
    public CommandState State => _follower.State;

    /// <summary>Gets whether the cores have told this edge their time since it started.</summary>
    public bool HasAgreedTime => _time is not null;

    /// <summary>Gets when <see cref="EndTurn"/> is due without an input.</summary>
    public Instant? NextDeadline => _follower.NextDeadline;

    /// <summary>Gets the comparison of this edge's clock with the time of the cores.</summary>
    public ClockMonitor Clock { get; }

    /// <summary>Gets the settings that commands have changed.</summary>
    public CommandSettings Settings { get; }

    /// <summary>Gets why this edge does not block what it should, as far as single commands are not the reason; null if it does.</summary>
    public string? Error => _surroundings.IsStopped
        ? $"all commands are stopped, so nothing is blocked; delete {_surroundings.StopFile} to resume them"
        : _result?.Error;

    /// <summary>Takes <see cref="Error"/> if it must be reported, empty if there is none any more; null if there is no news.</summary>
    public string? TakeError()
    {
        var error = Error ?? "";
        return error == _told ? null : _told = error;
    }

    /// <summary>Takes the next thing to report; null if there is none.</summary>
    public CommandNews? TakeNews() => _news.TryDequeue(out var news) ? news : null;

    /// <summary>Returns the addresses of this machine if the cores have to be told now; else null.</summary>
    public IReadOnlyList<AddressRange>? TakeAddresses()
    {
        if (!_mustName || _surroundings.Own.Count == 0) return null;
        _mustName = false;
        return [.. _surroundings.Own.Take(_parts.AddressesMax)];
    }

    /// <summary>Makes <see cref="TakeAddresses"/> return them again.</summary>
    public void RepeatAddresses() => _mustName = true;

    /// <summary>Returns what is blocked, as the answer to a question.</summary>
    public string DescribeBlocks()
    {
        var failed = (_result?.Failures.Keys ?? []).Concat(_result?.Unfinished.Keys ?? []).ToHashSet();
        return CommandAnswers.OfBlocks(_blocks, _restrictions, failed, _tracker.IsEnforced, _surroundings.IsStopped);
    }

    /// <summary>Returns the limits of this edge, as the answer to a question.</summary>
    public string DescribeLimits() => CommandAnswers.OfLimits(_options, _surroundings);

    /// <summary>Something happened outside. It is processed at the end of the turn.</summary>
    public void Post(object message) => _inbox.Enqueue(message);

    /// <summary>A link came up or went down.</summary>
    public void OnLinkChange(Instant now) => _follower.OnReachable(now);

    /// <summary>The disk has finished a sync.</summary>
    public void OnSynced(long ticket, Instant now)
    {
        while (_syncs.TryPeek(out var first) && first.Ticket <= ticket)
        {
            _syncs.Dequeue();
            _follower.OnDurable(first.Epoch, first.Index, now, this);
        }
    }

    /// <summary>Continues in the next epoch.</summary>
    public void ChangeDomain(DomainDescription domain, Instant now)
    {
        // A domain that was restarted with an earlier state may not know them.
        (_parts, _verifier, _mustName) = (_parts with { Domain = domain }, new(domain), true);
        _follower = _follower.ContinueIn(domain.Quorums, domain.Epoch, now, this);
    }

    /// <summary>Takes a message that a core has sent to this edge.</summary>
    public void OnMessage(ReplicaId from, ReadOnlySpan<byte> body, in ClockReading now)
    {
        if (CommandMessage.Read(body) is not { } message)
        {
            _refused.Add();
            return;
        }

        var offer = message.Offer;
        if (!Verify(from, offer, message.Signature)) return;
        _follower.OnAnswer(from, message.Question, message.Time, now.Now);
        Clock.Compare(_follower.ClockSample, now);
        _time = _follower.TimeAt(now.Now);
        _onOffer.Count(_follower.OnOffer(from, offer, now.Now, now.WallNanoseconds, this));
        Relay?.Add(from, offer, message.Signature, _follower.State, _parts.Domain.Quorums);
    }

    /// <summary>Takes a state that the edge has relayed. The edge is not trusted, so each signature is verified here (K12).</summary>
    public void Take(CommandCertificate certificate, in ClockReading now)
    {
        foreach (var (core, signature) in certificate.Signatures)
        {
            if (core.Index >= _parts.Domain.Replicas.Count) _onOffer.Count(Verdict.BadSignature);
            else if (Verify(core, certificate.Offer, signature))
                _onOffer.Count(_follower.OnOffer(core, certificate.Offer, now.Now, now.WallNanoseconds, this));
        }
    }

    /// <summary>
    /// The edge has responded to an agent's poll, which shows that no block has cut the agent off (K6). The cores do not sign their time,
    /// so the agent uses its own clock.
    /// </summary>
    public void OnEdgeResponse(ulong question, in ClockReading now)
    {
        for (byte core = 0; core < _parts.Domain.Quorums.CorrectMajority; core++)
            _follower.OnAnswer(new(core), question, now.WallNanoseconds, now.Now);
        _time = _follower.TimeAt(now.Now);
    }

    /// <summary>Ends a turn: what was stored is synced, and what changed takes effect.</summary>
    public void EndTurn(in ClockReading now)
    {
        while (_inbox.TryDequeue(out var message)) Take(message, now);
        if (_follower.NextDeadline <= now.Now) _follower.OnDeadline(now.Now, now.WallNanoseconds, this);
        // Enforcers end blocks by the clock of this machine, which may be wrong.
        var offset = _follower.TimeAt(now.Now) is { } agreed ? now.WallNanoseconds - agreed : 0;
        if (Math.Abs(offset - _clockOffset) > SecondNanoseconds) (_clockOffset, _mustEnforce) = (offset, true);
        if (_isUnsynced) _syncs.Enqueue((_parts.RequestSync(), _follower.State.Epoch, _follower.State.Index));
        _isUnsynced = false;
        if (_mustEnforce) EnforceList(now);
        _tracker.ReportChanges(_follower, _news);
    }

    private void EnforceList(in ClockReading now)
    {
        _mustEnforce = false;
        Settings.Apply(_follower.InForce);
        var before = _blocks;
        var (inForce, never) = (_follower.InForce.ToList(), _surroundings.Never.Keys.Concat(_options.Never).ToList());
        Demands.Apply(inForce);
        _blocks = BlockPlan.Of(inForce, never, _clockOffset);
        var (restrictions, omitted) = new RestrictionPlan(_options, _surroundings).ListOf(inForce, _clockOffset);
        _follower.OnGrown(RestrictionPlan.Grown(_restrictions, restrictions).Select(NumberOf));
        _restrictions = restrictions;
        _withoutEffect = BlockPlan.WithoutEffect(inForce, never).Concat(omitted).ToDictionary();
        _tracker.OnList(_blocks, inForce);
        _follower.OnGrown(BlockPlan.Grown(before, _blocks));
        _inForce.Value = _blocks.Count + restrictions.Commands.Count();
        _follower.OnGiven(++_number);
        _follower.OnSettings(Settings.Failures, this);
        if (_enforcement is null) Take(new EnforcementResult(_number, new Dictionary<string, string>()), now);
        else _enforcement.Enforce(_number, _blocks, restrictions);
    }

    void ICommandEffects.Store(CommandState state, CommandChange change)
    {
        _log.Add(state, change);
        _isUnsynced = true;
    }

    void ICommandEffects.StoreEnd(ulong command, CommandOutcome outcome)
    {
        _log.AddEnd(command, outcome);
        _isUnsynced = true;
    }

    void ICommandEffects.Enforce() => _mustEnforce = true;

    void ICommandEffects.Report(EdgeCommand command, CommandOutcome outcome, string detail)
    {
        if (_parts.IsOwn(command)) _news.Enqueue(_tracker.Annotate(new(command, outcome, detail)));
        else if (IsEdge) _news.Enqueue(new(command, outcome, outcome == CommandOutcome.Active ? Relayed : detail));
    }

    // Epoch 0 means that it has nothing.
    void ICommandEffects.Ask(ulong question) =>
        _parts.Ask(new(question, _follower.NeedsAll ? 0 : _follower.State.Epoch, _follower.State.Index));

    string? ICommandEffects.Refusal(EdgeCommand command)
    {
        if (!_parts.IsOwn(command)) return IsEdge && Relay is null ? "no RELP listener of this edge has commands: true" : null;
        if (OnDemand.Includes(command)) return Demands.Refusal(command);
        if (command.Kind == CommandKind.Set)
        {
            return _options.Settings.Contains(command.Target) || !EdgeSetting.Names.Contains(command.Target)
                ? Settings.Refusal(command)
                : $"this edge does not allow commands to change {command.Target} (see 'settings' in its node.yaml)";
        }

        if (command.Kind == CommandKind.Query)
            return EdgeQuestion.Names.Contains(command.Target) ? null : $"this edge does not support the query \"{command.Target}\"";
        if (Restrictions.Includes(command))
            return new RestrictionPlan(_options, _surroundings).RefusalOf(command, _parts.Domain) ?? TooLong(command) ?? TooMany();
        if (AddressRange.Parse(command.Target, out var error) is not { } range) return error;
        if (command.Kind == CommandKind.Allow) return null;
        if (_options.IsLarge(range)) return $"{range} is larger than this edge allows";
        if (CommandLimits.RefusalOf(range, _parts.Domain) is { } refusal) return refusal;
        if (TooLong(command) is { } tooLong) return tooLong;
        foreach (var never in _options.Never)
            if (range.Hits(never)) return $"this edge never blocks {never} (see 'never' in its node.yaml)";
        foreach (var (never, what) in _surroundings.Never)
        {
            if (!range.Hits(never)) continue;
            _mustName |= _surroundings.Own.Contains(never); // The cores do not know it, or they would not have asked.
            return $"{range} {(range == never ? "is" : $"contains {never},")} {what}, which this edge never blocks";
        }

        return TooMany();
    }

    private string? TooLong(EdgeCommand command) =>
        _time is { } time && command.Until - time > (_options.Longest + ClocksApart).Ticks * 100
            ? $"this edge blocks for at most {CommandRequest.Shown(_options.Longest)} (see 'longest' in its node.yaml)"
            : null;

    private string? TooMany() =>
        _follower.Blocks > _options.Most // This one is among them.
            ? string.Create(CultureInfo.InvariantCulture, $"this edge blocks at most {_options.Most} ranges at once")
            : null;

    private static ulong NumberOf(string id) => ulong.Parse(id, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture);

    private static Dictionary<ulong, string> ById(IReadOnlyDictionary<string, string> texts) =>
        texts.ToDictionary(one => NumberOf(one.Key), one => one.Value);

    private bool Verify(ReplicaId from, CommandOffer offer, ReadOnlyMemory<byte> signature)
    {
        var statement = CommandStatement.Of(_parts.Edge.Value, offer.Epoch, offer.Index, offer.Digest);
        if (_verifier.Verify(_parts.Domain.NodeOf(from), statement, signature.Span)) return true;
        _onOffer.Count(offer.Epoch == _parts.Domain.Epoch ? Verdict.BadSignature : Verdict.Old);
        return false;
    }

    private void Take(object message, in ClockReading now)
    {
        switch (message)
        {
            case EnforcementResult result:
                (_result, _tracker.AppliedBy) = (result, result.AppliedBy);
                var failures = ById(result.Failures);
                foreach (var (command, why) in BlockPlan.FailedWith(result.Failures, _blocks, _follower.InForce))
                    failures.TryAdd(command, why);
                foreach (var (command, why) in _withoutEffect) failures[command] = why;
                var list = new EnforcedList(result.Number, failures, result.Error)
                {
                    Unfinished = ById(result.Unfinished),
                    LateNumber = result.LateNumber,
                    Late = result.Late,
                };
                _follower.OnEnforced(list, now.Now, this);
                break;
            case CollectionResult collected:
                Demands.OnCollected(collected);
                _follower.OnCollected(collected.Command, collected.HasSucceeded, collected.Detail, this);
                _mustEnforce = true; // Another command may wait for the same collection.
                break;
            case FetchedBlocks fetched: _follower.OnFetched(fetched.Commands.Select(NumberOf), now.Now); break;
            case DeliveredBlocks delivered: _tracker.OnDelivered(delivered.Firewalls); break;
            case EdgeSurroundings surroundings:
                var isOther = !surroundings.Never.Keys.ToHashSet().SetEquals(_surroundings.Never.Keys)
                    || !surroundings.Needed.SequenceEqual(_surroundings.Needed);
                _mustName |= !surroundings.Own.SequenceEqual(_surroundings.Own);
                _surroundings = surroundings;
                _follower.Stop(surroundings.IsStopped, now.Now, this);
                _mustEnforce |= isOther && _follower.State.Index > 0;
                break;
            default: throw new InvariantViolationException($"No rule for {message.GetType().Name}.");
        }
    }
}
