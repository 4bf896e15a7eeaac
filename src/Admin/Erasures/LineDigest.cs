using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Massif.Events;

namespace Massif.Admin;

/// <summary>Identifies an event that an edge has read itself, such as from a file, by all that stays if it reads it again.</summary>
internal static class LineDigest
{
    /// <summary>The condition for the events that have one.</summary>
    public const string Condition = "not exists network.transport";

    /// <summary>Returns the digest of an event; null if it was sent to the edge.</summary>
    public static UInt128? Of(string edge, JsonElement json, in EventView view)
    {
        if (view.Transport != EventTransport.None) return null;
        // A timestamp in the line can get another zone the next time. One from the input, as in the journal, tells equal lines apart.
        var time = view.Has(EventField.TimestampText) ? null : view.Time;
        var members = json.EnumerateObject().Where(member => Stays(member.Name)).Select(member => $"{member}");
        var text = string.Join('\n', members.Order(StringComparer.Ordinal).Prepend(FormattableString.Invariant($"{edge} {time}")));
        return BinaryPrimitives.ReadUInt128BigEndian(SHA256.HashData(Encoding.UTF8.GetBytes(text)));
    }

    private static bool Stays(string name) => FieldNames.TryParse(name, out var field)
        ? field is not (EventField.Time or EventField.TimeObserved or EventField.TimeQuality or EventField.TimeError
            or EventField.TimeOffset or EventField.Late)
        : name.StartsWith("labels.", StringComparison.Ordinal);
}
