using Massif.Domain;
using Massif.Events;
using Massif.Mis.Edge.Inputs;
using Massif.Reb.Kernel;
using Massif.Reb.Overlay;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;

namespace Massif.Simulation;

/// <summary>An edge that floods with failed logins from the addresses of the others, and names any tenant in its headers.</summary>
internal sealed class FloodingEdge(DomainWorld world, int index) : SimulatedNode(world, index)
{
    private const int EventsPerBatch = 48, Addresses = 24;
    private const int MaxUnderWay = 64; // The cores gather its batches, so a flood needs many for each round.

    private readonly List<(byte[] Payload, ushort Tenant, long Wall)> _batches = [];
    private NodeLinks? _links;
    private ulong _envelopes;

    public StreamIncarnation Stream => new(new((ushort)Index, StreamClass.Bulk), 7);

    public int Count => _batches.Count;

    protected override Instant? NextDeadline => null;

    /// <summary>Returns the tenant that the header of a batch names.</summary>
    public ushort NamedIn(ulong seq) => _batches[(int)seq - 1].Tenant;

    /// <summary>Closes a batch.</summary>
    public void Add(ushort tenant, Prng prng)
    {
        var builder = new BatchBuilder();
        var draft = new EventDraft();
        var wall = SimulatedClock.WallStart + World.Time.Now;
        for (var i = 0; i < EventsPerBatch; i++)
        {
            Invariant.Holds(IpAddress.TryParse(FormattableString.Invariant($"10.0.0.{prng.Below(Addresses)}"), out var address));
            draft.Reset("a failed login"u8);
            draft.SetAddress(EventField.SourceAddress, address);
            draft.Category = EventCategory.Authentication;
            draft.Action = EventWord.Of("login");
            draft.Outcome = EventOutcome.Failure;
            draft.TimeObserved = wall;
            Invariant.Holds(builder.TryAdd(draft));
        }

        _batches.Add((builder.Build(), tenant, wall));
    }

    /// <summary>Sends each core the next batches that it lacks.</summary>
    public void Send()
    {
        if (!Alive) return;
        foreach (var core in World.Cores.Where(core => core is { Alive: true, IsMember: true } && core.Domain.Epoch == Domain.Epoch))
        {
            var delivered = (int)core.Host!.Deliveries.Applied(Stream);
            var last = Math.Min(Count, delivered + Math.Min(MaxUnderWay, Domain.Protocol.Window / 2));
            for (var seq = delivered + 1; seq <= last; seq++) Send(core.Node, seq);
        }
    }

    protected override void Open(in ClockReading now) => _links = new(World, this);

    protected override void Drop() => _links = null;

    protected override void Step(in EdgeInput input, in ClockReading now)
    {
    }

    protected override void OnDeadline(in ClockReading now)
    {
    }

    protected override void EndTurn(in ClockReading now)
    {
    }

    private void Send(NodeIndex core, int seq)
    {
        var (payload, tenant, wall) = _batches[seq - 1];
        var instance = new InstanceId(Domain.Epoch, Stream.Stream, Stream.Number, (ulong)seq);
        var header = new BatchHeader(instance, 0, payload.Length, payload.Length, Digest.Of(payload), wall, 0, Guid.Empty);
        var message = InitialMessage.Build(header with { Tenant = tenant }, Domain.Replicas.Count, payload, MacFor);
        var prefix = message.AsSpan(0, InitialMessage.PrefixLength(message[BatchHeader.Length]));
        var address = new EnvelopeAddress(Node, 99, ++_envelopes, EnvelopeContent.Initial, 0, default);
        _links!.TrySend(core, Envelope.Build(address, [core], Digest.Of(prefix), message, Epoch.Keys.Of(Index)));
    }

    private void MacFor(ReplicaId replica, in Digest digest, Span<byte> mac)
    {
        Span<byte> bytes = stackalloc byte[Digest.Length];
        digest.Write(bytes);
        Epoch.Keys.Of(Index).Mac(Domain.NodeOf(replica), MacPurpose.Initial, bytes, mac);
    }
}
