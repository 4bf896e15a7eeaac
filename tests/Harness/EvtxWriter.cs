using System.IO.Compression;
using System.Text;

namespace Massif.Tests.Support;

/// <summary>Writes a chunk of an EVTX file. Like Windows, it stores each name and template where it is first used.</summary>
public sealed class EvtxWriter(long firstRecord = 1)
{
    private readonly List<byte> _bytes = [.. new byte[512]];
    private readonly Dictionary<string, int> _stored = [];
    private int _records, _last;

    public static byte[] FileOf(byte[][] chunks, int? counted = null, bool isDirty = false, int oldest = 0)
    {
        var (header, count) = (new byte[4096], counted ?? chunks.Length);
        "ElfFile"u8.CopyTo(header);
        Set(header, (8, oldest), (16, (oldest + count - 1) % count), (32, 128), (36, 0x30001), (40, 4096), (42, count));
        Set(header, (120, isDirty ? 1 : 0), (124, Crc32(header[..120])));
        return [.. header, .. chunks.SelectMany(chunk => chunk)];
    }

    /// <summary>Returns a chunk of failed Kerberos logons, each at the second of its number.</summary>
    public static byte[] Logons(int first, int count = 2)
    {
        var writer = new EvtxWriter(first);
        for (var i = first; i < first + count; i++)
            writer.Event(("TargetUserName", 1, Utf16($"user{i}")), ("IpAddress", 1, Utf16("203.0.113.7")), ("Status", 20, [0x18, 0, 0, 0]));
        return writer.Chunk();
    }

    public static byte[] Utf16(string text) => Encoding.Unicode.GetBytes(text);

    public EvtxWriter Event(params (string Name, byte Type, byte[] Value)[] data)
    {
        var time = new DateTime(2026, 3, 1, 0, 0, 0, DateTimeKind.Utc).AddSeconds(firstRecord + _records).ToFileTimeUtc();
        return AddRecord(() =>
            Instance("event", () => Element("Event", Content), (17, () => Add(BitConverter.GetBytes(time))), (33, Data)));

        void Content()
        {
            Element("System", () =>
            {
                Element("EventID", () => Text("4771"));
                Element("TimeCreated", null, ("SystemTime", () => Substitute(0, 17)));
                Element("Channel", () => Text("Security"));
                Element("Computer", () => Text("dc-1.example"));
            });
            Substitute(1, 33);
        }

        void Data() => Instance(
            string.Join(' ', data.Select(one => (one.Name, one.Type))),
            () => Element("EventData", () =>
            {
                foreach (var (at, one) in data.Index()) Element("Data", () => Substitute(at, one.Type), ("Name", () => Text(one.Name)));
            }),
            [.. data.Select(one => ((int)one.Type, (Action)(() => Add(one.Value))))]);
    }

    /// <summary>Adds a record whose template is an instance of itself.</summary>
    public EvtxWriter Cycle() => AddRecord(() => Instance("cycle", () => Add([12, 1, 0, 0, 0, 0, .. Int(_stored["cycle"]), .. Int(0)])));

    /// <summary>Adds a record that expands to 10^12 copies of a text.</summary>
    public EvtxWriter Bomb(string text)
    {
        return AddRecord(() => Level(12));

        void Level(int depth) => Instance(
            "bomb",
            () => Array.ForEach(new int[10], index => Substitute(index, 33)),
            depth == 1 ? (1, () => Add(Utf16(text))) : (33, () => Level(depth - 1)));
    }

    public byte[] Chunk()
    {
        byte[] chunk = [.. _bytes, .. new byte[65_536 - _bytes.Count]];
        var (first, last) = ((int)firstRecord, (int)firstRecord + _records - 1);
        "ElfChnk"u8.CopyTo(chunk);
        Set(chunk, (8, first), (16, last), (24, first), (32, last), (40, 128), (44, _last), (48, _bytes.Count), (120, 1));
        Set(chunk, (52, Crc32(chunk[512.._bytes.Count])));
        Set(chunk, (124, Crc32([.. chunk[..120], .. chunk[128..512]])));
        return chunk;
    }

    private static byte[] Int(int value) => BitConverter.GetBytes(value);

    private static void Set(byte[] bytes, params (int At, int Value)[] fields) =>
        Array.ForEach(fields, field => Int(field.Value).CopyTo(bytes, field.At));

    // The trailer of gzip has the same checksum.
    private static int Crc32(byte[] bytes)
    {
        using var packed = new MemoryStream();
        using (var gzip = new GZipStream(packed, CompressionLevel.Fastest)) gzip.Write(bytes);
        return BitConverter.ToInt32(packed.ToArray().AsSpan()[^8..]);
    }

    private void Add(params byte[] bytes) => _bytes.AddRange(bytes);

    private void Patch(int at, int size) => (_bytes[at], _bytes[at + 1]) = ((byte)size, (byte)(size >> 8));

    private void Sized(Action write)
    {
        var at = _bytes.Count;
        Add(Int(0));
        write();
        Patch(at, _bytes.Count - at - 4);
    }

    private EvtxWriter AddRecord(Action content)
    {
        _last = _bytes.Count;
        Add([.. "**\0\0"u8, .. Int(0), .. BitConverter.GetBytes(firstRecord + _records++), .. new byte[8]]);
        content();
        Add(new byte[8 - ((_bytes.Count + 4) % 8)]);
        Add(Int(_bytes.Count + 4 - _last));
        Patch(_last + 4, _bytes.Count - _last);
        return this;
    }

    private bool IsNew(string key)
    {
        var isNew = _stored.TryAdd(key, _bytes.Count + 4);
        Add(Int(_stored[key]));
        return isNew;
    }

    private void Name(string name)
    {
        if (IsNew(name)) Add([.. new byte[6], (byte)name.Length, 0, .. Utf16(name), 0, 0]);
    }

    private void Text(string text) => Add([5, 1, (byte)text.Length, 0, .. Utf16(text)]);

    private void Substitute(int index, byte type) => Add(14, (byte)index, 0, type);

    private void Instance(string key, Action template, params (int Type, Action Write)[] values)
    {
        Add(15, 1, 1, 0, 12, 1, 0, 0, 0, 0);
        if (IsNew(key))
        {
            Add(new byte[20]);
            Sized((() => Add(15, 1, 1, 0)) + template + (() => Add(0)));
        }

        var sizes = _bytes.Count + 4;
        Add([.. Int(values.Length), .. values.SelectMany(value => Int(value.Type << 16))]);
        foreach (var (index, value) in values.Index())
        {
            var start = _bytes.Count;
            value.Write();
            Patch(sizes + (4 * index), _bytes.Count - start);
        }

        Add(0);
    }

    private void Element(string name, Action? content, (string Name, Action Write)? attribute = null)
    {
        Add((byte)(attribute is null ? 1 : 0x41), 0xff, 0xff);
        Sized(() =>
        {
            Name(name);
            if (attribute is { } one) Sized((() => Add(6)) + ((() => Name(one.Name)) + one.Write));
            Add((byte)(content is null ? 3 : 2));
            content?.Invoke();
            if (content is not null) Add(4);
        });
    }
}
