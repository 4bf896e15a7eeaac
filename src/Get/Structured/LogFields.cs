using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using Massif.Get.Parsers;
using Massif.Get.Records;

namespace Massif.Get.Structured;

/// <summary>The names and values of one structured line, in any syntax. They are collected first, as the line may be invalid.</summary>
/// <remarks>A thread reuses its memory, so it can have only one list at a time. Parts of the line are not copied.</remarks>
internal ref struct LogFields
{
    private const int LabelsMax = 3_000; // More than fit into an event.
    private const int CountMax = 4_096; // The rest is for names with a meaning, so that padding does not hide them.

    [ThreadStatic]
    private static Storage? _ofThread;

    private readonly Storage _storage;
    private readonly ReadOnlySpan<byte> _line;
    private int _copied;

    public LogFields(ReadOnlySpan<byte> line)
    {
        _line = line;
        _storage = _ofThread ??= new();
    }

    public int Count { get; private set; }

    /// <summary>Gets or sets whether a field was left out.</summary>
    public bool IsFull { get; set; }

    public readonly bool BeginsWithQuote => _line.StartsWith("\""u8);

    public readonly ReadOnlySpan<byte> Name(int index) => TextOf(_storage.Entries[index].Name);

    public readonly ReadOnlySpan<byte> Value(int index) => TextOf(_storage.Entries[index].Value);

    public readonly ref readonly NameMeaning Meaning(int index) => ref _storage.Entries[index].Meaning;

    /// <summary>Returns whether a value is a string, and not a number, boolean or array.</summary>
    public readonly bool IsText(int index) => _storage.Entries[index].IsText;

    /// <summary>Returns the first value with this name; empty if there is none.</summary>
    public readonly ReadOnlySpan<byte> Find(scoped ReadOnlySpan<byte> name) => IndexOf(name) is >= 0 and var index ? Value(index) : [];

    public readonly bool Has(scoped ReadOnlySpan<byte> name) => IndexOf(name) >= 0;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void Add(scoped ReadOnlySpan<byte> name, scoped ReadOnlySpan<byte> value, bool isEscaped = false, bool isText = true)
    {
        if (name.IsEmpty) return;
        ref readonly var meaning = ref _storage.Names.Find(name);
        if (name.Length > RecordFields.NameBytesMax || Count == CountMax
            || (Count >= LabelsMax && meaning.Fact.Fact == Fact.None && meaning.Schema is null))
        {
            IsFull = true;
            return;
        }

        if (Count == _storage.Entries.Length) Array.Resize(ref _storage.Entries, 2 * Count);
        ref var entry = ref _storage.Entries[Count++];
        entry.Meaning = meaning;
        entry.IsText = isText;
        entry.Name = Keep(name, isEscaped: false);
        entry.Value = Keep(value, isEscaped);
    }

    private readonly int IndexOf(scoped ReadOnlySpan<byte> name)
    {
        for (var i = 0; i < Count; i++)
            if (_storage.Entries[i].Name.Length == name.Length && Name(i).SequenceEqual(name)) return i;
        return -1;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private Part Keep(scoped ReadOnlySpan<byte> text, bool isEscaped)
    {
        var at = Unsafe.ByteOffset(in MemoryMarshal.GetReference(_line), in MemoryMarshal.GetReference(text));
        return !isEscaped && (nuint)at < (nuint)_line.Length ? new((int)at, text.Length) : Copy(text, isEscaped);
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private Part Copy(scoped ReadOnlySpan<byte> text, bool isEscaped)
    {
        if (_copied + text.Length > _storage.Bytes.Length) Array.Resize(ref _storage.Bytes, 2 * (_copied + text.Length));
        var copy = _storage.Bytes.AsSpan(_copied);
        if (!isEscaped) text.CopyTo(copy);
        var part = new Part(~_copied, isEscaped ? JsonEscapes.Remove(text, copy) : text.Length);
        _copied += part.Length;
        return part;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private readonly ReadOnlySpan<byte> TextOf(Part part) =>
        part.Start >= 0 ? _line.Slice(part.Start, part.Length) : _storage.Bytes.AsSpan(~part.Start, part.Length);

    /// <summary>A part of the line or, with the complement of its start, of the copied bytes.</summary>
    private readonly record struct Part(int Start, int Length);

    private struct Entry
    {
        public Part Name, Value;
        public NameMeaning Meaning;
        public bool IsText;
    }

    private sealed class Storage
    {
        public readonly NameCache Names = new();
        public Entry[] Entries = new Entry[64];
        public byte[] Bytes = new byte[2048];
    }
}
