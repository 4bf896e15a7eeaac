using System.Text.Json;
using Massif.Get.Parsers;

namespace Massif.Get.Records;

/// <summary>
/// Splits the objects in which cloud services deliver several records: <c>Records</c> (CloudTrail), <c>records</c> (Azure Monitor),
/// <c>value</c> (Microsoft Graph) and <c>items</c> (Kubernetes, Google Workspace).
/// </summary>
public sealed class RecordEnvelope
{
    private const int MembersMax = 64;
    private const int ErrorsMax = 1_000; // Invalid JSON is slow to detect, so the rest of such a request is not split.

    private static readonly JsonReaderOptions AnyDepth = new() { MaxDepth = int.MaxValue };
    private static readonly MessageFacts Nothing = new();

    private int _errors;

    /// <summary>Replaces each message of a request that is an envelope with its records.</summary>
    public static IEnumerable<SentRecord> Split(IEnumerable<SentRecord> records)
    {
        var envelope = new RecordEnvelope();
        foreach (var record in records)
        {
            var isLarge = record.Message.Length > JsonParts.ObjectBytesMax;
            if (envelope.Open(record.Message, record.Facts ?? Nothing, mayBeWrapped: isLarge) is not { } items) yield return record;
            else foreach (var item in items) yield return item;
        }
    }

    /// <summary>Returns whether a member with this name can be the list of an envelope.</summary>
    internal static bool IsListName(ReadOnlySpan<byte> name) =>
        IsRecordsName(name) || name.SequenceEqual("value"u8) || name.SequenceEqual("items"u8);

    /// <summary>Returns whether a list with this name is an envelope's whatever its records are, if it is the only member.</summary>
    internal static bool IsRecordsName(ReadOnlySpan<byte> name) => name.SequenceEqual("Records"u8) || name.SequenceEqual("records"u8);

    // A shipper's object is normally unwrapped before it gets here, but not one that is too large to be read field by field.
    private IEnumerable<SentRecord>? Open(ReadOnlyMemory<byte> json, MessageFacts given, bool mayBeWrapped)
    {
        if (!json.Span.StartsWith("{"u8) || !(mayBeWrapped || MayHaveList(json.Span)) || MembersOf(json) is not { } members) return null;
        foreach (var member in members)
        {
            if (IsListOfRecords(member, isAlone: members.Count == 1)) return Items(member.Value, FactsBeside(member, members, given));
            if (!mayBeWrapped || !IsMessage(member.Name.Span)) continue;
            if (Open(JsonParts.TextOf(member.Value), FactsBeside(member, members, given), mayBeWrapped: false) is { } inner) return inner;
        }

        return null;
    }

    private static bool MayHaveList(ReadOnlySpan<byte> json) =>
        json.Contains((byte)'[')
        && (json.IndexOf("ecords\""u8) >= 0 || json.IndexOf("\"@odata."u8) >= 0 || json.IndexOf("\"EventList\""u8) >= 0
            || json.IndexOf("#reports#activities\""u8) >= 0);

    private static bool IsMessage(ReadOnlySpan<byte> name) =>
        name.SequenceEqual("event"u8) || name.SequenceEqual("message"u8) || name.SequenceEqual("log"u8);

    // An application can log a list under any of these names. Among other fields, only a list of audit records is therefore split.
    private static bool IsListOfRecords(Member member, bool isAlone)
    {
        if (!IsListName(member.Name.Span) || member.Value.Span[0] != '[') return false;
        var first = JsonParts.SkipBlanks(member.Value[1..]);
        if (first.Span[0] != '{') return false;
        if (isAlone && IsRecordsName(member.Name.Span)) return true;
        first = first[..LengthOfValue(first.Span)];
        return !IsTooDeep(first.Span) && AuditRecord.Is(first);
    }

    private static MessageFacts FactsBeside(Member list, List<Member> members, MessageFacts given)
    {
        var fields = new RecordFields(given);
        foreach (var member in members.Where(member => member != list))
            fields.AddLabel(member.Name.Span, JsonParts.TextOf(member.Value).Span);
        return fields.Facts;
    }

    private static IEnumerable<SentRecord> Items(ReadOnlyMemory<byte> list, MessageFacts given)
    {
        var rest = JsonParts.SkipBlanks(list[1..]);
        while (rest.Span[0] != ']')
        {
            var item = rest[..LengthOfValue(rest.Span)];
            // A failure to parse is slow, and only nesting can cause one here.
            yield return item.Span[0] == '{' && !IsTooDeep(item.Span) ? JsonRecord.Read(item, given) : new(item, given);
            rest = rest[item.Length..].TrimStart(" \t\r\n,"u8);
        }
    }

    private static bool IsTooDeep(ReadOnlySpan<byte> value)
    {
        var reader = new Utf8JsonReader(value, AnyDepth);
        while (reader.Read())
            if (reader.CurrentDepth >= SentLines.DepthMax) return true;
        return false;
    }

    private static int LengthOfValue(ReadOnlySpan<byte> text)
    {
        var reader = new Utf8JsonReader(text, AnyDepth);
        reader.Read();
        reader.Skip();
        return (int)reader.BytesConsumed;
    }

    /// <summary>Returns null unless the text is exactly one valid object with few members.</summary>
    private List<Member>? MembersOf(ReadOnlyMemory<byte> json)
    {
        if (_errors == ErrorsMax) return null;
        var reader = new Utf8JsonReader(json.Span, AnyDepth);
        var members = new List<Member>();
        try
        {
            reader.Read();
            while (reader.Read() && reader.TokenType == JsonTokenType.PropertyName)
            {
                if (members.Count == MembersMax) return null;
                var name = json.Slice((int)reader.TokenStartIndex + 1, reader.ValueSpan.Length);
                members.Add(new(name, reader.NextValue(json)));
            }
        }
        catch (JsonException)
        {
            _errors++;
            return null;
        }

        return JsonParts.SkipBlanks(json[(int)reader.BytesConsumed..]).IsEmpty ? members : null;
    }

    private readonly record struct Member(ReadOnlyMemory<byte> Name, ReadOnlyMemory<byte> Value);
}
