using System.Net;
using System.Text;
using System.Text.Json;
using Massif.Events;
using Massif.Get.Parsers;

namespace Massif.Get.Audit;

/// <summary>Reads the JSON of the auditd plug-in LAUREL (laurel-about(7)), by writing its records as auditd does.</summary>
public sealed class LaurelParser : IMessageParser
{
    private static readonly AuditParser Records = new(isOfJournal: false);
    private static readonly string[] Parents = ["PPID", "PARENT_INFO"]; // The second is of versions before 0.6.

    /// <inheritdoc />
    public IReadOnlyList<string> Applications => [];

    /// <inheritdoc />
    public IReadOnlyList<byte[]> Keywords { get; } = ["\"ID\""u8.ToArray()];

    /// <inheritdoc />
    public bool MayBegin(byte first) => first == '{';

    /// <inheritdoc />
    public bool TryRead(ReadOnlySpan<byte> app, ReadOnlySpan<byte> message, scoped in ReceiveContext context, EventDraft draft)
    {
        if (!HasStamp(message)) return false;
        try
        {
            using var document = JsonDocument.Parse(message.ToArray());
            var root = document.RootElement;
            var (records, parent) = (RecordsOf(root), ParentOf(root));
            if (!Records.TryRead(app, Encoding.UTF8.GetBytes(records), context, draft)) return false;
            AuditFields.Set(EventField.ProcessParent, parent, draft);
            return true;
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException or KeyNotFoundException)
        {
            return false; // The second is for a string that is not Unicode, or a value of an unexpected kind.
        }
    }

    // "ID":"1796119200.123:77"
    private static bool HasStamp(ReadOnlySpan<byte> message) => message.IndexOf("\"ID\""u8) is >= 0 and var at
        && message[(at + 4)..].TrimStart(" :\""u8) is [_, _, _, _, _, _, _, _, _, _, (byte)'.', _, _, _, (byte)':', ..];

    private static string RecordsOf(JsonElement root)
    {
        var text = new StringBuilder();
        var stamp = Word(root.GetProperty("ID").GetString()!);
        if (root.TryGetProperty("NODE", out var node)) text.Append("node=").Append(Word(node.GetString()!)).Append(' ');
        foreach (var type in root.EnumerateObject().Where(one => one.Name.All(letter => letter is (>= 'A' and <= 'Z') or '_' or '2')))
        {
            IEnumerable<JsonElement> records = type.Value.ValueKind == JsonValueKind.Array ? type.Value.EnumerateArray() : [type.Value];
            foreach (var record in records.Where(one => one.ValueKind == JsonValueKind.Object && !Parents.Contains(type.Name)))
            {
                text.Append("type=").Append(type.Name).Append(" msg=audit(").Append(stamp).Append("):");
                AppendValues(text, type.Name, record);
                text.Append('\n');
            }
        }

        return text.ToString().TrimEnd();
    }

    private static void AppendValues(StringBuilder text, string type, JsonElement record)
    {
        foreach (var one in record.EnumerateObject())
        {
            switch (one.Name, one.Value.ValueKind)
            {
                case ("msg", JsonValueKind.Object): AppendValues(text, type, one.Value); break;
                case ("msg", JsonValueKind.String):
                    text.Append(" msg='").Append(one.Value.GetString()!.ReplaceLineEndings(" ")).Append('\'');
                    break;
                case ("ARGV", JsonValueKind.Array): AppendArguments(text, type, one.Value); break;
                case ("ARGV_STR", JsonValueKind.String): text.Append(" argc=1 a0=").Append(Hex(one.Value)); break;
                case ("SADDR", JsonValueKind.Object) when one.Value.TryGetProperty("addr", out var address):
                    text.Append(" saddr={ laddr=").Append(Word(address.ToString()));
                    text.Append(" lport=").Append(one.Value.TryGetProperty("port", out var port) ? Word(port.ToString()) : "").Append(" }");
                    break;
                case (_, JsonValueKind.Number or JsonValueKind.String):
                    text.Append(' ').Append(Word(one.Name)).Append('=').Append(ValueOf(one.Name, one.Value));
                    break;
            }
        }
    }

    // An object among the arguments says how many were left out.
    private static void AppendArguments(StringBuilder text, string type, JsonElement list)
    {
        var arguments = list.EnumerateArray().Where(one => one.ValueKind == JsonValueKind.String);
        if (type == "PROCTITLE") text.Append(" proctitle=").AppendJoin("00", arguments.Select(Hex));
        foreach (var (number, one) in type == "PROCTITLE" ? [] : arguments.Index())
            text.Append(" a").Append(number).Append('=').Append(type == "EXECVE" && one.GetString() != "" ? Hex(one) : ValueOf("", one));
    }

    private static string ValueOf(string name, JsonElement value)
    {
        var text = value.ToString();
        if (value.ValueKind == JsonValueKind.Number) return text;
        if (AuditValues.IsEncoded(name)) return text is "?" or "(null)" ? text : Hex(value);
        return $"\"{Word(text.StartsWith("0x", StringComparison.Ordinal) ? text[2..] : text)}\"";
    }

    private static byte[] ParentOf(JsonElement root)
    {
        foreach (var holder in root.TryGetProperty("SYSCALL", out var call) ? new[] { call, root } : [])
        {
            foreach (var name in Parents)
                if (holder.TryGetProperty(name, out var parent) && parent.ValueKind == JsonValueKind.Object
                    && parent.TryGetProperty("exe", out var path) && path.ValueKind == JsonValueKind.String) return BytesOf(path);
        }

        return [];
    }

    private static string Hex(JsonElement value) => Convert.ToHexString(BytesOf(value));

    // Bytes that are not text are percent-encoded. A plus sign is never a space.
    private static byte[] BytesOf(JsonElement value)
    {
        var text = Encoding.UTF8.GetBytes(value.GetString()!.Replace("+", "%2b", StringComparison.Ordinal));
        return WebUtility.UrlDecodeToBytes(text, 0, text.Length);
    }

    private static string Word(string text) => string.Concat(text.Select(letter => letter is <= ' ' or '"' or '=' ? '_' : letter));
}
