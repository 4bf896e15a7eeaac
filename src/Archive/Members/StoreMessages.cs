using System.Runtime.InteropServices;
using Massif.Archive.Blocks;
using Massif.Archive.Search;
using Massif.Events;
using Massif.Query;
using Massif.Query.Stages;

namespace Massif.Archive.Members;

/// <summary>The first byte of a request to a <see cref="BlockStore"/>.</summary>
/// <remarks>
/// A core and its members are the same build, so messages have no version. A reply starts with a boolean: true is followed by the
/// result, and false by a text that names a lost or damaged file.
/// </remarks>
internal enum StoreRequest : byte
{
    /// <summary>A file ID, the channels that are kept apart, and new blocks. The reply lists a file for each channel with events.</summary>
    Build = 1,

    /// <summary>A file ID, one channel, and packed blocks. The reply lists one file.</summary>
    Put,

    /// <summary>A file ID, an offset and a length. The reply has those bytes.</summary>
    Read,

    /// <summary>A question and blocks. The reply has the results for the first blocks.</summary>
    Scan,

    /// <summary>A file ID. The reply has the next IDs above it, in ascending order; none at the end.</summary>
    List,

    /// <summary>File IDs. The reply is empty.</summary>
    Delete,

    /// <summary>The same as <see cref="Build"/>, for an archive that has segments.</summary>
    BuildSegments,
}

/// <summary>A block of a file on a member.</summary>
/// <param name="Head">Its head.</param>
/// <param name="IndexCheck">The CRC-32C of its index alone, which many searches read without the body.</param>
internal readonly record struct HeldBlock(BlockHead Head, uint IndexCheck);

/// <summary>Encodes the parts of requests, replies and catalog records.</summary>
internal static class StoreMessages
{

    public static byte[] Encode(Action<BinaryWriter> write)
    {
        using var bytes = new MemoryStream();
        using var writer = new BinaryWriter(bytes);
        write(writer);
        return bytes.ToArray();
    }

    public static BinaryReader Open(ReadOnlyMemory<byte> message)
    {
        var bytes = MemoryMarshal.TryGetArray(message, out var segment) ? segment : message.ToArray();
        return new(new MemoryStream(bytes.Array!, bytes.Offset, bytes.Count, writable: false));
    }

    public static void WriteList<T>(this BinaryWriter writer, IReadOnlyCollection<T> items, Action<T> write)
    {
        writer.Write(items.Count);
        foreach (var item in items) write(item);
    }

    public static List<T> ReadList<T>(this BinaryReader reader, Func<T> read)
    {
        var items = new List<T>();
        for (var left = reader.ReadInt32(); left > 0; left--) items.Add(read());
        return items;
    }

    public static void WriteFile(this BinaryWriter writer, ulong id, string channel, IReadOnlyCollection<HeldBlock> blocks)
    {
        writer.Write(id);
        writer.Write(channel);
        var head = new byte[BlockHead.Length];
        writer.WriteList(blocks, block =>
        {
            block.Head.Write(head);
            writer.Write(head);
            writer.Write(block.IndexCheck);
        });
    }

    public static (ulong Id, string Channel, List<HeldBlock> Blocks) ReadFile(this BinaryReader reader) => (
        reader.ReadUInt64(),
        reader.ReadString(),
        reader.ReadList(() => new HeldBlock(
            BlockHead.Read(reader.ReadBytes(BlockHead.Length)) ?? throw new IOException("the head of a block is damaged"),
            reader.ReadUInt32())));

    public static void WriteQuestion(this BinaryWriter writer, SearchQuestion question)
    {
        writer.Write(question.First);
        writer.Write(question.Last);
        writer.Write((byte)question.Result);
        writer.WriteList(question.Channels, channel =>
        {
            writer.Write(channel.Key);
            writer.Write(channel.Value);
        });
        writer.WriteList(question.Where?.Sources ?? [], writer.Write);
        writer.Write((byte)question.Clock);
        writer.Write(question.Since);
        writer.Write(question.Until);
        writer.Write(question.NewestFirst);
        writer.Write(question.From is not null);
        if (question.From is { } from)
        {
            writer.Write(from.Position);
            writer.Write(from.Index);
        }

        writer.Write(question.Field.Key);
        writer.Write(question.SplitBy?.Key ?? "");
        writer.Write(question.SortBy?.Key ?? "");
        writer.Write(question.Step);
        writer.Write(question.Limit);
        writer.Write(question.Cursor ?? "");
        writer.Write(question.Stages is not null);
        if (question.Stages is not { } stages) return;
        writer.Write(stages.Text);
        writer.Write(stages.Context.Now ?? 0);
        writer.Write(stages.Context.Span);
        writer.Write(stages.Context.IsExact);
        writer.Write(stages.Context.IsByEventTime);
        writer.Write(stages.Context.Zone.ToString());
    }

    public static SearchQuestion ReadQuestion(this BinaryReader reader) => new(reader.ReadUInt64(), reader.ReadUInt64())
    {
        Result = (SearchResult)reader.ReadByte(),
        Channels = reader.ReadList(() => (reader.ReadString(), reader.ReadUInt64())).ToDictionary(),
        Where = Parse([.. reader.ReadList(reader.ReadString)]),
        Clock = (EventClock)reader.ReadByte(),
        Since = reader.ReadInt64(),
        Until = reader.ReadInt64(),
        NewestFirst = reader.ReadBoolean(),
        From = reader.ReadBoolean() ? new FeedPlace(reader.ReadUInt64(), reader.ReadInt32()) : null,
        Field = SearchField.FromKey(reader.ReadString()) ?? throw new InvalidDataException("unknown field"),
        SplitBy = SearchField.FromKey(reader.ReadString()),
        SortBy = SearchField.FromKey(reader.ReadString()),
        Step = reader.ReadInt64(),
        Limit = reader.ReadInt32(),
        Cursor = reader.ReadString() is [_, ..] cursor ? cursor : null,
        Stages = reader.ReadBoolean() ? ReadStages(reader) : null,
    };

    private static StagePlan ReadStages(BinaryReader reader)
    {
        var text = reader.ReadString();
        var context = new StageContext(reader.ReadInt64(), reader.ReadInt64())
        {
            IsExact = reader.ReadBoolean(),
            IsByEventTime = reader.ReadBoolean(),
            Zone = ZoneOffsets.Parse(reader.ReadString()) ?? throw new InvalidDataException("invalid time zone"),
        };
        return StagePlan.Parse(text, context);
    }

    private static EventFilter? Parse(string[] conditions) => conditions
        .Select(text => EventFilter.TryParseSearch(text, out var filter, out var error)
            ? filter
            : throw new InvalidDataException($"where: {error}"))
        .Aggregate(default(EventFilter), (all, one) => all?.And(one) ?? one);
}
