using System.Buffers;
using System.Buffers.Binary;
using System.Diagnostics.CodeAnalysis;
using System.Runtime.InteropServices;
using Massif.Archive.Blocks;
using Massif.Events;

namespace Massif.Archive.Level1;

/// <summary>Finds the kinds of events of one block after another (see <see cref="EventKinds"/>); not thread-safe.</summary>
/// <remarks>
/// A message is cut into pieces: what is before a word, and the word. Numbers are always left open, words if they are rare in the block,
/// and what is between two open words. What is rare is decided at the end, so that there are at most <see cref="KindsMax"/> kinds.
/// </remarks>
internal sealed class KindBuilder
{
    private const int KindsMax = 1_024; // About 10 KB packed for 32,768 events.
    private const int PiecesMax = 64 * 1024; // Different ones.
    private const int PieceBytesMax = 64;
    private const int WordsMax = 32; // Of one message. The rest of a longer one is left open.
    private const int WordsBytesMax = 256;
    private const int MessageAt = 3; // Behind header, process and host.
    private const int End = -1;
    private const int NoField = -2;
    private const int AnyMessage = -3;

    private readonly ulong _seed = (ulong)Random.Shared.NextInt64(); // So that senders cannot choose pieces with equal hashes.
    private readonly int[] _slots = new int[4 * PiecesMax]; // A hash table: the number of the piece + 1, or 0.
    private readonly List<Piece> _pieces = [];
    private readonly List<int> _events = []; // For each event the numbers of its header, process, host and pieces, and the end.
    private readonly byte[] _variable = new byte[VariableText.Length];
    private readonly byte[] _text = new byte[WordsBytesMax];

    /// <summary>Returns the number of a header, for <see cref="Add"/>.</summary>
    public int AddHeader(in EventView header) => NumberOf(_text.AsSpan(0, EventKind.WriteWords(header, _text)), wordAt: null);

    /// <summary>Adds an event with the number of its header.</summary>
    public void Add(in EventView view, int header)
    {
        _events.Add(header);
        AddField(view, EventField.App);
        AddField(view, EventField.Host);
        if (view.Has(EventField.Message)) AddMessage(view.Text(EventField.Message));
        else _events.Add(NoField);
        _events.Add(End);
    }

    /// <summary>Returns the kinds for <see cref="EventKinds.Pack"/>, and begins the next block. Null if there are too many.</summary>
    public byte[]? Build()
    {
        var kinds = default(Dictionary<int[], int>);
        var least = 4; // A word in fewer events is rare.
        for (; kinds is null && least < BlockBuilder.EventsMax; least *= 4) kinds = Count(least);
        var bytes = kinds is null ? null : Write(kinds, least / 4);
        Array.Clear(_slots);
        _pieces.Clear();
        _events.Clear();
        Array.Clear(_variable);
        return bytes;
    }

    private void AddField(in EventView view, EventField field)
    {
        if (!view.Has(field)) _events.Add(NoField);
        else AddPiece(view.Text(field), wordAt: 0);
    }

    private void AddMessage(ReadOnlySpan<byte> text)
    {
        var (first, isOpen) = (_events.Count, false);
        for (var words = 0; !text.IsEmpty; words++)
        {
            var word = VariableText.SeparatorsIn(text);
            var end = word + VariableText.WordIn(text[word..], out var isNumber);
            if (words == WordsMax) (end, isNumber) = (text.Length, true);
            if (word < end && isNumber && isOpen) VariableText.Add(_variable, text[word..end]); // As in an address.
            else if (word < end && isNumber) AddVariable(text[..end], word);
            else if (word < end) AddPiece(text[..end], word);
            else _events.Add(NumberOf(text[..end], wordAt: null));
            isOpen = isNumber;
            text = text[end..];
        }

        if (_events.Count > first && !CollectionsMarshal.AsSpan(_events)[first..].Contains(AnyMessage)) return;
        CollectionsMarshal.SetCount(_events, first);
        _events.Add(AnyMessage);
    }

    private void AddPiece(ReadOnlySpan<byte> text, int wordAt)
    {
        var number = text.Length is 0 or > PieceBytesMax || text.Contains(EventKinds.Variable) ? AnyMessage : NumberOf(text, wordAt);
        if (number == AnyMessage) AddVariable(text, wordAt);
        else _events.Add(number);
    }

    private void AddVariable(ReadOnlySpan<byte> text, int wordAt)
    {
        VariableText.Add(_variable, text[wordAt..]);
        _events.Add(Variable(text[..wordAt]));
    }

    private int Variable(ReadOnlySpan<byte> before)
    {
        if (before.Length >= PieceBytesMax) return AnyMessage;
        Span<byte> text = stackalloc byte[before.Length + 1];
        before.CopyTo(text);
        text[^1] = EventKinds.Variable;
        return NumberOf(text, wordAt: null);
    }

