namespace Massif.Reb.Protocol;

/// <summary>A gateway's reads and writes of quorum registers: rules Q3 to Q8 of docs/internals/protocols/registers.md.</summary>
/// <param name="quorums">The thresholds of the replicas.</param>
/// <param name="nonce">A random number, so that responses to an earlier instance match no operation.</param>
/// <param name="effects">The host.</param>
public sealed class RegisterOperations(Quorums quorums, ulong nonce, IRegisterClientEffects effects) : IRegisters
{
    /// <summary>The maximum number of pending operations.</summary>
    public const int PendingMax = 8_192;

    /// <summary>How many of them are in flight at most, so that a burst does not overflow the queue of a link.</summary>
    public const int InFlightMax = 512;

    private const int TimeoutMs = 3_000;
    private const int RetransmitMs = 250;

    private readonly List<Operation> _new = [];
    private readonly Queue<Operation> _waiting = new();
    private readonly Dictionary<ulong, Operation> _inFlight = [];
    private readonly List<(Action<RegisterOutcome, RegisterValue?> Done, RegisterError Error)> _failed = [];
    private ulong _lastId = nonce;
    private Instant _now;
    private Instant? _due;

    /// <summary>Gets when <see cref="EndTurn"/> is due; null if nothing is pending.</summary>
    public Instant? NextDeadline => _new.Count + _failed.Count > 0 || CanStart ? _now : _inFlight.Count > 0 ? _due : null;

    private bool CanStart => _waiting.Count > 0 && _inFlight.Count < InFlightMax;

    /// <inheritdoc />
    public void Read(Digest key, Action<RegisterOutcome, RegisterValue?> done) => Add(key, null, done);

    /// <inheritdoc />
    public void Write(Digest key, RegisterValue value, Action<RegisterOutcome> done)
    {
        ArgumentOutOfRangeException.ThrowIfGreaterThan(value.Data.Length, RegisterValue.DataBytesMax);
        Add(key, new(key, value with { Data = value.Data.ToArray() }), (outcome, _) => done(outcome));
    }

    /// <summary>Fails all pending operations, and continues with the replicas of the next epoch.</summary>
    public void ChangeEpoch(Quorums next)
    {
        quorums = next;
        foreach (var operation in _inFlight.Values.Concat(_waiting).Concat(_new).ToArray()) Fail(operation, RegisterError.NoQuorum);
        _waiting.Clear();
        _new.Clear();
    }

    /// <summary>Processes a response, and calls the operation's callback if that completes it.</summary>
    public void OnResponse(ReplicaId from, RegisterResponse response)
    {
        if (!_inFlight.TryGetValue(response.Id, out var operation)) return;
        if ((response.Status == RegisterStatus.Read) != (operation.Value is null)) return;
        if (response.Value is { } value && value.Key != operation.Key) return;
        if (!operation.Responses.Add(from, response)) return;
        if (operation.Value is null) DecideRead(operation);
        else DecideWrite(operation, operation.Value);
    }

    /// <summary>Sends, retransmits and times out (Q8). Operations that a callback starts here wait for the next call.</summary>
    /// <param name="now">The time.</param>
    /// <param name="up">The replicas whose links are up.</param>
    public void EndTurn(Instant now, ReplicaSet up)
    {
        _now = now;
        foreach (var operation in _new)
        {
            operation.Timeout = now.PlusMilliseconds(TimeoutMs);
            _waiting.Enqueue(operation);
        }

        _new.Clear();
        var isCutOff = up.Count < quorums.Intersecting;
        var error = isCutOff ? RegisterError.NoQuorum : RegisterError.Timeout;
        if (isCutOff || now >= _due)
        {
            _due = null;
            foreach (var operation in _inFlight.Values.ToArray())
            {
                if (isCutOff || now >= operation.Timeout) Fail(operation, error);
                else SendIfDue(operation, up);
            }
        }

        while (CanStart)
        {
            var next = _waiting.Dequeue();
            _inFlight.Add(next.Id, next);
            if (isCutOff || now >= next.Timeout) Fail(next, error);
            else SendIfDue(next, up);
        }

        var failed = _failed.ToArray();
        _failed.Clear();
        foreach (var (done, reason) in failed)
        {
            effects.Count(reason);
            done(RegisterOutcome.Unavailable, null);
        }
    }

