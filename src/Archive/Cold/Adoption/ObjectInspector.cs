using System.Buffers.Binary;
using System.Collections.Concurrent;
using System.Security.Cryptography;
using Massif.Archive.Blocks;
using Massif.Archive.Copies;

namespace Massif.Archive;

/// <summary>Rebuilds the catalog entry of an object from its name and table. Whoever has the key can craft both. Thread-safe.</summary>
/// <param name="reader">Reads from the store.</param>
/// <param name="readsAll">Whether it verifies every byte.</param>
internal sealed class ObjectInspector(ColdReader reader, bool readsAll)
{
    // Twice what a segment can hold. It bounds what a crafted table can make a reader allocate.
    private const int MaxBlockBytes = 2 * (int)ArchiveCopy.UnpackedBytesMax;
    private const int MaxCached = 1_024;

    private readonly ConcurrentDictionary<string, string> _channels = new() { [ColdObject.TagOf(ChannelSplitter.Others)] = "" };
    private readonly ConcurrentDictionary<string, bool> _prefixesOfSeals = [];

    private IColdStore Store => reader.Options.Store;

    /// <summary>Returns whether a failed read is due to the object, rather than to an outage of the store.</summary>
    /// <remarks>With valid tags, crafted bytes can make any decoder fail.</remarks>
    public static bool IsDamage(Exception failure) =>
        failure.GetBaseException() is not (OperationCanceledException or ColdStoreException { IsLost: false });

    /// <summary>Returns what one copy of an object is.</summary>
    /// <exception cref="IOException">The store does not work.</exception>
    public async Task<FoundObject> InspectAsync(ObjectName name, CancellationToken cancel)
    {
        try
        {
            if (await Store.FindAsync(name.Text, name.Version, cancel) is not { } stored) return Unreadable("it is missing");
            if (stored.Length < ObjectFormat.HeaderBytes + ColdKey.Overhead) return Unreadable("it is too short");
            var header = await DownloadAsync(name, stored, 0, ObjectFormat.HeaderBytes, cancel);
            var blocks = BinaryPrimitives.ReadInt32LittleEndian(header.AsSpan(sizeof(int)));
            if (blocks is > 0 and <= ColdObject.MaxBlocks && header.AsSpan().SequenceEqual(ObjectFormat.HeaderOf(blocks)))
                return new(name.Text, FoundKind.Events) { Entry = await ReadEntryAsync(name, stored, blocks, cancel) };
            return await HasSealsAsync(name, stored, cancel) ? new(name.Text, FoundKind.Seals) : Unreadable("it is altered, or garbage");
        }
        catch (Exception failure) when (IsDamage(failure))
        {
            return Unreadable(failure is IOException or InvalidDataException ? failure.GetBaseException().Message : "it is malformed");
        }

        FoundObject Unreadable(string cause) => new(name.Text, FoundKind.Unreadable) { Cause = cause };
    }

    private static bool IsWellFormed(List<ColdRow> rows, long length)
    {
        foreach (var (index, (head, front)) in rows.Index())
        {
            var end = index + 1 < rows.Count ? rows[index + 1].Front.Offset : length;
            var storedBytes = end - front.Offset;
            if (storedBytes > MaxBlockBytes || front.Length < sizeof(int) || front.End > end) return false;
            if (head.Events < 0 || head.IndexLength < 0 || head.BodyLength < 0 || head.TotalLength > storedBytes) return false;
            if (head.First > head.Last || (index > 0 && head.First <= rows[index - 1].Head.Last)) return false;
        }

        return true;
    }

