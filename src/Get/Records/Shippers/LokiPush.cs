using System.Buffers;
using System.Globalization;
using System.Text.Json;
using Massif.Get.Parsers;
using Massif.Get.Records.Otlp;

namespace Massif.Get.Records.Shippers;

/// <summary>One request to Loki's push API. As in Loki, an invalid stream or entry is reported after all others were read.</summary>
/// <remarks>Source: grafana/loki, <c>pkg/push/push.proto</c> and <c>pkg/loghttp/push</c>.</remarks>
/// <param name="tenant">The tenant that the sender names; empty for none.</param>
public sealed class LokiPush(byte[] tenant)
{
    private const int LabelsMax = 256, StreamsMax = 100_000, EntriesMax = 500_000, InvalidJsonMax = 1_000;
    private const ulong SecondsMax = 9_200_000_000;

    private readonly List<MessageLabel> _labels = [], _metadata = [];
    private int _invalidJson;

    /// <summary>Reads the entries of JSON or of uncompressed Protocol Buffers one by one.</summary>
    /// <exception cref="MalformedRecordException">The body or a part of it is invalid.</exception>
    public IEnumerable<SentRecord> Read(ReadOnlyMemory<byte> body, bool isJson)
    {
        var (rejected, count) = (0, 0);
        var streams = isJson ? StreamsOf(body) : OtlpProtobuf.Messages(body, 1).Select(one => (ProtobufReader.Last(one, 1).Bytes, one));
        foreach (var (labels, entries) in streams)
        {
            _labels.Clear();
            if (tenant.Length > 0) _labels.Add(new("tenant"u8.ToArray(), tenant));
            var isValid = isJson ? TryReadObject(labels, _labels) : TryReadSelector(labels);
            var stream = FieldsOf(_labels, new() { Time = 0 }); // No label replaces the time of an entry.
            var shared = stream.Facts;
            var read = isJson ? JsonEntries(entries) : OtlpProtobuf.Messages(entries, 2).Select(ReadEntry);
            // Each entry repeats the labels. They are counted only where that could exceed the limit.
            var entriesMax = SentRecord.RequestBytesMax / (labels.Length + tenant.Length + 1);
            if (entries.Length / 2 > entriesMax && read.Take(EntriesMax).Count() > entriesMax)
                throw new MalformedRecordException("The labels of a stream exceed 256 MiB when repeated for its entries", 0);
            foreach (var (time, line) in read)
            {
                if (++count > EntriesMax) throw new MalformedRecordException("Only the first 500,000 entries were read", EntriesMax);
                if (!isValid || time < 0) rejected++;
                else yield return RecordOf(line, shared with { Time = time > 0 ? time : null }, stream.IsFull);
            }
        }

        if (rejected == 0) yield break;
        throw new MalformedRecordException(
            $"Entries with an invalid timestamp, line or label set, or over {LabelsMax} labels: {rejected}. All others were stored", 0);
    }

    private static RecordFields FieldsOf(List<MessageLabel> labels, MessageFacts given)
    {
        var fields = new RecordFields(given);
        foreach (var (name, value) in labels)
            fields.Take(FactNames.Of(name.Span.SequenceEqual("service_name"u8) ? "service.name"u8 : name.Span), name.Span, value.Span);
        return fields;
    }

    private SentRecord RecordOf(ReadOnlyMemory<byte> line, MessageFacts facts, bool isFull)
    {
        var own = _metadata.Count > 0 ? FieldsOf(_metadata, facts) : null;
        var record = new SentRecord(line, own?.Facts ?? facts);
        if (!LokiLine.IsJsonRecord(line.Span))
        {
            record = LokiLine.TryRead(line, record.Facts!) ?? record;
        }
        else if (_invalidJson < InvalidJsonMax)
        {
            if (JsonRecord.TryRead(line, record.Facts!) is { } inner) record = inner;
            else _invalidJson++;
        }

        if (!isFull && own is not { IsFull: true }) return record;
        var whole = new ArrayBufferWriter<byte>();
        whole.WriteString("{\"line\":"u8, line.Span);
        foreach (var (name, value) in _labels.Concat(_metadata)) whole.WriteString(","u8, name.Span).WriteString(":"u8, value.Span);
        return record.Within((byte[])[.. whole.WrittenSpan, (byte)'}']);
    }

    /// <summary>Reads labels in the form <c>{name="value", other="value"}</c>.</summary>
    private bool TryReadSelector(ReadOnlyMemory<byte> text)
    {
        if (text.Span is not [(byte)'{', .., (byte)'}']) return false;
        for (text = text[1..^1].TrimStart(" "u8); !text.IsEmpty && _labels.Count < LabelsMax;)
        {
            var equals = text.Span.IndexOf((byte)'=');
            var (value, end) = (text[(equals + 1)..].TrimStart(" "u8), 1);
            while (end < value.Length && value.Span[end] != '"') end += value.Span[end] == '\\' ? 2 : 1;
            if (equals <= 0 || end >= value.Length || value.Span[0] != '"') return false;
            _labels.Add(new(text[..equals].Trim("\" "u8), JsonParts.TextOf(value[..(end + 1)])));
            text = value[(end + 1)..].TrimStart(", "u8);
        }

        return text.IsEmpty;
    }

