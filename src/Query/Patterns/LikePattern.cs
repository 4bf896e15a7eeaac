using System.Buffers;
using System.Text;

namespace Massif.Query;

/// <summary>
/// A text in which <c>*</c> stands for any characters and <c>?</c> for one. A backslash before them, or before another backslash, makes
/// them ordinary characters. Upper and lower case are equal; before <see cref="Dialect.Decoded"/>, only those of a to z.
/// </summary>
internal sealed class LikePattern
{
    private const int FixedSteps = 4, FoldStepsPerByte = 4;

    // Stands for a '?' among the bytes of a part. UTF-8 never has this byte.
    private const byte AnyCharacter = 0xFF;

    private readonly Part[] _parts;
    private readonly bool _isOpenAtStart, _isOpenAtEnd, _foldsText;

    private LikePattern(Part[] parts, bool isOpenAtStart, bool isOpenAtEnd, bool foldsText)
    {
        _foldsText = foldsText;
        _parts = parts;
        _isOpenAtStart = isOpenAtStart;
        _isOpenAtEnd = isOpenAtEnd;

        // The parts that are searched for share the text, because each begins where the previous one has ended.
        var findSteps = 0;
        for (var part = isOpenAtStart ? 0 : 1; part < parts.Length - (isOpenAtEnd ? 0 : 1); part++)
            findSteps = Math.Max(findSteps, parts[part].FindStepsPerByte);
        var hasLast = !isOpenAtEnd && parts.Length > (isOpenAtStart ? 0 : 1);
        StepsPerByte = (isOpenAtStart ? 0 : 1) + (hasLast ? parts[^1].Lengths : 0) + findSteps;
        if (foldsText) StepsPerByte = FoldStepsPerByte + (2 * StepsPerByte); // The folded text can be longer.
    }

    /// <summary>Gets the most steps that it takes for each byte of a text. Only parts with a <c>?</c> make them many.</summary>
    public long StepsPerByte { get; }

    /// <summary>Gets the longest text in lower case that occurs in everything that matches; empty if there is none.</summary>
    public required byte[] Needle { get; init; }

    /// <summary>Gets whether it is just its <see cref="Needle"/> between two <c>*</c>.</summary>
    public bool IsNeedleAnywhere => _isOpenAtStart && _isOpenAtEnd && _parts is [var only] && only.Length == this.Needle.Length;

    /// <summary>Returns about how much memory a pattern takes, with its needle in an index.</summary>
    public static long BytesOf(string text) => 160 + (8L * Encoding.UTF8.GetByteCount(text)) + (64L * text.AsSpan().Count('*'));

    /// <summary>Reads a pattern.</summary>
    public static LikePattern Parse(string text, Dialect dialect)
    {
        var folds = dialect >= Dialect.Decoded && !Ascii.IsValid(text) && text.EnumerateRunes().Any(CaseFolding.HasCases);
        var parts = PartsOf(folds ? CaseFolding.Fold(text) : text);

        // Indexes ignore only the case of a to z, so the needle has no other letter with a case.
        var certain = folds ? PartsOf(text, CaseFolding.HasCases) : parts;
        byte[] needle = [];
        foreach (var part in certain)
            if (part.Longest() is var run && run.Length > needle.Length) needle = run;
        return new(parts, text.StartsWith('*'), EndsOpen(text), folds) { Needle = needle };
    }

    /// <summary>Returns the pattern that matches only a text.</summary>
    public static string Escape(string text) => text
        .Replace("\\", "\\\\", StringComparison.Ordinal)
        .Replace("*", "\\*", StringComparison.Ordinal)
        .Replace("?", "\\?", StringComparison.Ordinal);

    private static Part[] PartsOf(string text, Predicate<Rune>? isUnknown = null)
    {
        const int MaxBytesPerChar = 3;
        var parts = new List<Part>(capacity: 1);
        var bytes = ArrayPool<byte>.Shared.Rent(MaxBytesPerChar * text.Length);
        var count = 0;
        for (var at = 0; at <= text.Length; at++)
        {
            if (at == text.Length || text[at] == '*')
            {
                if (count > 0) parts.Add(new(bytes.AsSpan(0, count).ToArray()));
                count = 0;
            }
            else if (text[at] == '?')
            {
                bytes[count++] = AnyCharacter;
            }
            else if (isUnknown is not null && Rune.TryGetRuneAt(text, at, out var letter) && isUnknown(letter))
            {
                bytes[count++] = AnyCharacter;
                at += letter.Utf16SequenceLength - 1;
            }
            else if (char.IsAscii(text[at]))
            {
                if (text[at] == '\\' && at + 1 < text.Length && text[at + 1] is '*' or '?' or '\\') at++;
                bytes[count++] = ByteText.Lower((byte)text[at]);
            }
            else
            {
                var length = char.IsHighSurrogate(text[at]) && at + 1 < text.Length ? 2 : 1;
                var end = count + Encoding.UTF8.GetBytes(text.AsSpan(at, length), bytes.AsSpan(count));
                for (; count < end; count++) bytes[count] = ByteText.Lower(bytes[count]);
                at += length - 1;
            }
        }

        ArrayPool<byte>.Shared.Return(bytes);
        return [.. parts];
    }

