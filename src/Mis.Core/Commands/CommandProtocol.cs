using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Reb.Overlay;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using Massif.Replicated;
using Massif.Replicated.Commands;
using Massif.Telemetry;

namespace Massif.Mis.Core.Commands;

/// <summary>A replica's part in sending commands to edges: it signs each new state, and sends what an edge lacks (K2).</summary>
/// <remarks>
/// It has no journal records: what it sends follows from the <see cref="CommandBook"/> of the edge's owner. Each attempt takes
/// another path, until the edge says that it has the state.
/// </remarks>
public sealed class CommandProtocol : IProtocol
{
    private const int RepeatMs = 400;
    private const int RepeatsMax = 8; // Then the edge is away. It asks when it is back.
    private const int TargetsMax = 4 * CommandState.CommandsMax;

    private readonly IKernel _kernel;
    private readonly ReplicatedState _state;
    private readonly SortedDictionary<ushort, EdgeView> _edges = [];
    private readonly VerdictCounters _onQuestion;
    private readonly Counters.Counter _sent;
    private uint _path;
    private bool _isStarted;

    /// <summary>Makes the protocol of one replica.</summary>
    public CommandProtocol(IKernel kernel, ReplicatedState state)
    {
        (_kernel, _state, _path) = (kernel, state, kernel.Self.Index);
        _onQuestion = kernel.VerdictsOn("command_question");
        _sent = kernel.Parts.Counters.Of("massif_command_states_sent_total");
        state.Commands.Changed += OnChanged;
        state.Commands.Replaced += _edges.Clear;
    }

    /// <summary>Gets whether this replica still lacks the state with which the epoch began.</summary>
    public required Func<bool> LacksState { get; init; }

    /// <inheritdoc />
    public string Name => "commands";

    /// <inheritdoc />
    public IReadOnlyCollection<EnvelopeContent> Contents => [EnvelopeContent.CommandQuestion];

    /// <inheritdoc />
    public Instant? NextDeadline => _edges.Values.Aggregate((Instant?)null, (next, edge) => Instant.Earlier(next, edge.RepeatAt));

    /// <inheritdoc />
    public void Start(in ClockReading now) => _isStarted = true;

    /// <inheritdoc />
    public bool OnEnvelope(in Envelope envelope, ReadOnlyMemory<byte> frame, in ClockReading now)
    {
        if (Digest.Of(envelope.Body) != envelope.BodyHash || CommandQuestion.Read(envelope.Body) is not { } question) return false;
        var node = envelope.Source;
        if (_kernel.Parts.Domain[node].Role != NodeRole.Edge)
        {
            _onQuestion.Count(Verdict.NotEntitled);
            return true;
        }

        if (LacksState())
        {
            _onQuestion.Count(Verdict.Early); // The book is empty. Signed for the new epoch, it would lift every block.
            return true;
        }

        if (!_edges.ContainsKey(node.Value) && _state.OwnerOf(node).Commands.IsChanging(node))
        {
            _onQuestion.Count(Verdict.Early); // The state has no index yet. It is sent at the end of the cut.
            return true;
        }

        var edge = ViewOf(node.Value);
        if (!edge.MayAsk(now.Now))
        {
            _onQuestion.Count(Verdict.Refused);
            return true;
        }

        _onQuestion.Count(Verdict.Accepted);
        var epoch = _kernel.Parts.Domain.Epoch;
        edge.Has = question.Epoch == epoch ? question.Index : -1;
        if (question.Epoch == epoch && question.Index >= edge.Latest.Index) edge.RepeatAt = null;
        // With number 0 the edge only says what it has.
        if (question.Question != 0 && edge.MaySend(now.Now)) Send(node, edge, edge.Latest, question.Question, now);
        return true;
    }

    /// <inheritdoc />
    public void OnDeadline(in ClockReading now)
    {
        foreach (var (node, edge) in _edges)
        {
            if (!(edge.RepeatAt <= now.Now)) continue;
            edge.RepeatAt = --edge.RepeatsLeft > 0 ? now.Now.PlusMilliseconds(RepeatMs) : null;
            Send(new(node), edge, edge.Latest, 0, now);
        }
    }

