using Massif.Broker.Queues;
using Massif.Contracts;
using Massif.Reb.Protocol;

namespace Massif.Broker.Sessions;

/// <summary>A session as its register stores it: names, end, cursors, unreported losses and subscriptions.</summary>
/// <remarks>Its length grows only when a subscription is added.</remarks>
internal static class SessionFormat
{
    private const byte Version = 1;
    private const byte AtLeastOnce = 1, NoLocal = 2, HasStart = 4;

    public static byte[] Write(Session session) => Records.Write(writer =>
    {
        writer.Write(Version);
        writer.Write(session.Client);
        writer.Write(session.ClientId);
        writer.Write(session.EndsAt);
        var cursors = session.Readers.Select(reader => session.AcknowledgedIn(reader.Lane)).ToList();
        foreach (var cursor in cursors) cursor.Write(writer);
        Write(writer, session.Losses.ForNotice);
        Write(writer, session.InFlight.All.Aggregate(session.Losses.ForMessage, (sum, sent) => sum.Plus(sent.Lost)));
        foreach (var one in session.EndsAt == 0 ? [] : session.Subscriptions.All)
        {
            var hasStart = one.Since.IsAfter(cursors[Lane.Bulk]) || one.Since.IsAfter(cursors[Lane.Urgent])
                || one.SinceDirect > cursors[Lane.Direct].Time;
            writer.Write((byte)(one.Qos | (one.NoLocal ? NoLocal : 0) | (hasStart ? HasStart : 0)));
            writer.Write(one.Filter);
            writer.Write(one.Where?.Text ?? "");
            if (!hasStart) continue;
            one.Since.Write(writer);
            writer.Write(one.SinceDirect);
        }
    });

    /// <summary>Reads a session; null if the value is something else, which a faulty gateway can write.</summary>
    public static Session? Read(RegisterValue value, BrokerContext context, MessageStore store)
    {
        using var reader = Records.Open(value.Data.ToArray());
        try
        {
            if (reader.ReadByte() != Version) return null;
            var session = new Session(context, store, reader.ReadString(), reader.ReadString());
            (session.EndsAt, session.Saved) = (reader.ReadInt64(), value);
            foreach (var lane in session.Readers) lane.Cursor = Place.Read(reader);
            var now = store.HeadOf(Lane.Direct); // The clock of another gateway may be ahead.
            if (session.Readers[Lane.Direct].Cursor.IsAfter(now)) session.Readers[Lane.Direct].Cursor = now;
            (session.Losses.ForNotice, session.Losses.ForMessage) = (ReadLosses(reader), ReadLosses(reader));
            var subscriptions = new List<Subscription>();
            while (reader.BaseStream.Position < value.Data.Length) subscriptions.Add(ReadSubscription(reader, now.Time));
            session.Subscriptions.All = subscriptions;
            return Write(session).Length <= RegisterValue.DataBytesMax ? session : null;
        }
        catch (Exception e) when (e is IOException or FormatException)
        {
            return null;
        }
    }

    private static Subscription ReadSubscription(BinaryReader reader, long now)
    {
        var (flags, filter, where) = (reader.ReadByte(), reader.ReadString(), reader.ReadString());
        var (since, sinceDirect) = (flags & HasStart) == 0 ? default : (Place.Read(reader), Math.Min(now, reader.ReadInt64()));
        if (TopicFilter.ErrorIn(filter) is not null) throw new FormatException("Invalid subscription.");
        var condition = where.Length == 0 ? null : ContentFilter.Parse(where, filter, out var error) ?? throw new FormatException(error);
        return new(filter, (byte)(flags & AtLeastOnce), (flags & NoLocal) != 0, condition, since, sinceDirect);
    }

    private static LossCounts ReadLosses(BinaryReader reader) =>
        new(reader.ReadInt64(), reader.ReadInt64(), reader.ReadInt64(), reader.ReadInt64(), reader.ReadInt64());

    private static void Write(BinaryWriter writer, LossCounts lost)
    {
        foreach (var count in (ReadOnlySpan<long>)[lost.Expired, lost.Overflow, lost.Rejected, lost.Gaps, lost.CrashGaps])
            writer.Write(count);
    }
}