    /// <summary>Returns whether a text matches.</summary>
    public bool Matches(ReadOnlySpan<byte> text) => Matches(text, out _);

    /// <summary>Returns the most steps for a text of some length.</summary>
    public long Steps(int length) => FixedSteps + (StepsPerByte * length);

    /// <summary>Returns whether a text matches, and the steps that this took.</summary>
    public bool Matches(ReadOnlySpan<byte> text, out long steps)
    {
        if (!_foldsText) return MatchesAsItIs(text, out steps);
        steps = FixedSteps + (text.Length / 16);
        if (Ascii.IsValid(text)) return false;
        var buffer = ArrayPool<byte>.Shared.Rent(CaseFolding.BytesMaxFor(text.Length));
        var isMatch = MatchesAsItIs(buffer.AsSpan(0, CaseFolding.Fold(text, buffer)), out steps);
        ArrayPool<byte>.Shared.Return(buffer);
        steps += (long)FoldStepsPerByte * text.Length;
        return isMatch;
    }

    private bool MatchesAsItIs(ReadOnlySpan<byte> text, out long steps)
    {
        steps = FixedSteps;
        if (_parts.Length == 0) return _isOpenAtStart || text.IsEmpty;
        var first = 0;
        var last = _parts.Length;
        if (!_isOpenAtStart)
        {
            steps += Math.Min(_parts[0].Length, text.Length);
            if (_parts[0].LengthAt(text) is not (>= 0 and var length)) return false;
            if (last == 1 && !_isOpenAtEnd) return length == text.Length;
            text = text[length..];
            first++;
        }

        // The last part must stand at the end. It is looked for from there, so the other parts cannot take its place.
        if (!_isOpenAtEnd)
        {
            last--;
            if (last < first || _parts[last].StartAtEnd(text, ref steps) is not (>= 0 and var start)) return false;
            text = text[..start];
        }

        for (var part = first; part < last; part++)
        {
            if (!_parts[part].Find(text, out var end, ref steps)) return false;
            text = text[end..];
        }

        return true;
    }

    /// <summary>Returns whether the last character is a <c>*</c> that has no backslash of its own before it.</summary>
    private static bool EndsOpen(string text)
    {
        var backslashes = 0;
        while (text.Length - 2 - backslashes >= 0 && text[^(2 + backslashes)] == '\\') backslashes++;
        return text.EndsWith('*') && backslashes % 2 == 0;
    }

    /// <summary>What stands between two <c>*</c>.</summary>
    /// <param name="pieces">Its bytes in lower case, with <see cref="AnyCharacter"/> for each placeholder.</param>
    private struct Part(byte[] pieces)
    {
        private readonly bool _hasPlaceholders = pieces.AsSpan().Contains(AnyCharacter);
        private int[]? _borders; // Computed at the first search. Most parts of a large rule set are never searched for.

        public readonly int Length => pieces.Length;

        /// <summary>Gets how many different lengths in bytes a match can have.</summary>
        public readonly int Lengths => LengthMax - pieces.Length + 1;

        public readonly int FindStepsPerByte => _hasPlaceholders ? pieces.Length + 1 : 2;

        private readonly int LengthMax => _hasPlaceholders ? 4 * pieces.Length : pieces.Length; // In bytes of UTF-8.

        /// <summary>Returns the longest text without a placeholder.</summary>
        public readonly byte[] Longest()
        {
            if (!_hasPlaceholders) return pieces;
            ReadOnlySpan<byte> all = pieces;
            ReadOnlySpan<byte> best = [];
            foreach (var run in all.Split(AnyCharacter))
                if (all[run].Length > best.Length) best = all[run];
            return best.ToArray();
        }

