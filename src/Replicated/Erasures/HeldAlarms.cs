using Massif.Cep;
using Massif.Contracts;
using Massif.Replicated.Alarms;
using Massif.Replicated.Holds;

namespace Massif.Replicated.Erasures;

/// <summary>The stored alarms of a tenant that a legal hold covers, at one moment.</summary>
internal sealed class HeldAlarms(AlarmStore store, AgreedHolds holds)
{
    private List<(List<Alarm> Revisions, LegalHold Hold)>? _held;

    /// <summary>Returns why a redaction must be refused; null if it changes none of them.</summary>
    public string? FindRefusal(AgreedRedaction redaction)
    {
        if (holds.Current.Holds.Count == 0) return null;
        _held ??=
        [
            .. from id in store.ListIds()
               let revisions = store.ReadRevisions(id)
               let hold = holds.Current.Holds.FirstOrDefault(one => Covers(one, revisions[^1]))
               where hold is not null
               select (revisions, hold),
        ];
        var finder = new QuoteFinder([redaction]);
        foreach (var (revisions, hold) in _held)
        {
            if (finder.HasEvent(revisions) || finder.HasLink(revisions))
                return $"the legal hold {hold.Name} covers an alarm that quotes these events; see: massif hold ls";
        }

        return null;
    }

    /// <summary>Returns whether any hold covers an alarm.</summary>
    public bool Contains(Alarm alarm) => holds.Current.Holds.Any(hold => Covers(hold, alarm));

    /// <summary>Returns whether a hold covers an alarm, given its channels and the period of its events.</summary>
    /// <remarks>The period lasts until they arrived. Of replayed events, an alarm knows only that this was after their times.</remarks>
    public static bool Covers(LegalHold hold, IEnumerable<string> channels, long first, long last, bool isReplayed, long lateSeconds)
    {
        var arrived = lateSeconds > 0 ? long.CreateSaturating(last + ((lateSeconds + Int128.One) * 1_000_000_000)) : last;
        return channels.Select(channel => ErasedEvents.ChannelOnHold(ErasedEvents.NameOf(channel)))
            .Any(channel => hold.Covers(channel, first, isReplayed ? long.MaxValue : arrived));
    }

    private static bool Covers(LegalHold hold, Alarm alarm) =>
        Covers(hold, alarm.Channels, alarm.First, alarm.Last, alarm.Replayed, alarm.Timing.LateSeconds);
}
