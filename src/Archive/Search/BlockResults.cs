using Massif.Query.Results;

namespace Massif.Archive.Search;

/// <summary>Encodes what a search found in one block, for the way from a member to its core.</summary>
internal static class BlockResults
{
    public static void WriteEvents(BinaryWriter writer, List<FoundEvent> events)
    {
        writer.Write(events.Count);
        foreach (var (place, json, key) in events)
        {
            writer.Write(place.Position);
            writer.Write(place.Index);
            WriteBytes(writer, json);
            WriteBytes(writer, key);
        }
    }

    public static List<FoundEvent> ReadEvents(BinaryReader reader)
    {
        var events = new List<FoundEvent>();
        for (var left = reader.ReadInt32(); left > 0; left--)
            events.Add(new(new(reader.ReadUInt64(), reader.ReadInt32()), ReadBytes(reader), ReadBytes(reader)));
        return events;
    }

    public static void WriteBytes(BinaryWriter writer, byte[] bytes)
    {
        writer.Write(bytes.Length);
        writer.Write(bytes);
    }

    public static byte[] ReadBytes(BinaryReader reader) => reader.ReadBytes(reader.ReadInt32());
}
