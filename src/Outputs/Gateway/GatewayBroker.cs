using Massif.Broker;
using Massif.Contracts;
using Massif.Domain;
using Massif.Outputs.Formats;
using Massif.Reb.Kernel;
using Massif.Reb.Links;
using Massif.Reb.Protocol;
using Massif.Reb.Registers;
using Massif.Reb.Wire;

namespace Massif.Outputs.Gateway;

/// <summary>Runs a broker in the turns of a <see cref="GatewayHost"/>, as the writer of a built-in output.</summary>
/// <param name="host">The broker.</param>
/// <param name="registers">The registers that the broker uses.</param>
public sealed class GatewayBroker(BrokerHost host, RegisterClient registers) : IOutputWriters
{
    private WriterReport? _reported;

    /// <summary>Gets the broker.</summary>
    public BrokerHost Host => host;

    internal Instant? NextDeadline => Instant.Earlier(host.NextDeadline, registers.NextDeadline);

    /// <summary>Returns what renders alarms, changes and faults as an output in the format <c>ecs</c> does.</summary>
    public static RecordRenderer RendererFor(DomainDescription domain)
    {
        var maker = new RecordMaker(domain, new EcsFormat());
        return (head, payload) =>
        {
            maker.Clear();
            maker.Add(head, payload);
            return (maker.Records[0].Id.ToString(), maker.Records[0].Bytes.ToArray());
        };
    }

    void IOutputWriters.Open(uint output, int run, TenantOutput definition, OutputProgress progress)
    {
        Open(progress);
        _reported = new(output, run, progress, "");
    }

    void IOutputWriters.Write(uint output, in WriterItem item) => host.Feed.Add(item.Position, item.Head, item.Payload, item.GapFrom != 0);

    void IOutputWriters.Close(uint output) => _reported = null;

    internal void Open(OutputProgress progress) => host.Feed.Open(progress.Position, progress.Mark);

    internal void ChangeDomain(DomainDescription next)
    {
        host.ChangeDomain(next);
        registers.ChangeDomain(next);
    }

    internal bool OnFrame(ReplicaId from, ReadOnlyMemory<byte> frame) =>
        RegisterClient.Handles((FrameType)Frames.TypeOf(frame.Span)) ? registers.OnFrame(from, frame) : host.OnFrame(from, frame);

    /// <summary>Ends a turn, and returns the progress of the queues if it has changed.</summary>
    internal WriterReport? EndTurn(in ClockReading now)
    {
        host.SetTime(now);
        host.EndTurn();
        registers.EndTurn(now.Now);
        if (_reported?.Progress is not { } before || before.Position == host.Feed.Durable) return null;
        return _reported = _reported with { Progress = before with { Position = host.Feed.Durable, Mark = host.Feed.Mark } };
    }
}
