using System.Globalization;
using System.Security.Cryptography;
using System.Text.RegularExpressions;
using Massif.Configuration;
using Massif.Reb.Protocol;
using NSec.Cryptography;

namespace Massif.Domain;

/// <summary>Reads <c>domain.yaml</c> and checks it: first each key, then the relations between them.</summary>
internal static partial class DomainReader
{
    /// <summary>Most nodes in a domain, so that people can still read the description. A <see cref="NodeIndex"/> allows 65,536.</summary>
    public const int NodesMax = 1_024;

    /// <summary>The allowed form of names and ids, for messages.</summary>
    public const string NameForm = "a lower-case letter, then up to 39 lower-case letters, digits and hyphens, not ending in a hyphen";

    /// <summary>What f, k and the number of cores must fulfil, for messages.</summary>
    public const string GroupRule = "n >= 3f + 2k + 1";

    /// <summary>Most notes about a restart.</summary>
    public const int NotesMax = 64;

    private const string P256 = "1.2.840.10045.3.1.7";
    private const int ReplicasMin = 4; // Or a single one.
    private const int FaultsMax = (ReplicaSet.Capacity - 1) / 3;

    [GeneratedRegex(@"^[a-z]([a-z0-9-]{0,38}[a-z0-9])?\z")]
    public static partial Regex Name();

    [GeneratedRegex(@"^[A-Za-z0-9][A-Za-z0-9._-]{0,99}\z")]
    internal static partial Regex PlaceName();

    [GeneratedRegex(@"^[ -~]{1,200}\z")]
    private static partial Regex Note();

    /// <summary>Reads the map; null if there was a mistake.</summary>
    public static DomainDescription? Read(YamlMap map, ConfigErrors errors)
    {
        var before = errors.Count;
        var level = FeatureLevels.Read(map);
        if (level > FeatureLevels.Newest) return null; // Its other keys may be unknown too, which would hide the cause.
        var name = map.Text("name", pattern: Name(), allowed: NameForm);
        var faults = (int)map.Integer("f", 0, FaultsMax);
        var recovering = (int)map.Integer("k", 0, FaultsMax, 0);
        var pathFaults = (int)map.Integer("t", 0, NodesMax / 2);
        var numbersAreFine = errors.Count == before;
        var epoch = (uint)map.Integer("epoch", 1, uint.MaxValue, 1);
        var previousFaults = (int)map.Integer("previous_f", 0, FaultsMax, 0);
        var hasRenewals = Feature.LastingProposals.IsAt(level) && map.Has("consecutive_renewals");
        var renewals = hasRenewals ? (uint)map.Integer("consecutive_renewals", 0, uint.MaxValue) : 0;
        var restart = map.Value("restart_state", StateHash, "the SHA-256 of a state: 64 hex digits", required: false);
        var restartedBy = map.Has("restarted_by") ? map.Text("restarted_by", pattern: Name(), allowed: NameForm) : null;
        var notes = RestartNotes(map);
        var resetsTime = Feature.TimeReset.IsAt(level) && map.Flag("reset_time", false);
        var demo = map.Flag("demo", false);
        var operators = Operators(map, level, []);
        var hasTenants = Feature.Tenants.IsAt(level); // Below it the keys are unknown, which is the released text of a receipt.
        var tenants = hasTenants ? TenantSection.Read(map, (item, known) => Operators(item, level, known), operators, level) : [];
        var copyFor = hasTenants && map.Has(TenantSection.CopyKey)
            ? map.Text(TenantSection.CopyKey, pattern: Name(), allowed: NameForm)
            : null;
        var approvals = ApprovalRules.Read(map, level, operators);
        var channels = Channels(map, level);
        var beforeNodes = errors.Count;
        var nodes = Nodes(map, level);
        var nodesAreFine = errors.Count == beforeNodes;
        var protocol = Protocol(map);
        var recovery = RecoverySchedule.Read(Section(map, "recovery", Feature.Renewals, level));
        var releases = ReleasePolicy.Read(Section(map, "releases", Feature.Attestations, level));
        var hasRequirement = Feature.AttestedStarts.IsAt(level) && map.Has(DomainDescription.RequireAttestationKey);
        bool? requiresAttestation = hasRequirement ? map.Flag(DomainDescription.RequireAttestationKey) : null;
        var authorities = Feature.OwnCertificates.IsAt(level) ? DomainAuthority.Read(map) : [];
        var hasArchive = Feature.DomainArchive.IsAt(level); // Below it the keys are unknown, which is the released text of a receipt.
        var archive = hasArchive ? DomainArchive.Read(map.Map(DomainArchive.Key, required: false)) : null;
        var shortened = hasArchive ? ArchiveShortening.Read(map) : [];
        map.End();

        // If one of two values is already wrong, a check of their relation would only report the same mistake again.
        if (nodesAreFine) CheckRoles(map, nodes, needsEdge: copyFor is null);
        if (nodesAreFine) TenantSection.CheckNodes(map, nodes, tenants);
        if (nodesAreFine && numbersAreFine)
        {
            CheckGroup(map, nodes, faults, recovering);
            CheckTopology(map, nodes, pathFaults);
            var cores = nodes.Count(node => node.Role == NodeRole.Core);
            if (errors.Count == before && recovery is not null && RenewalSchedule.Validate(recovery, cores, recovering) is { } error)
                map.Error("recovery", error);
        }

        if (nodesAreFine && nodes.Exists(node => node.Since > epoch))
            map.Error("nodes", "a node joins in a later epoch than the current one");
        return errors.Count > before
            ? null
            : new(name, faults, recovering, pathFaults, epoch, demo, nodes, channels, protocol, level)
            {
                PreviousFaults = previousFaults,
                ConsecutiveRenewals = renewals,
                RestartState = restart,
                RestartedBy = restartedBy,
                RestartNotes = notes,
                ResetsTime = resetsTime,
                Operators = operators,
                Tenants = tenants,
                CopyFor = copyFor,
                Approvals = approvals,
                Recovery = recovery,
                Releases = releases,
                RequiresAttestation = requiresAttestation,
                Authorities = authorities,
                Archive = archive,
                ArchiveShortened = shortened,
            };
    }