    private void Add(Digest key, SignedRegister? value, Action<RegisterOutcome, RegisterValue?> done)
    {
        if (_new.Count + _waiting.Count + _inFlight.Count >= PendingMax) _failed.Add((done, RegisterError.QueueFull));
        else _new.Add(new(unchecked(++_lastId), key, value is null, done) { Value = value, Responses = new(quorums, effects) });
    }

    private void SendIfDue(Operation operation, ReplicaSet up)
    {
        if (operation.Retransmit is null && operation.Value is { } unsigned) operation.Value = effects.Sign(unsigned);
        if (operation.Retransmit is null || _now >= operation.Retransmit)
        {
            effects.Send(new(up.Bits & ~operation.Responses.From.Bits), new(operation.Id, operation.Key, operation.Value));
            operation.Retransmit = _now.PlusMilliseconds(RetransmitMs);
        }

        _due = Instant.Earlier(_due, Instant.Earlier(operation.Retransmit, operation.Timeout));
    }

    private void DecideRead(Operation operation)
    {
        var responses = operation.Responses;
        if (responses.From.Count < quorums.Intersecting) return; // Q4
        var highest = responses.HighestAbove(null);

        // Q7: a higher value that cannot be verified may be a completed write of a former gateway. Further responses will tell.
        if (responses.NotAbove(highest) < quorums.Intersecting && responses.From.Count < quorums.Replicas) return;
        if (highest is null || responses.Holding(highest) >= quorums.Intersecting)
            Complete(operation, RegisterOutcome.Done, highest?.Value);
        else
            WriteBack(operation, highest);
    }

    private void DecideWrite(Operation operation, SignedRegister value)
    {
        var responses = operation.Responses;
        if (responses.HighestAbove(value) is { } higher)
        {
            // Q5, Q6: the lower value may be that of a fenced writer, which no read may return.
            if (operation.IsRead) WriteBack(operation, higher);
            else Complete(operation, RegisterOutcome.Superseded);
            return;
        }

        var acknowledged = responses.With(RegisterStatus.Stored);
        if (operation.IsRead && responses.From.Count == quorums.Replicas) acknowledged += responses.With(RegisterStatus.Higher); // Q7
        if (acknowledged >= quorums.Intersecting) Complete(operation, RegisterOutcome.Done, value.Value); // Q3
        else if (responses.With(RegisterStatus.Full) > quorums.Replicas - quorums.Intersecting) Fail(operation, RegisterError.Full);
    }

    /// <summary>Begins another round, which is sent at the end of the turn (Q5). Its new ID keeps earlier responses out.</summary>
    private void WriteBack(Operation operation, SignedRegister value)
    {
        var next = operation with { Id = unchecked(++_lastId), Value = value, Responses = new(quorums, effects), Retransmit = null };
        _inFlight.Remove(operation.Id);
        _inFlight.Add(next.Id, next);
        _due = _now;
    }

    private void Complete(Operation operation, RegisterOutcome outcome, RegisterValue? value = null)
    {
        _inFlight.Remove(operation.Id);
        operation.Done(outcome, value);
    }

    private void Fail(Operation operation, RegisterError error)
    {
        _inFlight.Remove(operation.Id);
        _failed.Add((operation.Done, error));
    }

    private sealed record Operation(ulong Id, Digest Key, bool IsRead, Action<RegisterOutcome, RegisterValue?> Done)
    {
        /// <summary>Gets or sets the value being written or written back; null in the first round of a read.</summary>
        public SignedRegister? Value { get; set; }

        public required RegisterResponses Responses { get; init; }

        /// <summary>Gets or sets when the request is repeated; null until this round has been sent.</summary>
        public Instant? Retransmit { get; set; }

        public Instant Timeout { get; set; }
    }
}
