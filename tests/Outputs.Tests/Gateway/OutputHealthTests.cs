using Massif.Domain;
using Massif.Outputs.Gateway;
using Massif.Provisioning;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Telemetry;

namespace Massif.Outputs.Tests.Gateway;

public sealed class OutputHealthTests : IDisposable
{
    private readonly string _directory = Scratch.CreateDirectory("massif-test-").FullName;
    private readonly Counters _counters = new();
    private readonly OutputHealth _health;

    public OutputHealthTests()
    {
        Assert.Empty(DomainMaker.Create(Path.Combine(_directory, "domain"), new() { RulesText = "", Gateways = 1 }));
        _health = new("archive", DomainDescription.Load(Path.Combine(_directory, "domain", "domain.yaml")).Domain!, _counters);
    }

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    [Fact]
    public void An_output_that_writes_nothing_for_a_minute_although_something_waits_is_in_error_until_it_moves()
    {
        Look(0, position: 5, waits: true);
        Look(60, position: 5, waits: true);
        Assert.Null(_health.Error);
        Look(61, position: 5, waits: true);
        Assert.Equal("output archive has written nothing since 1970-01-02 00:00:00 UTC: no room", _health.Error);
        Assert.Equal(1, Value("massif_output_stuck{output=\"archive\"}"));
        Look(62, position: 6, waits: true);
        Assert.Null(_health.Error);
        Assert.Equal(0, Value("massif_output_stuck{output=\"archive\"}"));
    }

    [Fact]
    public void An_output_for_which_nothing_waits_may_stand_as_long_as_it_likes()
    {
        Look(0, position: 5, waits: true);
        Look(50, position: 5, waits: false);
        Look(100, position: 5, waits: true); // The minute begins here.
        Look(159, position: 5, waits: true);
        Assert.Null(_health.Error);
    }

    [Fact]
    public void Messages_that_cannot_be_sent_are_an_error_although_their_alarms_are_written()
    {
        Look(0, position: 5, waits: false, fails: true);
        Look(30, position: 9, waits: true, fails: true); // Further alarms come meanwhile.
        Assert.Null(_health.Error);
        Look(61, position: 9, waits: false, fails: true);
        Assert.Equal("output archive has written nothing since 1970-01-02 00:00:00 UTC: no room", _health.Error);
        Look(62, position: 9, waits: false);
        Assert.Null(_health.Error);
    }

    [Fact]
    public void One_core_is_named_as_the_forwarder_and_none_behind_the_end()
    {
        Look(0, position: 5, waits: true);
        Assert.Equal([0, 1, 0, 0], Forwarders());
        _health.End();
        Assert.Equal([0, 0, 0, 0], Forwarders());
    }

    private IEnumerable<long> Forwarders() =>
        Enumerable.Range(1, 4).Select(i => Value($"massif_output_forwarder{{output=\"archive\",core=\"core{i}\"}}"));

    private void Look(long seconds, ulong position, bool waits, bool fails = false)
    {
        var (now, day) = (seconds * 1_000_000_000, 86_400L * 1_000_000_000);
        var clock = new ClockReading(new(now), day + now, ClockQuality.Sync, 0);
        _health.Look(clock, OutputProgress.Behind(position), new ReplicaId(1), waits, fails, "no room");
    }

    private long Value(string name) => _counters.All().Single(counter => counter.Name == name).Value;
}
