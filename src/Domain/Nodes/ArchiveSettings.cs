using Massif.Configuration;

namespace Massif.Domain;

/// <summary>The section <c>core.archive</c> of a <c>node.yaml</c>: how long a core keeps events for search.</summary>
/// <param name="Directory">Full path of its directory.</param>
/// <param name="Days">Events that were ordered earlier than so many days ago are deleted.</param>
/// <param name="LimitBytes">Size limit of everything in bytes, or <see cref="NoLimit"/>. The oldest events are deleted first.</param>
public sealed record ArchiveSettings(string Directory, int Days, long LimitBytes)
{
    /// <summary>The folder of an archive, or of its backup, that has a directory for each tenant except the default one.</summary>
    public const string TenantsFolder = "tenants";

    /// <summary>The size limit unless somebody has set one. Then only the days delete events.</summary>
    public const long NoLimit = long.MaxValue;

    private const long Gibibyte = 1024 * 1024 * 1024, DefaultCopyBytes = 10 * Gibibyte;

    /// <summary>Gets whether somebody has set a size limit.</summary>
    public bool HasLimit => LimitBytes != NoLimit;

    /// <summary>Gets the most that stays local. Copies of cold objects always have a bound, because dropping one loses nothing.</summary>
    public long LocalBytes => HasLimit || Cold is null ? LimitBytes : DefaultCopyBytes;

    /// <summary>Gets the channels with settings of their own.</summary>
    public IReadOnlyList<ArchiveChannel> Channels { get; init; } = [];

    /// <summary>Gets the full path of a backup from which missing events are restored; null for none.</summary>
    public string? RestoreFrom { get; init; }

    /// <summary>Gets the cold tier, with which the size limits bound only the local part; null for none.</summary>
    public ColdSettings? Cold { get; init; }

    /// <summary>Gets whether the file sets <see cref="Days"/>. Otherwise the default yields to the domain's retention.</summary>
    public bool HasOwnDays { get; init; }

    /// <summary>Gets the retention and the store, without the store's keys.</summary>
    public DomainArchive Kept =>
        new(Days) { Channels = Channels.ToDictionary(channel => channel.Name, channel => channel.Days), Cold = Cold?.ToStore() };

    /// <summary>Gets the credentials and files with which this machine uses a store of the domain.</summary>
    public ColdSettings Access { get; init; } = new("", "");

    /// <summary>Returns what a core with these settings in its <c>node.yaml</c> does under the section of a description.</summary>
    /// <remarks>It keeps the longer retention of each channel. Its own store overrides the domain's. Sizes stay as they are.</remarks>
    public ArchiveSettings Within(DomainArchive? domain)
    {
        if (domain is null) return this;
        var ownDays = HasOwnDays ? Days : 0;
        var listed = Channels.Select(channel => channel with
        {
            Days = Math.Max(channel.HasOwnDays ? channel.Days : ownDays, domain.DaysOf(channel.Name)),
        });
        var added = domain.Channels.Keys.Except(Channels.Select(channel => channel.Name))
            .Select(name => new ArchiveChannel(name, Math.Max(ownDays, domain.DaysOf(name)), null, null));
        return this with
        {
            Days = Math.Max(ownDays, domain.Days),
            Channels = [.. listed.Concat(added).OrderBy(channel => channel.Name, StringComparer.Ordinal)],
            Cold = Cold is not null ? Cold with { OfDomain = domain.Cold } : domain.Cold is null ? null : Access.For(domain.Cold),
        };
    }

    /// <summary>Returns the settings of a tenant's archive, given that these are the effective ones of the core.</summary>
    /// <remarks>The size limits of channels apply only to the default tenant, and so do the keys in <see cref="Cold"/>.</remarks>
    public ArchiveSettings For(DomainTenant tenant)
    {
        if (tenant.IsDefault) return this;
        var kept = tenant.Archive ?? Kept;
        var channels = kept.Channels.Select(channel => new ArchiveChannel(channel.Key, channel.Value, null, null));
        var limit = Math.Min(LimitBytes, (tenant.Quotas.ArchiveGib * Gibibyte) ?? NoLimit);
        return new(Path.Combine(Directory, TenantsFolder, tenant.Name), kept.Days, limit)
        {
            Channels = [.. channels.OrderBy(channel => channel.Name, StringComparer.Ordinal)],
            Cold = Cold,
            RestoreFrom = RestoreFrom is null ? null : Path.Combine(RestoreFrom, TenantsFolder, tenant.Name),
        };
    }

