using System.Globalization;

namespace Massif.Archive;

/// <summary>One version of a name <c>KEY-DOMAIN/DATE/SECONDS-CHANNEL-DIGEST-COPY</c> in a store.</summary>
/// <param name="Text">The name.</param>
/// <param name="Version">The version; null for the current one.</param>
/// <param name="Seconds">The agreed time of the last batch, since 1970 UTC.</param>
internal sealed record ObjectName(string Text, string? Version, long Seconds)
{
    private const int TagDigits = 8;
    private const int PrefixLength = ColdKey.IdDigits + 1 + TagDigits + 1;
    private const int DateLength = 10;

    /// <summary>Gets an order by time, in which the copies and signatures of an object are neighbors.</summary>
    public static Comparer<ObjectName> ByTime { get; } = Comparer<ObjectName>.Create((one, other) =>
    {
        if (one.Seconds != other.Seconds) return one.Seconds.CompareTo(other.Seconds);
        return one.Text != other.Text ? string.CompareOrdinal(one.Text, other.Text) : string.CompareOrdinal(one.Version, other.Version);
    });

    public string KeyId => Text[..ColdKey.IdDigits];

    public string DomainTag => Text.Substring(ColdKey.IdDigits + 1, TagDigits);

    /// <summary>Gets the part up to the date.</summary>
    public string Prefix => Text[..PrefixLength];

    public string Date => Text.Substring(PrefixLength, DateLength);

    public string ChannelTag => ColdObject.ParseName(Text)!.Value.Tag;

    public string Stem => Text[..(Text.LastIndexOf('-') + 1)];

    public bool IsSignature => ColdSignature.IsName(Text);

    /// <summary>Reads a name; null if no cold tier would create it.</summary>
    public static ObjectName? Parse(string text, string? version = null)
    {
        if (ColdObject.ParseName(text) is not var (_, end)) return null;
        var time = end.AddSeconds(-1);
        var name = new ObjectName(text, version, time.ToUnixTimeSeconds());
        return name.Date == time.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture) ? name : null;
    }
}