    private static List<string> RestartNotes(YamlMap map)
    {
        var notes = new List<string>();
        if (!map.Has("restart_notes")) return notes;
        foreach (var item in map.List("restart_notes", 0, NotesMax))
        {
            if (item is YamlScalar { Text: var text } && Note().IsMatch(text)) notes.Add(text);
            else map.Error(item, "is no note", "1 to 200 printable characters");
        }

        return notes;
    }

    private static List<DomainOperator> Operators(YamlMap map, int level, IReadOnlyList<DomainOperator> earlier)
    {
        var operators = new List<DomainOperator>();
        foreach (var item in map.Maps("operators", 0, 64))
        {
            var id = item.Text("id", pattern: Name(), allowed: NameForm);
            var others = earlier.Concat(operators);
            if (others.Any(other => other.Id == id)) item.Error("id", $"\"{id}\" is a duplicate operator ID");
            var role = item.Enum<OperatorRole>("role");
            var key = item.Value("signature_key", SignatureKey, "an Ed25519 public key: SubjectPublicKeyInfo in base64");
            if (Feature.Approvals.IsAt(level) && key is not null && others.FirstOrDefault(other => key.Equals(other.Key)) is { } owner)
                item.Error("signature_key", $"is also the key of the operator \"{owner.Id}\"");
            var organization = Organization(item, level);
            var channels = ChannelNames(item);
            if (channels.Length > 0 && !Feature.ChannelRights.IsAt(level))
                item.Error("channels", Feature.ChannelRights.UpgradeMessage());
            else if (channels.Length > 0 && role is not (OperatorRole.Analyst or OperatorRole.Holder))
                item.Error("channels", "applies only to the role analyst or holder");
            if (role == OperatorRole.Holder && !Feature.Ledger.IsAt(level))
                item.Error("role", Feature.Ledger.UpgradeMessage("holder requires"));
            item.End();
            operators.Add(new(id, role, key!) { Channels = channels, Organization = organization }); // Unused if there are errors.
        }

        return operators;
    }

    private static string? Organization(YamlMap map, int level)
    {
        var key = map.Has("organisation") && !map.Has("organization") ? "organisation" : "organization";
        if (!Feature.Approvals.IsAt(level)) map.Refuse(key, Feature.Approvals.UpgradeMessage());
        else if (map.Text(key, "", Name(), NameForm) is { Length: > 0 } name) return name;
        return null;
    }

