using System.Text;

namespace Massif.Events;

/// <summary>
/// What an edge says of all its blocks together, as an event: why it does not block what it should, or that it does so again.
/// </summary>
public static class BlockingReport
{
    /// <summary>Longest reason, in characters. What is longer is cut.</summary>
    public const int ReasonMax = 300;

    /// <summary>Gets the attribute with the reason.</summary>
    public static ReadOnlySpan<byte> Attribute => "blocking_trouble"u8;

    /// <summary>Adds it to an event.</summary>
    /// <param name="draft">The event.</param>
    /// <param name="reason">Why the edge does not block what it should; empty if it does.</param>
    public static void AddTo(EventDraft draft, string reason) => draft.AddAttribute(Attribute, Encoding.UTF8.GetBytes(Short(reason)));

    /// <summary>
    /// Returns the reason in an event of an edge, empty if the edge blocks what it should, also at its start; null if the event does not
    /// say. The edge may be Byzantine.
    /// </summary>
    public static string? Read(in EventView one)
    {
        if (!one.Dataset.SequenceEqual("massif"u8) || one.Parser != EventParser.Internal) return null;
        if (one.Action.SequenceEqual("started"u8)) return "";
        if (!one.Action.SequenceEqual("blocking_changed"u8)) return null;
        for (var attributes = one.Attributes; attributes.MoveNext();)
        {
            if (attributes.IsNumber || !attributes.Name.SequenceEqual(Attribute)) continue;
            return string.Concat(Short(Encoding.UTF8.GetString(attributes.Value)).Select(c => char.IsControl(c) ? '?' : c));
        }

        return null;
    }

    private static string Short(string reason) => reason.Length <= ReasonMax ? reason : reason[..ReasonMax];
}
