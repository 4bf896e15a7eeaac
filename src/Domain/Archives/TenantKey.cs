using System.Security.Cryptography;

namespace Massif.Domain;

/// <summary>A random key that encrypts a tenant's events in backups and in the cold store. It has the format of a cold key.</summary>
/// <param name="Tenant">The name of the tenant.</param>
/// <param name="Key">The secret, as 64 lowercase hexadecimal digits.</param>
public sealed record TenantKey(string Tenant, string Key)
{
    /// <summary>The most keys of one tenant. It gets another only if two commands create one at once, or after a loss.</summary>
    public const int MaxPerTenant = 4;

    /// <summary>Creates a key.</summary>
    public static TenantKey Create(string tenant) => new(tenant, RandomNumberGenerator.GetHexString(ColdKeys.Digits, lowercase: true));

    /// <summary>Returns whether the name and the secret have their formats.</summary>
    public bool IsValid() => DomainTenant.IsValidName(Tenant) && ColdKeys.Parse(Key) is not null;

    /// <summary>Returns the secret.</summary>
    public byte[] ToBytes() => Convert.FromHexString(Key);

    /// <summary>Returns its public ID, which the manifest of a backup and the names of cold objects have.</summary>
    public string ToId() => ColdKeys.IdOf(ColdKeys.FingerprintOf(ToBytes()));

    /// <summary>Returns the tenant and the ID, without the secret.</summary>
    public override string ToString() => $"{Tenant}.{ToId()}";
}
