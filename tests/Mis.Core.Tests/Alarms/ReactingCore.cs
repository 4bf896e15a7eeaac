using System.Buffers;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;
using Massif.Mis.Core;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using Massif.RuleFiles;

namespace Massif.Tests.Support;

/// <summary>The host of a core, whose ordered applications get cuts without the protocols. Times are seconds of agreed time.</summary>
internal sealed class ReactingCore : IDisposable
{
    private readonly NodeKeys[] _keys = [.. Enumerable.Range(0, 6).Select(_ => NodeKeys.Create())];
    private readonly PairwiseKeys _pairs;
    private ulong _seq;

    /// <summary>Makes the first of four cores, with two edges.</summary>
    /// <param name="rules">The rules, as in a file.</param>
    /// <param name="level">The feature level.</param>
    public ReactingCore(string rules, int level = FeatureLevels.Newest)
    {
        DomainNode[] nodes =
        [
            .. Enumerable.Range(0, 4).Select(i => Node(i, $"core{i + 1}", NodeRole.Core)),
            Node(4, "edge1", NodeRole.Edge), Node(5, "edge2", NodeRole.Edge),
        ];
        var domain = Domain = new(
            "test", 1, 0, 0, 1, demo: false, nodes, [new("events", StreamClass.Bulk, ChannelPaths.One)], new ProtocolConstants(), level)
        {
            Operators =
            [
                new("ann", OperatorRole.Admin, _keys[0].Public.Signature), new("al", OperatorRole.Analyst, _keys[1].Public.Signature),
            ],
        };
        _pairs = new(domain, new(0), _keys[0].Agreement);
        var nonce = 0ul;
        var parts = new ReplicaParts(
            domain, new(0), _pairs, new(domain, new(0), _keys[0].Signature), new(domain), Links, new MemoryDisk(),
            64 * 1024 * 1024, 5, () => ++nonce, new());
        var errors = new ConfigErrors();
        var read = RuleFile.Parse("rules", rules, errors);
        Assert.Empty(errors.Items);
        Host = new(parts, read!, default);
    }

    public DomainDescription Domain { get; }

    public FakeLinks Links { get; } = new();

    public CoreHost Host { get; }

    /// <summary>Gets the commands, oldest change first.</summary>
    public IReadOnlyList<CommandRecord> Commands =>
        [.. Host.Commands.After(0).Commands.Select(json => CommandRecord.FromJson(System.Text.Encoding.UTF8.GetString(json.Span))!)];

    /// <summary>Gets the state of the commands, as cores compare it.</summary>
    public byte[] Book
    {
        get
        {
            var state = new ArrayBufferWriter<byte>();
            Host.Commands.Snapshot(state);
            return state.WrittenSpan.ToArray();
        }
    }

    private IOrderedApplication[] Applications => [Host.Correlation, Host.Triage, Host.Commands, Host.History];

    /// <summary>Failed logins come, one a second from this second on, and the next cuts handle them.</summary>
    public void Logins(long second, int count, string address = "203.0.113.9", bool isReplayed = false)
    {
        Cut(second + count, FakeReplica.Logins(second, count, address, isReplayed: isReplayed), StreamClass.Bulk);
        Cut(second + count + 3);
    }

    /// <summary>Failed logins of earlier seconds come at a later one, and the next cuts handle them.</summary>
    public void LateLogins(long arrival, long second, int count)
    {
        Cut(arrival, FakeReplica.Logins(second, count, "203.0.113.9"), StreamClass.Bulk);
        Cut(arrival + 3);
    }

    /// <summary>An edge reports what became of a command.</summary>
    public void Report(long second, string command, CommandOutcome outcome)
    {
        var draft = new EventDraft();
        draft.Reset("a report"u8);
        (draft.Action, draft.Dataset, draft.Parser) = (EventActions.Command, Datasets.Massif, EventParser.Internal);
        new CommandReport(command, YamlMap.Word(outcome), "", default).AddTo(draft);
        var batch = new BatchBuilder();
        Assert.True(batch.TryAdd(draft));
        Cut(second, batch.Build(), StreamClass.Urgent);
    }

    /// <summary>An operator decides something.</summary>
    public void Decide(long second, string kind, string text)
    {
        Cut(second);
        var decision = new SignedText(kind, 1, "ann", DateTimeOffset.FromUnixTimeSeconds(second), text, default);
        Host.State.Decisions.Decide(decision, second * 1_000_000_000);
    }

    public void Dispose()
    {
        _pairs.Dispose();
        foreach (var keys in _keys) keys.Dispose();
    }

    /// <summary>Time goes on.</summary>
    public void Cut(long second) => Cut(second, null, default);

    private void Cut(long second, byte[]? payload, StreamClass streamClass)
    {
        foreach (var application in Applications) application.BeginCut(second * 1_000_000_000);
        if (payload is not null)
        {
            var instance = new InstanceId(1, new(4, streamClass), 7, ++_seq);
            var header = new BatchHeader(instance, 0, payload.Length, payload.Length, Digest.Of(payload), 0, 0, Guid.Empty);
            foreach (var application in Applications) application.Apply(header, payload);
        }

        foreach (var application in Applications) application.EndCut();
    }

    private DomainNode Node(int index, string id, NodeRole role) => new(
        new((ushort)index), id, role, [], role == NodeRole.Core ? new HostPort("127.0.0.1", 1) : null,
        _keys[index].Tls.ExportSubjectPublicKeyInfo(), _keys[index].Public);
}
