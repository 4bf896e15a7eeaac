using Massif.Simulation.Pairs;

namespace Massif.Simulation.Tests;

/// <summary>Two machines are one edge: what it acknowledges survives the loss of one of them, and comes once.</summary>
public sealed class PairWorldTests : IDisposable
{
    private readonly PairWorld _world = new(1);
    private readonly PairMachine _one;
    private readonly PairMachine _other;

    public PairWorldTests()
    {
        _world.Begin();
        (_one, _other) = (_world.Machines[0], _world.Machines[1]);
        _world.Pass(1_000);
        Assert.True(_one.IsTogether && _other.IsTogether);
    }

    [Fact]
    public void What_is_acknowledged_is_on_both_and_comes_from_the_other_machine_when_one_is_gone()
    {
        _one.ReachesCores = false;
        _world.AreLinked = false;
        var line = _one.Receive();
        _world.Pass(1_000);
        Assert.DoesNotContain(line, _world.Acknowledged.Keys);
        _world.AreLinked = true;
        _world.Pass(2_000);
        Assert.Equal([1, 2], _world.Acknowledged[line]);
        _one.Stop(); // With its disk.
        _world.Pass(6_000);
        Assert.DoesNotContain(line, _world.Delivered);
        _world.Pass(6_000);
        Assert.Contains(line, _world.Delivered);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_machine_that_takes_over_a_source_repeats_no_line_of_the_other_one(bool restarts)
    {
        _one.ReachesCores = false;
        _one.Read("first", new(Origin: 7, Number: 1));
        _world.Pass(2_000);
        _one.Stop();
        if (restarts)
        {
            _other.Stop();
            _other.Start();
        }

        _other.Read("first", new(Origin: 7, Number: 1));
        _other.Read("second", new(Origin: 7, Number: 2));

        Assert.Null(Record.Exception(() => _world.Pass(15_000))); // The world refuses a duplicate.
        Assert.Equal(["first", "second"], _world.Delivered.Order(StringComparer.Ordinal));
    }

    [Fact]
    public void A_copy_that_is_not_durable_is_not_confirmed()
    {
        _one.ReachesCores = false;
        var usedBefore = _other.Disk.UsedBytes;
        var line = _one.Receive();
        for (var step = 0; step < 50 && _other.Disk.UsedBytes == usedBefore; step++) _world.Pass(20);
        Assert.NotEqual(usedBefore, _other.Disk.UsedBytes);
        _other.Disk.TotalBytes = 0; // It has taken the copy, and fails to sync it.
        _world.Pass(1_000);
        Assert.DoesNotContain(line, _world.Acknowledged.Keys);
    }

    [Fact]
    public void A_machine_goes_on_alone_and_says_so()
    {
        _one.ReachesCores = false;
        _other.Stop();
        var line = _one.Receive();
        _world.Pass(1_000);
        Assert.Empty(_world.Acknowledged);
        _world.Pass(4_000);
        Assert.Equal([1], _world.Acknowledged[line]);
        Assert.False(_one.IsTogether);
        Assert.Equal("machine 2 of this edge is not responding: acknowledged events are stored on this machine only", _one.News);
        _one.HearOtherVersion();
        _world.Pass(100);
        Assert.StartsWith("machine 2 of this edge runs a different version", _one.News, StringComparison.Ordinal);
        _other.Start();
        _world.Pass(2_000);
        Assert.True(_one.IsTogether);
        Assert.StartsWith("both machines of this edge are in sync", _one.News, StringComparison.Ordinal);
    }

    [Fact]
    public void A_machine_that_gets_an_old_copy_of_its_disk_does_not_use_a_number_twice()
    {
        _one.ReachesCores = _other.ReachesCores = false;
        var first = _one.Receive();
        _world.Pass(500);
        var copy = _one.Disk.Duplicate();
        var lost = _one.Receive();
        _world.Pass(500);
        Assert.Equal([1, 2], _world.Acknowledged[lost]);
        _one.Stop();
        _other.Stop(); // So it has to find its copy again.
        _other.Start();
        _one.Disk.Wipe();
        _one.Disk.Restore(copy);
        _one.Start();
        var next = _one.Receive();
        _world.Pass(1_000);
        _one.ReachesCores = _other.ReachesCores = true;
        _world.Pass(15_000);
        Assert.Equal([first, lost, next], _world.Delivered.Order(StringComparer.Ordinal));
    }

    [Fact]
    public void What_an_old_copy_of_a_disk_has_held_back_gets_a_new_number_also_after_a_crash()
    {
        _one.ReachesCores = _other.ReachesCores = false;
        var first = _one.Receive();
        _world.Pass(500);
        var copy = _one.Disk.Duplicate();
        var lost = _one.Receive();
        _world.Pass(500);
        _one.Stop();
        _one.Disk.Wipe();
        _one.Disk.Restore(copy);
        _world.AreLinked = false;
        _one.Start();
        var held = _one.Receive(); // It has the number of the lost line.
        _world.Pass(500);
        _one.CutPower();

        _one.Start();
        _one.ReachesCores = _other.ReachesCores = _world.AreLinked = true;
        _world.Pass(15_000);
        Assert.Equal([first, lost, held], _world.Delivered.Order(StringComparer.Ordinal));
    }

    [Fact]
    public void A_machine_that_does_not_reach_the_replicas_has_its_events_sent_by_the_other_one()
    {
        _one.ReachesCores = false;
        var line = _one.Receive();
        _world.Pass(12_000);
        Assert.Contains(line, _world.Delivered);
        Assert.True(_one.IsTogether);
    }

    [Fact]
    public void Two_machines_that_begin_with_the_same_disk_find_numbers_of_their_own()
    {
        _one.ReachesCores = _other.ReachesCores = false;
        _world.LoseDisk(_one); // Neither knows numbers of the other one.
        _world.LoseDisk(_other);
        _one.Start();
        var first = _one.Receive();
        _world.Pass(4_000);
        _one.Stop();
        _other.Disk.Restore(_one.Disk.Duplicate());
        _world.Begin();
        string[] all = [first, _one.Receive(), _other.Receive()];
        _world.Pass(1_000);
        _one.ReachesCores = _other.ReachesCores = true;
        _world.Pass(15_000);
        Assert.Equal(all, _world.Delivered.Order(StringComparer.Ordinal));
        Assert.Equal(all, _world.Acknowledged.Keys.Order(StringComparer.Ordinal));
    }

    [Fact]
    public void A_machine_that_starts_alone_with_an_old_copy_of_its_disk_uses_new_numbers()
    {
        _one.Receive();
        _world.Pass(1_000);
        var copy = _one.Disk.Duplicate();
        _one.ReachesCores = _other.ReachesCores = false;
        var lost = _one.Receive();
        _world.Pass(1_000);
        Assert.Equal([1, 2], _world.Acknowledged[lost]);
        _one.Stop();
        _one.Disk.Wipe();
        _one.Disk.Restore(copy);
        _world.AreLinked = false;
        _one.ReachesCores = true;
        _one.Start();
        var next = _one.Receive();
        _world.Pass(12_000);
        Assert.Contains(next, _world.Delivered); // It does not wait for ever for the other machine.
        _other.ReachesCores = _world.AreLinked = true;
        _world.Pass(15_000);
        Assert.Contains(lost, _world.Delivered);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public void Two_machines_with_the_same_disk_that_do_not_hear_each_other_use_different_numbers(int owner)
    {
        var (one, other) = (_world.Machines[owner], _world.Machines[1 - owner]);
        one.Receive();
        _world.Pass(1_000);
        one.Stop();
        _world.LoseDisk(other);
        other.Disk.Restore(one.Disk.Duplicate());
        _world.AreLinked = false;
        _world.Begin();
        string[] sent = [one.Receive(), other.Receive()];
        _world.Pass(5_000);
        sent = [.. sent, one.Receive(), other.Receive()];
        _world.Pass(1_000);
        _world.AreLinked = true;
        _world.Pass(15_000);
        Assert.Superset(sent.ToHashSet(), _world.Delivered.ToHashSet());
        Assert.True(_one.IsTogether && _other.IsTogether);
    }

    [Fact]
    public void Machines_that_need_some_seconds_to_find_each_other_keep_their_numbers()
    {
        for (var start = 0; start < 3; start++)
        {
            foreach (var machine in _world.Machines) machine.Stop();
            _world.AreLinked = false;
            _world.Begin();
            var line = _one.Receive();
            _world.Pass(6_000);
            _world.AreLinked = true;
            _world.Pass(2_000);
            Assert.Contains(line, _world.Delivered);
        }

        Assert.Equal([1, 1], _world.Machines.Select(_world.IncarnationsOf));
    }

    [Fact]
    public void A_machine_that_starts_alone_again_and_again_keeps_its_numbers()
    {
        _other.Stop();
        for (var start = 0; start < 4; start++)
        {
            _one.Stop();
            _one.Start();
            _one.Receive();
            _world.Pass(12_000);
        }

        // The replicas keep a place for each incarnation of a stream, and have few of them.
        Assert.Equal(2, _world.IncarnationsOf(_one));
    }

    [Fact]
    public void A_machine_whose_partner_was_given_up_goes_on_with_what_it_held_back()
    {
        _one.ReachesCores = false;
        _other.Stop();
        _one.Stop();
        _one.Start();
        var held = _one.Receive();
        _world.Pass(500);
        _one.Stop();
        _one.ReachesCores = true;
        _one.Start(hasPartner: false);
        _world.Pass(500);
        Assert.Contains(held, _world.Delivered);
        Fill(_one, 40); // So that the files with the first batches go.
        _world.Pass(2_000);
        _one.Stop();
        _one.Start(hasPartner: false);
        var last = _one.Receive();
        _world.Pass(500);
        Assert.Contains(last, _world.Delivered);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public void A_machine_does_not_hold_back_more_than_it_can_keep_in_memory()
    {
        _other.Stop();
        _one.Stop();
        _one.ReachesCores = false;
        _one.Start();
        _one.Receive();
        _world.Pass(500);
        Fill(_one, 70);
        _one.ReachesCores = true;
        _world.Pass(1_000);
        Assert.Equal(1, _world.IncarnationsOf(_one));
        Assert.Superset(_world.Acknowledged.Keys.ToHashSet(), _world.Delivered.ToHashSet());
    }

    public void Dispose() => _world.Dispose();

    /// <summary>Receives so many megabytes that cannot be packed well.</summary>
    private void Fill(PairMachine machine, int megabytes)
    {
        var (random, bytes) = (new Random(1), new byte[6_000]);
        for (var i = 0; i < megabytes * 1_048_576 / bytes.Length; i++)
        {
            random.NextBytes(bytes);
            machine.Receive(Convert.ToBase64String(bytes)[..7_900]);
            if (i % 100 == 0) _world.Pass(200);
        }
    }
}