    private async Task<ColdObject> ReadEntryAsync(ObjectName name, StoredObject stored, int blocks, CancellationToken cancel)
    {
        var key = reader.KeyOf(name.KeyId);
        var length = (blocks * ObjectFormat.RowBytes) + ColdKey.Overhead;
        var table = key.Decrypt(await DownloadAsync(name, stored, ObjectFormat.HeaderBytes, length, cancel), hash: null)
            ?? throw new InvalidDataException("its table has been altered");
        var rows = ObjectFormat.ReadTable(table);
        if (!IsWellFormed(rows, stored.Length)) throw new InvalidDataException("its table does not match its length");
        var heads = rows.ConvertAll(row => row.Head);
        var entry = new ColdObject(
            name.Text, ChannelSplitter.Others, heads[0].First, heads[^1].Last, heads.Max(head => head.Ordered),
            heads.Min(head => head.FirstTime), heads.Max(head => head.LastTime), heads.Sum(head => (long)head.Events), heads.Count,
            heads.Sum(head => head.TotalLength), stored.Length, Convert.ToHexStringLower(SHA256.HashData(table)))
        {
            Version = stored.Version,
        };
        entry = entry with { Channel = FindChannel(name.ChannelTag, entry, cancel) };

        // A name has only a hash of the domain's name, so the prefix is left out.
        var expected = ColdObject.NameOf(key, "", entry.Channel, entry.Ordered, entry.Hash)[name.Prefix.Length..];
        if (expected != $"{name.Stem[name.Prefix.Length..]}0" || ColdObject.Parse(entry.ToLine()) is null)
            throw new InvalidDataException("its table does not match its name");
        if (readsAll) await VerifyAsync(entry, rows, cancel);
        return entry;
    }

    private async Task VerifyAsync(ColdObject entry, List<ColdRow> rows, CancellationToken cancel)
    {
        var end = 0L;
        foreach (var row in rows)
        {
            var front = await reader.VerifyAsync(entry, [row.Front], cancel);
            var parts = ObjectFormat.PartsIn(row, front[0]).Parts;
            end = parts.Count > 0 ? parts[^1].End : row.Front.End;
            if (end - row.Front.Offset > MaxBlockBytes) throw new InvalidDataException("a block is too large");
            if (parts.Count > 0) await reader.VerifyAsync(entry, parts, cancel);
        }

        if (end != entry.Length) throw new InvalidDataException("its length has been altered");
    }

    // The name has only a hash of the channel, but its blocks name it.
    private string FindChannel(string tag, ColdObject entry, CancellationToken cancel)
    {
        if (_channels.TryGetValue(tag, out var known)) return known;
        var blocks = ColdFile.Open(reader, [entry], null, cancel).Single().Blocks;
        var channel = blocks.SelectMany(CopyReader.ChannelsOf).FirstOrDefault(name => ColdObject.TagOf(name) == tag)
            ?? throw new InvalidDataException("it has no events of the channel in its name");
        if (_channels.Count < MaxCached) _channels[tag] = channel;
        return channel;
    }

    // A file of seals has no header. One that decrypts shows what its prefix is for, which saves the download of the others.
    private async Task<bool> HasSealsAsync(ObjectName name, StoredObject stored, CancellationToken cancel)
    {
        var hasEventPrefix = name.DomainTag == ColdObject.TagOf(reader.Options.Domain);
        if (hasEventPrefix || stored.Length > ColdShelf.MaxBytes + ColdKey.Overhead) return false;
        if (!readsAll && _prefixesOfSeals.ContainsKey(name.Prefix)) return true;
        var bytes = await DownloadAsync(name, stored, 0, (int)stored.Length, cancel);
        if (reader.KeyOf(name.KeyId).Decrypt(bytes, hash: null) is null) return false;
        if (_prefixesOfSeals.Count < MaxCached) _prefixesOfSeals[name.Prefix] = true;
        return true;
    }

    private async Task<byte[]> DownloadAsync(ObjectName name, StoredObject stored, long offset, int length, CancellationToken cancel)
    {
        var bytes = new byte[length];
        await Store.ReadAsync(name.Text, stored.Version, offset, bytes, cancel);
        return bytes;
    }
}
