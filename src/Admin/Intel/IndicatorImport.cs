using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using Massif.Contracts;
using Massif.Events;
using Massif.Query.Intel;

namespace Massif.Admin;

/// <summary>Collects the indicators of a file, and accounts for every entry that is left out.</summary>
/// <param name="now">Entries that have expired by this time are skipped.</param>
internal sealed class IndicatorImport(DateTimeOffset now)
{
    private const int ErrorsKept = 5, QuotedMax = 80;

    private static readonly Regex Defanged = new(@"[\[({](\.|dot|@|at|:|://|/)[\])}]", RegexOptions.IgnoreCase);
    private static readonly Regex Padded = new(@"^[0-9]{3}(\.[0-9]{3}){3}$"), Port = new(@"^([^:/]+|\[.*\]):[0-9]+$");
    private static readonly string[] Private = ["10.0.0.1", "127.0.0.1", "172.16.0.1", "192.168.0.1", "192.168.1.1", "fd00::1"];

    // Lists for border firewalls have these, and every internal connection would match.
    private static readonly string[] PrivateRanges =
        ["0.0.0.0/8", "10.0.0.0/8", "100.64.0.0/10", "127.0.0.0/8", "169.254.0.0/16", "172.16.0.0/12", "192.168.0.0/16"];

    // The file itself says that these entries are not to be used.
    private static readonly string[] Unwanted =
        ["expired", "revoked", "benign", "replaced by a later version", "without the IDS flag", "local entry of a hosts file"];

    private readonly SortedDictionary<string, int> _warnings = new(StringComparer.Ordinal);
    private readonly List<Indicator> _entries = [];
    private long _bytes;

    /// <summary>Gets the time of the import.</summary>
    public DateTimeOffset Now => now;

    /// <summary>Gets or sets the format of the file, in words.</summary>
    public string Format { get; set; } = "";

    /// <summary>Gets how many entries were skipped, by reason.</summary>
    public SortedDictionary<string, int> Skipped { get; } = new(StringComparer.Ordinal);

    /// <summary>Gets the number of invalid entries.</summary>
    public int Invalid { get; private set; }

    /// <summary>Gets the errors of the first invalid entries.</summary>
    public List<string> Errors { get; } = [];

    /// <summary>Gets the indicators without duplicates. Read it only after the last entry was added.</summary>
    public IndicatorSet Set => field ??= IndicatorSet.Empty.With(_entries);

    /// <summary>Gets whether the indicators are all that the file lists, and no more.</summary>
    public bool IsExact => Invalid == 0 && _warnings.Count == 0 && !Skipped.Keys.Except(Unwanted).Any();

    /// <summary>Undoes what feeds do to make a value harmless, such as <c>evil[.]example</c>, and converts a name to Punycode.</summary>
    public static string Normalize(string value)
    {
        value = value.Trim().Trim('"', '\ufeff', '\u200b');
        if (value.AsSpan().ContainsAny("[({"))
            value = Defanged.Replace(value, m => m.Groups[1].Value.ToUpperInvariant() switch { "DOT" => ".", "AT" => "@", var c => c });
        if (Padded.IsMatch(value)) value = string.Join('.', value.Split('.').Select(n => n[..2].TrimStart('0') + n[2]));
        if (value is ['*', '.', ..] or ['.', ..]) value = value[(value.IndexOf('.', StringComparison.Ordinal) + 1)..];
        if (Ascii.IsValid(value) || !value.All(c => char.IsLetterOrDigit(c) || c is '.' or '-')) return value;
        try
        {
            return new IdnMapping().GetAscii(value.ToLowerInvariant());
        }
        catch (ArgumentException)
        {
            return value;
        }
    }

    /// <summary>Gives a URL a scheme, so that it is not taken for a whole domain or network.</summary>
    public static string AsUrl(string value) => Normalize(value).Contains("://", StringComparison.Ordinal) ? value : $"http://{value}";

    /// <summary>Returns whether a text is an indicator.</summary>
    public static bool IsIndicator(string value) => IndicatorKey.Parse(Normalize(value)) is not null;

    /// <summary>Returns the type of an indicator or an address range; null for other text.</summary>
    public static IndicatorType? TypeOf(string value) =>
        RangeOf(value) is null ? (IndicatorType?)IndicatorKey.Parse(Normalize(value))?[0] : IndicatorType.Address;

