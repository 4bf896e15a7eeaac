namespace Massif.Get.Definitions;

/// <summary>What a message must contain to match a pattern. Checking it is much cheaper than a match that fails near its end.</summary>
/// <param name="Text">The longest literal text of the pattern; empty if all are too short to rule out much.</param>
/// <param name="Mark">The punctuation mark that the pattern has most often.</param>
/// <param name="Count">How often the pattern has that mark; 0 if too rarely to rule out much.</param>
internal sealed record RequiredText(byte[] Text, byte Mark, int Count)
{
    /// <summary>The longest message that is checked. The checks do not count against the work limit, so they must be short.</summary>
    public const int MessageBytesMax = 2048;

    private const int TextBytesMin = 4;
    private const int CountMin = 4;

    /// <summary>Returns the requirements of the literal texts of a pattern after its start.</summary>
    public static RequiredText Of(IEnumerable<byte[]> texts)
    {
        Span<int> counts = stackalloc int[128];
        var (longest, mark) = (Array.Empty<byte>(), 0);
        foreach (var text in texts)
        {
            if (text.Length >= TextBytesMin && text.Length > longest.Length) longest = text;
            foreach (var one in text)
            {
                var isMark = one is > 0 and < 128 and not (byte)' ' && !char.IsAsciiLetterOrDigit((char)one);
                if (isMark && ++counts[one] > counts[mark]) mark = one;
            }
        }

        return new(longest, (byte)mark, counts[mark] < CountMin ? 0 : counts[mark]);
    }

    /// <summary>Checks the patterns for one message. Consecutive patterns often require the same, which is checked only once.</summary>
    public ref struct Check(ReadOnlySpan<byte> message)
    {
        private readonly ReadOnlySpan<byte> _message = message;
        private ReadOnlySpan<byte> _text;
        private bool _hasText;
        private byte _mark;
        private int _count;

        /// <summary>Returns false if the message cannot match.</summary>
        public bool Allows(RequiredText required)
        {
            if (_message.Length > MessageBytesMax) return true;
            if (required.Count > 0)
            {
                if (required.Mark != _mark) (_mark, _count) = (required.Mark, _message.Count(required.Mark));
                if (_count < required.Count) return false;
            }

            if (required.Text.Length == 0) return true;
            if (_text.SequenceEqual(required.Text)) return _hasText;
            _text = required.Text;
            return _hasText = _message.IndexOf(_text) >= 0;
        }
    }
}
