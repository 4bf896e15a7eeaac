using System.Buffers;
using System.Globalization;
using System.Runtime.InteropServices;
using System.Text;
using System.Text.Json;

namespace Massif.Get.Records;

/// <summary>
/// Writes an event of Windows in the form that its parsers read, which is the JSON of NXLog: time and host come first, and the data of the
/// event stands beside the other fields. Every field is kept.
/// </summary>
internal static class WindowsRecord
{
    /// <summary>Most bytes of a value that keeps its place in an event that is cut. Names and usual paths are shorter.</summary>
    private const int ShortBytesMax = 2 * 1024;

    /// <summary>Returns whether an object is an event of Windows as Winlogbeat, NXLog, Fluent Bit, Alloy or Vector writes it.</summary>
    public static bool IsEvent(JsonElement root) =>
        Has(root, "winlog"u8) || (Has(root, "EventID"u8) && Has(root, "Channel"u8)) || IsOfAlloyOrVector(root);

    /// <summary>Reads an event that NXLog sends with GELF; null if it is something else.</summary>
    /// <param name="root">The message of GELF.</param>
    /// <param name="fields">Its host, time and severity.</param>
    public static SentRecord? FromGelf(JsonElement root, RecordFields fields)
    {
        if (!IsOfNxlog(root)) return null;
        var json = Begin(fields.Facts.Time, root, "host"u8);
        foreach (var field in root.EnumerateObject())
        {
            var name = JsonMarshal.GetRawUtf8PropertyName(field);
            Write(json, [], name.StartsWith("_"u8) ? name[1..] : name, field.Value);
        }

        return End(json, fields);
    }

    /// <summary>Reads an event of the input <c>winevtlog</c> of Fluent Bit; null if it is something else.</summary>
    /// <param name="root">The object.</param>
    /// <param name="fields">What is already known of it.</param>
    public static SentRecord? FromFluentBit(JsonElement root, RecordFields fields)
    {
        if (!root.TryGetProperty("EventID"u8, out _) || !root.TryGetProperty("Computer"u8, out var computer)) return null;
        if (!root.TryGetProperty("TimeCreated"u8, out var created) || TimeOf(created) is not { } time) return null;
        fields.TrySet(Fact.Host, JsonParts.TextOf(computer));
        var json = Begin(time, root, "Computer"u8);
        HashSet<string> taken = ["EventTime", "Hostname", "Channel", .. root.EnumerateObject().Select(NameOf)];
        foreach (var field in root.EnumerateObject())
        {
            if (field.Value.ValueKind == JsonValueKind.Object && IsNamed(field, "EventData"u8)) WriteData(json, field.Value, taken);
            else Write(json, [], JsonMarshal.GetRawUtf8PropertyName(field), field.Value);
        }

        // The time that Fluent Bit puts beside the event says when it has read it.
        return End(json, new(fields.Facts with { Time = time, IsTimeLocal = false }));
    }

    /// <summary>
    /// Returns an event of NXLog or Winlogbeat with its long values at the end, the longest last; any other message as it is. So a cut
    /// takes the copies of a padded command line first, and leaves the host and the program.
    /// </summary>
    public static ReadOnlyMemory<byte> WithLongValuesLast(ReadOnlyMemory<byte> message)
    {
        if (message.IsEmpty || JsonParts.LengthOfObject(message.Span) != message.Length) return message;
        return JsonParts.Read(message, null, root =>
        {
            if (!IsEvent(root)) return new(message, null);
            var json = new ArrayBufferWriter<byte>(message.Length);
            WriteLongValuesLast(json, root);
            return new(json.WrittenMemory, null);
        }).Message;
    }

    private static void WriteLongValuesLast(ArrayBufferWriter<byte> json, JsonElement value)
    {
        var isFirst = true;
        foreach (var field in value.EnumerateObject().OrderBy(PlaceOf))
        {
            json.Write(isFirst ? "{\""u8 : ",\""u8);
            json.Write(JsonMarshal.GetRawUtf8PropertyName(field));
            json.Write("\":"u8);
            if (PlaceOf(field) > 0 && field.Value.ValueKind == JsonValueKind.Object) WriteLongValuesLast(json, field.Value);
            else json.Write(JsonMarshal.GetRawUtf8Value(field.Value));
            isFirst = false;
        }

        json.Write(isFirst ? "{}"u8 : "}"u8);
    }

