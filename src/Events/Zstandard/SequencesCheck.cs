namespace Massif.Events.Zstandard;

/// <summary>Checks the sequences sections of a frame (RFC 8878, 3.1.1.3.2 to 3.1.1.5), without copying a byte.</summary>
internal sealed class SequencesCheck
{
    private const int MaxStateBits = 9 + 8 + 9;

    private static readonly byte[] LiteralBits = [.. new byte[16], 1, 1, 1, 1, 2, 2, 3, 3, 4, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16];
    private static readonly byte[] OffsetBits = [.. Enumerable.Range(0, 29).Select(code => (byte)code)];
    private static readonly byte[] MatchBits = [.. new byte[32], 1, 1, 1, 1, 2, 2, 3, 3, 4, 4, 5, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16];

    private static readonly short[] DefaultLiterals =
        [4, 3, 2, 2, 2, 2, 2, 2, 2, 2, 2, 2, 2, 1, 1, 1, 2, 2, 2, 2, 2, 2, 2, 2, 2, 3, 2, 1, 1, 1, 1, 1, -1, -1, -1, -1];

    private static readonly short[] DefaultOffsets = [1, 1, 1, 1, 1, 1, 2, 2, 2, .. Enumerable.Repeat<short>(1, 15), -1, -1, -1, -1, -1];

    private static readonly short[] DefaultMatches =
        [1, 4, 3, 2, 2, 2, 2, 2, 2, .. Enumerable.Repeat<short>(1, 37), -1, -1, -1, -1, -1, -1, -1];

    private readonly FseTable _literals = new(LiteralBits, firstValue: 0, maxLog: 9);
    private readonly FseTable _offsets = new(OffsetBits, firstValue: 1, maxLog: 8);
    private readonly FseTable _matches = new(MatchBits, firstValue: 3, maxLog: 9);
    private (int, int, int) _recent;
    private int _window;

    public void BeginFrame(int window)
    {
        _window = window;
        _recent = (1, 4, 8);
        _literals.Clear();
        _offsets.Clear();
        _matches.Clear();
    }

    /// <summary>Checks the section that ends a block, and adds the decoded length of the block to that of the earlier ones.</summary>
    public bool TryAdd(ReadOnlySpan<byte> frame, int at, int literals, ref int decoded, int maxDecoded)
    {
        if (at >= frame.Length) return false;
        int count = frame[at++];
        if (count == 0) return at == frame.Length && literals > 0 && (decoded += literals) <= maxDecoded;
        var more = count == 255 ? 2 : count >> 7;
        if (more > 0) count = (int)FrameCheck.Number(frame, at, more) + (more == 2 ? 0x7F00 : (count - 128) << 8);
        at += more;
        if (count == 0 || at >= frame.Length) return false;
        var modes = frame[at++];
        return (modes & 3) == 0
            && TryReadTable(frame, ref at, _literals, modes >> 6, DefaultLiterals, 6)
            && TryReadTable(frame, ref at, _offsets, (modes >> 4) & 3, DefaultOffsets, 5)
            && TryReadTable(frame, ref at, _matches, (modes >> 2) & 3, DefaultMatches, 6)
            && (decoded = Walk(frame, at, count, literals, decoded, maxDecoded)) >= 0;
    }

    private static bool TryReadTable(ReadOnlySpan<byte> frame, ref int at, FseTable table, int mode, short[] counts, int log) => mode switch
    {
        0 => table.Use(counts, log),
        1 => at < frame.Length && table.TryUseSingle(frame[at++]),
        2 => table.TryRead(frame, ref at),
        _ => table.Log >= 0,
    };

    /// <summary>Returns the decoded length after the block; -1 if a sequence is invalid.</summary>
    private int Walk(ReadOnlySpan<byte> frame, int start, int count, int literalsLeft, int decoded, int maxDecoded)
    {
        var position = BackwardBits.Open(frame, start, frame.Length);
        if (position < 0) return -1;
        var bits = BackwardBits.Before(frame, position);
        ref readonly var literal = ref _literals.States[BackwardBits.Take(ref bits, ref position, _literals.Log)];
        ref readonly var offset = ref _offsets.States[BackwardBits.Take(ref bits, ref position, _offsets.Log)];
        ref readonly var match = ref _matches.States[BackwardBits.Take(ref bits, ref position, _matches.Log)];
        var (first, second, third) = _recent;
        while (position >= 8 * start)
        {
            // These can be more than 57 bits only with an offset beyond every window.
            bits = BackwardBits.Before(frame, position);
            var value = offset.Value + BackwardBits.Take(ref bits, ref position, offset.ValueBits);
            var matched = match.Value + BackwardBits.Take(ref bits, ref position, match.ValueBits);
            var copied = literal.Value + BackwardBits.Take(ref bits, ref position, literal.ValueBits);
            var recent = copied == 0 ? value : value - 1;
            if (value > 3) (first, second, third) = (value - 3, first, second);
            else if (recent == 1) (first, second) = (second, first);
            else if (recent > 1) (first, second, third) = (recent == 2 ? third : first - 1, first, second);

            literalsLeft -= copied;
            if (literalsLeft < 0 || first == 0 || first > decoded + copied || first > _window || position < 8 * start) break;
            decoded += copied + matched;
            if (decoded + literalsLeft > maxDecoded) break;
            if (--count == 0)
            {
                _recent = (first, second, third);
                return position == 8 * start ? decoded + literalsLeft : -1;
            }

            if (offset.ValueBits + match.ValueBits + literal.ValueBits > 57 - MaxStateBits) bits = BackwardBits.Before(frame, position);
            literal = ref _literals.States[literal.Baseline + BackwardBits.Take(ref bits, ref position, literal.Bits)];
            match = ref _matches.States[match.Baseline + BackwardBits.Take(ref bits, ref position, match.Bits)];
            offset = ref _offsets.States[offset.Baseline + BackwardBits.Take(ref bits, ref position, offset.Bits)];
        }

        return -1;
    }
}
