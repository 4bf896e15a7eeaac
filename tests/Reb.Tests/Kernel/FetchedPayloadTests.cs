using Massif.Reb.Links;
using Massif.Reb.Wire;

namespace Massif.Reb.Tests.Kernel;

public sealed class FetchedPayloadTests : IDisposable
{
    private readonly HostWorld _world = new();
    private bool _hasAltered;

    public void Dispose() => _world.Dispose();

    [Fact]
    public void An_altered_payload_under_the_decided_header_is_fetched_again()
    {
        _world.StartAll();
        _world.Cut(HostWorld.Edge, HostWorld.Core(0));
        _world.Loses = (_, _, frame) =>
        {
            AlterFirstPayload(frame);
            return false;
        };
        _world.Source!.Publish("batch");
        _world.Pass(5_000);

        Assert.True(_hasAltered);
        Assert.True(_world.Replicas[0]!.Host.TryRead(_world.Source.Host.Incarnation, 1, out var batch));
        Assert.Equal("batch"u8.ToArray(), batch.Payload.ToArray());
    }

    private void AlterFirstPayload(byte[] frame)
    {
        if (_hasAltered || Frames.TypeOf(frame) != (byte)FrameType.Payload) return;
        frame[^1] ^= 1;
        _hasAltered = true;
    }
}
