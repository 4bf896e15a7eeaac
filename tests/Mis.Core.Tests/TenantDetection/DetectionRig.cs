using System.Buffers;
using Massif.Cep;
using Massif.Domain;
using Massif.Events;
using Massif.Mis.Core.Tests.Decisions;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Replicated;
using Massif.RuleFiles;

namespace Massif.Mis.Core.Tests.TenantDetection;

/// <summary>The state of a domain in which the tenants acme and beta own an edge each, and share a third with the provider.</summary>
internal sealed class DetectionRig
{
    public const ushort OfProvider = 1, OfAcme = 3, OfBeta = 4, SharedEdge = 5;
    public const long Second = 1_000_000_000;

    private readonly RuleSet _rules;
    private readonly Dictionary<ushort, ulong> _seqs = [];
    private Applications _applications = new();

    public DetectionRig(string? rules = null)
    {
        _rules = RuleFile.Parse("rules", rules ?? File(Rule("built-in")), new())!;
        var plain = new DecisionRig(FeatureLevels.Newest).Domain;
        DomainNode Edge(ushort index) => plain.Nodes[OfProvider] with { Index = new(index), Id = $"edge{index}" };
        DomainNode[] edges =
        [
            Edge(OfAcme) with { Tenant = "acme" }, Edge(OfBeta) with { Tenant = "beta" }, Edge(SharedEdge) with { Serves = ["all"] },
        ];
        Begin(DomainEdit.WithTenants(plain, [new(1, "acme"), new(2, "beta")], [.. plain.Nodes, .. edges]));
    }

    /// <summary>Gets or sets the raw line of the events that are sent.</summary>
    public byte[] Line { get; set; } = [.. "a line"u8];

    /// <summary>Gets or sets whether each cut is interrupted before its end, and continues from a checkpoint.</summary>
    public bool RestoresWithinCuts { get; set; }

    public TestState Test { get; private set; } = null!;

    public ReplicatedState State => Test.State;

    public ReplicatedState Acme => State.Of("acme")!;

    public ReplicatedState Beta => State.Of("beta")!;

    public DomainDescription Domain => State.Domain;

    public long Time { get; private set; } = 1_000_000 * Second;

    public static string Rule(string id, string more = "threshold: 1") =>
        $"  - {{id: {id}, version: 1, title: T, where: exists source.ip, key: [source.ip], {more}}}\n";

    public static string File(params string[] rules) => "rules:\n" + string.Concat(rules);

    public static string[] IdsOf(ReplicatedState tenant) => [.. tenant.Correlation.Rules.Rules.Select(rule => rule.Definition.Id)];

    /// <summary>Orders a decision of the provider in a tenant, and returns why it is rejected.</summary>
    public string? Decide(string tenant, string kind, string text)
    {
        var decision = Sign(kind, "operator", text) with { Tenant = tenant };
        var rejection = State.Of(decision).Decisions.Admit(decision, Time);
        Order(decision);
        return rejection?.Message;
    }

    public SignedText Sign(string kind, string who, string text) =>
        new(kind, Domain.Epoch, who, DateTimeOffset.FromUnixTimeSeconds(Time / Second), text, default);

    public void Order(SignedText decision) => Cut(Second, () => _applications.Decide(decision, Time));

    /// <summary>Orders a batch with an event from each of some addresses, a millisecond after the last cut.</summary>
    public void Send(ushort edge, IEnumerable<int> sources, ushort tenant = 0, long? at = null) => Cut(Second / 1_000, () =>
    {
        var (builder, draft) = (new BatchBuilder(), new EventDraft());
        foreach (var source in sources)
        {
            Assert.True(IpAddress.TryParse($"10.{source >> 16}.{(source >> 8) & 255}.{source & 255}", out var address));
            draft.Reset(Line);
            draft.SetAddress(EventField.SourceAddress, address);
            draft.TimeObserved = at ?? Time;
            Assert.True(builder.TryAdd(draft));
        }

        var batch = builder.Build();
        var instance = new InstanceId(Domain.Epoch, new(edge, StreamClass.Bulk), 7, _seqs[edge] = _seqs.GetValueOrDefault(edge) + 1);
        _applications.Order(new(instance, 0, batch.Length, batch.Length, Digest.Of(batch), Time, 0, default) { Tenant = tenant }, batch);
    });

    public void Pass(int seconds) => Cut(seconds * Second, () => { });

    /// <summary>Begins an epoch with other tenants, from the checkpoint alone.</summary>
    public void NextEpoch(params DomainTenant[] tenants) => NextEpoch(DomainEdit.WithTenants(Domain, tenants));

    public void NextEpoch(DomainDescription next)
    {
        var checkpoint = new ArrayBufferWriter<byte>();
        _applications.CheckpointOrdered(checkpoint);
        Begin(next);
        Assert.True(_applications.TryRestoreOrdered(checkpoint.WrittenSpan));
    }

    /// <summary>Lets the cores agree that a node has gone down, or has come back.</summary>
    public void TogglePresence(ushort node) =>
        Cut(Second, () => _applications.Confirm(State.Outages!.PhaseOf(node).EndedBy(node), Time));

    /// <summary>Returns the length of an application's stored state.</summary>
    public static int SizeOf(IApplicationState application)
    {
        var state = new ArrayBufferWriter<byte>();
        application.Snapshot(state);
        return state.WrittenCount;
    }

    private void Begin(DomainDescription domain)
    {
        Test = new(domain, _rules);
        _applications = new();
        foreach (var application in State.Applications) _applications.Add(application);
    }

    private void Cut(long after, Action content)
    {
        _applications.BeginCut(Time += after);
        content();
        if (RestoresWithinCuts) NextEpoch(Domain);
        _applications.EndCut();
    }
}
