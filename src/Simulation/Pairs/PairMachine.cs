using System.Net;
using System.Text;
using Massif.Domain;
using Massif.Mis.Edge;
using Massif.Mis.Edge.Inputs;
using Massif.Mis.Edge.Pairs;
using Massif.Mis.Edge.Settings;
using Massif.Reb.Kernel;
using Massif.Reb.Links;
using Massif.Reb.Overlay;
using Massif.Reb.Protocol;
using Massif.Reb.Source;
using Massif.Storage.Marks;
using Massif.Telemetry;

namespace Massif.Simulation.Pairs;

/// <summary>One machine of a paired edge, with the host that production runs.</summary>
public sealed class PairMachine : IPartner, ILinks
{
    private const long SpoolLimit = 1 << 30;
    private static readonly IPEndPoint Peer = new(IPAddress.Loopback, 4000);

    private readonly PairWorld _world;
    private readonly Prng _prng;
    private readonly Queue<long> _syncs = [];
    private readonly Dictionary<long, string> _asked = [];
    private Counters.Counter? _together;
    private ulong _run;
    private long _question;
    private bool _wasLinked;

    internal PairMachine(PairWorld world, byte number, Prng prng)
    {
        (_world, Number, _prng) = (world, number, prng.Fork("syncs"));
        Disk = new(DomainWorld.DiskBytes, prng, _syncs.Enqueue);
    }

    /// <summary>Gets which machine it is: 1 or 2.</summary>
    public byte Number { get; }

    /// <summary>Gets its disk.</summary>
    public SimulatedDisk Disk { get; }

    /// <summary>Gets whether its process runs.</summary>
    public bool IsAlive => Host is not null;

    /// <summary>Gets or sets whether it reaches the replicas.</summary>
    public bool ReachesCores { get; set; } = true;

    /// <summary>Gets the last line in its log about the other machine.</summary>
    public string News { get; private set; } = "";

    /// <summary>Gets whether it says that both machines have what is acknowledged.</summary>
    public bool IsTogether => _together?.Value == 1;

    /// <summary>Gets what it has said to the other machine and is still on its way.</summary>
    internal Queue<EdgeInput> Said { get; } = [];

    /// <summary>Gets what the replicas answer to its questions.</summary>
    internal Queue<byte[]> Answers { get; } = [];

    private EdgeHost? Host { get; set; }

    /// <summary>Starts the process with what the disk holds.</summary>
    /// <param name="hasPartner">Whether it still knows of the other machine.</param>
    public void Start(bool hasPartner = true)
    {
        Disk.SyncAll(); // A process that opens its files makes durable what it reads.
        var counters = new Counters();
        _together = counters.Of("massif_pair_together");
        var parts = new SourceParts(
            _world.Domain, _world.Edge, 0, _world.KeysOf(_world.Edge.Value), this, Disk, SpoolLimit, 5, Guid.Empty,
            () => ((ulong)Number + 1) << 32 | ++_run, counters);
        var inputs = new EdgeOptions([new SyslogTcpOptions("tcp", Peer)], SpoolLimit, 5, 5);
        Host = new(inputs, parts, hasPartner ? new(Number, ++_run, IsAwaited: true, this) : null, _world.Clock);
        Host.Step(new(EdgeInputKind.Opened, InputNumber: 0, Connection: 1, Peer: Peer), _world.Clock);
        _wasLinked = false;
    }

    /// <summary>The power goes: what was not synced may be lost.</summary>
    public void CutPower()
    {
        Disk.CutPower();
        Stop();
    }

    /// <summary>The process ends, and with it what it has said and not sent.</summary>
    public void Stop()
    {
        Host = null;
        _syncs.Clear();
        _asked.Clear();
        Said.Clear();
        Answers.Clear();
    }

    /// <summary>Receives a line, whose sender waits for the acknowledgement. Returns it.</summary>
    /// <param name="more">More text at its end.</param>
    public string Receive(string more = "")
    {
        var line = _world.NextLine() + more;
        Step(new(EdgeInputKind.Chunk, Connection: 1, Bytes: Encoding.UTF8.GetBytes($"<13>{line}\n")));
        Step(new(EdgeInputKind.Durable, Count: ++_question));
        _asked.Add(_question, line);
        return line;
    }

    /// <summary>Reads a line of a source that both machines can read.</summary>
    public void Read(string line, SourceMark mark) =>
        Step(new(EdgeInputKind.Message, Bytes: Encoding.UTF8.GetBytes($"<13>{line}")) { Mark = mark });

    /// <summary>The other machine runs another version of the program.</summary>
    public void HearOtherVersion() =>
        Step(new(EdgeInputKind.Partner, InputNumber: (int)PairMessageKind.State, Bytes: new byte[] { byte.MaxValue }));

    /// <summary>Carries out a turn: what has arrived, the disk, deadlines, and what follows from them.</summary>
    public void Turn()
    {
        if (Host is null) return;
        if (_wasLinked != ReachesCores) LinksChange();
        if (ReachesCores)
        {
            foreach (var status in _world.Statuses()) Step(status);
            while (Answers.TryDequeue(out var answer))
                foreach (var input in _world.FromReplicas(EnvelopeContent.DeliveredAnswer, answer)) Step(input);
        }

        while (_prng.Chance(50) && _syncs.TryDequeue(out var ticket))
            if (Disk.CompleteSync(ticket)) Step(new(EdgeInputKind.Bus, HostInput.OfSynced(ticket)));
        if (Host.NextDeadline <= _world.Clock.Now) Host.OnDeadline(_world.Clock);
        Host.EndTurn(_world.Clock);
        while (Host.TryTakeDurable(out var question))
            if (_asked.Remove(question, out var line)) _world.Acknowledge(line, this);
    }

    /// <summary>The host gets an input.</summary>
    internal void Step(in EdgeInput input) => Host!.Step(input, _world.Clock);

    void IPartner.Send(PairMessageKind kind, ulong number, ReadOnlyMemory<byte> body) =>
        Said.Enqueue(new(EdgeInputKind.Partner, InputNumber: (int)kind, Bytes: body.ToArray(), Count: (long)number));

    void IPartner.Log(string news, bool isError)
    {
        News = news;
        _world.Say(this, news);
    }

    bool ILinks.TrySend(NodeIndex to, ReadOnlyMemory<byte> frame)
    {
        if (ReachesCores) _world.Publish(this, frame.Span);
        return ReachesCores;
    }

    bool ILinks.IsUp(NodeIndex to) => ReachesCores;

    void ILinks.Close(NodeIndex to, string reason) => throw new InvariantViolationException($"The edge closes a link: {reason}");

    private void LinksChange()
    {
        _wasLinked = ReachesCores;
        foreach (var core in _world.Domain.Replicas)
            Step(new(EdgeInputKind.Bus, ReachesCores ? HostInput.OfLinkUp(core.Index) : HostInput.OfLinkDown(core.Index)));
    }
}
