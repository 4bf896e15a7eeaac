namespace Massif.Compatibility.Tests.Hostile;

/// <summary>Damages bytes without knowing their format.</summary>
internal static class HostileBytes
{
    private static readonly long[] Extremes =
        [0, 1, -1, 0x7F, 0x80, 0x7FFF, 0x8000, int.MaxValue, int.MinValue, long.MaxValue, long.MinValue, long.MaxValue / 100];

    public static T Pick<T>(this Random random, IReadOnlyList<T> items) => items[random.Next(items.Count)];

    public static long Extreme(this Random random) => random.Pick(Extremes);

    /// <summary>Returns a copy with a few changes, some of which take parts of another input.</summary>
    public static byte[] Damage(this Random random, ReadOnlySpan<byte> input, ReadOnlySpan<byte> other)
    {
        byte[] bytes = input.IsEmpty ? [0] : [.. input];
        for (var changes = 1 << random.Next(3); changes > 0 && bytes.Length > 0; changes--)
        {
            var at = random.Next(random.Next(2) == 0 ? bytes.Length : Math.Min(bytes.Length, 128));
            var part = bytes.AsSpan(at, Math.Min(bytes.Length - at, 1 + random.Next(1 << random.Next(6))));
            var foreign = other[random.Next(other.Length)..];
            switch (random.Next(10))
            {
                case 0 or 1: bytes[at] ^= (byte)(1 << random.Next(8)); break;
                case 2: bytes[at] = (byte)random.Next(256); break;
                case 3: bytes[at] += (byte)random.Next(-4, 5); break;
                case 4 or 5: BitConverter.GetBytes(random.Extreme()).AsSpan(0, Math.Min(8, part.Length)).CopyTo(part); break;
                case 6: bytes = [.. bytes.AsSpan(0, at), .. bytes.AsSpan(random.Next(4) == 0 ? bytes.Length : at + part.Length)]; break;
                case 7: bytes = [.. bytes.AsSpan(0, at), .. part, .. bytes.AsSpan(at)]; break;
                default: bytes = [.. bytes.AsSpan(0, at), .. foreign[..Math.Min(part.Length, foreign.Length)], .. bytes.AsSpan(at)]; break;
            }
        }

        return bytes;
    }
}
