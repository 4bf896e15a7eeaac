using Massif.Broker.Packets;
using Massif.Broker.Queues;
using Massif.Contracts;
using Massif.Reb.Protocol;

namespace Massif.Broker.Sessions;

/// <summary>What a CONNECT asks of its session. A group resumes one that had not ended when its oldest member joined.</summary>
internal sealed record SessionRequest(string Client, string ClientId, bool CleanStart, uint ExpirySeconds, long? JoinedAt = null);

/// <summary>The sessions of a broker: how they start, move here from another gateway, are saved, and end (B9).</summary>
internal sealed class SessionTable
{
    /// <summary>The most persistent sessions of a gateway, and of one client there.</summary>
    public const int PersistentMax = 8_192, PersistentPerClientMax = 2_048;

    private const int RefreshSeconds = 60, SavesPerTick = 200;
    private const ulong TakeoversPerChange = 1_000_000, ClockMargin = 60 * BrokerContext.Second;
    private const long TombstoneNanoseconds = 3_600 * BrokerContext.Second; // An ended session counts toward the limits for so long.

    private readonly BrokerContext _context;
    private readonly MessageStore _store;
    private readonly SessionLog _log;
    private readonly Dictionary<Digest, Session> _sessions = [];
    private TopicTable _table;

    public SessionTable(BrokerContext context, MessageStore store)
    {
        (_context, _store, _log, _table) = (context, store, new(context.Parts.Disk), context.Table);
        foreach (var session in _log.Values.Select(value => SessionFormat.Read(value, context, store)).OfType<Session>())
            (_sessions[session.Key], session.IsDirty, session.IsRestored) = (session, true, true);
    }

    public Dictionary<Digest, Session>.ValueCollection All => _sessions.Values;

    /// <summary>Returns why a session cannot be opened; null if it can.</summary>
    /// <param name="request">The request.</param>
    /// <param name="isRead">Whether a quorum responded to the read of its register.</param>
    public Reason? Check(SessionRequest request, bool isRead)
    {
        var known = _sessions.GetValueOrDefault(Session.KeyOf(request.Client, request.ClientId));
        // After a power cut, the register can have QoS 2 handshakes that the disk lacks.
        if (!isRead && !request.CleanStart && known is { IsRestored: true } && known.Subscriptions.All.Any(one => one.Qos == 2))
            return Reason.Unavailable;
        if (known is { Saved: not null }) return null;
        if (!isRead && !request.CleanStart) return Reason.Unavailable; // It may exist at another gateway.
        var limit = Math.Min(PersistentMax, RegisterStore.DefaultCapacity / _context.Parts.Domain.Gateways.Count);
        var share = Math.Min(PersistentPerClientMax, limit * 3 / 4); // With many gateways, the limit of each is low.
        if (request.ExpirySeconds == 0 || _sessions.Count < share) return null;
        var stored = All.Where(session => session.Saved is not null).ToList();
        return stored.Count >= limit || stored.Count(session => session.Client == request.Client) >= share
            ? Reason.Quota.Because("this client or this gateway has too many persistent sessions")
            : null;
    }

    public Session? Find(Digest key) => _sessions.GetValueOrDefault(key);

    /// <summary>Gives a connection its session: the newer of the local one and that in the register, or a new one.</summary>
    public Session Open(SessionRequest request, bool isRead, RegisterValue? register, ISessionOwner owner, out bool isResumed)
    {
        var key = Session.KeyOf(request.Client, request.ClientId);
        _sessions.GetValueOrDefault(key)?.Owner?.Disconnect(Reason.TakenOver);
        var local = _sessions.GetValueOrDefault(key);
        var (newest, known) = (local?.Saved, local);
        if (register is not null && (newest is null || register.Stamp.IsAfter(newest.Stamp)))
            (newest, known) = (register, SessionFormat.Read(register, _context, _store));
        isResumed = !request.CleanStart && known?.Key == key && known.EndsAt > (request.JoinedAt ?? ExpiryTimeOf(known));
        if (!isResumed) local?.PublishWill();
        var session = _sessions[key] = isResumed ? known! : new(_context, _store, request.Client, request.ClientId);
        (session.Owner, session.ExpirySeconds, session.Will, session.IsRestored) = (owner, request.ExpirySeconds, null, false);
        foreach (var reader in session.Readers) reader.OnConnected();
        // Its cursor is a time at another gateway, which may have missed messages without knowing it yet (B16).
        if (session != local && session.Subscriptions.CoversCrashTopic) session.Losses.AddGap(Lane.Direct, (ulong)_context.Wall);
        if (request.ExpirySeconds == 0 && !(newest?.Expires > ExpiryTimeOf(known)))
        {
            if (local is not null) _log.Set(key, null);
            return session;
        }

        // The time keeps a new session above an expired register, which a faulty core could replay.
        var generation = Math.Max((newest?.Stamp.Generation ?? 0) + 1, isResumed ? 0 : (ulong)_context.Wall);
        // Without a quorum the generation stays, so that a gateway that has taken the session over keeps it.
        var stamp = !isRead && !request.CleanStart && newest is not null
            ? newest.Stamp
            : new(generation, _context.Parts.Self.Value, 0);
        session.Saved = new(stamp, newest?.Expires ?? 0, default);
        Save(session);
        return session;
    }

    /// <summary>The connection of a session has ended.</summary>
    public void Detach(Session session)
    {
        (session.Owner, session.EndsAt) = (null, _context.Wall + (session.ExpirySeconds * BrokerContext.Second));
        if (_sessions.GetValueOrDefault(session.Key) != session) return;
        if (session.ExpirySeconds == 0) session.EndsAt = 0;
        if (session.ExpirySeconds == 0) session.Subscriptions.RemoveAll(static _ => true);
        Save(session);
        if (session.ExpirySeconds == 0) session.PublishWill();
        if (session.Saved is null) Remove(session); // Any other stays as long as its register.
    }

