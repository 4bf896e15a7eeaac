using Massif.Domain;
using Massif.Reb.Links;
using Massif.Reb.Wire;

namespace Massif.Reb.Tests.Kernel;

/// <summary>The first replica verifies the reports and votes of the total order before its host gets them.</summary>
public sealed class VerifyAheadTests : IDisposable
{
    private readonly HostWorld _world = new() { HasOrder = static _ => true };
    private readonly RecordingVerifier _verifier;

    public VerifyAheadTests()
    {
        _world.StartAll();
        var disk = _world.Replicas[0]!.Disk.Reopened();
        _world.Kill(0);
        _world.Verifier = _verifier = new(_world.Domain);
        _world.Start(0, disk);
        _world.Pass(3_000);
    }

    public void Dispose() => _world.Dispose();

    [Fact]
    public void The_host_does_not_verify_a_signature_again()
    {
        var ahead = new List<string>();
        OnOrderFrames((from, frame) =>
        {
            var before = _verifier.Signatures.Count;
            _world.Replicas[0]!.Host.Order!.VerifyAhead(from, frame);
            ahead.AddRange(_verifier.Signatures.Skip(before));
        });
        Assert.NotEmpty(ahead);
        Assert.All(ahead, signature => Assert.Single(_verifier.Signatures, signature));
    }

    [Fact]
    public void The_host_still_refuses_a_wrong_signature()
    {
        OnOrderFrames((from, frame) =>
        {
            byte[] forged = [.. frame[..^1], (byte)(frame[^1] ^ 1)];
            if (Frames.TypeOf(frame) != (byte)FrameType.OrderVote) return;
            _world.Replicas[0]!.Host.Order!.VerifyAhead(from, forged);
            _world.Replicas[0]!.Host.Order!.VerifyAhead(from, frame.AsSpan(..^1));
            _world.Replicas[0]!.Take(from, forged);
        });
        Assert.Contains(_world.Replicas[0]!.Counters.All(), counter =>
            counter.Value > 0 && counter.Name.Contains("\"order_vote\",verdict=\"bad_signature\"", StringComparison.Ordinal));
    }

    /// <summary>Has a batch ordered, and shows its reports and votes to a callback before the first replica gets them.</summary>
    private void OnOrderFrames(Action<NodeIndex, byte[]> see)
    {
        _world.Loses = (from, to, frame) =>
        {
            var isSigned = (FrameType)Frames.TypeOf(frame) is FrameType.OrderReport or FrameType.OrderVote;
            if (isSigned && to == HostWorld.Core(0)) see(from, frame);
            return false;
        };
        _world.Source!.Publish("batch");
        _world.Pass(500);
    }

    private sealed class RecordingVerifier(DomainDescription domain) : StatementVerifier(domain)
    {
        public List<string> Signatures { get; } = [];

        public override bool Verify(NodeIndex node, ReadOnlySpan<byte> statement, ReadOnlySpan<byte> signature)
        {
            Signatures.Add(Convert.ToHexString(signature));
            return base.Verify(node, statement, signature);
        }
    }
}