    // Winlogbeat has all that the parsers need in "winlog". The rendered message of Alloy and Vector repeats their "event_data".
    private static int PlaceOf(JsonProperty field)
    {
        var length = JsonMarshal.GetRawUtf8Value(field.Value).Length;
        if (length <= ShortBytesMax) return 0;
        return IsNamed(field, "winlog"u8) || IsNamed(field, "event_data"u8) ? 1 : length;
    }

    // Other programs have fields for an event and a channel too. NXLog writes all of these before the message, except the module.
    private static bool IsOfNxlog(JsonElement root) =>
        Has(root, "_EventID"u8) && Has(root, "_Channel"u8) && Has(root, "_SourceName"u8)
        && (Has(root, "_RecordNumber"u8) || Has(root, "_ProviderGuid"u8) || Has(root, "_SourceModuleType"u8));

    private static bool IsOfAlloyOrVector(JsonElement root) =>
        Has(root, "event_id"u8) && Has(root, "channel"u8) && Has(root, "computer"u8)
        && (Has(root, "eventRecordID"u8) || Has(root, "record_id"u8));

    private static bool Has(JsonElement root, ReadOnlySpan<byte> name)
    {
        foreach (var field in root.EnumerateObject())
            if (IsNamed(field, name)) return true;
        return false;
    }

    // Names count as they are written, as in the parsers. One with an escape for half a character cannot be decoded.
    private static bool IsNamed(JsonProperty field, ReadOnlySpan<byte> name) =>
        JsonMarshal.GetRawUtf8PropertyName(field).SequenceEqual(name);

    private static string NameOf(JsonProperty field) => Encoding.UTF8.GetString(JsonMarshal.GetRawUtf8PropertyName(field));

    // The program that writes an event chooses the names of its data. They must not replace what Windows says of it, also not
    // with escapes or in the form of Winlogbeat.
    private static void WriteData(ArrayBufferWriter<byte> json, JsonElement data, HashSet<string> taken)
    {
        foreach (var field in data.EnumerateObject())
        {
            var name = JsonMarshal.GetRawUtf8PropertyName(field);
            var isTaken = taken.Contains(NameOf(field)) || name.Contains((byte)'\\') || name.StartsWith("winlog"u8);
            Write(json, isTaken ? "EventData."u8 : [], name, field.Value);
        }
    }

    // The local time of the machine, such as "2026-12-01 10:00:00 +0100".
    private static long? TimeOf(JsonElement created) =>
        DateTimeOffset.TryParseExact(
            Encoding.UTF8.GetString(JsonParts.TextOf(created)),
            "yyyy-MM-dd HH:mm:ss zzz",
            CultureInfo.InvariantCulture,
            DateTimeStyles.None,
            out var time)
            ? FactValues.Epoch(Encoding.UTF8.GetBytes(time.ToUnixTimeSeconds().ToString(CultureInfo.InvariantCulture)))
            : null;

    private static ArrayBufferWriter<byte> Begin(long? time, JsonElement root, ReadOnlySpan<byte> hostName)
    {
        var json = new ArrayBufferWriter<byte>();
        json.Write("{"u8);
        if (time is { } known)
        {
            var utc = DateTime.UnixEpoch.AddTicks(known / 100).ToString("yyyy-MM-dd'T'HH:mm:ss.ffffff'Z'", CultureInfo.InvariantCulture);
            Encoding.UTF8.GetBytes($"\"EventTime\":\"{utc}\"", json);
        }

        if (root.TryGetProperty(hostName, out var host)) Write(json, [], "Hostname"u8, host);
        return json;
    }

    private static void Write(ArrayBufferWriter<byte> json, ReadOnlySpan<byte> prefix, ReadOnlySpan<byte> name, JsonElement value)
    {
        json.Write(json.WrittenCount > 1 ? ",\""u8 : "\""u8);
        json.Write(prefix);
        json.Write(name);
        json.Write("\":"u8);
        json.Write(JsonMarshal.GetRawUtf8Value(value));
    }

    private static SentRecord End(ArrayBufferWriter<byte> json, RecordFields fields)
    {
        json.Write("}"u8);
        return new(json.WrittenSpan.ToArray(), fields.Facts);
    }
}