    private static bool Allows(YamlMap map, string key, Feature feature, int level)
    {
        if (!feature.IsAt(level)) map.Refuse(key, feature.UpgradeMessage());
        return feature.IsAt(level);
    }

    private static YamlMap? Section(YamlMap map, string key, Feature feature, int level) =>
        Allows(map, key, feature, level) ? map.Map(key, required: false) : null;

    private static string? Place(YamlMap map, string key, int level) =>
        Allows(map, key, Feature.Diversity, level)
        && map.Text(key, "", PlaceName(), "up to 100 letters, digits, dots, hyphens and underscores") is { Length: > 0 } name
            ? name.ToLowerInvariant()
            : null;

    private static string[] ChannelNames(YamlMap map)
    {
        if (!map.Has("channels")) return [];
        var items = map.List("channels", 1, 16);
        foreach (var item in items.Where(item => item is not YamlScalar name || !Name().IsMatch(name.Text)))
            map.Error(item, "is not a channel name", NameForm);
        return [.. items.OfType<YamlScalar>().Select(name => name.Text)];
    }

    private static List<DomainChannel> Channels(YamlMap map, int level)
    {
        var channels = new List<DomainChannel>();
        foreach (var item in map.Maps("channels", 1, 16))
        {
            var name = item.Text("name", pattern: Name(), allowed: NameForm);
            if (channels.Any(channel => channel.Name == name)) item.Error("name", $"\"{name}\" is a duplicate channel name");
            var channel = new DomainChannel(name, item.Enum<StreamClass>("class"), item.Enum<ChannelPaths>("paths"))
            {
                DeadlineMilliseconds = item.Integer("deadline_ms", 100, 3_600_000, 0) is > 0 and var deadline ? (int)deadline : null,
                Ledger = item.Flag("ledger", false),
            };
            const string NeedsLevel2 = "requires feature level 2. Run: " + Features.UpgradeCommand; // The released text of a receipt.
            if (!Feature.AdaptivePaths.IsAt(level) && channel.Paths > ChannelPaths.Copies) item.Error("paths", NeedsLevel2);
            if (!Feature.Watermarks.IsAt(level) && channel.DeadlineMilliseconds is not null) item.Error("deadline_ms", NeedsLevel2);
            if (!Feature.Ledger.IsAt(level) && channel.Ledger) item.Error("ledger", NeedsLevel2);
            channels.Add(channel);
            item.End();
        }

        return channels;
    }

    private static List<DomainNode> Nodes(YamlMap map, int level)
    {
        var nodes = new List<DomainNode>();
        var ids = new HashSet<string>(StringComparer.Ordinal);
        var keys = new HashSet<object>();
        var taken = new Dictionary<HostPort, string>();
        foreach (var item in map.Maps("nodes", 1, NodesMax))
        {
            var node = Node(item, (ushort)nodes.Count, level);
            if (node.Id.Length > 0 && !ids.Add(node.Id)) item.Error("id", $"\"{node.Id}\" is a duplicate node ID");
            TakeKey("public_key", node.PublicKey.Length > 0 ? Convert.ToBase64String(node.PublicKey.Span) : null);
            if (node.Role != NodeRole.Retired)
            {
                TakeKey("agreement_key", node.EndToEndKeys.Agreement);
                TakeKey("signature_key", node.EndToEndKeys.Signature);
            }

            if (node.Attester is { PublicKey.Length: > 0 } warden)
            {
                TakeKey("warden", Convert.ToBase64String(warden.PublicKey.Span));
                TakeKey("warden", warden.EndToEndKeys.Agreement);
                TakeKey("warden", warden.EndToEndKeys.Signature);
            }

            foreach (var address in node.Addresses) Take(taken, item, "addresses", address, node.Id);
            if (node.ApiAddress is { } api) Take(taken, item, "api", api, node.Id);
            nodes.Add(node);

            void TakeKey(string name, object? key)
            {
                if (key is not null && !keys.Add(key)) item.Error(name, "is also the key of another node");
            }
        }

        return nodes;
    }