    private int NumberOf(ReadOnlySpan<byte> text, int? wordAt)
    {
        var hash = Level1Index.HashOf(_seed, text);
        var pieces = CollectionsMarshal.AsSpan(_pieces);
        for (var slot = (int)(hash % (ulong)_slots.Length); ; slot = (slot + 1) % _slots.Length)
        {
            var number = _slots[slot] - 1;
            if (number < 0)
            {
                if (_pieces.Count == PiecesMax || text.Length > WordsBytesMax) return AnyMessage;
                _pieces.Add(new(text.ToArray(), wordAt, hash) { Events = 1 });
                _slots[slot] = _pieces.Count;
                return _pieces.Count - 1;
            }

            ref var piece = ref pieces[number];
            if (piece.Hash != hash || !text.SequenceEqual(piece.Text)) continue;
            if (piece.WordAt != wordAt) return AnyMessage; // The same text in another role.
            piece.Events++;
            return number;
        }
    }

    /// <summary>Counts the kinds if rare words are left open; null if there are too many.</summary>
    private Dictionary<int[], int>? Count(int least)
    {
        // What stands for each piece: itself, or the same one with an open word.
        var shown = new int[_pieces.Count];
        for (var i = 0; i < shown.Length; i++)
        {
            var piece = _pieces[i];
            shown[i] = piece.WordAt is { } word && piece.Events < least ? Variable(piece.Text.AsSpan(0, word)) : i;
        }

        var isOpen = _pieces.ConvertAll(piece => piece.Text[^1] == EventKinds.Variable);
        var kinds = new Dictionary<int[], int>(new KindComparer(_seed));
        var counts = kinds.GetAlternateLookup<ReadOnlySpan<int>>();
        var rest = CollectionsMarshal.AsSpan(_events);
        Span<int> kind = stackalloc int[WordsMax + 8];
        while (!rest.IsEmpty)
        {
            var length = rest.IndexOf(End);
            var pieces = 0;
            for (var i = 0; i < length; i++)
            {
                var piece = rest[i] < 0 ? rest[i] : shown[rest[i]];
                var goesOn = i > MessageAt && piece >= 0 && isOpen[piece] && kind[pieces - 1] is >= 0 and var last && isOpen[last];
                if (!goesOn) kind[pieces++] = piece;
            }

            CollectionsMarshal.GetValueRefOrAddDefault(counts, kind[..pieces], out _)++;
            if (kinds.Count > KindsMax) return null;
            rest = rest[(length + 1)..];
        }

        return kinds;
    }

    private byte[]? Write(Dictionary<int[], int> kinds, int least)
    {
        foreach (var piece in _pieces)
            if (piece.WordAt is { } word && piece.Events < least) VariableText.Add(_variable, piece.Text.AsSpan(word));
        var bytes = new ArrayBufferWriter<byte>();
        bytes.Write(_variable);
        foreach (var (kind, events) in kinds)
        {
            if (kind[0] < 0) return null; // Too many different headers.
            BinaryPrimitives.WriteInt32LittleEndian(bytes.GetSpan(4), events);
            bytes.Advance(4);
            for (var i = 0; i < MessageAt; i++) WriteText(bytes, kind.AsSpan(i, 1));
            WriteText(bytes, kind.AsSpan(MessageAt));
        }

        return bytes.WrittenSpan.ToArray();
    }

    private void WriteText(ArrayBufferWriter<byte> bytes, ReadOnlySpan<int> pieces)
    {
        var text = new ArrayBufferWriter<byte>();
        foreach (var piece in pieces)
        {
            if (piece == AnyMessage) text.Write(EventKinds.Unknown);
            else if (piece >= 0) text.Write(_pieces[piece].Text);
        }

        BinaryPrimitives.WriteUInt16LittleEndian(bytes.GetSpan(2), (ushort)text.WrittenCount);
        bytes.Advance(2);
        bytes.Write(text.WrittenSpan);
    }

    /// <summary>A part of a message.</summary>
    /// <param name="Text">Its bytes.</param>
    /// <param name="WordAt">Where its word begins; null if it has none that could be left open.</param>
    /// <param name="Hash">The hash of its text.</param>
    private record struct Piece(byte[] Text, int? WordAt, ulong Hash)
    {
        /// <summary>Gets or sets how often it occurs.</summary>
        public int Events { get; set; }
    }

    private sealed class KindComparer(ulong seed) : IEqualityComparer<int[]>, IAlternateEqualityComparer<ReadOnlySpan<int>, int[]>
    {
        public bool Equals(int[]? x, int[]? y) => x.AsSpan().SequenceEqual(y);

        public bool Equals(ReadOnlySpan<int> alternate, int[] other) => alternate.SequenceEqual(other);

        public int GetHashCode([DisallowNull] int[] obj) => GetHashCode(obj.AsSpan());

        public int GetHashCode(ReadOnlySpan<int> alternate) => (int)Level1Index.HashOf(seed, MemoryMarshal.AsBytes(alternate));

        public int[] Create(ReadOnlySpan<int> alternate) => alternate.ToArray();
    }
}
