namespace Massif.Vault;

/// <summary>Decodes the Bech32 strings (BIP 173) in which age writes its 32-byte keys.</summary>
internal static class Bech32
{
    private const string Alphabet = "qpzry9x8gf2tvdw0s3jn54khce6mua7l";
    private const int KeyBytes = 32, KeySymbols = 52, ChecksumSymbols = 6;

    private static readonly int[] Generator = [0x3b6a57b2, 0x26508e6d, 0x1ea119fa, 0x3d4233dd, 0x2a1462b3];

    /// <summary>Returns the key; null if the prefix, length, padding or checksum is wrong.</summary>
    public static byte[]? DecodeKey(string text, string prefix)
    {
        if (!text.StartsWith(prefix + "1", StringComparison.Ordinal) || (text.Any(char.IsLower) && text.Any(char.IsUpper))) return null;
        int[] symbols = [.. text[(prefix.Length + 1)..].Select(c => Alphabet.IndexOf(char.ToLowerInvariant(c), StringComparison.Ordinal))];
        if (symbols.Length != KeySymbols + ChecksumSymbols || symbols.Contains(-1) || (symbols[KeySymbols - 1] & 15) != 0) return null;
        var label = prefix.ToLowerInvariant();
        if (Checksum([.. label.Select(c => c >> 5), 0, .. label.Select(c => c & 31), .. symbols]) != 1) return null;
        var key = new byte[KeyBytes];
        for (var bit = 0; bit < KeyBytes * 8; bit++) key[bit / 8] |= (byte)(((symbols[bit / 5] >> (4 - (bit % 5))) & 1) << (7 - (bit % 8)));
        return key;
    }

    private static int Checksum(int[] symbols)
    {
        var sum = 1;
        foreach (var symbol in symbols)
        {
            var top = sum >> 25;
            sum = ((sum & 0x1ffffff) << 5) ^ symbol;
            for (var i = 0; i < Generator.Length; i++) sum ^= ((top >> i) & 1) * Generator[i];
        }

        return sum;
    }
}
