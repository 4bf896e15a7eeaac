using System.Globalization;
using System.Net;
using Massif.Cep;
using Massif.Configuration;
using Massif.Domain;
using Massif.Mis.Edge.Settings;
using Massif.Reb.Protocol;

namespace Massif.Simulation;

/// <summary>
/// What every world of one size shares: nodes, keys from fixed material, rules. One per thread, for <see cref="PairwiseKeys"/> is for one.
/// </summary>
internal sealed class DomainKit
{
    /// <summary>Relays where lines are simulated.</summary>
    public const int RelaysOfLines = 2;

    /// <summary>Edges where only batches are simulated.</summary>
    public const int EdgesOfBatches = 2;

    /// <summary>Where nodes fail, two may be correct, and one only ever equivocates.</summary>
    public const int EdgesOfLines = 3;

    private const string Name = "simulated";
    private const string Operator = "operator-1";

    /// <summary>An operator who is removed at the first change of members, and whose key is stolen.</summary>
    private const string FormerOperator = "operator-2";
    private const int FirstPort = 7_000;
    private const int EpochsMost = 1_000;
    private static readonly DomainOperator[] NoOperators = [];

    /// <summary>
    /// Keys between runs, of all threads. Libsodium puts guard pages around each key, which takes four memory mappings; Linux allows a
    /// process 65,530.
    /// </summary>
    private const int KeysMost = 6_000;

    [ThreadStatic]
    private static Dictionary<(int Replicas, int Relays, bool HasLines, int Gateways), DomainKit>? _kits;

    private readonly Dictionary<string, NodeKeys> _keys = new(StringComparer.Ordinal);
    private readonly Dictionary<string, EpochKeys> _epochKeys = new(StringComparer.Ordinal);
    private readonly Dictionary<string, RunEpoch> _epochs = new(StringComparer.Ordinal);
    private readonly NodeKeys _operator = SeededKeys.Of(Operator);
    private readonly NodeKeys _formerOperator = SeededKeys.Of(FormerOperator);

    private DomainKit(int replicas, int relays, bool hasLines, int gateways)
    {
        (Replicas, Relays, Edges) = (replicas, relays, hasLines ? EdgesOfLines : EdgesOfBatches);
        var nodes = new List<DomainNode>();
        for (var index = 0; index < replicas + Relays + Edges; index++)
        {
            var role = index < replicas ? NodeRole.Core : index < replicas + Relays ? NodeRole.Relay : NodeRole.Edge;
            nodes.Add(NewNode(index, role, since: 1));
        }

        for (var i = 0; i < gateways; i++) nodes.Add(NewNode(nodes.Count, NodeRole.Gateway, since: 1));
        Nodes = nodes;
    }

    public int Replicas { get; }

    public int Relays { get; }

    public int Edges { get; }

    /// <summary>Gets the nodes of the first epoch.</summary>
    public IReadOnlyList<DomainNode> Nodes { get; }

    /// <summary>Gets the rules of every replica: one that fires often in a short run.</summary>
    public static RuleSet Rules { get; } = RuleSet.Of(new RuleDefinition
    {
        Id = "ssh-bruteforce",
        Version = 1,
        Title = "Five failed logins from one address within ten seconds",
        Severity = AlarmSeverity.High,
        Where = "event.category == authentication and event.action == login and event.outcome == failure and not tags has same_attempt",
        Key = ["source.ip"],
        Threshold = 5,
        WindowSeconds = 10,
        CloseSeconds = 0,
    });

    /// <summary>Returns the kit of a run that begins on this thread.</summary>
    public static DomainKit For(int replicas, int relays, bool hasLines, int gateways)
    {
        _kits ??= [];
        var keys = _kits.Values.SelectMany(one => one._epochKeys.Values);
        if (keys.Sum(one => one.Count) > KeysMost / Environment.ProcessorCount)
            foreach (var one in keys) one.Forget();
        var which = (replicas, relays, hasLines, gateways);
        if (!_kits.TryGetValue(which, out var kit)) _kits.Add(which, kit = new(replicas, relays, hasLines, gateways));
        return kit;
    }

    /// <summary>Returns a node with the keys that it has from an epoch on.</summary>
    public DomainNode NewNode(int index, NodeRole role, uint since)
    {
        var id = string.Create(CultureInfo.InvariantCulture, $"{role.ToString().ToLower(CultureInfo.InvariantCulture)}-{index}");
        var keys = KeysOf(id, since);
        HostPort Address(int port) => new("127.0.0.1", port + index);
        return new(
            new((ushort)index),
            id,
            role,
            role is NodeRole.Edge or NodeRole.Gateway ? [] : [Address(FirstPort)],
            role == NodeRole.Core ? Address(2 * FirstPort) : null,
            keys.Tls.ExportSubjectPublicKeyInfo(),
            keys.Public)
        {
            Since = since,
        };
    }

    /// <summary>Returns the first epoch of one run; the keys do not depend on its constants.</summary>
    public RunEpoch FirstEpoch(RunPlan plan)
    {
        var wardens = plan.Wardens;
        var recovering = Math.Sign(wardens);
        var domain = new DomainDescription(
            Name, (Replicas - 1 - (2 * recovering)) / 3, recovering, pathFaults: Relays / 2, epoch: 1, demo: true,
            [.. Nodes.Take(wardens).Select(WithWarden), .. Nodes.Skip(wardens)], ChannelsOf(plan), plan.Constants, plan.FeatureLevel)
        {
            Recovery = plan.Renewals,
            Operators =
            [
                new(Operator, OperatorRole.Admin, _operator.Signature.PublicKey),
                .. plan.SecondOperator is { } role ? [new(FormerOperator, role, _formerOperator.Signature.PublicKey)] : NoOperators,
            ],
        };
        return WithKeys(plan.Arrange?.Invoke(this, domain) ?? domain);
    }

