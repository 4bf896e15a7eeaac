using System.Text.Json;

namespace Massif.Contracts;

/// <summary>A decision that changes the scan inventory.</summary>
/// <param name="Records">The records in their binary form.</param>
/// <param name="More">Whether further decisions of the same import follow.</param>
public sealed record ScanEdit(byte[] Records, bool More = false)
{
    /// <summary>The size of the records that fit into a decision, with base64 and the signature.</summary>
    public const int RecordBytesMax = 360 * 1024;

    /// <summary>The rejection after which a client plans its import again.</summary>
    public const string Conflict = "the inventory was changed by somebody else in the meantime; try again";

    private static readonly JsonSerializerOptions Strict = new(JsonSerializerOptions.Strict)
    {
        PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower,
    };

    /// <summary>Gets how far a scan may be ahead of the clock. Some reports have local times without a zone.</summary>
    public static TimeSpan ClockTolerance { get; } = TimeSpan.FromDays(1);

    /// <summary>Parses the text of a decision.</summary>
    /// <exception cref="FormatException">It is invalid.</exception>
    public static ScanEdit Parse(string text)
    {
        try
        {
            return JsonSerializer.Deserialize<ScanEdit>(text, Strict) ?? throw new JsonException();
        }
        catch (JsonException invalid)
        {
            throw new FormatException("the text is not an edit of the scan inventory", invalid);
        }
    }

    /// <summary>Returns the text of the decision.</summary>
    public override string ToString() => JsonSerializer.Serialize(this, Strict) + "\n";
}
