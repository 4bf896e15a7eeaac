using System.Text;
using Massif.Events;
using Massif.Get.Parsers;
using Massif.Get.Unwrapping;

namespace Massif.Get.Recognition;

/// <summary>Preserves what the kubernetes input knows of a line, whatever a parser makes of it.</summary>
internal static class PodFields
{
    private static readonly byte[][] Labels = [.. PodLabels.Names.Select(Encoding.UTF8.GetBytes)];

    /// <summary>Stores the fields before the line can use up the event's capacity. Null if it is not a pod's.</summary>
    public static (Range Host, Range Name, Range Image)? Reserve(MessageFacts? known, EventDraft draft)
    {
        if (known is not { Forbidden.IsEmpty: false, IsOwnLog: true } || ValueOf(known, Labels[0]).IsEmpty) return null;
        return (draft.RangeOf(EventField.Host), Move("container.name"u8, EventField.ContainerName),
            Move("container.image.name"u8, EventField.ContainerImage));

        Range Move(ReadOnlySpan<byte> label, EventField field)
        {
            draft.RemoveAttribute(label);
            draft.SetText(field, ValueOf(known, label));
            return draft.RangeOf(field);
        }
    }

    public static void Restore((Range Host, Range Name, Range Image) reserved, MessageFacts known, EventDraft draft)
    {
        foreach (var label in Labels)
            if (ValueOf(known, label).IsEmpty) draft.Demote(label);
        draft.Remove(EventField.ContainerId);
        draft.Restore(EventField.Host, reserved.Host);
        draft.Restore(EventField.ContainerName, reserved.Name);
        draft.Restore(EventField.ContainerImage, reserved.Image);

        var line = draft.Raw; // The time is that of the runtime's wrapper.
        (draft.Time, draft.TimeOffsetMinutes) = (null, null);
        draft.Flags &= ~(EventFlags.TimeZoneAssumed | EventFlags.TimeZoneName | EventFlags.YearAssumed);
        if (!ContainerLine.TryUnwrap(ref line, draft)) draft.Flags |= EventFlags.NoTimestamp;
    }

    private static ReadOnlySpan<byte> ValueOf(MessageFacts known, ReadOnlySpan<byte> name)
    {
        for (var i = 0; i < known.Labels.Count; i++)
            if (known.Labels[i].Name.Span.SequenceEqual(name)) return known.Labels[i].Value.Span;
        return [];
    }
}