    /// <summary>Writes a persistent session to the disk and to its register, and calls back when the cores have responded.</summary>
    public void Save(Session session, Action? done = null)
    {
        session.IsDirty = false;
        if (session.Saved is not { } before)
        {
            done?.Invoke();
            return;
        }

        // If this gateway fails, the connection may have lasted until the next refresh.
        var lifetime = (session.ExpirySeconds + (2 * RefreshSeconds)) * BrokerContext.Second;
        if (session.Owner is not null) session.EndsAt = session.ExpirySeconds == 0 ? 0 : _context.Wall + lifetime;
        var stamp = before.Stamp with { Revision = before.Stamp.Revision + 1 };
        // Another gateway may have read the register before this change. Its delayed takeover must not undo it.
        if (session.HasChangedFilters)
            stamp = stamp with { Generation = Math.Max(stamp.Generation + TakeoversPerChange, (ulong)_context.Wall + ClockMargin) };
        session.HasChangedFilters = false;
        var expires = session.EndsAt == 0 ? Math.Min(before.Expires, _context.Wall + TombstoneNanoseconds)
            : Math.Max(before.Expires, session.EndsAt);
        var value = new RegisterValue(stamp, expires, SessionFormat.Write(session, _context));
        (session.Saved, session.SavedAt, _context.MustSync) = (value, _context.Now, true);
        if (_context.Parts.Disk.Error is null) _log.Set(session.Key, value);
        _context.Parts.Registers.Write(session.Key, value, outcome =>
        {
            session.LastSave = outcome;
            if (ReferenceEquals(_sessions.GetValueOrDefault(session.Key)?.Saved, value)) OnSaved(session, outcome);
            done?.Invoke();
        });
    }

    /// <summary>Applies a new table. A client loses the subscriptions that it forbids, with their queues.</summary>
    public void OnTable()
    {
        var affected = RightsIn(_table).Except(RightsIn(_table = _context.Table)).Select(right => right.Client).ToHashSet();
        foreach (var session in All.Where(one => one.Client != Session.Group).ToList())
        {
            var isRemoved = _context.Table.FindClient(session.Client) is null && session.EndsAt != 0;
            var lost = affected.Contains(session.Client) && session.Subscriptions.RemoveAll(one => !one.IsAllowed(_table, session.Client));
            if (!lost && !isRemoved) continue;
            session.Owner?.Disconnect(Reason.Revoked);
            // Some clients subscribe only if their session is new.
            (session.IsDirty, session.EndsAt) = (true, isRemoved || session.Subscriptions.All.Count == 0 ? 0 : session.EndsAt);
        }
    }

    /// <summary>Publishes delayed wills, ends expired sessions and saves changed ones. Call it once a second.</summary>
    public void Tick()
    {
        foreach (var session in All)
        {
            // The write shows whether the session has resumed at another gateway, which cancels the will.
            if (session.Will is { } will && will.Due <= _context.Now && session.SavedAt < will.Due)
                Save(session, () => PublishIfDue(session));
            else if (session.Will?.Due.PlusMilliseconds(1_000) <= _context.Now) session.PublishWill();
            if (session.Saved is not { } saved || (session.Owner is not null && session.EndsAt != 0)) continue;
            if ((session.EndsAt == 0 ? saved.Expires : session.EndsAt) > ExpiryTimeOf(session)) continue;
            session.PublishWill();
            if (session.Owner is null) _sessions.Remove(session.Key);
            _log.Set(session.Key, session.Saved = null);
        }

        var stale = _context.Now.PlusMilliseconds(-RefreshSeconds * 1000);
        var due = All.Where(one => one.Saved is not null && (one.IsDirty || (one.Owner is not null && one.SavedAt < stale)));
        foreach (var session in due.OrderBy(one => one.SavedAt).Take(SavesPerTick).ToList())
        {
            if (session.IsRestored) Reconcile(session);
            else Save(session);
        }
    }

    /// <summary>After a crash, the register can be newer than the disk, so it is read before it is written.</summary>
    private void Reconcile(Session session)
    {
        session.SavedAt = _context.Now;
        _context.Parts.Registers.Read(session.Key, (outcome, register) =>
        {
            if (outcome != RegisterOutcome.Done || !session.IsRestored || _sessions.GetValueOrDefault(session.Key) != session) return;
            session.IsRestored = false;
            if (register?.Stamp.IsAfter(session.Saved!.Stamp) == true) Remove(session);
        });
    }

    private static IEnumerable<(string Topic, string Client)> RightsIn(TopicTable table) =>
        table.Topics.SelectMany(topic => topic.Subscribe.Select(client => (topic.Name, client)));

    private long ExpiryTimeOf(Session? session) => session is not { EndsAt: not 0 }
        ? _context.Wall
        : _context.ExpiryTime((session.ExpirySeconds + (2L * RefreshSeconds)) * BrokerContext.Second);

    private void PublishIfDue(Session session)
    {
        if (session.Will?.Due <= _context.Now) session.PublishWill();
    }

    private void OnSaved(Session session, RegisterOutcome outcome)
    {
        session.IsDirty |= outcome == RegisterOutcome.Unavailable;
        if (outcome == RegisterOutcome.Superseded)
        {
            Remove(session);
            session.Will = null;
            session.Owner?.Disconnect(Reason.Moved);
        }
    }

    private void Remove(Session session)
    {
        _sessions.Remove(session.Key);
        if (session.Saved is not null) _log.Set(session.Key, null);
    }
}
