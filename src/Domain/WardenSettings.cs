using Massif.Configuration;
using NSec.Cryptography;

namespace Massif.Domain;

/// <summary>The public keys of the warden that supervises a node. They do not change when the node is renewed.</summary>
/// <param name="PublicKey">SubjectPublicKeyInfo (DER) of its P-256 TLS key.</param>
/// <param name="EndToEndKeys">Its X25519 and Ed25519 keys.</param>
public sealed record WardenKeys(ReadOnlyMemory<byte> PublicKey, NodePublicKeys EndToEndKeys)
{
    /// <inheritdoc />
    public bool Equals(WardenKeys? other) => EndToEndKeys == other?.EndToEndKeys && PublicKey.Span.SequenceEqual(other.PublicKey.Span);

    /// <inheritdoc />
    public override int GetHashCode() => EndToEndKeys.GetHashCode();
}

/// <summary>The section <c>recovery</c>: the standing order under which wardens renew cores.</summary>
/// <param name="Every">The period in which each core is renewed once.</param>
/// <param name="Slot">The time that is reserved for one renewal.</param>
public sealed record RecoverySchedule(TimeSpan Every, TimeSpan Slot)
{
    /// <summary>Gets the schedule of a new domain.</summary>
    public static RecoverySchedule Default { get; } = new(TimeSpan.FromDays(7), TimeSpan.FromMinutes(30));

    /// <summary>Returns the section as YAML.</summary>
    public override string ToString() => $"{{every: {YamlMap.DurationText(Every)}, slot: {YamlMap.DurationText(Slot)}}}";

    internal static RecoverySchedule? Read(YamlMap? section)
    {
        if (section is null) return null;
        var every = section.Duration("every", TimeSpan.FromSeconds(10), TimeSpan.FromDays(366), Default.Every);
        var slot = section.Duration("slot", TimeSpan.FromSeconds(1), TimeSpan.FromDays(7), Default.Slot);
        section.End();
        return new(every, slot);
    }
}

/// <summary>The section <c>releases</c>: which releases wardens may start.</summary>
/// <param name="Keys">The Ed25519 keys that may sign a release.</param>
/// <param name="MinSerial">The lowest serial number that is not outdated.</param>
public sealed record ReleasePolicy(IReadOnlyList<PublicKey> Keys, long MinSerial)
{
    /// <summary>Returns the section as YAML.</summary>
    public override string ToString() => FormattableString.Invariant(
        $"{{min_serial: {MinSerial}, keys: [{string.Join(", ", Keys.Select(DomainText.Base64))}]}}");

    internal static ReleasePolicy? Read(YamlMap? section)
    {
        if (section is null) return null;
        var keys = new List<PublicKey>();
        foreach (var item in section.List("keys", 1, 16))
        {
            if (item is YamlScalar text && DomainReader.SignatureKey(text.Text) is { } key) keys.Add(key);
            else section.Error(item, "is not a key", "an Ed25519 public key: SubjectPublicKeyInfo in base64");
        }

        var minSerial = section.Integer("min_serial", 0, long.MaxValue, 0);
        section.End();
        return new(keys, minSerial);
    }
}
