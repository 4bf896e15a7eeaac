using Massif.Broker.Queues;
using Massif.Contracts;
using Massif.Domain;
using Massif.Query;
using Massif.Reb.Protocol;

namespace Massif.Broker.Sessions;

/// <summary>A session as its register stores it: names, end, cursors, unreported losses and subscriptions.</summary>
/// <remarks>Apart from the QoS 2 handshakes of version 2, its length grows only when a subscription is added.</remarks>
internal static class SessionFormat
{
    private const byte AtLeastOnce = 1, NoLocal = 2, HasStart = 4, ExactlyOnce = 8, AsPublished = 16, HasMore = 32, LacksRetained = 64;
    private const int Released = 3; // In place of the QoS.
    private const int UnreleasedMax = 64, HandshakeBytes = (InFlight.StoredMax * 26) + (Lane.Count * 22) + (UnreleasedMax * 2);

    public static byte[] Write(Session session, BrokerContext context) =>
        context.Parts.Domain.Has(Feature.ExtendedMqtt) && Write(session, version: 2) is { Length: <= RegisterValue.DataBytesMax } data
            ? data
            : Write(session, version: 1);

    /// <summary>Returns whether a register can hold the subscriptions, and any handshakes that they can cause.</summary>
    public static bool Fits(Session session) => Write(session, version: 1).Length <= RegisterValue.DataBytesMax
        - (session.InFlight.HasQos2 || session.Subscriptions.All.Any(one => one.Qos == 2) ? HandshakeBytes + 2 : 0);

    /// <summary>Reads a session; null if the value is something else, which a faulty gateway can write.</summary>
    public static Session? Read(RegisterValue value, BrokerContext context, MessageStore store)
    {
        using var reader = Records.Open(value.Data.ToArray());
        try
        {
            if (reader.ReadByte() is not ((1 or 2) and var version)) return null;
            var session = new Session(context, store, reader.ReadString(), reader.ReadString());
            (session.EndsAt, session.Saved) = (reader.ReadInt64(), value);
            foreach (var lane in session.Readers) lane.Cursor = Place.Read(reader);
            var now = store.HeadOf(Lane.Direct); // The clock of another gateway may be ahead.
            if (session.Readers[Lane.Direct].Cursor.IsAfter(now)) session.Readers[Lane.Direct].Cursor = now;
            (session.Losses.ForNotice, session.Losses.ForMessage) = (ReadLosses(reader), ReadLosses(reader));
            if (version == 2) ReadHandshakes(reader, session);
            while (reader.BaseStream.Position < value.Data.Length) session.Subscriptions.Put(ReadSubscription(reader, session, now.Time));
            return Write(session, version: 1).Length <= RegisterValue.DataBytesMax ? session : null;
        }
        catch (Exception e) when (e is IOException or FormatException)
        {
            return null;
        }
    }

    private static byte[] Write(Session session, byte version) => Records.Write(writer =>
    {
        writer.Write(version);
        writer.Write(session.Client);
        writer.Write(session.ClientId);
        writer.Write(session.EndsAt);
        var listsSent = version == 2 && session.InFlight.HasQos2 && session.EndsAt != 0;
        var cursors = session.Readers.Select(reader => session.AcknowledgedIn(reader.Lane)).ToList();
        foreach (var reader in session.Readers) (listsSent ? reader.Cursor : cursors[reader.Lane]).Write(writer);
        Write(writer, session.Losses.ForNotice);
        Write(writer, session.InFlight.All.Aggregate(session.Losses.ForMessage, (sum, sent) => sum.Plus(sent.Lost)));
        if (version == 2) WriteHandshakes(writer, session, listsSent);
        var retained = session.InFlight.All.Where(sent => sent.Origin is { Group: null } && !session.InFlight.Released.Contains(sent.Id))
            .Select(sent => sent.Origin!.Via.Name).ToHashSet();
        foreach (var one in session.EndsAt == 0 ? [] : session.Subscriptions.All)
        {
            var hasStart = one.Since.IsAfter(cursors[Lane.Bulk]) || one.Since.IsAfter(cursors[Lane.Urgent])
                || one.SinceDirect > cursors[Lane.Direct].Time || one.Share.Length > 0;
            var hasMore = one.Id > 0 || one.Share.Length > 0;
            writer.Write((byte)((one.Qos == 2 ? ExactlyOnce : one.Qos) | (one.NoLocal ? NoLocal : 0) | (hasStart ? HasStart : 0)
                | (one.RetainAsPublished ? AsPublished : 0) | (hasMore ? HasMore : 0)
                | (session.Retained.Contains(one.Name) || retained.Contains(one.Name) ? LacksRetained : 0)));
            writer.Write(one.Filter);
            writer.Write(one.Where?.Text ?? "");
            if (hasMore) writer.Write7BitEncodedInt((int)one.Id);
            if (hasMore) writer.Write(one.Share);
            if (!hasStart) continue;
            one.Since.Write(writer);
            writer.Write(one.SinceDirect);
        }
    });

