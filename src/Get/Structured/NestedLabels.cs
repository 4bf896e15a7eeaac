using System.Text.Json;
using Massif.Events;
using Massif.Get.Parsers;
using Massif.Get.Records;

namespace Massif.Get.Structured;

/// <summary>Adds the members of the objects inside a label as labels: <c>to.addr</c> for <c>to</c> with <c>[{"addr":"x"}]</c>.</summary>
/// <remarks>
/// Several values of one name become an array. Members are copies, so they are added after the other labels, and one whose name is taken
/// or that does not fit is left out without a flag.
/// </remarks>
public static class NestedLabels
{
    private const int NamesMax = 128; // For each label. Each value is compared with them.
    private const int RoomLeftMin = 256; // For the labels that the edge adds afterwards.

    /// <summary>Returns whether a value has the form of a JSON object, or of an array with one.</summary>
    public static bool MayHaveMembers(ReadOnlySpan<byte> value) =>
        value is [(byte)'[', .., (byte)']'] or [(byte)'{', .., (byte)'}']
        && value.IndexOf((byte)'{') is >= 0 and var start && value[(start + 1)..].TrimStart(" \t\r\n"u8) is [(byte)'"' or (byte)'}', ..];

    /// <summary>Returns whether a label has the name of a member of another.</summary>
    public static bool IsMember(ReadOnlySpan<byte> name, ReadOnlySpan<byte> outer) =>
        name.StartsWith(outer) && name[outer.Length..] is [(byte)'.', ..];

    /// <summary>Returns the values that a label has for one of its members.</summary>
    public static List<byte[]> ValuesOf(ReadOnlySpan<byte> member, ReadOnlySpan<byte> name, ReadOnlySpan<byte> json)
    {
        List<byte[]> values = [];
        foreach (var place in Find(Collect(name, json) ?? [], member)?.Values ?? []) values.Add(TextOf(json[place]).ToArray());
        return values;
    }

    /// <summary>Adds the members of the labels of an input or shipper.</summary>
    internal static void Add(MessageFacts? known, EventDraft draft)
    {
        if (known is not { Labels: { Count: var count } labels }) return;
        for (var i = 0; i < count; i++)
        {
            // Invalid JSON is slow to detect, and a sender can choose a thousand labels.
            var value = labels[i].Value.Span;
            if (MayHaveMembers(value) && !TryAdd(labels[i].Name.Span, value, draft)) return;
        }
    }

    /// <summary>Adds the members of one label; false if its value is invalid or nested too deeply.</summary>
    internal static bool TryAdd(ReadOnlySpan<byte> name, ReadOnlySpan<byte> json, EventDraft draft)
    {
        if (Collect(name, json) is not { } members) return false;
        foreach (var member in members)
        {
            var value = member.Values is [var only] ? TextOf(json[only]) : ArrayOf(member.Values, json);
            var labels = draft.Attributes;
            if (value.Length + RoomLeftMin <= draft.RoomForAttribute(member.Name) && !labels.Find(member.Name))
                draft.AddAttribute(member.Name, value);
        }

        return true;
    }

    private static List<Member>? Collect(ReadOnlySpan<byte> name, ReadOnlySpan<byte> json)
    {
        if (name.Length > RecordFields.NameBytesMax) return [];
        Span<byte> path = stackalloc byte[RecordFields.NameBytesMax];
        name.CopyTo(path);
        List<Member> members = [];
        var reader = new Utf8JsonReader(json);
        try
        {
            reader.Read();
            Collect(ref reader, path, name.Length, isMember: false, members);
            return reader.Read() ? null : members;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    /// <summary>Reads the value at which the reader stands, whose name is the start of the path. The reader limits the depth.</summary>
    private static void Collect(ref Utf8JsonReader reader, scoped Span<byte> path, int length, bool isMember, List<Member> members)
    {
        switch (reader.TokenType)
        {
            case JsonTokenType.StartArray:
                while (!reader.Next(JsonTokenType.EndArray)) Collect(ref reader, path, length, isMember, members);
                break;
            case JsonTokenType.StartObject:
                while (reader.Next(JsonTokenType.PropertyName)) CollectMember(ref reader, path, length, members);
                break;
            case JsonTokenType.Null:
                break;
            case var _ when isMember && !reader.ValueSpan.IsEmpty:
                var member = Find(members, path[..length]);
                if (member is null && members.Count < NamesMax) members.Add(member = new(path[..length].ToArray(), []));
                member?.Values.Add((int)reader.TokenStartIndex..(int)reader.BytesConsumed);
                break;
        }
    }

    private static void CollectMember(ref Utf8JsonReader reader, scoped Span<byte> path, int start, List<Member> members)
    {
        var own = JsonEscapes.Remove(reader.ValueSpan);
        reader.Read();
        var length = start + 1 + own.Length;
        if (own.IsEmpty || length > path.Length)
        {
            reader.Skip();
            return;
        }

        path[start] = (byte)'.';
        own.CopyTo(path[(start + 1)..]);
        Collect(ref reader, path, length, isMember: true, members);
    }

    private static Member? Find(List<Member> members, ReadOnlySpan<byte> name)
    {
        foreach (var member in members)
            if (name.SequenceEqual(member.Name)) return member;
        return null;
    }

    private static ReadOnlySpan<byte> TextOf(ReadOnlySpan<byte> token) => token[0] == '"' ? JsonEscapes.Remove(token[1..^1]) : token;

    private static byte[] ArrayOf(List<Range> values, ReadOnlySpan<byte> json)
    {
        List<byte> array = [];
        foreach (var place in values)
        {
            array.Add(array.Count == 0 ? (byte)'[' : (byte)',');
            array.AddRange(json[place]);
        }

        return [.. array, (byte)']'];
    }

    /// <summary>A name, and where its values are in the JSON text.</summary>
    private sealed record Member(byte[] Name, List<Range> Values);
}
