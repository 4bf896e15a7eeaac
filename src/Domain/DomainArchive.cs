using System.Collections.Immutable;
using Massif.Configuration;
using static System.FormattableString;

namespace Massif.Domain;

/// <summary>How long archives keep events, and their cold store: the section <c>archive</c> of a description.</summary>
/// <param name="Days">The retention of the channels that are not listed.</param>
public sealed record DomainArchive(int Days)
{
    /// <summary>The key of the section.</summary>
    public const string Key = "archive";

    /// <summary>The longest retention, a hundred years.</summary>
    public const int MaxDays = 36_500;

    /// <summary>The largest number of listed channels. It exceeds that of a domain, because removed ones may still have events.</summary>
    public const int MaxChannels = 64;

    /// <summary>Gets what a core keeps if neither the description nor its <c>node.yaml</c> sets anything.</summary>
    public static DomainArchive Default { get; } = new(30);

    /// <summary>Gets the days of the channels that have their own retention, and therefore their own files.</summary>
    public IReadOnlyDictionary<string, int> Channels { get; init; } = ImmutableDictionary<string, int>.Empty;

    /// <summary>Gets the cold store; null for none.</summary>
    public DomainColdStore? Cold { get; init; }

    /// <summary>Returns the longest retention of any channel.</summary>
    public int LongestDays() => Channels.Values.Append(Days).Max();

    /// <summary>Returns the retention of a channel.</summary>
    public int DaysOf(string channel) => Channels.GetValueOrDefault(channel, Days);

    /// <summary>Returns whether a description could have these days and channels, which a faulty core can report at will.</summary>
    public bool HasValidDays() => Channels.Count <= MaxChannels && Channels.Keys.All(DomainNames.IsValid)
        && Channels.Values.Append(Days).All(days => days is >= 1 and <= MaxDays);

    /// <summary>Returns each retention that is shorter in other settings. The channel is null for those that neither lists.</summary>
    public IEnumerable<(string? Channel, int Days, int Shorter)> ShorterIn(DomainArchive other)
    {
        if (other.Days < Days) yield return (null, Days, other.Days);
        foreach (var channel in Channels.Keys.Union(other.Channels.Keys).Order(StringComparer.Ordinal))
        {
            if (other.DaysOf(channel) < DaysOf(channel)) yield return (channel, DaysOf(channel), other.DaysOf(channel));
        }
    }

    /// <summary>Returns these settings with the longer of the two retentions for each channel.</summary>
    public DomainArchive AtLeast(DomainArchive other)
    {
        var channels = Channels.Keys.Union(other.Channels.Keys);
        return this with
        {
            Days = Math.Max(Days, other.Days),
            Channels = channels.ToDictionary(channel => channel, channel => Math.Max(DaysOf(channel), other.DaysOf(channel))),
        };
    }

    /// <summary>Returns the retention in words, such as "400 days (audit 730)".</summary>
    public string DescribeDays()
    {
        var channels = string.Join(", ", SortedChannels().Select(channel => Invariant($"{channel.Key} {channel.Value}")));
        return Invariant($"{Days} {(Days == 1 ? "day" : "days")}") + (channels.Length == 0 ? "" : $" ({channels})");
    }

    /// <inheritdoc />
    public bool Equals(DomainArchive? other) => other is not null && ToLines().SequenceEqual(other.ToLines());

    /// <inheritdoc />
    public override int GetHashCode() => Days;

    /// <summary>Returns the lines of the section, without indentation.</summary>
    internal IEnumerable<string> ToLines()
    {
        yield return Invariant($"days: {Days}");
        var channels = SortedChannels().Select(channel => Invariant($"{{name: {YamlText.Quoted(channel.Key)}, days: {channel.Value}}}"));
        if (Channels.Count > 0) yield return $"channels: [{string.Join(", ", channels)}]";
        if (Cold is not null) yield return $"cold: {Cold.ToYaml()}";
    }

    /// <summary>Reads the section; null if there is none.</summary>
    internal static DomainArchive? Read(YamlMap? map)
    {
        if (map is null) return null;
        var channels = new Dictionary<string, int>(StringComparer.Ordinal);
        foreach (var item in map.Maps("channels", 0, MaxChannels))
        {
            var name = item.Text("name", pattern: DomainReader.Name(), allowed: DomainReader.NameForm);
            if (!channels.TryAdd(name, (int)item.Integer("days", 1, MaxDays))) item.Error("name", $"\"{name}\" is listed twice");
            item.End();
        }

        var archive = new DomainArchive((int)map.Integer("days", 1, MaxDays))
        {
            Channels = channels,
            Cold = map.Map("cold", required: false) is { } cold ? DomainColdStore.Read(cold) : null,
        };
        map.End();
        return archive;
    }

    private IEnumerable<KeyValuePair<string, int>> SortedChannels() => Channels.OrderBy(channel => channel.Key, StringComparer.Ordinal);
}