    /// <summary>Returns a description without the operator who does not stay, at the given feature level.</summary>
    public static DomainDescription WithoutFormerOperator(DomainDescription domain, int level) => new(
        domain.Name, domain.Quorums.Faults, domain.Quorums.Recovering, domain.PathFaults, domain.Epoch, domain.Demo, domain.Nodes,
        domain.Channels, domain.Protocol, level)
    {
        PreviousFaults = domain.PreviousFaults,
        Operators = [.. domain.Operators.Where(one => one.Id != FormerOperator)],
    };

    /// <summary>Returns the epoch that a signed description leads to, read once for all runs.</summary>
    public RunEpoch EpochOf(SignedText description)
    {
        if (_epochs.TryGetValue(description.Text, out var known)) return known;
        if (_epochs.Count == EpochsMost) _epochs.Clear();
        var (domain, errors) = DomainDescription.Parse(description.Text);
        return _epochs[description.Text] = WithKeys(domain ?? throw new InvariantViolationException(string.Join("; ", errors)));
    }

    /// <summary>Signs the description of the next epoch as the operator of the domain.</summary>
    public SignedText Sign(DomainDescription present, DomainDescription next) => SignedText.Sign(
        present, DecisionKind.Domain, Operator, _operator.Signature, DateTimeOffset.UnixEpoch.AddDays(present.Epoch), DomainText.Of(next));

    /// <summary>Signs a restart of the domain with a state of its cores.</summary>
    public SignedText SignRestart(DomainDescription present, Digest state) =>
        Sign(present, DomainEdit.Restart(present, present.Nodes, state, Operator));

    /// <summary>Returns the settings of an edge: a live listener and one for replay.</summary>
    public static EdgeOptions EdgeOptions(long spoolLimit, int batchDelay) => new(
        [Input("live", InputMode.Live), Input("replay", InputMode.Replay)], spoolLimit, 5, batchDelay);

    /// <summary>Signs what the rules or outputs are from now on; the latest of these decisions counts.</summary>
    /// <param name="present">The domain in its present epoch.</param>
    /// <param name="kind">What is decided.</param>
    /// <param name="second">When it is signed, in seconds since 1970 UTC.</param>
    /// <param name="text">The rules or outputs.</param>
    /// <param name="byFormer">Whether the key of the operator signs who does not stay.</param>
    public SignedText Sign(DomainDescription present, string kind, long second, string text, bool byFormer = false)
    {
        var (id, keys) = byFormer ? (FormerOperator, _formerOperator) : (Operator, _operator);
        return SignedText.Sign(present, kind, id, keys.Signature, DateTimeOffset.FromUnixTimeSeconds(second), text);
    }

    /// <summary>Like the method above, with a time that counts from the start of the run, so that the decision has not expired.</summary>
    public SignedText SignInRun(DomainDescription present, string kind, long second, string text, bool byFormer = false) =>
        Sign(present, kind, (SimulatedClock.WallStart / VirtualTime.Second) + second, text, byFormer);

    private static DomainChannel[] ChannelsOf(RunPlan plan) => plan.HasUrgentChannel
        ? [new("events", StreamClass.Bulk, plan.Paths), new("urgent", StreamClass.Urgent, plan.Paths)]
        : [new("events", StreamClass.Bulk, plan.Paths) { DeadlineMilliseconds = plan.DeadlineMilliseconds }];

    private RunEpoch WithKeys(DomainDescription domain)
    {
        var members = string.Join(' ', domain.Nodes.Select(node => node.Role == NodeRole.Retired ? 0 : node.Since).Prepend(domain.Epoch));
        if (!_epochKeys.TryGetValue(members, out var keys))
            _epochKeys.Add(members, keys = new(domain, node => KeysOf(node.Id, node.Since)));
        return new(domain, keys);
    }

    /// <summary>Returns the private keys that a node has from an epoch on.</summary>
    public NodeKeys KeysOf(string id, uint since)
    {
        var name = since == 1 ? id : string.Create(CultureInfo.InvariantCulture, $"{id} of epoch {since}");
        if (!_keys.TryGetValue(name, out var keys)) _keys.Add(name, keys = SeededKeys.Of(name));
        return keys;
    }

    /// <summary>Returns the private keys of a core's warden.</summary>
    public NodeKeys WardenOf(string id) => KeysOf(Claim.NameOfWarden(id), 1);

    /// <summary>Releases the keys and signatures of an epoch that all nodes have left.</summary>
    public void Forget(RunEpoch epoch)
    {
        epoch.Keys.Forget();
        foreach (var (text, _) in _epochs.Where(known => known.Value.Keys == epoch.Keys).ToList()) _epochs.Remove(text);
        foreach (var (members, _) in _epochKeys.Where(known => known.Value == epoch.Keys).ToList()) _epochKeys.Remove(members);
    }

    /// <summary>Returns a node with the keys of its warden.</summary>
    public DomainNode WithWarden(DomainNode node) =>
        node with { Warden = new(WardenOf(node.Id).Tls.ExportSubjectPublicKeyInfo(), WardenOf(node.Id).Public) };

    private static SyslogTcpOptions Input(string name, InputMode mode) => new(name, new(IPAddress.Loopback, 0))
    {
        Messages = new() { Mode = mode, BytesMax = 8 * 1024 },
        MaxConnections = 16,
    };
}