    /// <summary>Reads an entry and collects its metadata. The time of an invalid entry is negative.</summary>
    private (long Time, ReadOnlyMemory<byte> Line) ReadEntry(ReadOnlyMemory<byte> entry)
    {
        _metadata.Clear();
        ReadOnlyMemory<byte> time = default, line = default;
        for (var field = new ProtobufReader(entry); field.Next() && _metadata.Count <= LabelsMax;)
        {
            if (field.Number == 1) time = field.Bytes;
            if (field.Number == 2) line = field.Bytes;
            if (field.Number == 3) _metadata.Add(new(ProtobufReader.Last(field.Bytes, 1).Bytes, ProtobufReader.Last(field.Bytes, 2).Bytes));
        }

        var (seconds, nanoseconds) = (ProtobufReader.Last(time, 1).Value, (uint)ProtobufReader.Last(time, 2).Value);
        return (_metadata.Count > LabelsMax ? -1 : seconds > SecondsMax ? 0 : ((long)seconds * 1_000_000_000) + nanoseconds, line);
    }

    /// <summary>Also checks the syntax of the whole body, so that nothing is stored from a truncated one.</summary>
    private static List<(ReadOnlyMemory<byte>, ReadOnlyMemory<byte>)> StreamsOf(ReadOnlyMemory<byte> body)
    {
        var reader = new Utf8JsonReader(body.Span);
        List<(ReadOnlyMemory<byte>, ReadOnlyMemory<byte>)>? streams = null;
        try
        {
            for (reader.Read(); reader.Next(JsonTokenType.PropertyName); reader.Skip())
            {
                if (!reader.ValueSpan.SequenceEqual("streams"u8) || !reader.Next(JsonTokenType.StartArray)) continue;
                for (streams ??= []; reader.Next(JsonTokenType.StartObject) && streams.Count < StreamsMax;)
                {
                    ReadOnlyMemory<byte> labels = default, values = default;
                    while (reader.Next(JsonTokenType.PropertyName))
                    {
                        if (reader.ValueSpan.SequenceEqual("stream"u8)) labels = reader.NextValue(body);
                        else if (reader.ValueSpan.SequenceEqual("values"u8)) values = reader.NextValue(body);
                        else reader.Skip();
                    }

                    streams.Add((labels, values.Span.StartsWith("["u8) ? values : throw new JsonException("a stream has no values")));
                }

                if (reader.TokenType != JsonTokenType.EndArray) throw new JsonException("streams must be at most 100,000 objects");
            }

            return streams is null || reader.Read() ? throw new JsonException("the body has no streams") : streams;
        }
        catch (JsonException error)
        {
            throw new MalformedRecordException($"Invalid push request: {error.Message[..Math.Min(error.Message.Length, 200)]}", 0);
        }
    }

    private IEnumerable<(long Time, ReadOnlyMemory<byte> Line)> JsonEntries(ReadOnlyMemory<byte> values)
    {
        for (var rest = JsonParts.SkipBlanks(values[1..]); rest.Span[0] != ']';)
        {
            _metadata.Clear();
            var reader = new Utf8JsonReader(rest.Span);
            var (time, line) = (-1L, ReadOnlyMemory<byte>.Empty);
            if (!reader.Next(JsonTokenType.StartArray)) reader.Skip();
            for (var place = 0; rest.Span[0] == '[' && reader.NextValue(rest) is { IsEmpty: false } value; place++)
            {
                if (place == 0 && !long.TryParse(value.Span.Trim((byte)'"'), CultureInfo.InvariantCulture, out time)) time = -1;
                if (place == 1) line = value;
                if (place > 1 && !TryReadObject(value, _metadata)) time = -1;
            }

            rest = rest[(int)reader.BytesConsumed..].TrimStart(" \t\r\n,"u8);
            yield return line.Span.StartsWith("\""u8) ? (time, JsonParts.TextOf(line)) : (-1, line);
        }
    }

    private static bool TryReadObject(ReadOnlyMemory<byte> json, List<MessageLabel> labels)
    {
        if (!json.Span.StartsWith("{"u8)) return json.IsEmpty || json.Span.SequenceEqual("null"u8);
        var reader = new Utf8JsonReader(json.Span);
        for (reader.Read(); labels.Count <= LabelsMax && reader.Next(JsonTokenType.PropertyName);)
            labels.Add(new(JsonEscapes.Remove(reader.ValueSpan).ToArray(), JsonParts.TextOf(reader.NextValue(json))));
        return labels.Count <= LabelsMax;
    }
}
