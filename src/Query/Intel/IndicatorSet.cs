using System.Buffers.Binary;
using Massif.Events;

namespace Massif.Query.Intel;

/// <summary>The entries of one list. Immutable; an edit rebuilds only the buckets that it touches.</summary>
public sealed class IndicatorSet
{
    /// <summary>The number of buckets.</summary>
    public const int Buckets = 256;

    private const int NameBytesMax = 253;

    private readonly IndicatorBucket[] _buckets;

    // What is worth looking up. A removal clears no bits, which costs time but changes no result.
    private uint[]? _prefixes4; // For each /16, the prefix lengths of the IPv4 networks that overlap it.
    private UInt128 _prefixes6;
    private int _types;

    private IndicatorSet(IndicatorBucket[] buckets) => _buckets = buckets;

    /// <summary>Gets the set without entries.</summary>
    public static IndicatorSet Empty { get; } = new([.. Enumerable.Repeat(IndicatorBucket.Empty, Buckets)]);

    /// <summary>Gets the number of entries.</summary>
    public int Count => _buckets.Sum(bucket => bucket.Count);

    /// <summary>Gets the size of all records.</summary>
    public int Bytes => _buckets.Sum(bucket => bucket.Records.Length);

    /// <summary>Gets the entries, bucket by bucket.</summary>
    public IEnumerable<Indicator> Entries => _buckets.SelectMany(bucket => bucket.Entries);

    /// <summary>Returns the records of a bucket. Equal sets have equal bytes.</summary>
    public ReadOnlySpan<byte> RecordsOf(int bucket) => _buckets[bucket].Records;

    /// <summary>Adds, replaces and removes entries.</summary>
    /// <exception cref="FormatException">The result is too large.</exception>
    public IndicatorSet With(IEnumerable<Indicator> edits)
    {
        var next = new IndicatorSet([.. _buckets]) { _prefixes4 = _prefixes4?.ToArray(), _prefixes6 = _prefixes6, _types = _types };
        var byBucket = new List<Indicator>?[Buckets];
        foreach (var edit in edits)
        {
            (byBucket[Indicator.BucketOf(edit.Key.Span)] ??= []).Add(edit);
            next.Note(edit.Key.Span);
        }

        for (var i = 0; i < Buckets; i++)
            if (byBucket[i] is { } some) next._buckets[i] = _buckets[i].With(some);
        return next;
    }

    /// <summary>Returns the edits that turn this set into another, bucket by bucket.</summary>
    public IEnumerable<Indicator> EditsTo(IndicatorSet other) => _buckets.Zip(other._buckets).SelectMany(pair => pair.First.Entries
        .Where(entry => pair.Second.Find(entry.Key.Span) is null).Select(entry => entry with { Expires = Indicator.Removed })
        .Concat(pair.Second.Entries.Where(entry => pair.First.Find(entry.Key.Span)?.Expires != entry.Expires)));

    /// <summary>Returns the narrowest entry that covers an address at a time, in seconds since 1970 UTC.</summary>
    public Indicator? Find(IpAddress address, long time)
    {
        if (!Has(IndicatorType.Address)) return null;
        Span<byte> buffer = stackalloc byte[18];
        if (Exact(IndicatorKey.OfNetwork(address, address.IsIPv4 ? 32 : 128, buffer), time) is { } single) return single;
        var prefixes = address.IsIPv4 ? _prefixes4?[(uint)address.Value >> 16] ?? 0 : _prefixes6;
        while (prefixes != 0)
        {
            var prefix = (int)UInt128.Log2(prefixes);
            if (Exact(IndicatorKey.OfNetwork(address, prefix, buffer), time) is { } network) return network;
            prefixes ^= UInt128.One << prefix;
        }

        return null;
    }

    /// <summary>Returns the entry for a text, for one of the hashes in it, for its host, or for a parent domain of its host.</summary>
    public Indicator? Find(ReadOnlySpan<byte> text, long time)
    {
        Span<byte> buffer = stackalloc byte[Math.Min(text.Length + 1, Indicator.KeyBytesMax)];
        if (Has(IndicatorType.Hash))
        {
            foreach (var part in text.SplitAny(",="u8)) // Sysmon writes MD5=...,SHA256=...
                if (Exact(IndicatorKey.OfHash(text[part], buffer), time) is { } hash) return hash;
        }

        if (Has(IndicatorType.Email) && Exact(IndicatorKey.OfText(IndicatorType.Email, text, buffer), time) is { } email) return email;
        var isUrl = text.ContainsAny("/?"u8);
        if (isUrl) text = IndicatorKey.TrimUrl(text);
        if (isUrl && Has(IndicatorType.Url) && Exact(IndicatorKey.OfText(IndicatorType.Url, text, buffer), time) is { } url) return url;
        var host = IndicatorKey.HostOf(text);
        if (IpAddress.TryParse(host, out var address)) return Find(address, time);
        if (!Has(IndicatorType.Domain)) return null;
        for (; host.IndexOf((byte)'.') is >= 0 and var dot; host = host[(dot + 1)..])
            if (host.Length <= NameBytesMax && Exact(IndicatorKey.OfText(IndicatorType.Domain, host, buffer), time) is { } one) return one;
        return null;
    }

    private bool Has(IndicatorType type) => (_types >> (int)type & 1) != 0;

    private Indicator? Exact(ReadOnlySpan<byte> key, long time) =>
        !key.IsEmpty && _buckets[Indicator.BucketOf(key)].Find(key) is { } entry && time < entry.Expires ? entry : null;

    private void Note(ReadOnlySpan<byte> key)
    {
        _types |= 1 << key[0];
        int prefix = key[1];
        if (key[0] != (byte)IndicatorType.Address || prefix == 8 * (key.Length - 2)) return;
        if (key.Length > 6)
        {
            _prefixes6 |= UInt128.One << prefix;
            return;
        }

        var width = 1 << Math.Max(0, 16 - prefix);
        _prefixes4 ??= new uint[1 << 16];
        foreach (ref var bits in _prefixes4.AsSpan(BinaryPrimitives.ReadUInt16BigEndian(key[2..]) & -width, width)) bits |= 1u << prefix;
    }
}
