using System.Globalization;

namespace Massif.Domain;

/// <summary>Reads the times in signed texts, which must mean the same to the cores of every release.</summary>
public static class SignedTime
{
    /// <summary>Their format.</summary>
    public const string Format = "yyyy-MM-dd'T'HH:mm:ss'Z'";

    /// <summary>Returns a time; null for any other text. That includes the hour 24, which only newer runtimes accept.</summary>
    public static DateTimeOffset? Parse(string text) =>
        !text.Contains("T24", StringComparison.OrdinalIgnoreCase)
        && DateTimeOffset.TryParseExact(text, Format, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var time)
            ? time
            : null;
}
