using Massif.Broker.Packets;
using Massif.Broker.Queues;
using Massif.Broker.Sessions;
using Massif.Reb.Protocol;

namespace Massif.Broker.Clients;

/// <summary>A shared subscription. Its queue is a session that one gateway holds, and whose messages go to the members in turn.</summary>
internal sealed class SharedGroup(BrokerContext context, ConnectionTable table, string name) : ISessionOwner
{
    private const int RenewalMs = 2_000, LeaseMs = 10_000;

    private readonly Digest _key = Session.KeyOf(Session.Group, name);
    private List<(Session Session, Subscription Via)> _members = [];
    private SessionReader? _reader; // Null while another gateway may hold the group.
    private (RegisterStamp? Stamp, Instant Since) _seen;
    private long _listedAt;
    private int _turn;
    private bool _isReading;

    public void Disconnect(Reason reason) => _reader = null;

    public void SetMembers(List<(Session Session, Subscription Via)> members)
    {
        var session = table.Sessions.Find(_key);
        var hasEnded = _members.Count > 0 && !members.IntersectBy(_members.Select(one => one.Session), one => one.Session).Any();
        if (hasEnded && session is { IsRestored: false })
        {
            (session.Owner, session.ExpirySeconds, session.EndsAt) = (null, 0, members.Count == 0 ? context.Wall : _listedAt);
            table.Sessions.Save(session);
        }

        (_members, _listedAt) = (members, context.Wall);
        var connections = members.Where(IsServed).Select(one => one.Session.Owner).OfType<Connection>().ToList();
        if (!hasEnded && connections.Count == 0 && _reader is not null) table.Sessions.Save(_reader.Session);
        if (hasEnded || connections.Count == 0) _reader = null;
        if (session is not null && members.Count > 0)
        {
            var seconds = (members.Max(one => one.Session.EndsAt) - context.Wall) / BrokerContext.Second;
            session.ExpirySeconds = (uint)Math.Clamp(seconds, 1, Session.ExpirySecondsMax);
            session.IsDirty |= _reader is not null && context.Now >= session.SavedAt.PlusMilliseconds(RenewalMs);
        }

        connections.ForEach(table.Wake);
        if (_reader is not null || _isReading || connections.Count == 0) return;
        _isReading = true;
        context.Parts.Registers.Read(_key, (outcome, register) => TakeIfFree(outcome == RegisterOutcome.Done, register));
    }

    /// <summary>Distributes what the members have room for, and tells one of them of losses. Returns whether more is due at once.</summary>
    public bool Advance(Session caller)
    {
        if (_reader is not { Session: var session } || ((Connection)caller.Owner!).Delivery?.Takes(1) != true) return false;
        for (; session.Returned.TryPeek(out var sent); session.Returned.Dequeue())
        {
            if (context.WithholdsOrdered && sent.Lane != Lane.Direct) return false;
            session.Lent.Remove(sent);
            if (_reader.FindAgain(sent, out var number) is not { } block || TrySend(session, sent.Lane, block, number)) continue;
            session.Lent.Add(sent);
            return false;
        }

        while (_reader.TryChoose(out var next) && next is not null && TrySend(session, next.Lane, next.Block!, next.Number)) next.Take();
        if (caller.Subscriptions.WantsLosses) caller.Losses.TakeFrom(session.Losses);
        return _reader.EndTurn();
    }

    private static bool IsServed((Session Session, Subscription Via) one) => one.Session.Subscriptions.ExclusionFrom(one.Via) is null;

    /// <summary>Returns false if the message must wait until a member has room.</summary>
    private bool TrySend(Session session, int lane, MessageBlock block, int number)
    {
        for (var left = _members.Count; left > 0; left--)
        {
            var (member, via) = _members[_turn = (_turn + 1) % _members.Count];
            if (member.Owner is not Connection { Delivery: { } delivery } connection) continue;
            if (!delivery.Takes(1) || !IsServed((member, via))) continue;
            member.Losses.TakeFrom(session.Losses);
            delivery.Send(lane, block, number, Math.Min(via.Qos, block.Messages[number].Qos), new(via, Group: session));
            table.Wake(connection);
            return true;
        }

        return false;
    }

    private void TakeIfFree(bool isRead, RegisterValue? register)
    {
        _isReading = false;
        if (_seen.Stamp != register?.Stamp) _seen = (register?.Stamp, context.Now);
        var isHeldElsewhere = register is not null && register.Stamp.Writer != context.Parts.Self.Value
            && context.Now < _seen.Since.PlusMilliseconds(LeaseMs)
            && SessionFormat.Read(register, context, table.Store)?.EndsAt > context.Wall;
        if (isHeldElsewhere || _members.Count == 0) return;
        var first = _members.MinBy(one => one.Via.SinceDirect).Via;
        var request = new SessionRequest(Session.Group, name, CleanStart: false, ExpirySeconds: 1, first.SinceDirect);
        if (table.Sessions.Check(request, isRead) == Reason.Unavailable) return;
        var (local, session) = (table.Sessions.Find(_key), table.Sessions.Open(request, isRead, register, this, out var isResumed));
        if (session.Subscriptions.All.Count == 0)
        {
            session.Subscriptions.Put(new(first.Filter, 1, NoLocal: false, first.Where, default, 0));
            foreach (var lane in session.Readers) lane.Cursor = lane.Lane == Lane.Direct ? Place.AtTime(first.SinceDirect) : first.Since;
        }

        _reader = new(context, table.Store, session);
        SetMembers(_members);
        if (isResumed && session != local && session.Subscriptions.CoversCrashTopic) session.Losses.AddGap(Lane.Direct, (ulong)_listedAt);
        table.Sessions.Save(session);
    }
}
