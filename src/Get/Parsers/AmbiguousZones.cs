using System.Text;
using Massif.Events;

namespace Massif.Get.Parsers;

/// <summary>Gives an ambiguous zone abbreviation, such as CST, the meaning that it has in the configured time zone.</summary>
/// <remarks>IST needs no entry: it has no default meaning, so the configured zone always applies.</remarks>
internal static class AmbiguousZones
{
    private const long Minute = 60_000_000_000;

    private static readonly Meaning[] Meanings =
    [
        new("CST", -360, 480, "Asia/Shanghai Asia/Chongqing Asia/Chungking Asia/Harbin Asia/Taipei Asia/Macau Asia/Macao +08:00"),
        new("CST", -360, -300, "America/Havana"),
        new("CDT", -300, -240, "America/Havana"),
        new("PST", -480, 480, "Asia/Manila"),
        new("BST", 60, 360, "Asia/Dhaka Asia/Dacca +06:00"),
        new("AST", -240, 180, "Asia/Riyadh Asia/Baghdad Asia/Kuwait Asia/Qatar Asia/Bahrain Asia/Aden +03:00"),
    ];

    /// <summary>Corrects the time of a finished event whose timestamp has a zone abbreviation.</summary>
    public static void Apply(EventDraft draft, in ReceiveContext context)
    {
        if (draft.TimeOffsetMinutes is not { } offset || draft.Time is not { } time || context.Known?.Time == time) return;
        foreach (var meaning in Meanings)
        {
            if (offset != meaning.Usual || draft.Text(EventField.TimestampText).IndexOf(meaning.Name) < 0) continue;
            var zone = context.Zones?.ZoneOf(context.PeerAddress, draft.Text(EventField.Host));
            if (zone is null ? context.DefaultOffsetMinutes != meaning.Fixed : !meaning.Zones.Contains(zone.Id)) continue;
            (draft.Time, draft.TimeOffsetMinutes) = (time + ((offset - meaning.Local) * Minute), meaning.Local);
            return;
        }
    }

    /// <summary>An abbreviation with its usual offset, and its offset in the listed zones, both in minutes east of UTC.</summary>
    private sealed class Meaning(string name, short usual, short local, string zones)
    {
        public byte[] Name { get; } = Encoding.ASCII.GetBytes(name);

        public short Usual => usual;

        public short Local => local;

        public HashSet<string> Zones { get; } = new(zones.Split(' '), StringComparer.OrdinalIgnoreCase);

        /// <summary>Gets the fixed offset among the zones; null if there is none.</summary>
        public int? Fixed { get; } = TimeZones.OffsetOf(zones.Split(' ')[^1]);
    }
}
