using Massif.Contracts;
using Massif.Domain;
using Massif.Outputs.Gateway;
using Massif.Reb.Kernel;
using Massif.Reb.Links;
using Massif.Reb.Wire;

namespace Massif.Outputs.Tests.Gateway;

/// <summary>A gateway proves a rollback, and skips none of the positions that the replicas use again (R17).</summary>
public sealed class GatewayRollbackTests
{
    private const string Text = "outputs:\n  - name: archive\n    gateway: gateway1\n    to:\n      kind: file\n";

    private readonly MemoryDisk _disk = new();
    private readonly Recorder _recorder = new();
    private GatewayHost _host;

    public GatewayRollbackTests()
    {
        new ProgressLog(_disk).Append(1, 1, OutputProgress.Behind(90) with { Revision = 1 });
        _host = Start();
    }

    [Fact]
    public void The_highest_mark_survives_a_restart()
    {
        Take(0, FrameType.FeedMark, 80);
        List();
        _host = Start();
        Take(0, FrameType.FeedMark, 40);
        Assert.Equal(80UL, FeedMark.Read(Frames.BodyOf(_recorder.Last.Span)).Position);
    }

    [Fact]
    public void An_output_goes_back_once_if_a_quorum_did_and_not_as_far_as_a_liar_wants()
    {
        List();
        Take(0, FrameType.FeedRollback, 0);
        Take(1, FrameType.FeedRollback, 40);
        Assert.Equal([90UL], _recorder.Starts);
        for (ushort core = 0; core < 4; core++) Take(core, FrameType.FeedRollback, 42);
        Assert.Equal([90UL, 40UL], _recorder.Starts);
    }

    [Fact]
    public void An_output_that_is_not_running_yet_goes_back_too()
    {
        for (ushort core = 0; core < 3; core++) Take(core, FrameType.FeedRollback, 40);
        _host = Start();
        List();
        Assert.Equal([40UL], _recorder.Starts);
    }

    [Fact]
    public void A_sorted_output_reads_anew_what_it_had_sorted_after_the_rollback()
    {
        var sorted = OutputProgress.Behind(30) with { Revision = 1, Sorted = new(90, new(17, 4, 7, 2, 1)) };
        new ProgressLog(_disk).Append(1, 1, sorted);
        _host = Start();
        for (ushort core = 0; core < 3; core++) Take(core, FrameType.FeedRollback, 40);
        _host = Start();
        List();
        Assert.Equal((30UL, sorted.Sorted.Value with { Through = 40 }), (_recorder.Progress!.Position, _recorder.Progress.Sorted));
    }

    [Fact]
    public void A_writer_learns_where_its_output_was_added()
    {
        List(start: 70);
        Assert.Equal(70UL, _recorder.Progress?.Start);
    }

    private static DomainNode Node(int index, string id, NodeRole role) =>
        new(new((ushort)index), id, role, [], null, default, NodePublicKeys.None);

    private GatewayHost Start()
    {
        var cores = Enumerable.Range(0, 4).Select(i => Node(i, $"core{i + 1}", NodeRole.Core));
        DomainNode[] nodes = [.. cores, Node(4, "gateway1", NodeRole.Gateway)];
        var domain = new DomainDescription("test", 1, 0, 0, 1, demo: false, nodes, [], new());
        return new(domain, new(4), _recorder, _disk, _recorder, new());
    }

    private void List(ulong start = 0)
    {
        var frame = OutputFrames.Build(new AgreedOutputs([(new OutputKey(1, 1), start)], Text));
        for (ushort core = 0; core < 4; core++) _host.Step(HostInput.OfFrame(new(core), frame), default);
    }

    private void Take(ushort core, FrameType type, ulong position)
    {
        var body = new FeedMark(1, new(4), 7, position).ToBytes();
        if (type == FrameType.FeedMark) Array.Resize(ref body, FeedMark.SignedLength);
        _host.Step(HostInput.OfFrame(new(core), Frames.Make((byte)type, body)), default);
    }

    private sealed class Recorder : ILinks, IOutputWriters
    {
        public ReadOnlyMemory<byte> Last { get; private set; }

        public OutputProgress? Progress { get; private set; }

        public List<ulong> Starts { get; } = [];

        public bool TrySend(NodeIndex to, ReadOnlyMemory<byte> frame)
        {
            Last = frame;
            return true;
        }

        public bool IsUp(NodeIndex to) => true;

        public void Close(NodeIndex to, string reason) => Assert.Fail(reason);

        public void Open(uint output, int run, TenantOutput definition, OutputProgress progress)
        {
            Progress = progress;
            Starts.Add(progress.Position);
        }

        public void Write(uint output, in WriterItem item) => Assert.Fail("No item was sent.");

        public void Close(uint output)
        {
        }
    }
}