    private static void WriteHandshakes(BinaryWriter writer, Session session, bool listsSent)
    {
        foreach (var lane in session.Readers)
        {
            (listsSent || session.InFlight.Count == 0 ? lane.Copied.Place : default).Write(writer);
            writer.Write(lane.Copied.Id);
        }

        // A connected client reuses its identifiers at once, and a stored one would then suppress a new message.
        var unreleased = session.Unreleased.Where(one => session.Owner is null && one.Value.Bundle == 0).Take(UnreleasedMax).ToList();
        writer.Write((byte)unreleased.Count);
        foreach (var one in unreleased) writer.Write(one.Key);
        var sent = session.InFlight.All.Where(one => listsSent && (one.Origin is null || one.Qos == 2)).ToList();
        writer.Write((byte)sent.Count);
        foreach (var one in sent)
        {
            writer.Write(one.Id);
            writer.Write((byte)one.Lane);
            writer.Write((byte)(one.Origin is not null || session.InFlight.Released.Contains(one.Id) ? Released : one.Qos));
            one.Place.Write(writer);
            writer.Write(one.CopyFor ?? uint.MaxValue);
        }
    }

    private static void ReadHandshakes(BinaryReader reader, Session session)
    {
        foreach (var one in session.Readers) one.Copied = (Place.Read(reader), reader.ReadUInt32());
        for (var left = reader.ReadByte(); left > 0; left--) session.Unreleased[reader.ReadUInt16()] = default;
        for (var left = reader.ReadByte(); left > 0; left--)
        {
            var (id, lane, qos) = (reader.ReadUInt16(), reader.ReadByte(), (int)reader.ReadByte());
            if (id == 0 || (lane >= Lane.Count && qos != Released) || qos == 0) throw new FormatException("Invalid message in flight.");
            var (place, copyFor) = (Place.Read(reader), reader.ReadUInt32());
            session.InFlight.Add(new(id, lane, place, default, Math.Min(qos, 2)) { CopyFor = copyFor == uint.MaxValue ? null : copyFor });
            if (qos == Released) session.InFlight.Released.Add(id);
        }
    }

    private static Subscription ReadSubscription(BinaryReader reader, Session session, long now)
    {
        var (flags, filter, where) = (reader.ReadByte(), reader.ReadString(), reader.ReadString());
        var (id, share) = (flags & HasMore) == 0 ? (0, "") : (reader.Read7BitEncodedInt() & 0x0FFF_FFFF, reader.ReadString());
        var (since, sinceDirect) = (flags & HasStart) == 0 ? default : (Place.Read(reader), Math.Min(now, reader.ReadInt64()));
        if (TopicFilter.ErrorIn(share + filter) is not null || TopicFilter.ErrorIn(filter) is not null)
            throw new FormatException("Invalid subscription.");
        // Up to release 0.4.0, gateways accepted a few conditions that only feature level 3 can read.
        var condition = where.Length == 0
            ? null
            : ContentFilter.Parse(where, filter, PatternBudget.Unlimited(), out var error)
                ?? ContentFilter.Parse(where, filter, PatternBudget.Unlimited(), out _, Dialect.Typed)
                ?? throw new FormatException(error);
        var qos = (byte)((flags & ExactlyOnce) != 0 ? 2 : flags & AtLeastOnce);
        var one = new Subscription(filter, qos, (flags & NoLocal) != 0, condition, since, sinceDirect)
        { Id = (uint)id, Share = share, RetainAsPublished = (flags & AsPublished) != 0 };
        if ((flags & LacksRetained) != 0) session.Retained.Add(one, Place.Max(since, session.Readers[Lane.Bulk].Cursor));
        return one;
    }

    private static LossCounts ReadLosses(BinaryReader reader) =>
        new(reader.ReadInt64(), reader.ReadInt64(), reader.ReadInt64(), reader.ReadInt64(), reader.ReadInt64());

    private static void Write(BinaryWriter writer, LossCounts lost)
    {
        foreach (var count in (ReadOnlySpan<long>)[lost.Expired, lost.Overflow, lost.Rejected, lost.Gaps, lost.CrashGaps])
            writer.Write(count);
    }
}
