using System.Buffers;
using System.Buffers.Binary;
using System.Text;
using Massif.Get.Parsers;

namespace Massif.Get.Records.Shippers;

/// <summary>A request of the Forward protocol.</summary>
/// <param name="Tag">The tag of its events.</param>
/// <param name="Entries">Its entries, one after another.</param>
/// <param name="Compression">How they are compressed; empty if they are not.</param>
/// <param name="Chunk">What the acknowledgment must repeat; empty if the sender wants none.</param>
public sealed record ForwardRequest(ReadOnlyMemory<byte> Tag, ReadOnlyMemory<byte> Entries, string Compression, ReadOnlyMemory<byte> Chunk)
{
    /// <summary>Gets whether the only entry is a time and a record without an array around them.</summary>
    internal bool IsSingle { get; init; }

    /// <summary>Gets whether it has the form of Fluent's library for Go, which Docker uses: one event, and an ID of 16 bytes.</summary>
    public bool IsOfGoLogger => IsSingle && Chunk.Length == 24 && Chunk.Span.EndsWith("=="u8);
}

/// <summary>Decodes one connection of Fluentd's Forward protocol, version 1. Violations throw <see cref="FormatException"/>.</summary>
/// <param name="messageBytesMax">The size at which messages are truncated.</param>
public sealed class ForwardDecoder(int messageBytesMax)
{
    private const long Second = 1_000_000_000;
    private const int NameBytesMax = 1024, EntriesMax = 500_000;

    private int _scanned;
    private long _missing = 1; // Values of the current request that have not begun.
    private (byte[] Id, SentRecord Start)? _partial;

    /// <summary>
    /// Returns the length of the first request, or a lower bound beyond the bytes if it is incomplete. The next call must then have the
    /// same start, and reads only what is new.
    /// </summary>
    public long Measure(ReadOnlyMemory<byte> bytes)
    {
        var (start, reader) = (_scanned, new MessagePackReader(bytes[_scanned..]));
        for (; _missing > 0; _missing += reader.Children - 1, _scanned = start + (int)reader.End)
            if (!reader.TryNext()) return Math.Max(start + reader.End, _scanned + _missing);
        (_scanned, _missing) = (0, 1);
        return start + reader.End;
    }

    /// <summary>Reads the client's part of the handshake.</summary>
    public static (byte[] Host, byte[] Salt, byte[] Digest) ReadPing(ReadOnlyMemory<byte> message)
    {
        var reader = new MessagePackReader(message);
        return reader.Next() == PackType.Array && reader.NextText().Span.SequenceEqual("PING"u8)
            ? (reader.NextText().ToArray(), reader.NextText().ToArray(), reader.NextText().ToArray())
            : throw new FormatException("the sender has no shared_key");
    }

    /// <summary>Reads a request in any of the four modes; null for a heartbeat.</summary>
    public static ForwardRequest? Open(ReadOnlyMemory<byte> message)
    {
        var reader = new MessagePackReader(message);
        if (reader.Next() == PackType.Nil) return null;
        if (reader is not { Type: PackType.Array, Number: >= 2 and <= 4 })
            throw new FormatException("not the Forward protocol: expected a MessagePack array with a tag and events");
        var (tag, start, mode) = (reader.NextText(), (int)reader.End, reader.Next());
        // Fluent Bit can also wrap the time of a single event in an array with its metadata.
        var first = reader;
        var isSingle = mode == PackType.Array ? reader.Number == 2 && first.Next() != PackType.Array : mode != PackType.Text;
        var entries = mode == PackType.Text ? reader.Bytes : reader.Skip(reader.Children + (isSingle ? 1 : 0));
        var options = message[(int)reader.End..];
        var chunk = MessagePackReader.Member(options, "chunk"u8).Bytes;
        var compression = mode == PackType.Text ? MessagePackReader.Member(options, "compressed"u8).Bytes.Span : [];
        if (MessagePackReader.Member(options, "fluent_signal"u8).Number != 0) throw new FormatException("only logs are accepted");
        if (tag.Length > NameBytesMax || chunk.Length + compression.Length > NameBytesMax)
            throw new FormatException("a tag or option exceeds 1,024 bytes");
        var encoding = compression.SequenceEqual("text"u8) ? "" : Encoding.UTF8.GetString(compression);
        return new(tag, isSingle ? message[start..(int)reader.End] : entries, encoding, chunk) { IsSingle = isSingle };
    }

