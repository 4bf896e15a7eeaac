using Massif.Events;

namespace Massif.Cep.Probes;

/// <summary>What a key keeps of an event for its alert. It is short, so that long lines cannot push other keys out of the table.</summary>
internal static class KeptEvent
{
    private const int WholeBytesMax = 1_024;
    private const int LineBytesMax = 512;
    private const int TextBytesMax = 512; // Of all fields together.

    // An alert shows the line instead of the message and the structured data.
    private static readonly EventField[] Fields =
    [
        .. FieldNames.All.Where(field => field < EventField.Channel
            && field is not (EventField.Message or EventField.StructuredData or EventField.TimeFirst or EventField.TimeLast)),
    ];

    /// <summary>Returns a short event itself. Of a long one, returns the time, the channel and the beginnings of line and fields.</summary>
    /// <param name="whole">The event.</param>
    /// <param name="draft">Is used and changed; created when it is needed first.</param>
    public static EncodedEvent Of(EncodedEvent whole, ref EventDraft? draft)
    {
        if (whole.Length <= WholeBytesMax) return whole;
        var view = whole.View;
        draft ??= new();
        draft.Reset(CutText.Of(view.Raw, LineBytesMax));
        (draft.TimeObserved, draft.Time, draft.Flags) = (view.TimeObserved, view.Time, view.Flags);
        if ((view.Flags & EventFlags.Future) != 0) FutureTime.CopyTime(view, draft);
        draft.Channel = EventChannel.Encode(EventText.Decode(view.Channel));
        var most = TextBytesMax / 2;
        while (BytesOfTexts(view, most) > TextBytesMax) most /= 2;
        foreach (var field in Fields)
        {
            if (!view.Has(field)) continue;
            if (view.TryGetAddress(field, out var address)) draft.SetAddress(field, address);
            else if (view.TryGetNumber(field, out var number)) draft.SetNumber(field, (uint)number);
            else draft.SetText(field, CutText.Of(view.Text(field), most));
            if (view.Text(field).Length > most) draft.Flags |= EventFlags.FieldOverLimit;
        }

        var kept = new EncodedEvent();
        kept.Set(draft);
        return kept;
    }

    private static int BytesOfTexts(in EventView view, int most)
    {
        var bytes = 0;
        foreach (var field in Fields) bytes += Math.Min(view.Text(field).Length, most);
        return bytes;
    }
}