    private static DomainNode Node(YamlMap item, ushort index, int level)
    {
        var id = item.Text("id", pattern: Name(), allowed: NameForm);
        var role = item.EnumOrNull<NodeRole>("role");
        var since = (uint)item.Integer("since", 1, uint.MaxValue, 1);
        var (tenant, served, draining) =
            Feature.Tenants.IsAt(level) ? TenantSection.ReadNames(item) : (DomainTenant.DefaultName, [], []);
        if (role == NodeRole.Retired)
        {
            item.End();
            return new(new(index), id, NodeRole.Retired, [], null, default, NodePublicKeys.None) { Since = since, Tenant = tenant };
        }

        var organization = Organization(item, level);
        var listens = role is NodeRole.Relay or NodeRole.Core; // The others do not accept links.
        var addresses = item.Values("addresses", Address, AddressForm, min: listens ? 1 : 0, max: 8);
        if (role is not (NodeRole.Core or null)) item.Refuse("api", "only a core has an API");
        var api = item.Value("api", Address, AddressForm, required: role == NodeRole.Core);
        var (host, site) = (Place(item, "host", level), Place(item, "site", level));
        var cluster = Feature.Clusters.IsAt(level) ? Place(item, "cluster", level) : null;
        var warden = Section(item, "warden", Feature.Renewals, level) is { } section ? KeysAndEnd(section) : null;
        // Below its level the key is unknown, which is the released text of a receipt.
        var hasStartWardens = Feature.AttestedStarts.IsAt(level);
        var startWarden = hasStartWardens && item.Map("start_warden", required: false) is { } keys ? KeysAndEnd(keys) : null;
        if (warden is not null && startWarden is not null) item.Error("start_warden", "cannot be combined with a warden");
        var (publicKey, endToEnd) = KeysAndEnd(item);
        var node = new DomainNode(new(index), id, role ?? NodeRole.Edge, addresses, api, publicKey, endToEnd)
        {
            Since = since,
            Organization = organization,
            Host = host,
            Site = site,
            Cluster = cluster,
            Warden = warden,
            StartWarden = startWarden,
        };
        return TenantSection.Assign(item, node with { Tenant = tenant, Serves = served, Draining = draining });
    }

    private static WardenKeys KeysAndEnd(YamlMap item)
    {
        var publicKey = item.Value("public_key", TlsKey, "the public key of a P-256 certificate: SubjectPublicKeyInfo in base64");
        var agreement = item.Value("agreement_key", AgreementKey, "an X25519 public key: SubjectPublicKeyInfo in base64");
        var signature = item.Value("signature_key", SignatureKey, "an Ed25519 public key: SubjectPublicKeyInfo in base64");
        item.End();
        // Null values here were reported as errors, and a description with errors is not used.
        return new(publicKey ?? [], new(agreement!, signature!));
    }

    private static ProtocolConstants Protocol(YamlMap map)
    {
        var constants = new ProtocolConstants();
        if (map.Map("protocol", required: false) is not { } section) return constants;
        foreach (var constant in ProtocolConstants.All)
            constants = constant.With(constants, (int)section.Integer(constant.Key, constant.Min, constant.Max, constant.Get(constants)));
        section.End();

        if (constants.RtoMaxMilliseconds < constants.RtoMinMilliseconds)
        {
            section.Error(
                "rto_max_ms",
                string.Create(CultureInfo.InvariantCulture, $"is {constants.RtoMaxMilliseconds}, less than rto_min_ms"),
                string.Create(CultureInfo.InvariantCulture, $"at least {constants.RtoMinMilliseconds}"));
        }

        if (constants.CheckpointInterval > constants.Window)
        {
            section.Error(
                "checkpoint_interval",
                string.Create(CultureInfo.InvariantCulture, $"is {constants.CheckpointInterval}, more than window"),
                string.Create(CultureInfo.InvariantCulture, $"at most {constants.Window}"));
        }

        return constants;
    }

    private static void CheckRoles(YamlMap map, List<DomainNode> nodes, bool needsEdge)
    {
        if (needsEdge && !nodes.Exists(node => node.Role == NodeRole.Edge))
            map.Error("nodes", "none has the role edge, so no event could arrive");
        var replicas = nodes.Count(node => node.Role == NodeRole.Core);
        if (replicas is 1 or (>= ReplicasMin and <= ReplicaSet.Capacity)) return;
        map.Error(
            "nodes",
            string.Create(CultureInfo.InvariantCulture, $"{replicas} have the role core"),
            string.Create(CultureInfo.InvariantCulture, $"{ReplicasMin} to {ReplicaSet.Capacity}, or 1 without agreement"));
    }

