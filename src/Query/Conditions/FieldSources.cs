using System.Collections.Immutable;
using System.Text;
using Massif.Events;

namespace Massif.Query;

/// <summary>Where events keep the values of a name in a query.</summary>
/// <param name="Fields">The places, in order of precedence.</param>
/// <param name="IsUnion">Whether the name has the values of all of them, as <c>related.ip</c> does, instead of the first present.</param>
internal sealed record FieldSources(ImmutableArray<ConditionField> Fields, bool IsUnion = false)
{
    private const string EventData = "winlog.event_data.";

    /// <summary>Gets the label of each place in UTF-8.</summary>
    public ImmutableArray<byte[]> Labels { get; } = [.. Fields.Select(place => Encoding.UTF8.GetBytes(place.Label))];

    /// <summary>Gets all the places.</summary>
    public FieldSet Reads => FieldSet.Union(Fields.Select(place => place.Reads));

    /// <summary>Resolves an unquoted name; null if it is no field.</summary>
    public static FieldSources? Of(string name)
    {
        if (ConditionField.TryParseInSearch(name, out var field))
            return new(HasLabelToo(field.Field) ? [field, Label(name.Split('.')[1])] : [field]);
        if (!EcsNames.Has(name)) return null;
        if (GeoIpLabelOf(name) is { } located) return new([Label(located), Label(name)]); // A sender must not overrule the edge.
        if (name.Length > EventData.Length && name.StartsWith(EventData, StringComparison.Ordinal))
            return new([Label(name), Label(name[EventData.Length..]), .. Places(EquivalentsOf(name))]);
        return new([Label(name), .. Places(EquivalentsOf(name))], IsUnion: name.StartsWith("related.", StringComparison.Ordinal));
    }

    /// <summary>Returns whether the name of a field in the schema also stands for a label.</summary>
    public static bool HasLabelToo(EventField field) => field is EventField.Method or EventField.InvalidUser;

    private static ConditionField Label(string name) => new(EventField.Attributes, name);

    private static IEnumerable<ConditionField> Places(string names) => names.Split(' ', StringSplitOptions.RemoveEmptyEntries)
        .Select(name => FieldNames.TryParse(name, out var known) ? new(known, "") : Label(name));

    private static string? GeoIpLabelOf(string name) => name.Split('.', 2) is [("source" or "destination") and var side, var rest]
        ? rest switch
        {
            "geo.country_iso_code" => $"{side}_country",
            "geo.city_name" => $"{side}_city",
            "as.number" => $"{side}_asn",
            "as.organization.name" => $"{side}_as_org",
            _ => null,
        }
        : null;

    // Names outside the schema are labels.
    private static string EquivalentsOf(string name) => name switch
    {
        "related.ip" => "source.ip destination.ip client.ip server.ip host.ip source.nat.ip destination.nat.ip forwarded_for",
        "related.user" => "user.name source.user.name destination.user.name user.target.name user.effective.name target_user",
        "related.hosts" => "host.name source.domain destination.domain url.domain dns.question.name host.hostname",
        "related.hash" => "sha256 file.hash.md5 file.hash.sha1 file.hash.sha256 process.hash.md5 process.hash.sha1 process.hash.sha256",
        "host.hostname" or "winlog.computer_name" => "host.name",
        "data_stream.dataset" => "event.dataset",
        "client.ip" or "client.port" or "client.domain" or "client.mac" or "client.user.name" => "source" + name["client".Length..],
        "server.ip" or "server.port" or "server.domain" or "server.mac" or "server.user.name" => "destination" + name["server".Length..],
        "source.address" or "client.address" => "source.ip source.domain",
        "destination.address" or "server.address" => "destination.ip destination.domain",
        "user.target.name" => "destination.user.name target_user",
        "url.original" => "url url.path",
        "url.full" => "url",
        "log.file.path" => "file",
        "log.syslog.severity.name" => "log.level",
        "process.parent.pid" => "parent_pid",
        "process.parent.command_line" => "parent_command_line",
        "process.working_directory" => "cwd",
        "process.pe.original_file_name" => "original_file_name",
        "file.hash.sha256" => "sha256",
        "registry.path" => "registry_key",
        "winlog.event_id" => "event.code",
        "winlog.event_data.ScriptBlockText" or "winlog.event_data.CommandLine" => "process.command_line", // Long ones are only there.
        "winlog.channel" => "channel",
        _ => "",
    };
}
