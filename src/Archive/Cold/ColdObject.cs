using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.RegularExpressions;

namespace Massif.Archive;

/// <summary>An entry of the cold catalog: an object with all blocks of one channel's files at some positions.</summary>
/// <param name="Name">Its name in the store: <c>KEY-DOMAIN/DATE/SECONDS-CHANNEL-DIGEST-COPY</c>.</param>
/// <param name="Channel">Its channel; empty for those that share files.</param>
/// <param name="First">The first position.</param>
/// <param name="Last">The last position.</param>
/// <param name="Ordered">The agreed time of its last batch.</param>
/// <param name="FirstTime">The earliest time of an event.</param>
/// <param name="LastTime">The latest time of an event.</param>
/// <param name="Events">The number of its events.</param>
/// <param name="Blocks">The number of its blocks.</param>
/// <param name="BlockBytes">Their size in a local file.</param>
/// <param name="Length">Its size in the store.</param>
/// <param name="Hash">The SHA-256 of its table in hex, on which the verification of all other parts rests.</param>
public sealed partial record ColdObject(
    string Name, string Channel, ulong First, ulong Last, long Ordered, long FirstTime, long LastTime, long Events, int Blocks,
    long BlockBytes, long Length, string Hash)
{
    internal const int MaxBlocks = 1_024;

    private const long Second = 1_000_000_000;

    private static readonly JsonSerializerOptions Json = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower,
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
    };

    /// <summary>Gets its version ID; null if the store has no versions.</summary>
    public string? Version { get; init; }

    /// <summary>Gets the channels that a shared object may lack because they have their own files, separated by commas.</summary>
    public string Except { get; init; } = "";

    /// <summary>Gets whether it may still have events of those channels, from before they got their own files.</summary>
    public bool IsMixed { get; init; }

    /// <summary>Gets whether it is known to be lost or altered. Set only in listings, never in a catalog.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsDamaged { get; init; }

    /// <summary>Gets the prefix that the names of all its copies share.</summary>
    internal string Stem => Name[..(Name.LastIndexOf('-') + 1)];

    /// <summary>Gets the earliest time of an event, or of its last batch.</summary>
    internal long Earliest => Events > 0 ? Math.Min(FirstTime, Ordered) : Ordered;

    internal string KeyId => Name[..ColdKey.IdDigits];

    /// <summary>Reads an untrusted line; null if it is malformed.</summary>
    public static ColdObject? Parse(string? line)
    {
        try
        {
            return JsonSerializer.Deserialize<ColdObject>(line ?? "", Json) is { Blocks: > 0 and <= MaxBlocks, Hash.Length: 64 } one
                && NamePattern().IsMatch(one.Name) && one.First > 0 && one.First <= one.Last && one.Last < long.MaxValue
                && (one.Channel + one.Except).All(c => char.IsAsciiLetterOrDigit(c) || c is '-' or '_' or ',') ? one : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    /// <summary>Returns it as a line of JSON.</summary>
    public string ToLine() => JsonSerializer.Serialize(this, Json);

    /// <summary>Returns the channels of <see cref="Except"/>.</summary>
    public string[] ListExcept() => Except.Split(',', StringSplitOptions.RemoveEmptyEntries);

    /// <summary>Returns the entry without what depends on the store: its first copy, in any version.</summary>
    public ColdObject Unplaced() => AsCopy(0) with { IsDamaged = false };

    internal static string TagOf(string text) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)), 0, 4);

    internal static string PrefixOf(ColdKey key, string domain) => PrefixOf(key.Id, domain);

    internal static string PrefixOf(string keyId, string domain) => $"{keyId}-{TagOf(domain)}/";

    internal static string NameOf(ColdKey key, string domain, string channel, long ordered, string hash) => FormattableString.Invariant(
        $"{PrefixOf(key, domain)}{TimeOf(ordered):yyyy-MM-dd}/{Math.Max(0, ordered / Second)}-{TagOf(channel)}-{key.DigestOf(hash)}-0");

    /// <summary>Returns the tag of the channel in a name, and a time after the object's last batch; null for a foreign name.</summary>
    internal static (string Tag, DateTimeOffset End)? ParseName(string name) => NamePattern().Match(name) is { Success: true } match
        ? (match.Groups[2].Value, DateTimeOffset.FromUnixTimeSeconds(long.Parse(match.Groups[1].Value, CultureInfo.InvariantCulture) + 1))
        : null;

    internal static DateTimeOffset TimeOf(long nanoseconds) => DateTimeOffset.UnixEpoch.AddTicks(nanoseconds / TimeSpan.NanosecondsPerTick);

    internal ColdObject AsCopy(int number) => this with { Name = FormattableString.Invariant($"{Stem}{number}"), Version = null };

    internal string Describe() => Events == 0 ? $"the cold object {Name}"
        : FormattableString.Invariant($"the cold object {Name} ({Events} events from {TimeOf(FirstTime):s}Z to {TimeOf(LastTime):s}Z)");

    [GeneratedRegex(@"^[0-9a-f]{16}-[0-9a-f]{8}/[0-9-]{10}/([0-9]{1,10})-([0-9a-f]{8})-[0-9a-f]{32}-[0-9]{1,10}\z")]
    private static partial Regex NamePattern();
}