    private static void CheckGroup(YamlMap map, List<DomainNode> nodes, int faults, int recovering)
    {
        if (GroupError(nodes.Count(node => node.Role == NodeRole.Core), faults, recovering) is { } error)
            map.Error("f", error, GroupRule);
    }

    /// <summary>Returns why a number of cores does not allow f and k; null if it does, or if the number itself is wrong.</summary>
    public static string? GroupError(int replicas, int faults, int recovering)
    {
        var fits = replicas == 1 ? (faults, recovering) == (0, 0) : faults > 0 && Quorums.Fit(replicas, faults, recovering);
        if (replicas is 0 or 2 or 3 || fits) return null;
        if (faults == 0) return string.Create(CultureInfo.InvariantCulture, $"f = 0 is only for a single core, there are {replicas}");
        return string.Create(
            CultureInfo.InvariantCulture,
            $"f = {faults} and k = {recovering} need {(3 * faults) + (2 * recovering) + 1} cores, there are {replicas}");
    }

    // An edge reaches a core directly and through each relay, so there is one more node-disjoint path than relays.
    private static void CheckTopology(YamlMap map, List<DomainNode> nodes, int pathFaults)
    {
        var relays = nodes.Count(node => node.Role == NodeRole.Relay);
        var given = relays / 2;
        if (pathFaults <= given) return;
        map.Error(
            "t",
            string.Create(
                CultureInfo.InvariantCulture,
                $"t = {pathFaults} needs 2t + 1 = {(2 * pathFaults) + 1} node-disjoint paths, " +
                $"so {2 * pathFaults} relays; with {relays} the topology gives t = {given}"),
            string.Create(CultureInfo.InvariantCulture, $"0 to {given}"));
    }

    private static void Take(Dictionary<HostPort, string> taken, YamlMap item, string key, HostPort address, string id)
    {
        if (taken.TryAdd(address, id)) return;
        item.Error(key, $"{address} is already the address of \"{taken[address]}\"");
    }

    private const string AddressForm = HostPort.Form + ", reachable from other nodes";

    // 0.0.0.0 and :: are allowed only in node.yaml, where they mean all addresses. Here other nodes need the real address.
    private static HostPort? Address(string text) => HostPort.TryParse(text, out var address) && !address.IsAny ? address : null;

    private static byte[]? TlsKey(string text)
    {
        try
        {
            var bytes = Convert.FromBase64String(text);
            using var key = ECDsa.Create();
            key.ImportSubjectPublicKeyInfo(bytes, out var read);
            return read == bytes.Length && key.ExportParameters(false).Curve.Oid?.Value == P256 ? bytes : null;
        }
        catch (Exception e) when (e is FormatException or CryptographicException or PlatformNotSupportedException)
        {
            // PlatformNotSupportedException: the key is not a point on the curve.
            return null;
        }
    }

    // With a few special public keys the shared secret does not depend on the other key. Such keys are refused.
    private static PublicKey? AgreementKey(string text)
    {
        if (EndToEndKey(KeyAgreementAlgorithm.X25519, text) is not { } key) return null;
        using var any = Key.Create(KeyAgreementAlgorithm.X25519);
        using var secret = KeyAgreementAlgorithm.X25519.Agree(any, key);
        return secret is null ? null : key;
    }

    private static Digest? StateHash(string text) =>
        text.Length == 2 * Digest.Length && text.All(char.IsAsciiHexDigitLower) ? Digest.Read(Convert.FromHexString(text)) : null;

    public static PublicKey? SignatureKey(string text) => EndToEndKey(SignatureAlgorithm.Ed25519, text);

    private static PublicKey? EndToEndKey(Algorithm algorithm, string text)
    {
        var bytes = new byte[text.Length];
        return Convert.TryFromBase64String(text, bytes, out var length)
            && PublicKey.TryImport(algorithm, bytes.AsSpan(0, length), KeyBlobFormat.PkixPublicKey, out var key)
                ? key
                : null;
    }
}
