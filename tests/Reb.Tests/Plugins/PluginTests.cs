using Massif.Reb.Kernel;
using Massif.Reb.Links;
using Massif.Reb.Protocol;
using Massif.Reb.Tests.Kernel;
using Massif.Reb.Wire;
using Massif.Storage;

namespace Massif.Reb.Tests.Plugins;

/// <summary>A protocol and an application, each with one file and one line here, run beside those of a core replica.</summary>
public sealed class PluginTests : IDisposable
{
    private const long JournalLimit = 512 * 1024;
    private readonly HostWorld _world = new(constants: new() { Window = 16, DigestMemory = 256, CheckpointInterval = 64 });
    private readonly Dictionary<ReplicaId, GreetingProtocol> _greetings = [];
    private readonly Dictionary<ReplicaId, BatchCounter> _counters = [];

    public PluginTests() => _world.Add = kernel =>
    {
        _greetings[kernel.Self] = kernel.Add(new GreetingProtocol(kernel));
        kernel.Add(_counters[kernel.Self] = new BatchCounter());
    };

    [Fact]
    public void What_is_plugged_in_runs_over_a_restart_and_over_the_segments_that_retention_drops()
    {
        _world.StartAll(JournalLimit);
        Assert.All(_greetings, one => Assert.Equal(ReplicaSet.FirstOf(4).Without(one.Key), one.Value.Greeted));
        Publish(320);
        Assert.All(_counters.Values, counter => Assert.Equal(320, counter.Total));

        var disk = _world.Replicas[0]!.Disk.Reopened();
        Assert.NotEqual(1, RecordLog.Open(disk, "journal").OldestFile); // Where the greetings were logged and the first batches counted.
        _world.Kill(0);
        _world.Start(0, disk, JournalLimit);
        Assert.Equal(ReplicaSet.FirstOf(4).Without(new(0)), _greetings[new(0)].Greeted); // No frame was delivered yet.
        Assert.Equal(320, _counters[new(0)].Total);
        Publish(8);
        Assert.All(_counters.Values, counter => Assert.Equal(328, counter.Total));
    }

    [Fact]
    public void A_checkpoint_brings_the_state_of_every_application()
    {
        _world.StartAll(JournalLimit);
        _world.Kill(3);
        Publish(320);
        var again = _world.Start(3, journalLimit: JournalLimit);
        _world.Pass(3000);
        Assert.Single(again.Host.Gaps);
        Assert.Equal(320, _counters[new(3)].Total);
    }

    [Fact]
    public void A_frame_of_a_plugged_in_protocol_waits_for_what_its_turn_logged()
    {
        _world.Start(0);
        _world.Run();
        var replica = _world.Replicas[0]!;
        replica.Links.Take();
        replica.Take(HostWorld.Core(1), Frames.Make(GreetingProtocol.Greeting, "hello"u8));
        replica.Host.Step(HostInput.OfLinkUp(HostWorld.Core(1)), _world.Now);
        replica.Host.EndTurn(_world.Now);
        Assert.Empty(replica.Links.Sent);
        replica.AnswerDisk();
        Assert.Contains(replica.Links.Sent, sent => sent.Frame.Span[5] == GreetingProtocol.Greeting);

        replica.Take(HostWorld.Core(2), Frames.Make(GreetingProtocol.Greeting, "what"u8));
        Assert.Equal(HostWorld.Core(2), Assert.Single(replica.Links.Closed).To);
    }

    [Theory]
    [InlineData((byte)FrameType.Votes, (byte)100, "other and broadcast both own frames of type 17.")]
    [InlineData((byte)100, (byte)17, "other and broadcast both own journal records of kind 17.")]
    [InlineData((byte)FrameType.Envelope, (byte)100, "other cannot own frames of type 16; protocols begin at 17.")]
    [InlineData((byte)100, (byte)1, "other cannot own journal records of kind 1; protocols begin at 16.")]
    public void Two_owners_of_one_number_are_refused_at_the_start(byte frameType, byte recordKind, string message)
    {
        _world.Add = kernel => kernel.Add(new Other(frameType, recordKind));
        Assert.Equal(message, Assert.Throws<ArgumentException>(() => _world.Start(0)).Message);
    }

    [Fact]
    public void Two_applications_of_one_name_are_refused_at_the_start()
    {
        _world.Add = kernel =>
        {
            kernel.Add(new BatchCounter());
            kernel.Add(new BatchCounter());
        };
        Assert.StartsWith("Two applications have the name counter", Assert.Throws<ArgumentException>(() => _world.Start(0)).Message,
            StringComparison.Ordinal);
    }

    [Fact]
    public void A_journal_with_the_state_of_another_application_or_a_newer_version_is_refused_and_a_new_one_begins_with_the_next_batch()
    {
        _world.Add = null;
        _world.StartAll(JournalLimit);
        Publish(160);
        var disk = _world.Replicas[0]!.Disk.Reopened();
        _world.Kill(0);
        var counter = new BatchCounter();
        _world.Add = kernel => kernel.Add(counter);
        _world.Start(0, disk, JournalLimit);
        Assert.InRange(counter.Total, 0, 159); // The batches after the last snapshot, which are applied again.
        var before = counter.Total;
        Publish(160);
        Assert.Equal(before + 160, counter.Total);

        disk = _world.Replicas[0]!.Disk.Reopened();
        _world.Kill(0);
        _world.Add = kernel => kernel.Add(new BatchCounter { Version = 0 });
        Assert.StartsWith("The journal has version 1 of the state of counter, but this program reads version 0.",
            Assert.Throws<StorageFormatException>(() => _world.Start(0, disk.Reopened(), JournalLimit)).Message, StringComparison.Ordinal);
        _world.Add = null;
        Assert.StartsWith("The journal has the state of counter, which this version does not support.",
            Assert.Throws<StorageFormatException>(() => _world.Start(0, disk.Reopened(), JournalLimit)).Message, StringComparison.Ordinal);
    }

    public void Dispose() => _world.Dispose();

    private void Publish(int count)
    {
        for (var sent = 0; sent < count; sent += 8)
        {
            for (var i = 0; i < 8; i++) _world.Source!.Publish(new string('x', 8000));
            _world.Pass(30);
        }
    }

    private sealed class Other(byte frameType, byte recordKind) : IProtocol
    {
        public string Name => "other";

        public IReadOnlyCollection<byte> FrameTypes => [frameType];

        public IReadOnlyCollection<RecordKind> RecordKinds => [new(recordKind)];
    }
}