    /// <inheritdoc />
    public void EndTurn(in ClockReading now)
    {
        foreach (var (node, edge) in _edges)
        {
            if (edge.New.Count == 0) continue;
            foreach (var state in edge.New) Send(new(node), edge, state, 0, now);
            edge.New.Clear();
            (edge.RepeatsLeft, edge.RepeatAt) = (RepeatsMax, now.Now.PlusMilliseconds(RepeatMs));
        }
    }

    /// <inheritdoc />
    public void AddTo(MemoryBound bound) =>
        bound.Add("changes of commands to edges", _kernel.Parts.Domain.Edges.Count, (long)TargetsMax * EdgeCommand.TargetBytesMax);

    private void OnChanged(NewEdgeState change)
    {
        if (!_isStarted) return; // The journal is read again. The edge asks for the result.
        var edge = ViewOf(change.Edge);
        edge.Latest = change.State;
        edge.New.Add(change.State);
        foreach (var target in change.Targets) edge.Changes.Add((change.State.Index, target));
        if (edge.Changes.Count <= TargetsMax) return;
        edge.KnownFrom = edge.Changes[^(TargetsMax / 2)].Index;
        edge.Changes.RemoveAll(one => one.Index <= edge.KnownFrom);
    }

    private EdgeView ViewOf(ushort node)
    {
        if (_edges.TryGetValue(node, out var edge)) return edge;
        var state = _state.OwnerOf(new(node)).Commands.StateOf(new(node));
        _edges.Add(node, edge = new() { Latest = state, KnownFrom = state.Index });
        return edge;
    }

    private void Send(NodeIndex node, EdgeView edge, CommandState state, ulong question, in ClockReading now)
    {
        var epoch = _kernel.Parts.Domain.Epoch;
        if (edge.SignedIndex != state.Index || edge.Signature.IsEmpty)
        {
            edge.Signature = _kernel.Parts.Signer.Sign(CommandStatement.Of(node.Value, epoch, state.Index, state.Digest));
            edge.SignedIndex = state.Index;
        }

        var offer = new CommandOffer(epoch, state.Index, state.Digest, edge.Has, edge.ChangeTo(state), 0);
        _kernel.SendToEdge(
            node, EnvelopeContent.Commands, new CommandMessage(question, now.WallNanoseconds, offer, edge.Signature).ToBytes(), _path++);
        _sent.Add();
    }

    /// <summary>What this replica knows of an edge.</summary>
    private sealed class EdgeView
    {
        private const int QuestionsMax = 100; // In a second: one after each new state, and those of two machines.

        private const int ManyCommands = 500;

        private Instant? _nextWhole;
        private Instant? _since;
        private int _questions;

        public required CommandState Latest { get; set; }

        /// <summary>Gets the targets that changed, with the index of the change.</summary>
        public List<(long Index, string Target)> Changes { get; } = [];

        /// <summary>Gets or sets from which index on the changes are known.</summary>
        public long KnownFrom { get; set; }

        /// <summary>Gets or sets the index that the edge has; -1 if it is not known.</summary>
        public long Has { get; set; } = -1;

        /// <summary>Gets the states that were not sent yet.</summary>
        public List<CommandState> New { get; } = [];

        public long SignedIndex { get; set; }

        public ReadOnlyMemory<byte> Signature { get; set; }

        public Instant? RepeatAt { get; set; }

        public int RepeatsLeft { get; set; }

        public bool MayAsk(Instant now)
        {
            if (_since is null || now >= _since.Value.PlusMilliseconds(1_000)) (_since, _questions) = (now, 0);
            return ++_questions <= QuestionsMax;
        }

        /// <summary>Returns whether the edge may get an answer: one with many commands only once in a second.</summary>
        public bool MaySend(Instant now)
        {
            if (Has >= KnownFrom || Latest.Commands.Count < ManyCommands) return true;
            if (now < _nextWhole) return false;
            _nextWhole = now.PlusMilliseconds(1_000);
            return true;
        }

        public CommandChange ChangeTo(CommandState state)
        {
            if (Has < KnownFrom) return CommandChange.WholeOf(state);
            var targets = Changes.Where(one => one.Index > Has && one.Index <= state.Index).Select(one => one.Target).Distinct().ToList();
            var change = new CommandChange(
                false,
                [.. targets.Select(target => state.Commands.GetValueOrDefault(target)).OfType<EdgeCommand>()],
                [.. targets.Where(target => !state.Commands.ContainsKey(target))]);
            return change.IsShortFor(state) ? change : CommandChange.WholeOf(state);
        }
    }
}
