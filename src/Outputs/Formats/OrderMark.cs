using Massif.Events;

namespace Massif.Outputs.Formats;

/// <summary>The field by which a sorted output marks an event that is not in its place.</summary>
internal static class OrderMark
{
    public const string Name = "massif.order";

    /// <summary>The name in CEF and LEEF.</summary>
    public static ReadOnlySpan<byte> ShortName => "massifOrder"u8;

    /// <summary>Returns the value for an event; empty if it is in its place.</summary>
    public static ReadOnlySpan<byte> Of(scoped in EventView view) => view.Placement switch
    {
        EventPlacement.Late => "late"u8,
        EventPlacement.Early => "early"u8,
        _ => [],
    };
}
