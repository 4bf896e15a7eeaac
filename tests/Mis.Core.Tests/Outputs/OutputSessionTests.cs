using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Core.Feeds;
using Massif.Reb.Kernel;
using Massif.Reb.Links;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;

namespace Massif.Mis.Core.Tests.Outputs;

/// <summary>What a core tells a gateway when it lacks some of the eight batches in its feed (F7, F10).</summary>
public sealed class OutputSessionTests
{
    private const ulong Batches = 8;

    /// <summary>It has a condition, so even the digest of an item needs the payload.</summary>
    private const string Output = """
        outputs:
          - name: siem
            gateway: gateway1
            where: event.outcome == failure
            to:
              kind: file
        """;

    private readonly FakeLinks _links = new();
    private readonly Dictionary<ulong, byte[]> _payloads = [];
    private readonly Feed _feed;
    private readonly OutputSession _session;

    public OutputSessionTests()
    {
        using var test = new ApiDomain();
        var domain = test.At(FeatureLevels.Newest);
        var disk = new MemoryDisk();
        _links.With(domain.Gateways[0].Index);
        _feed = new(new(), disk, 1 << 26);
        for (ulong seq = 1; seq <= Batches; seq++) Order(seq);

        var kernel = new ReplicaKernel(new(domain, new(0), null!, null!, null!, _links, disk, 1 << 26, 5, static () => 1, new()));
        var definition = OutputList.Parse("outputs", Output, new())!.Outputs[0].In(DomainTenant.Default);
        var entries = new OutputEntries(_feed, Read, domain.FeatureLevel);
        _session = new(kernel, _feed, definition, new(1, 1), start: 0, new(definition, Read, domain.FeatureLevel), entries);
    }

    [Fact]
    public void Digests_end_before_a_deleted_batch()
    {
        _payloads.Remove(3);
        _session.SendDigests(1, Batches);
        Assert.Equal(2, OutputFrames.ReadDigests(OnlySent(FrameType.OutputDigests), out _, out _)?.Length);
    }

    [Fact]
    public void The_lowest_position_is_found_below_a_hole()
    {
        foreach (var seq in (ulong[])[1, 2, 4, 5, 6]) _payloads.Remove(seq);
        _session.SendLow(1);
        Assert.Equal(3UL, ReportedLow());
    }

    [Fact]
    public void A_fetching_core_says_what_it_has_only_when_it_is_asked_for_that()
    {
        _payloads.Remove(1);
        _feed.Await = static _ => true;
        _session.SendItem(1);
        Assert.Empty(_links.Sent);

        _session.SendLow(1);
        Assert.Equal(2UL, ReportedLow());
    }

    private void Order(ulong seq)
    {
        var batch = FakeReplica.Logins(100, (int)seq).ToArray();
        var instance = new InstanceId(1, new(4, StreamClass.Bulk), 7, seq);
        _payloads.Add(seq, batch);
        _feed.BeginCut((long)seq);
        _feed.Apply(new(instance, 0, batch.Length, batch.Length, Digest.Of(batch), 0, 0, Guid.Empty), batch);
        _feed.EndCut();
    }

    private ReadOnlyMemory<byte>? Read(StreamIncarnation source, ulong seq) =>
        _payloads.TryGetValue(seq, out var payload) ? (ReadOnlyMemory<byte>?)payload : null;

    private ulong ReportedLow()
    {
        Assert.True(OutputFrames.TryReadPosition(OnlySent(FrameType.OutputGone), out _, out var low));
        return low;
    }

    private ReadOnlySpan<byte> OnlySent(FrameType type)
    {
        var frame = Assert.Single(_links.Take()).Frame;
        Assert.Equal(type, (FrameType)Frames.TypeOf(frame));
        return Frames.BodyOf(frame);
    }
}