    /// <summary>Adds a value, or records why it is left out. <paramref name="place"/> is a line number or the ID of an object.</summary>
    /// <exception cref="FormatException">The list is too large.</exception>
    public void Add(object place, string value, DateTimeOffset? expires = null)
    {
        var normal = Normalize(value);
        if (expires <= now)
        {
            Skip("expired");
        }
        else if (normal.Contains('\uFFFD', StringComparison.Ordinal))
        {
            Reject(place, value, $"UTF-8; {Configuration.TextEncodings.Remedy}");
        }
        else if (PrivateRanges.Contains(normal))
        {
            Skip("whole private range");
        }
        else if (IndicatorKey.Parse(normal) is { } key)
        {
            if (Port.IsMatch(normal)) Warn("entries that were widened by ignoring their port");
            if (key[0] == (byte)IndicatorType.Address && HasHostBits(normal)) Warn("networks whose address has host bits set");
            _entries.Add(new(key, Indicator.ExpiryOf(expires)));
            if ((_bytes += _entries[^1].Bytes) > IntelEdit.TotalBytesMax)
                throw new FormatException($"the indicators exceed the limit of {IntelEdit.TotalBytesMax >> 20} MiB");
        }
        else if (RangeOf(normal) is var (first, last))
        {
            foreach (var part in NetworksOf(first, last)) Add(place, part, expires);
        }
        else if (normal.Split('/') is [var network, [>= '0' and < '8']] && IpAddress.TryParse(network, out _))
        {
            Skip($"larger than a /{Indicator.PrefixMin} network");
        }
        else if (normal.Length >= Indicator.KeyBytesMax && IsIndicator(normal[..(Indicator.KeyBytesMax / 2)]))
        {
            Skip("URL too long");
        }
        else
        {
            Reject(place, value, "an address, CIDR network, domain, URL, email address or hash");
        }
    }

    /// <summary>Counts a valid entry that is left out.</summary>
    public void Skip(string reason, int count = 1)
    {
        if (count > 0) Skipped[reason] = Skipped.GetValueOrDefault(reason) + count;
    }

    /// <summary>Counts another difference between the file and the list.</summary>
    public void Warn(string what, int count = 1) => _warnings[what] = _warnings.GetValueOrDefault(what) + count;

    /// <summary>Records an invalid entry.</summary>
    public void Reject(object place, string value, string expected)
    {
        if (++Invalid <= ErrorsKept)
            Errors.Add($"{(place is string id ? Quote(id) : $"line {place}")}: '{Quote(value)}' is not {expected}");

        static string Quote(string text) => EventText.Printable(text.Length > QuotedMax ? text[..QuotedMax] + "…" : text);
    }

    /// <summary>Returns what was read and skipped, and any warning, one line each.</summary>
    public IEnumerable<string> Describe()
    {
        var types = Set.Entries.CountBy(entry => entry.Type).OrderBy(type => type.Key)
            .Select(type => $"{Configuration.YamlMap.Word(type.Key)}: {type.Value:N0}");
        yield return $"Read {Format} ({string.Join(", ", types.DefaultIfEmpty("no indicators"))}).";
        var skipped = Skipped.Append(new("invalid", Invalid)).Append(new("duplicate", _entries.Count - Set.Count))
            .Where(one => one.Value > 0).Select(one => $"{one.Key}: {one.Value:N0}").ToList();
        if (skipped.Count > 0) yield return $"Skipped entries ({string.Join(", ", skipped)}).";
        foreach (var (what, count) in _warnings) yield return $"Warning: {what}: {count:N0}";
        var own = Private.Select(address => Set.Find(Encoding.ASCII.GetBytes(address), 0)?.ToString()).OfType<string>().Distinct().ToList();
        if (own.Count > 0) yield return $"Warning: the list has private addresses, which may be your own: {string.Join(", ", own)}";
    }

    private static bool HasHostBits(string network) =>
        network.Split('/') is [var start, var length] && IpAddress.TryParse(start, out var address) && byte.TryParse(length, out var bits)
        && (int)UInt128.TrailingZeroCount(address.Value) < (address.IsIPv4 ? 32 : 128) - bits;

    private static (IpAddress First, IpAddress Last)? RangeOf(string text) =>
        text.Split('-', 3) is [var low, var high] && IpAddress.TryParse(Normalize(low), out var first)
        && IpAddress.TryParse(Normalize(high), out var last) && first.IsIPv4 == last.IsIPv4 && first.Value <= last.Value
            ? (first, last)
            : null;

    private static IEnumerable<string> NetworksOf(IpAddress first, IpAddress last)
    {
        for (var (next, isDone) = (first.Value, false); !isDone; next++)
        {
            var size = UInt128.Max(last.Value - next, last.Value - next + 1); // The sum overflows for all of IPv6.
            var bits = (int)UInt128.Min(UInt128.TrailingZeroCount(next), UInt128.Log2(size));
            yield return $"{new IpAddress(next)}/{(first.IsIPv4 ? 32 : 128) - bits}";
            next += (UInt128.One << bits) - 1;
            isDone = next == last.Value;
        }
    }
}
