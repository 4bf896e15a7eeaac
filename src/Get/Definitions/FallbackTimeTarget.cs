using Massif.Events;
using Massif.Get.Parsers;

namespace Massif.Get.Definitions;

/// <summary>A timestamp that is used only if the line has no other. It suits timestamps without a time zone.</summary>
internal sealed class FallbackTimeTarget(FieldTarget time) : FieldTarget
{
    public override int LengthMax => time.LengthMax;

    public override bool Accepts(ReadOnlySpan<byte> value) => time.Accepts(value);

    public override void Set(ReadOnlySpan<byte> value, scoped in ReceiveContext context, EventDraft draft)
    {
        if (draft.Flags.HasFlag(EventFlags.NoTimestamp)) time.Set(value, context, draft);
    }
}
