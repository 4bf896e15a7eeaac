using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;

namespace Massif.Mis.Edge.Collectors.S3;

/// <summary>Which objects of a bucket are read: all that were written before a horizon, and a set of later ones.</summary>
/// <remarks>Objects that could not be read are exceptions to that, so they do not hold the horizon back.</remarks>
/// <param name="source">The bucket and the prefix. A position of another source is of no use.</param>
/// <param name="start">When the first object to read was written.</param>
internal sealed class ListingPosition(string source, DateTimeOffset start)
{
    /// <summary>The most objects that it names. It is saved as a whole, and then has almost the 8 MiB that a pair replicates.</summary>
    public const int ObjectsMax = 500_000;

    private const byte Version = 1;

    private readonly Dictionary<ulong, long> _written = []; // In Unix seconds, by the ID of each object.
    private readonly Dictionary<ulong, long> _unreadSince = []; // The first failures, likewise. They are saved as negative times.

    public DateTimeOffset Horizon { get; private set; } = start;

    /// <summary>Gets or sets the time from which on the next search for new objects must list all days.</summary>
    public DateTimeOffset SearchFrom { get; set; } = start;

    public bool IsFull => _written.Count + UnreadCount >= ObjectsMax;

    public bool IsCrowded => _written.Count + UnreadCount >= ObjectsMax / 2;

    public int UnreadCount => _unreadSince.Count;

    /// <summary>Returns a saved position; null if it is damaged or of another source.</summary>
    public static ListingPosition? Decode(string source, byte[] bytes)
    {
        var length = bytes.Length - SHA256.HashSizeInBytes;
        if (length < 1 || !SHA256.HashData(bytes.AsSpan(0, length)).AsSpan().SequenceEqual(bytes.AsSpan(length))) return null;
        using var reader = new BinaryReader(new MemoryStream(bytes, 0, length));
        if (reader.ReadByte() != Version || reader.ReadString() != source) return null;
        var position = new ListingPosition(source, ReadTime()) { SearchFrom = ReadTime() };
        while (reader.BaseStream.Position < length)
        {
            var (id, seconds) = (reader.ReadUInt64(), reader.ReadInt64());
            if (seconds < 0) position._unreadSince[id] = -seconds;
            else position._written[id] = seconds;
        }

        return position;

        DateTimeOffset ReadTime() => DateTimeOffset.FromUnixTimeSeconds(reader.ReadInt64());
    }

    public byte[] Encode()
    {
        var bytes = new MemoryStream();
        using var writer = new BinaryWriter(bytes);
        writer.Write(Version);
        writer.Write(source);
        writer.Write(Horizon.ToUnixTimeSeconds());
        writer.Write(SearchFrom.ToUnixTimeSeconds());
        foreach (var (id, written) in _written)
        {
            writer.Write(id);
            writer.Write(written);
        }

        foreach (var (id, since) in _unreadSince)
        {
            writer.Write(id);
            writer.Write(-since);
        }

        writer.Write(SHA256.HashData(bytes.GetBuffer().AsSpan(0, (int)bytes.Length)));
        return bytes.ToArray();
    }

    public bool Has(ListedObject one) => (one.Written < Horizon || _written.ContainsKey(IdOf(one.Name))) && !IsUnread(one);

    public bool IsUnread(ListedObject one) => UnreadCount > 0 && _unreadSince.ContainsKey(IdOf(one.Name));

    /// <summary>Notes that an object could not be read, and returns when that happened first.</summary>
    public DateTimeOffset AddUnread(ListedObject one, DateTimeOffset now)
    {
        var id = IdOf(one.Name);
        _unreadSince.TryAdd(id, Math.Max(now.ToUnixTimeSeconds(), 1));
        return DateTimeOffset.FromUnixTimeSeconds(_unreadSince[id]);
    }

    /// <summary>Forgets the unread objects that first failed before a time, and returns their number.</summary>
    public int ForgetUnread(DateTimeOffset before)
    {
        var expired = _unreadSince.Where(one => one.Value < before.ToUnixTimeSeconds()).ToList();
        foreach (var (id, _) in expired) _unreadSince.Remove(id);
        return expired.Count;
    }

    /// <summary>Notes that an object is read, or its new time if the same content was written again.</summary>
    public void Add(ListedObject one)
    {
        if (UnreadCount > 0) _unreadSince.Remove(IdOf(one.Name));

        // Rounded up, so that an object is not forgotten before the horizon has passed it.
        if (one.Written >= Horizon) _written[IdOf(one.Name)] = one.Written.ToUnixTimeSeconds() + 1;
    }

    /// <summary>Moves the horizon forward. Every object that was written before that time must be read, or noted as unread.</summary>
    public void Advance(DateTimeOffset horizon)
    {
        if (horizon <= Horizon) return;
        Horizon = horizon;
        var seconds = horizon.ToUnixTimeSeconds();
        foreach (var (id, written) in _written)
            if (written < seconds) _written.Remove(id);
    }

    private static ulong IdOf(ObjectName name) =>
        BinaryPrimitives.ReadUInt64LittleEndian(SHA256.HashData(Encoding.UTF8.GetBytes($"{name.Key}\n{name.Tag}")));
}
