using System.Text.RegularExpressions;

namespace Massif.Admin;

/// <summary>Rejects a DOCTYPE with declarations, which a reader that skips DTDs would silently ignore.</summary>
internal static class XmlGuard
{
    private const int HeadLength = 16 * 1024;

    private static readonly Regex InternalSubset = new(@"\A(<[?!]|[^<])*<!DOCTYPE[^>\[]*\[\s*[^\]\s]");

    /// <summary>Checks the beginning of a document.</summary>
    /// <exception cref="FormatException">It has declarations.</exception>
    public static void Check(ReadOnlySpan<char> head)
    {
        if (InternalSubset.IsMatch(head)) throw new FormatException("it declares XML entities or a DTD, which is not allowed");
    }

    /// <summary>Checks the beginning of a document, and returns a reader for all of it.</summary>
    public static TextReader Checked(TextReader text)
    {
        var buffer = new char[HeadLength];
        var head = new string(buffer, 0, text.ReadBlock(buffer));
        Check(head);
        return new JoinedReader(new StringReader(head), text);
    }

    private sealed class JoinedReader(TextReader head, TextReader rest) : TextReader
    {
        private TextReader Current => head.Peek() < 0 ? rest : head;

        public override int Peek() => Current.Peek();

        public override int Read() => Current.Read();

        public override int Read(char[] buffer, int index, int count) => Current.Read(buffer, index, count);
    }
}
