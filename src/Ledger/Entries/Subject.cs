using System.Text;

namespace Massif.Ledger;

/// <summary>Finds out which alarm or event a body is about.</summary>
public static class Subject
{
    /// <summary>Returns the ID of the alarm or event, which is the first member of its JSON; null for other bodies.</summary>
    public static string? Of(ReadOnlySpan<byte> data)
    {
        ReadOnlySpan<byte> alarm = "{\"id\":\""u8, one = "{\"event.id\":\""u8;
        var rest = data.StartsWith(alarm) ? data[alarm.Length..] : data.StartsWith(one) ? data[one.Length..] : default;
        return rest.IndexOf((byte)'"') is > 0 and var end ? Encoding.UTF8.GetString(rest[..end]) : null;
    }
}
