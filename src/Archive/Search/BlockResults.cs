using Massif.Events;

namespace Massif.Archive.Search;

/// <summary>Encodes what a search found in one block, for the way from a member to its core.</summary>
internal static class BlockResults
{
    public static void WriteEvents(BinaryWriter writer, List<(FeedPlace Place, byte[] Json)> events)
    {
        writer.Write(events.Count);
        foreach (var (place, json) in events)
        {
            writer.Write(place.Position);
            writer.Write(place.Index);
            writer.Write(json.Length);
            writer.Write(json);
        }
    }

    public static List<(FeedPlace Place, byte[] Json)> ReadEvents(BinaryReader reader)
    {
        var events = new List<(FeedPlace, byte[])>();
        for (var left = reader.ReadInt32(); left > 0; left--)
            events.Add((new(reader.ReadUInt64(), reader.ReadInt32()), reader.ReadBytes(reader.ReadInt32())));
        return events;
    }

    public static void WriteCounts<T>(BinaryWriter writer, Dictionary<T, long> counts, Action<T> writeKey)
        where T : notnull
    {
        writer.Write(counts.Count);
        foreach (var (key, count) in counts)
        {
            writeKey(key);
            writer.Write7BitEncodedInt64(count);
        }
    }

    public static Dictionary<T, long> ReadCounts<T>(BinaryReader reader, Func<T> readKey)
        where T : notnull
    {
        var counts = new Dictionary<T, long>();
        for (var left = reader.ReadInt32(); left > 0; left--) counts.Add(readKey(), reader.Read7BitEncodedInt64());
        return counts;
    }
}
