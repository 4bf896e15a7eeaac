using System.Buffers.Binary;
using System.Text;
using Massif.Events;
using Massif.Mis.Edge.AccessPoints;

namespace Massif.Mis.Edge.Members;

/// <summary>The reply to a <see cref="ParseRequest"/>. An instance reads the replies of one edge.</summary>
/// <remarks>
/// A reply has the number of the bundle, one byte for each message that says whether it has an event, and a batch of these events. The
/// batch lacks its raw lines, because the edge still has them.
/// </remarks>
internal sealed class ParseReply
{
    private const int WordsMax = 16_384; // Parsers have a fixed set of words, but parsers can be replaced.

    private readonly Dictionary<string, EventWord> _words = new(StringComparer.Ordinal);
    private readonly HeaderWords[] _headers = new HeaderWords[MessageBundle.MessagesMax];

    /// <summary>Returns a reply.</summary>
    /// <param name="number">The number of the bundle.</param>
    /// <param name="hasEvent">For each message, 1 if it has an event, and 0 if it is left to the edge.</param>
    /// <param name="batchStart">The batch of the events, up to its raw lines.</param>
    public static byte[] Write(long number, ReadOnlySpan<byte> hasEvent, ReadOnlySpan<byte> batchStart)
    {
        var reply = new byte[sizeof(long) + hasEvent.Length + batchStart.Length];
        BinaryPrimitives.WriteInt64LittleEndian(reply, number);
        hasEvent.CopyTo(reply.AsSpan(sizeof(long)));
        batchStart.CopyTo(reply.AsSpan(sizeof(long) + hasEvent.Length));
        return reply;
    }

    /// <summary>Gives a bundle its events, and returns their number. Null if any part of the reply is invalid; then it has none.</summary>
    public int? Read(ReadOnlySpan<byte> reply, long number, MessageBundle bundle)
    {
        if (reply.Length < sizeof(long) + bundle.Count || BinaryPrimitives.ReadInt64LittleEndian(reply) != number) return null;
        var hasEvent = reply.Slice(sizeof(long), bundle.Count);
        if (!BatchReader.TryOpenStart(reply[(sizeof(long) + bundle.Count)..], out var batch)) return null;
        if (batch.Count != bundle.Count - hasEvent.Count((byte)0)) return null;
        for (var i = 0; i < batch.HeaderCount; i++)
        {
            var header = batch.Header(i);
            if (WordOf(header.Dataset) is not { } dataset) return null;
            _headers[i] = new(WordOf(header.Action), dataset, WordOf(header.ParserName));
        }

        var events = batch.GetEnumerator();
        for (var i = 0; i < bundle.Count; i++)
        {
            if (hasEvent[i] == 0) bundle.SetEvent(i, null);
            else if (!events.MoveNext() || !bundle.SetEvent(i, events.Current, _headers[events.HeaderNumber])) return null;
        }

        bundle.Show(bundle.Count);
        return batch.Count;
    }

    /// <summary>Returns the same object for the same word, because sources and probes compare words by reference first.</summary>
    private EventWord? WordOf(ReadOnlySpan<byte> word)
    {
        if (word.IsEmpty) return null;
        if (word.SequenceEqual(Datasets.Generic.Utf8)) return Datasets.Generic;
        Span<char> text = stackalloc char[EventWord.LengthMax];
        text = text[..Encoding.ASCII.GetChars(word, text)];
        if (_words.GetAlternateLookup<ReadOnlySpan<char>>().TryGetValue(text, out var known)) return known;
        if (_words.Count == WordsMax) _words.Clear();
        known = EventWord.Of(text.ToString());
        return _words[known.Text] = known;
    }
}
