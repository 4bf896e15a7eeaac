using System.Buffers.Binary;

namespace Massif.Reb.Protocols.Broadcast;

/// <summary>The body that lists the tenants whose legal holds leave no room in a replica's archive (R19).</summary>
public static class FullTenantsNotice
{
    /// <summary>How often a replica repeats it, as long as it lists a tenant.</summary>
    public const int RepeatMilliseconds = 1_000;

    /// <summary>How long it counts. That outlasts lost notices, and the start of an epoch.</summary>
    public const int LifetimeMilliseconds = 15_000;

    /// <summary>Returns the body for the numbers of some tenants.</summary>
    public static byte[] Build(IReadOnlyList<ushort> tenants)
    {
        var body = new byte[sizeof(ushort) * tenants.Count];
        for (var i = 0; i < tenants.Count; i++)
            BinaryPrimitives.WriteUInt16LittleEndian(body.AsSpan(sizeof(ushort) * i), tenants[i]);
        return body;
    }

    /// <summary>Reads a body; null if it is malformed.</summary>
    public static IReadOnlySet<ushort>? Read(ReadOnlySpan<byte> body)
    {
        if (body.Length % sizeof(ushort) != 0) return null;
        var tenants = new HashSet<ushort>();
        for (; !body.IsEmpty; body = body[sizeof(ushort)..]) tenants.Add(BinaryPrimitives.ReadUInt16LittleEndian(body));
        return tenants;
    }
}
