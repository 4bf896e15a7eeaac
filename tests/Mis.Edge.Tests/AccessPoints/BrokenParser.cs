using Massif.Events;
using Massif.Get.Parsers;

namespace Massif.Mis.Edge.Tests.AccessPoints;

/// <summary>A parser that fails, reaches its limit or succeeds, depending on the last word of a line.</summary>
internal sealed class BrokenParser : IMessageParser
{
    public static EventWord Name { get; } = EventWord.Of("broken");

    public IReadOnlyList<string> Applications => [];

    public bool TryRead(ReadOnlySpan<byte> app, ReadOnlySpan<byte> message, scoped in ReceiveContext context, EventDraft draft)
    {
        if (message.EndsWith("boom"u8)) throw new InvalidOperationException("boom");
        if (message.EndsWith("slow"u8)) ParserFailures.AddOverLimit(Name, context, draft);
        return message.EndsWith("fine"u8);
    }
}
