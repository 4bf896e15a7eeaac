using Massif.Events;

namespace Massif.Query;

/// <summary>What an entity is in the event of an alarm. An alarm is first of all about the entity whose role comes first here.</summary>
internal enum EntityRole : byte
{
    Source,
    User,
    TargetUser,
    Destination,
    Host,
}

/// <summary>The kinds whose values are compared: a host can be the source of one alarm and the destination of another one.</summary>
internal enum EntityKind : byte
{
    Address,
    Host,
    User,
}

/// <summary>An address, host or account in the key of an alarm.</summary>
/// <param name="Kind">The kind.</param>
/// <param name="Value">The value, in lower case.</param>
internal readonly record struct Entity(EntityKind Kind, string Value)
{
    // Everybody has them, so two alarms about them need not have anything to do with each other.
    private static readonly HashSet<string> Common = new(StringComparer.Ordinal)
    {
        "-", "?", "unknown", "none", "null", "n/a", "localhost", "localhost.localdomain",
        "root", "admin", "administrator", "system", "guest", "nobody", "anonymous", "anonymous logon", "local service", "network service",
        "test", "user", "ubuntu", "debian", "oracle", "postgres", "mysql", "git", "www-data", "daemon", "nagios", "ftp", "ec2-user", "pi",
    };

    /// <summary>Reads a field of a key; null if it names no entity.</summary>
    public static NamedEntity? Of(AlarmKeyField field)
    {
        if (field.Value.Length == 0 || !FieldNames.TryParse(field.Field, out var known)) return null;
        (EntityRole, EntityKind)? found = known switch
        {
            EventField.SourceAddress => (EntityRole.Source, EntityKind.Address),
            EventField.SourceHost => (EntityRole.Source, EntityKind.Host),
            EventField.UserName or EventField.SourceUser => (EntityRole.User, EntityKind.User),
            EventField.DestinationUser => (EntityRole.TargetUser, EntityKind.User),
            EventField.DestinationAddress => (EntityRole.Destination, EntityKind.Address),
            EventField.DestinationHost => (EntityRole.Destination, EntityKind.Host),
            EventField.Host => (EntityRole.Host, EntityKind.Host),
            _ => null,
        };
        if (found is not var (role, kind)) return null;
        var entity = new Entity(kind, field.Value.ToLowerInvariant());
        return new(role, entity, entity.IsOfOne());
    }

    public static bool IsCommon(string name) => Common.Contains(name);

    private bool IsOfOne() => Kind == EntityKind.Address
        ? IpAddress.TryParse(Value, out var address) && !IsForAll(address)
        : !Common.Contains(Value) && !(Kind == EntityKind.Host && IpAddress.TryParse(Value, out var name) && IsForAll(name));

    // Unspecified, loopback, link-local, multicast and broadcast addresses (RFC 6890).
    public static bool IsForAll(IpAddress address)
    {
        if (!address.IsIPv4) return address.Value <= 1 || address.Value >> 120 == 0xFF || address.Value >> 118 == 0xFE80 >> 6;
        var bits = (uint)address.Value;
        return bits >> 24 is 0 or 127 or >= 224 || bits >> 16 == 0xA9FE;
    }
}

/// <summary>Tells the entities in a key from its other fields.</summary>
public static class KeyParts
{
    /// <summary>Returns whether a field is an address, host or account. Only those join alarms.</summary>
    public static bool IsEntity(AlarmKeyField field) => Entity.Of(field) is not null;

    /// <summary>Returns the fields that are shown but join no alarms, such as labels and ports.</summary>
    public static IEnumerable<AlarmKeyField> DetailsOf(IEnumerable<AlarmKeyField> fields) =>
        fields.Where(field => field.Value.Length > 0 && !IsEntity(field));
}

/// <summary>An entity as a key names it.</summary>
/// <param name="Role">What it is in the event.</param>
/// <param name="Entity">The entity.</param>
/// <param name="Joins">Whether alarms about it have something to do with each other.</param>
internal sealed record NamedEntity(EntityRole Role, Entity Entity, bool Joins);

/// <summary>The entities in the keys of many alarms. Each value is read once.</summary>
internal sealed class EntityTable
{
    private readonly Dictionary<AlarmKeyField, NamedEntity?> _known = [];

    /// <inheritdoc cref="Entity.Of"/>
    public NamedEntity? Of(AlarmKeyField field)
    {
        if (!_known.TryGetValue(field, out var known)) _known.Add(field, known = Entity.Of(field));
        return known;
    }
}
