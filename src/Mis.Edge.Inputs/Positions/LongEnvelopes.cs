using System.Globalization;
using Massif.Get.Framing;
using Massif.Get.Parsers;
using Massif.Storage.Marks;

namespace Massif.Mis.Edge.Inputs.Positions;

/// <summary>Splits the envelopes above the message limit, for inputs whose position can only be between whole messages.</summary>
/// <remarks>The host splits shorter ones. Each record has a mark, so a crash within an envelope repeats none.</remarks>
internal static class LongEnvelopes
{
    /// <summary>The longest envelope. Of a longer one, an input keeps one byte more, which shows that it was cut.</summary>
    public const int BytesMax = 1024 * 1024;

    /// <summary>Passes on a message, or its records if it is too long and an envelope.</summary>
    /// <param name="context">The input.</param>
    /// <param name="message">The message.</param>
    /// <param name="limit">The message limit of the input.</param>
    /// <param name="mark">The mark of the message.</param>
    /// <param name="known">What is known of it.</param>
    public static ValueTask PassAsync(this InputContext context, byte[] message, int limit, SourceMark mark, MessageFacts? known) =>
        message.Length <= limit + 1 // The host must see a message that its input has cut.
            ? context.Sink.MarkedMessage(context.Number, message, mark, known)
            : SplitAsync(context, message, limit, mark, known);

    private static async ValueTask SplitAsync(InputContext context, byte[] message, int limit, SourceMark mark, MessageFacts? known)
    {
        var records = MessageRecords.Split(message, isCut: true, known, limit + 1) ?? [message[..(limit + 1)]];
        if (message.Length > BytesMax) records[^1] = AsCut(records[^1], limit);
        var origin = mark.Origin ^ SourceMark.SaltOf(mark.Number.ToString(CultureInfo.InvariantCulture));
        for (var i = 1; i < records.Count; i++)
            await context.Sink.MarkedMessage(context.Number, records[i - 1], mark.IsSet ? new(origin, i) : default, known);
        await context.Sink.MarkedMessage(context.Number, records[^1], mark, known);
    }

    /// <summary>Fills a record up with spaces to the length that marks a cut.</summary>
    private static byte[] AsCut(byte[] record, int limit) => [.. record, .. Enumerable.Repeat((byte)' ', limit + 1 - record.Length)];
}