        /// <summary>Returns how many bytes this part takes at the beginning of a text; -1 if it does not stand there.</summary>
        public readonly int LengthAt(ReadOnlySpan<byte> text)
        {
            var at = 0;
            foreach (var piece in pieces)
            {
                if (at >= text.Length || (piece != AnyCharacter && ByteText.Lower(text[at]) != piece)) return -1;
                at++;
                while (piece == AnyCharacter && at < text.Length && (text[at] & 0xC0) == 0x80) at++; // The rest of a character in UTF-8.
            }

            return at;
        }

        /// <summary>Returns where this part begins if the text ends with it; else -1.</summary>
        public readonly int StartAtEnd(ReadOnlySpan<byte> text, ref long steps)
        {
            for (var length = pieces.Length; length <= Math.Min(LengthMax, text.Length); length++)
            {
                steps += length;
                if (LengthAt(text[^length..]) == length) return text.Length - length;
            }

            return -1;
        }

        /// <summary>Finds the first place of this part, and where it ends.</summary>
        public bool Find(ReadOnlySpan<byte> text, out int end, ref long steps)
        {
            end = _hasPlaceholders ? EndWithPlaceholders(text, ref steps) : EndOfLiteral(text, _borders ??= BordersOf(pieces), ref steps);
            return end >= 0;
        }

        /// <summary>Returns for each beginning of a literal the length of the longest shorter one with which it ends.</summary>
        private static int[] BordersOf(byte[] literal)
        {
            var borders = new int[literal.Length];
            var length = 0;
            for (var at = 1; at < literal.Length; at++)
            {
                while (length > 0 && literal[at] != literal[length]) length = borders[length - 1];
                if (literal[at] == literal[length]) length++;
                borders[at] = length;
            }

            return borders;
        }

        // Knuth, Morris and Pratt's search never goes back in the text.
        private readonly int EndOfLiteral(ReadOnlySpan<byte> text, int[] borders, ref long steps)
        {
            var matched = 0;
            for (var at = 0; at < text.Length; at++)
            {
                if (matched == 0 && !SkipToFirst(text, ref at, ref steps)) break;
                steps++;
                var next = ByteText.Lower(text[at]);
                while (matched > 0 && next != pieces[matched]) matched = borders[matched - 1];
                if (next == pieces[matched] && ++matched == pieces.Length) return at + 1;
            }

            return -1;
        }

        private readonly int EndWithPlaceholders(ReadOnlySpan<byte> text, ref long steps)
        {
            for (var start = 0; start < text.Length; start++)
            {
                if (pieces[0] != AnyCharacter && !SkipToFirst(text, ref start, ref steps)) break;
                steps += pieces.Length;

                // Within a character, a placeholder gives what it gave at the previous byte. A long run of such bytes is read once.
                if (start > 0 && (text[start] & 0xC0) == 0x80) continue;
                if (LengthAt(text[start..]) is >= 0 and var length) return start + length;
            }

            return -1;
        }

        private readonly bool SkipToFirst(ReadOnlySpan<byte> text, ref int at, ref long steps)
        {
            var skipped = ByteText.IndexOfEither(text[at..], pieces[0]);
            steps += 1 + ((skipped < 0 ? text.Length - at : skipped) / 16); // A vector has at least 16 bytes.
            at += skipped;
            return skipped >= 0;
        }
    }
}

/// <summary>Compares bytes of texts. Upper and lower case of a to z are equal; other characters are compared as they are.</summary>
internal static class ByteText
{
    /// <summary>Returns the lower-case byte.</summary>
    public static byte Lower(byte value) => (byte)(value | (((uint)(value - 'A') <= 'Z' - 'A' ? 1 : 0) << 5)); // Without a branch.

    /// <summary>Returns the first place of a lower-case byte or its upper case.</summary>
    public static int IndexOfEither(ReadOnlySpan<byte> text, byte lower) =>
        lower is >= (byte)'a' and <= (byte)'z' ? text.IndexOfAny(lower, (byte)(lower & ~0x20)) : text.IndexOf(lower);

    /// <summary>Returns how many bytes of a lower-case text another one begins with.</summary>
    public static int CommonPrefix(ReadOnlySpan<byte> text, ReadOnlySpan<byte> lower)
    {
        var length = 0;
        while (length < lower.Length && length < text.Length && Lower(text[length]) == lower[length]) length++;
        return length;
    }

    /// <summary>Returns whether two texts are equal.</summary>
    public static bool AreEqual(ReadOnlySpan<byte> one, ReadOnlySpan<byte> other)
    {
        if (one.Length != other.Length) return false;
        for (var i = 0; i < one.Length; i++)
            if (Lower(one[i]) != Lower(other[i])) return false;
        return true;
    }
}
