using System.Security.Cryptography.X509Certificates;
using Massif.Configuration;
using Massif.Reb.Protocol;

namespace Massif.Domain;

/// <summary>A machine that belongs to a node: the node itself, or one of its members.</summary>
/// <param name="Id">Its id.</param>
/// <param name="Address">Where it listens for the others.</param>
/// <param name="Key">SHA-256 of the public key in its certificate. No other one is believed.</param>
public sealed record MemberAddress(string Id, HostPort Address, Digest Key)
{
    /// <summary>Gets whether this member stores nothing, and works only while its node is under load.</summary>
    public bool IsSpare { get; init; }

    /// <summary>Gets whether this member gets no new work, and its blocks are moved elsewhere.</summary>
    public bool IsDraining { get; init; }

    /// <summary>Returns whether a text can be an id.</summary>
    public static bool IsId(string text) => DomainReader.Name().IsMatch(text);

    /// <summary>Returns SHA-256 of the public key in a certificate.</summary>
    public static Digest KeyOf(X509Certificate2 certificate) => Digest.Of(certificate.PublicKey.ExportSubjectPublicKeyInfo());

    /// <summary>Reads where a machine listens; null if the text has another form.</summary>
    /// <remarks>The same place always gets the same text, because others are recognised by theirs.</remarks>
    public static HostPort? PlaceOf(string text) => HostPort.TryParse(text, out var place)
        ? place with { Host = place.Address?.ToString() ?? place.Host.ToLowerInvariant() }
        : null;

    /// <summary>Reads <c>id</c>, <c>address</c> and <c>key</c>.</summary>
    internal static MemberAddress Read(YamlMap map) => new(
        map.Text("id", pattern: DomainReader.Name(), allowed: DomainReader.NameForm),
        map.Value<HostPort?>("address", PlaceOf, HostPort.Form) ?? default,
        map.Value<Digest?>("key", ReadKey, "64 hexadecimal digits") ?? default);

    /// <summary>Returns the map that <see cref="Read"/> reads, in one line.</summary>
    internal string ToYaml() =>
        $"{{id: {YamlText.Value(Id)}, address: {YamlText.Quoted(Address.ToString())}, key: {YamlText.Quoted(Key.ToString())}"
        + $"{(IsSpare ? ", spare: true" : "")}{(IsDraining ? ", draining: true" : "")}}}";

    private static Digest? ReadKey(string text) =>
        text.Length == 2 * Digest.Length && text.All(char.IsAsciiHexDigit) ? Digest.Read(Convert.FromHexString(text)) : null;
}
