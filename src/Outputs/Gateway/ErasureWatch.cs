using Massif.Broker;
using Massif.Contracts;
using Massif.Domain;
using Massif.Reb.Links;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;

namespace Massif.Outputs.Gateway;

/// <summary>Fetches the redactions that f + 1 cores attest, confirms the applied ones, and decides when sending is safe (F14).</summary>
/// <remarks>
/// Each start and each epoch fetch the unfinished redactions again, and skip those up to the last applied one. If the cores do not name
/// that one, it begins again and skips nothing. Synchronous and deterministic.
/// </remarks>
/// <param name="domain">The domain.</param>
/// <param name="links">The links to the cores.</param>
/// <param name="log">Stores the last applied redaction.</param>
internal sealed class ErasureWatch(DomainDescription domain, ILinks links, ProgressLog log)
{
    /// <summary>How long after a query the response of f + 1 cores that nothing else is erased permits sending.</summary>
    public const int LeaseMs = 10_000;

    private const int IntervalMs = 2_000;
    private const int MaxPending = 32 * 1024; // Batches and alarms. Further redactions wait at the cores.

    private readonly Dictionary<ReplicaId, Digest> _votes = []; // For the next redaction.
    private readonly Dictionary<ReplicaId, Instant> _denials = []; // When the query was sent to which a core has named none.
    private readonly Dictionary<ReplicaId, long> _known = []; // The last redaction that a core is known to obey.
    private Dictionary<ushort, ErasedIds> _pending = [];
    private long _received, _begun, _applied;
    private AppliedRedaction _skipUpTo = AppliedRedaction.Read(log); // Until the cores have named it.
    private AppliedRedaction _lastPending, _lastTaken;
    private Instant _askAt;

    /// <summary>Gets until when nothing that the gateway has stored is known to be erased.</summary>
    public Instant LeaseEnd { get; private set; }

    /// <summary>Gets when <see cref="Ask"/> is due.</summary>
    public Instant NextDeadline => _askAt;

    private bool IsFull => _pending.Values.Sum(erased => erased.Count) >= MaxPending;

    private bool IsSkipping => _skipUpTo != default;

    private bool IsCaughtUp => _denials.Count >= domain.Quorums.OneCorrect;

    /// <summary>Returns whether the items of a core leave out all that the gateway has erased. A lagging one could bring it back.</summary>
    public bool IsCurrent(ReplicaId core) => !IsSkipping && (_begun == 0 || _known.GetValueOrDefault(core) >= _begun);

    /// <summary>Fetches the unfinished redactions again.</summary>
    public void Restart(DomainDescription next)
    {
        (domain, _received, _begun, _applied, _askAt) = (next, 0, 0, 0, default);
        _votes.Clear();
        _denials.Clear();
        _known.Clear();
        _skipUpTo = AppliedRedaction.Read(log);
    }

    /// <summary>Applies them again too: after a recovery or a rollback, the cores may have resent what was erased.</summary>
    public void Reset()
    {
        (_lastPending, _lastTaken) = (default, default);
        _lastTaken.Write(log);
        Restart(domain);
    }

    /// <summary>The link to a core was established.</summary>
    public void OnLinkUp() => _askAt = default;

    /// <summary>Sends the query if it is due.</summary>
    public void Ask(Instant now)
    {
        if (now < _askAt) return;
        _askAt = now.PlusMilliseconds(IntervalMs);
        var query = new GatewayErasureQuery(now.Nanoseconds, _received, _applied);
        var frame = Frames.Make((byte)FrameType.GatewayErasureQuery, query.ToBytes());
        foreach (var core in domain.Replicas) links.TrySend(core.Index, frame);
    }

    /// <summary>Takes the response of a core. Returns false if it is malformed.</summary>
    public bool OnPage(ReplicaId from, ReadOnlySpan<byte> body)
    {
        if (GatewayErasurePage.Read(body) is not { } page) return false;
        _known[from] = Math.Max(page.After, page.Entry);
        if (page.After != _received) return true;
        _votes.Remove(from);
        if (page.Entry == 0) Deny(from, new(page.Asked));
        else if (page.Entry > _received && (IsSkipping || !IsFull)) Vote(from, page, Digest.Of(body[sizeof(long)..]));
        return true;
    }

    /// <summary>Returns what to erase now, by tenant; null if there is nothing, or more is about to arrive.</summary>
    public IReadOnlyDictionary<ushort, ErasedIds>? TakePending()
    {
        if (_pending.Count == 0 || IsSkipping || !(IsCaughtUp || IsFull)) return null;
        var taken = _pending;
        (_pending, _begun, _lastTaken) = ([], _received, _lastPending);
        Renew();
        return taken;
    }

    /// <summary>All stores are without what <see cref="TakePending"/> has returned.</summary>
    public void OnApplied()
    {
        (_applied, _askAt) = (_begun, default);
        _lastTaken.Write(log);
    }

    private void Deny(ReplicaId from, Instant asked)
    {
        _denials[from] = asked;
        if (IsSkipping && IsCaughtUp) Reset();
        else if (_pending.Count == 0) Renew();
    }

    private void Renew()
    {
        if (!IsCaughtUp) return;
        var asked = _denials.Values.Select(one => one.Nanoseconds).OrderDescending().ElementAt(domain.Quorums.Faults);
        LeaseEnd = new Instant(asked).PlusMilliseconds(LeaseMs);
    }

    private void Vote(ReplicaId from, GatewayErasurePage page, Digest digest)
    {
        _votes[from] = digest;
        if (_votes.Values.Count(vote => vote == digest) < domain.Quorums.OneCorrect) return;
        (_received, _askAt) = (page.Entry, default);
        _votes.Clear();
        _denials.Clear();
        if (!IsSkipping) AddPending(page);
        else if (AppliedRedaction.Of(page) == _skipUpTo) (_begun, _applied, _skipUpTo) = (page.Entry, page.Entry, default);
        else if (page.Entry >= _skipUpTo.Entry) Reset();
    }

    private void AddPending(GatewayErasurePage page)
    {
        _pending.TryAdd(page.Tenant, new());
        _pending[page.Tenant].Add(page);
        _lastPending = AppliedRedaction.Of(page);
    }
}
