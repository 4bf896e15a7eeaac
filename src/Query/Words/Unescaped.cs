using System.Buffers;

namespace Massif.Query;

/// <summary>A text passes a test as it is, or after its <see cref="Escapes"/> are decoded.</summary>
internal sealed class Unescaped(TextTest test) : TextTest
{
    private const int RoundsMax = 3; // JSON in the JSON of a container's log in the JSON of a shipper.
    private const int DecodingsMax = RoundsMax + 1; // With that of XML alone.
    private const int DecodeStepsPerByte = 4;

    public override bool Holds(ReadOnlySpan<byte> text) => test.Holds(text) || HoldsDecoded(text, null);

    public override bool Holds(ReadOnlySpan<byte> text, Fuel fuel) => test.Holds(text, fuel) || HoldsDecoded(text, fuel);

    public override long Steps(int length) =>
        ((1 + DecodingsMax) * test.Steps(length)) + ((long)DecodingsMax * DecodeStepsPerByte * length);

    private bool HoldsDecoded(ReadOnlySpan<byte> text, Fuel? fuel)
    {
        if (!Escapes.MayOccurIn(text)) return false;
        var buffer = ArrayPool<byte>.Shared.Rent(text.Length);
        var holds = Escapes.MayBeMixedIn(text) && HoldsAsXml(text, buffer, fuel);
        for (var round = 0; round < RoundsMax && !holds; round++)
        {
            if (fuel?.TrySpend((long)DecodeStepsPerByte * text.Length) == false) break;
            var length = Escapes.Decode(text, buffer);
            if (length == text.Length) break;
            text = buffer.AsSpan(0, length);
            holds = fuel is null ? test.Holds(text) : test.Holds(text, fuel);
        }

        ArrayPool<byte>.Shared.Return(buffer);
        return holds;
    }

    private bool HoldsAsXml(ReadOnlySpan<byte> text, Span<byte> buffer, Fuel? fuel)
    {
        if (fuel?.TrySpend((long)DecodeStepsPerByte * text.Length) == false) return false;
        var decoded = buffer[..Escapes.Decode(text, buffer, onlyEntities: true)];
        return fuel is null ? test.Holds(decoded) : test.Holds(decoded, fuel);
    }
}
