using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text.Json.Serialization;

namespace Massif.Mis.Edge.Collectors.Http;

/// <summary>The identity of a record.</summary>
/// <param name="Digest">The SHA-256 of its identifying fields in hex, which names it in a source mark.</param>
/// <param name="Key">64 bits of the digest. A new record matches one of 200,000 others once in 10^14 times.</param>
internal readonly record struct RecordId(string Digest, ulong Key)
{
    /// <summary>Returns the identity from some fields, or from the whole text if the record lacks one of them.</summary>
    public static RecordId Of(ReadOnlyMemory<byte> record, IReadOnlyList<string> fields)
    {
        var values = fields.Select(field => JsonSlices.Find(record, field)).ToList();
        if (values.Count == 0 || values.Exists(value => value.IsEmpty || value.Span.SequenceEqual("\"\""u8))) values = [record];
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        foreach (var value in values)
        {
            hash.AppendData(value.Span);
            hash.AppendData([0]);
        }

        var digest = hash.GetHashAndReset();
        return new(Convert.ToHexStringLower(digest), BinaryPrimitives.ReadUInt64LittleEndian(digest));
    }
}

/// <summary>The records that were passed on and may be returned again, each with a time in seconds since 1970.</summary>
internal sealed class SeenIds
{
    private const int EntryBytes = sizeof(ulong) + sizeof(uint);

    private readonly Dictionary<ulong, uint> _times = [];

    [JsonIgnore]
    public int Count => _times.Count;

    /// <summary>Gets or sets the time before which entries were forgotten for lack of room.</summary>
    public long CompleteSince { get; set; }

    /// <summary>Gets the entries in their stored form.</summary>
    public byte[] Packed
    {
        get
        {
            var bytes = new byte[_times.Count * EntryBytes];
            var rest = bytes.AsSpan();
            foreach (var (key, time) in _times)
            {
                BinaryPrimitives.WriteUInt64LittleEndian(rest, key);
                BinaryPrimitives.WriteUInt32LittleEndian(rest[sizeof(ulong)..], time);
                rest = rest[EntryBytes..];
            }

            return bytes;
        }

        init
        {
            for (var rest = value.AsSpan(); rest.Length >= EntryBytes; rest = rest[EntryBytes..])
                _times[BinaryPrimitives.ReadUInt64LittleEndian(rest)] = BinaryPrimitives.ReadUInt32LittleEndian(rest[sizeof(ulong)..]);
        }
    }

    public bool Contains(RecordId id) => _times.ContainsKey(id.Key);

    /// <summary>Adds a record, or keeps it for longer.</summary>
    public void Add(RecordId id, long time) =>
        _times[id.Key] = Math.Max(_times.GetValueOrDefault(id.Key), (uint)Math.Clamp(time, 0, uint.MaxValue));

    /// <summary>Returns the times of some of the newest records, the newest first.</summary>
    public long[] NewestTimes(int count) => [.. _times.Values.OrderDescending().Take(count).Select(time => (long)time)];

    public void ForgetBefore(long time)
    {
        foreach (var (key, _) in _times.Where(entry => entry.Value < time)) _times.Remove(key);
    }

    /// <summary>Forgets the oldest tenth, so that sorting is rare.</summary>
    public void MakeRoom()
    {
        var oldest = _times.OrderBy(entry => entry.Value).Take((_times.Count / 10) + 1).ToList();
        foreach (var (key, _) in oldest) _times.Remove(key);
        CompleteSince = Math.Max(CompleteSince, oldest[^1].Value + 1L);
    }
}
