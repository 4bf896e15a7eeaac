using System.Buffers;
using System.Reflection;
using Massif.Configuration;
using Massif.Domain;
using Massif.Mis.Core;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Reb.Protocols.Order;
using Massif.Reb.Wire;
using Massif.Replicated.Decisions;
using Massif.Replicated.Posts;
using Massif.RuleFiles;
using Massif.Storage;
using Massif.Telemetry;

namespace Massif.Compatibility.Tests.Replay;

/// <summary>
/// The only part of the replay that knows the product's classes: a core without peers, driven at the point where the total order calls
/// the replicated applications. Edit this file when those classes change, and never the recorded logs.
/// </summary>
internal sealed class CoreAdapter : IDisposable
{
    private readonly NodeKeys _keys = NodeKeys.Create();
    private readonly PairwiseKeys _pairwise;

    public CoreAdapter(string description, string rules, IDisk disk)
    {
        var (domain, errors) = DomainDescription.Parse(description);
        Domain = domain ?? throw new FormatException(string.Join("; ", errors));
        var ruleErrors = new ConfigErrors();
        var ruleSet = RuleFile.Parse("rules", rules, ruleErrors) ?? throw new FormatException(string.Join("; ", ruleErrors.Items));
        var (self, nonce) = (Domain.Replicas[0].Index, 0ul);
        _pairwise = new(Domain, self, _keys.Agreement);
        var parts = new ReplicaParts(
            Domain, self, _pairwise, new(Domain, self, _keys.Signature), new(Domain), new FakeLinks(), disk, 1L << 30, 5, () => ++nonce,
            Counters);
        Host = new(parts, ruleSet, default);
    }

    public DomainDescription Domain { get; }

    public CoreHost Host { get; }

    public Counters Counters { get; } = new();

    /// <summary>Gets the kinds of decision that have a handler at the domain's feature level.</summary>
    public IEnumerable<string> DecisionKinds => typeof(DecisionDispatcher).GetFields(BindingFlags.Instance | BindingFlags.NonPublic)
        .Select(member => member.GetValue(Host.State.Decisions)).OfType<IReadOnlyDictionary<string, DecisionHandler>>().Single().Keys;

    /// <summary>Gets the topics of posts that have a handler at the domain's feature level.</summary>
    public IEnumerable<string> PostTopics => Host.State.Applications.OfType<IPostHandler>().Select(handler => handler.Topic);

    /// <summary>Gets when the applications want the next cut.</summary>
    public long? Deadline => Applications.OrderedDeadline;

    /// <summary>Gets the command state that the cores sign for each edge.</summary>
    public IEnumerable<string> EdgeStates =>
        from edge in Domain.Edges
        let state = Host.Commands.StateOf(edge.Index)
        select $"{edge.Id} {state.Index} {state.Digest.ToString()[..16]}";

    /// <summary>Gets the kernel's list of applications.</summary>
    public Applications Applications => Host.Replica.Kernel.Applications;

    /// <summary>Returns whether a correct core would vote for a cut that holds these bytes as its decision.</summary>
    public bool MayOrder(byte[] bytes) => new OperatorRequests(Domain).Read(bytes, out _) is not null;

    public void BeginCut(long time) => Applications.BeginCut(time);

    public void Accuse(byte[] fault) => Applications.Accuse(NodeFault.FromJson(fault));

    public void Confirm(byte[] statement, long time) => Applications.Confirm(
        new CoreStatement((StatementKind)statement[0], BitConverter.ToUInt64(statement, 1), new WireReader(statement.AsSpan(9)).Digest()),
        time);

    public void Order(byte[] batch)
    {
        if (!BatchHeader.TryRead(batch.AsSpan(0, BatchHeader.Length), out var header)) throw new FormatException("Invalid batch header.");
        Applications.Order(header, batch.AsMemory(BatchHeader.Length));
    }

    public void Decide(byte[] bytes, long time) =>
        Applications.Decide(SignedText.TryParse(bytes, out var decision) ? decision : throw new FormatException("Invalid decision."), time);

    public void EndCut() => Applications.EndCut();

    public void Checkpoint(IBufferWriter<byte> destination) => Applications.CheckpointOrdered(destination);

    public bool TryRestore(ReadOnlySpan<byte> checkpoint) => Applications.TryRestoreOrdered(checkpoint);

    public void Dispose()
    {
        _pairwise.Dispose();
        _keys.Dispose();
    }
}
