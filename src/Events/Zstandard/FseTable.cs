using System.Numerics;

namespace Massif.Events.Zstandard;

/// <summary>A decoding table of finite state entropy (RFC 8878, 4.1).</summary>
/// <param name="valueBits">For each symbol, the number of bits that select one of its values.</param>
/// <param name="firstValue">The first value of symbol 0. The values of the symbols follow each other.</param>
/// <param name="maxLog">The most bits of a state.</param>
internal sealed class FseTable(byte[] valueBits, int firstValue, int maxLog)
{
    private readonly int[] _values = [.. valueBits.Select((_, symbol) => firstValue + valueBits.Take(symbol).Sum(bits => 1 << bits))];

    /// <summary>Gets the number of bits of a state; -1 while there is no table.</summary>
    public int Log { get; private set; } = -1;

    public FseState[] States { get; } = new FseState[1 << maxLog];

    public void Clear() => Log = -1;

    public bool TryUseSingle(byte symbol)
    {
        if (symbol >= _values.Length) return false;
        Log = 0;
        States[0] = new(_values[symbol], valueBits[symbol], 0, 0);
        return true;
    }

    /// <summary>Reads the description of a table, which must end within the bytes.</summary>
    public bool TryRead(ReadOnlySpan<byte> bytes, ref int at)
    {
        Span<short> counts = stackalloc short[_values.Length];
        var log = Peek(bytes, 8 * at, 4) + 5;
        var (position, symbol, present) = ((8 * at) + 4, 0, 0);
        if (log > maxLog) return false;
        for (var left = 1 << log; left > 0;)
        {
            var width = BitOperations.Log2((uint)left + 1);
            var shortValues = (2 << width) - 2 - left;
            var value = Peek(bytes, position, width);
            if (value >= shortValues && Peek(bytes, position + width++, 1) == 1) value += (1 << (width - 1)) - shortValues;
            position += width;
            if (symbol >= counts.Length) return false;
            counts[symbol++] = (short)(value - 1);
            left -= Math.Abs(value - 1);
            if (value != 1) present++;
            for (var zeros = 3; value == 1 && zeros == 3; position += 2) symbol += zeros = Peek(bytes, position, 2);
        }

        at = (position + 7) >> 3;
        return at <= bytes.Length && present >= 2 && Use(counts, log);
    }

    /// <summary>Builds the table from counts that add up to its size, where -1 counts as 1. Always true.</summary>
    public bool Use(ReadOnlySpan<short> counts, int log)
    {
        Log = log;
        Span<int> next = stackalloc int[counts.Length];
        Span<byte> symbols = stackalloc byte[1 << log];
        var (free, position, step) = (symbols.Length, 0, (symbols.Length >> 1) + (symbols.Length >> 3) + 3);
        for (var symbol = 0; symbol < counts.Length; symbol++)
            if (counts[symbol] < 0) symbols[--free] = (byte)symbol;
        for (var symbol = 0; symbol < counts.Length; symbol++)
        {
            next[symbol] = Math.Abs(counts[symbol]);
            for (var i = 0; i < counts[symbol]; i++)
            {
                symbols[position] = (byte)symbol;
                do position = (position + step) & (symbols.Length - 1);
                while (position >= free);
            }
        }

        for (var state = 0; state < symbols.Length; state++)
        {
            var (symbol, number) = (symbols[state], next[symbols[state]]++);
            var bits = log - BitOperations.Log2((uint)number);
            States[state] = new(_values[symbol], valueBits[symbol], (byte)bits, (ushort)((number << bits) - symbols.Length));
        }

        return true;
    }

    /// <summary>Returns up to nine bits, read forward. Those behind the end are 0.</summary>
    private static int Peek(ReadOnlySpan<byte> bytes, int position, int count)
    {
        var at = position >> 3;
        var pair = (at < bytes.Length ? bytes[at] : 0) | (at + 1 < bytes.Length ? bytes[at + 1] << 8 : 0);
        return (pair >> (position & 7)) & ((1 << count) - 1);
    }
}

/// <summary>A state yields its value plus so many bits of the stream. The next state is its baseline plus further bits.</summary>
internal readonly record struct FseState(int Value, byte ValueBits, byte Bits, ushort Baseline);