    /// <summary>Reads the section. Null if the core keeps no archive.</summary>
    /// <param name="map">The section; null if there is none, which means the defaults.</param>
    /// <param name="data">The directory for all files that the node writes.</param>
    /// <param name="directory">The directory of the file, to which paths are relative.</param>
    internal static ArchiveSettings? Read(YamlMap? map, string data, string directory)
    {
        var usual = new ArchiveSettings(Path.Combine(data, "archive"), DomainArchive.Default.Days, NoLimit)
        {
            Access = ColdSettings.In(data),
        };
        if (map is null) return usual;
        var keeps = map.Flag("enabled", true);
        var settings = new ArchiveSettings(
            Path.GetFullPath(map.Text("directory", usual.Directory), directory),
            (int)map.Integer("days", 1, DomainArchive.MaxDays, usual.Days),
            map.Integer("limit_gib", 1, 1024 * 1024, 0) is > 0 and var limit ? limit * Gibibyte : NoLimit);
        var backup = map.Has("restore_from") ? Path.GetFullPath(map.Text("restore_from", ""), directory) : null;
        var cold = map.Map("cold", required: false) is { } section ? ColdSettings.Read(section, data, settings.Directory, directory) : null;
        settings = settings with
        {
            HasOwnDays = map.Has("days"),
            Channels = ReadChannels(map, settings),
            RestoreFrom = backup,
            Cold = cold is { Url.Length: > 0 } ? cold : null,
            Access = cold ?? usual.Access,
        };
        map.End();
        return keeps ? settings : null;
    }

    private static List<ArchiveChannel> ReadChannels(YamlMap map, ArchiveSettings all)
    {
        var channels = new List<ArchiveChannel>();
        foreach (var item in map.Has("channels") ? map.Maps("channels", 0, DomainArchive.MaxChannels) : [])
        {
            var name = item.Name("name");
            if (channels.Exists(other => other.Name == name)) item.Error("name", $"\"{name}\" is listed twice");
            var limit = item.Has("limit_gib") ? item.Integer("limit_gib", 1, 1024 * 1024) * Gibibyte : default(long?);
            var days = (int)item.Integer("days", 1, DomainArchive.MaxDays, all.Days);
            channels.Add(new(name, days, limit, item) { HasOwnDays = item.Has("days") });
            item.End();
        }

        var together = channels.Sum(channel => channel.LimitBytes ?? 0);
        if (together >= all.LimitBytes)
            map.Error("channels", $"reserve {together / Gibibyte} GiB, but the total limit_gib is {all.LimitBytes / Gibibyte}");
        return channels;
    }
}

/// <summary>How long a core keeps the events of a channel.</summary>
/// <param name="Name">The name of the channel.</param>
/// <param name="Days">Events that were ordered earlier than so many days ago are deleted.</param>
/// <param name="LimitBytes">How many bytes it has for itself; null if it shares the room of the others.</param>
/// <param name="Entry">The part of the file that names it; null if only the domain does.</param>
public sealed record ArchiveChannel(string Name, int Days, long? LimitBytes, YamlMap? Entry)
{
    /// <summary>Gets whether the file sets <see cref="Days"/> for this channel.</summary>
    public bool HasOwnDays { get; init; }

    /// <summary>Returns a mistake for each that a domain does not have.</summary>
    /// <remarks>Only for people who check a file: events of a removed channel are still there, and a core must start again.</remarks>
    public static IEnumerable<ConfigError> Unknown(IEnumerable<ArchiveChannel> channels, DomainDescription domain)
    {
        var known = domain.Channels.Select(channel => channel.Name).Append("events").ToHashSet();
        foreach (var (name, _, _, entry) in channels.Where(channel => !known.Contains(channel.Name)))
        {
            if (entry is null) continue;
            var message = $"\"{name}\" is not a channel of the domain; add it with: massif domain add channel {name}";
            yield return new(entry.File, entry.LineOf("name"), $"{entry.Path}.name", message, string.Join(", ", known));
        }
    }
}
