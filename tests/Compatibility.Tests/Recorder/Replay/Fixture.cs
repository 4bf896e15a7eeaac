using System.Security.Cryptography;
using System.Text;
using Massif.Configuration;
using Massif.Domain;
using Massif.Reb.Protocol;
using NSec.Cryptography;

namespace Massif.Compatibility.Recorder;

/// <summary>The domain of the replay logs. Its keys are derived from names, so that a recording is reproducible.</summary>
internal static class Fixture
{
    public const int Level = FeatureLevels.Newest;

    public const string Users = """
        people:
          - {name: ada, role: administrator}
          - {name: olga, role: operator}
          - {name: al, role: analyst}
          - {name: vera, role: viewer}
          - {name: dmz-operator, role: operator, channels: [dmz]}
          - {name: dmz-analyst@example.org, role: analyst, channels: [dmz, events]}
          - {name: dmz-viewer, role: viewer, channels: [dmz]}
        """;

    private static readonly Dictionary<string, NodeKeys> Keys = [];

    public static DomainDescription DomainAt(int level) => new(
        "corpus", 1, 0, 1, 1, demo: false,
        [
            .. Enumerable.Range(0, 4).Select(i => Node(i, $"core{i + 1}", NodeRole.Core)),
            Node(4, "edge1", NodeRole.Edge), Node(5, "edge2", NodeRole.Edge),
            Node(6, "relay1", NodeRole.Relay), Node(7, "relay2", NodeRole.Relay), Node(8, "gateway1", NodeRole.Gateway),
        ],
        [
            new("events", StreamClass.Bulk, ChannelPaths.One), new("urgent", StreamClass.Urgent, ChannelPaths.Copies),
            new("dmz", StreamClass.Bulk, ChannelPaths.One),
        ],
        new ProtocolConstants(), level)
    {
        Operators =
        [
            Operator("ann", OperatorRole.Admin), Operator("bob", OperatorRole.Admin), Operator("guest", OperatorRole.Analyst),
            Operator("web", OperatorRole.Console),
        ],
    };

    /// <summary>Returns a rule that raises an alarm for three failed logins from one address.</summary>
    public static string Rule(string id = "guess", string more = "") =>
        $"  - {{id: {id}, version: 1, title: Password guessing, where: event.outcome == failure, key: [source.ip], threshold: 3{more}}}\n";

    public static string Rules(params IEnumerable<string> rules) => "rules:\n" + string.Concat(rules);

    public static DomainOperator Operator(string id, OperatorRole role, string? seed = null) =>
        new(id, role, KeysOf(seed ?? id).Public.Signature);

    public static DomainNode Node(int index, string id, NodeRole role, string? seed = null)
    {
        var (keys, host) = (KeysOf(seed ?? id), $"198.51.100.{index + 1}");
        return new(
            new((ushort)index), id, role, role is NodeRole.Core or NodeRole.Relay ? [new(host, 7400)] : [],
            role == NodeRole.Core ? new HostPort(host, 7500) : null, keys.Tls.ExportSubjectPublicKeyInfo(), keys.Public);
    }

    public static DomainNode WithWarden(DomainNode node) => KeysOf($"warden/{node.Id}") is var keys && node.Role == NodeRole.Core
        ? node with { Warden = new(keys.Tls.ExportSubjectPublicKeyInfo(), keys.Public) }
        : node;

    public static NodeKeys KeysOf(string seed)
    {
        byte[] Secret(string use) => SHA256.HashData(Encoding.UTF8.GetBytes($"corpus {use} {seed}"));
        return Keys.GetValueOrDefault(seed) ?? (Keys[seed] = new(
            ECDsa.Create(new ECParameters { Curve = ECCurve.NamedCurves.nistP256, D = Secret("tls") }),
            Key.Import(KeyAgreementAlgorithm.X25519, Secret("agreement"), KeyBlobFormat.RawPrivateKey),
            Key.Import(SignatureAlgorithm.Ed25519, Secret("signature"), KeyBlobFormat.RawPrivateKey)));
    }
}