    /// <summary>Reads the events of an uncompressed request. An invalid one yields none, because its sender will repeat it.</summary>
    public IEnumerable<SentRecord> Read(ForwardRequest request)
    {
        var entries = 0;
        for (var check = new MessagePackReader(request.Entries); !request.IsSingle && check.End < request.Entries.Length; check.Skip(2))
        {
            if (check.Next() != PackType.Array || check.Number != 2) throw new FormatException("an entry is not [time, record]");
            if (++entries > EntriesMax) throw new FormatException("a chunk exceeds 500,000 records");
        }

        var (tagged, json) = (RecordFields.Of("tag"u8, request.Tag.Span), new ArrayBufferWriter<byte>());
        var group = tagged;
        for (var reader = new MessagePackReader(request.Entries); reader.End < request.Entries.Length;)
        {
            if (!request.IsSingle) reader.Next();
            var hasMetadata = reader.Next() == PackType.Array && reader.Number == 2 && reader.TryNext();
            var time = TimeOf(reader);
            reader.Skip(reader.Children);
            var (metadata, map) = (reader.Skip(hasMetadata ? 1 : 0), reader.Skip());
            if (hasMetadata && (int)(time / Second) is -1 or -2) // Fluent Bit's markers around events with common attributes.
            {
                var common = JsonRecord.FieldsOf(ToJson(map, json), tagged);
                if (common.IsFull) yield return new(json.WrittenSpan.ToArray(), tagged); // Keeps what does not fit into labels.
                group = common.Facts;
                continue;
            }

            var own = metadata.Length > 1 ? JsonRecord.FieldsOf(ToJson(metadata, json), group) : null;
            var record = RecordOf(map, own?.Facts ?? group, json);
            if (own is { IsFull: true }) record = record.Within(ToJson((byte[])[0x92, .. map.Span, .. metadata.Span], json).ToArray());
            if (time > 0 && record.Facts is { Time: null } facts) record = record with { Facts = facts with { Time = time } };
            if (map.Span.IndexOf("partial_id"u8) < 0) yield return record;
            else foreach (var line in Join(record, map)) yield return line;
        }

        if (!request.Chunk.IsEmpty && Flush() is { } part) yield return part; // What is acknowledged cannot wait in memory.
    }

    /// <summary>Takes the start of a line whose last part has not arrived; null if there is none.</summary>
    public SentRecord? Flush()
    {
        (var start, _partial) = (_partial?.Start, null);
        return start;
    }

    private static long TimeOf(in MessagePackReader time) => time.Type switch
    {
        PackType.Extension when time.Bytes.Span is [0, .. { Length: 8 } data] =>
            (BinaryPrimitives.ReadUInt32BigEndian(data) * Second) + BinaryPrimitives.ReadUInt32BigEndian(data[4..]),
        PackType.Signed or PackType.Unsigned when time.Number is >= -2 and <= uint.MaxValue => time.Number * Second,
        PackType.Float when BitConverter.Int64BitsToDouble(time.Number) is > 0 and < uint.MaxValue and var real =>
            (long)(real * 1e6) * 1000,
        _ => 0,
    };

    private static ReadOnlyMemory<byte> ToJson(ReadOnlyMemory<byte> value, ArrayBufferWriter<byte> json)
    {
        json.ResetWrittenCount();
        new MessagePackReader(value).WriteJson(json);
        return json.WrittenMemory;
    }

    private static SentRecord RecordOf(ReadOnlyMemory<byte> map, MessageFacts given, ArrayBufferWriter<byte> json)
    {
        // The tail inputs of Fluent Bit and Fluentd send only the line.
        var only = new MessagePackReader(map);
        if (only.Next() == PackType.Map && only.Number == 1 && only.Next() == PackType.Text
            && (only.Bytes.Span.SequenceEqual("log"u8) || only.Bytes.Span.SequenceEqual("message"u8))
            && only.Next() == PackType.Text && only.Number > 0) return new(only.Bytes, given);
        return JsonRecord.Read(ToJson(map, json).ToArray(), given);
    }

    /// <summary>Joins the parts into which Docker splits a line of more than 16 KiB.</summary>
    private IEnumerable<SentRecord> Join(SentRecord part, ReadOnlyMemory<byte> map)
    {
        var (id, text) = (MessagePackReader.Member(map, "partial_id"u8).Bytes, MessagePackReader.Member(map, "log"u8));
        if (id.Length is 0 or > NameBytesMax || text.Type != PackType.Text) return [part];
        var other = id.Span.SequenceEqual(_partial?.Id) ? null : Flush();
        if (_partial?.Start is { Facts: { } facts } start)
        {
            var kept = Math.Clamp(messageBytesMax + 1 - start.Message.Length, 0, text.Bytes.Length);
            var leftOut = int.CreateSaturating(facts.LeftOutBytes + text.Number - kept);
            var joined = kept == 0 ? start.Message : (byte[])[.. start.Message.Span, .. text.Bytes.Span[..kept]];
            part = new(joined, facts with { LeftOutBytes = leftOut });
        }
        else
        {
            // An outsider can choose the text in the middle of a line, so no parser may take it for a line.
            var isFirst = MessagePackReader.Member(map, "partial_ordinal"u8).Bytes.Span.SequenceEqual("1"u8);
            part = part.CutTo(messageBytesMax);
            part = new(part.Message.ToArray(), isFirst ? part.Facts : part.Facts! with { Text = "..."u8.ToArray() });
        }

        _partial = (id.ToArray(), part);
        var isLast = MessagePackReader.Member(map, "partial_last"u8).Bytes.Span.SequenceEqual("true"u8);
        return new[] { other, isLast ? Flush() : null }.OfType<SentRecord>();
    }
}
