using Massif.Contracts;
using static Massif.Broker.Tests.Host.TestBroker;

namespace Massif.Broker.Tests.Host;

/// <summary>An erasure reaches the queues (F14).</summary>
public sealed class QueueErasureTests
{
    private readonly TestBroker _broker = With(TopicNamed("a"));

    private bool IsStored => _broker.Disk.Files.Any(file =>
    {
        var bytes = new byte[_broker.Disk.LengthOf(file)];
        _broker.Disk.Read(file, 0, bytes);
        return bytes.AsSpan().IndexOf("jdoe"u8) >= 0;
    });

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void An_absent_subscriber_gets_only_the_other_messages_and_no_file_has_the_erased_ones(bool restarts)
    {
        _broker.Subscriber(id: "s").Drop();
        _broker.Order("a", "1", "jdoe 2", "3");
        _broker.Order("a", "jdoe 4");
        _broker.Order("a", "5");
        Assert.True(IsStored);

        Erase((1, 1), (2, 0));
        Assert.False(IsStored);
        if (restarts) _broker.Restart();
        _broker.Order("a", "6");
        var client = _broker.Connect("sub", "s");
        Assert.Equal(["1", "3", "5", "6"], client.Payloads);
        Assert.Equal(("edge1/7/1/2", null), (client.PropertyOf(1, "massif-id"), client.PropertyOf(0, "massif-gaps")));
    }

    [Fact]
    public void An_unacknowledged_message_is_not_resent_once_it_is_erased()
    {
        var first = _broker.Subscriber(id: "s");
        first.Acknowledges = false;
        _broker.Order("a", "1", "jdoe 2", "3");
        first.Drop();
        Erase((1, 1));
        Assert.Equal(["1", "3"], _broker.Connect("sub", "s").Payloads);
    }

    [Fact]
    public void The_queue_of_crash_tolerant_messages_is_emptied()
    {
        _broker.Change([TopicNamed("a") with { Tolerate = TopicTolerance.Crash }]);
        _broker.Subscriber(id: "s").Drop();
        _broker.Connect("pub").Publish("a", "jdoe");
        _broker.Receive(0, _broker.DirectFrames.First(frame => frame.Span.IndexOf("jdoe"u8) >= 0));
        _broker.Pass(1);
        Assert.True(IsStored);
        Erase((1, 0));
        Assert.False(IsStored);
        Assert.Empty(_broker.Connect("sub", "s").Payloads);
    }

    [Fact]
    public void Ordered_messages_wait_while_the_gateway_may_have_missed_an_erasure()
    {
        _broker.Subscriber(id: "s").Drop();
        _broker.Order("a", "1");
        _broker.Host.Withhold(isUnconfirmed: true, hasQuorum: false);
        var client = _broker.Connect("sub", "s");
        Assert.Empty(client.Payloads);
        _broker.Host.Withhold(isUnconfirmed: false, hasQuorum: true);
        _broker.Run();
        Assert.Equal(["1"], client.Payloads);
    }

    private void Erase(params (ulong Seq, ushort Index)[] events)
    {
        var erased = new ErasedIds();
        erased.Add(new(0, 0, 1, 0, [.. events.Select(one => Of(one.Seq, one.Index))], []));
        _broker.Host.Erase(erased);
        _broker.Run();
        Assert.False(_broker.Host.IsErasing);

        static ErasedBatchBits Of(ulong seq, ushort index) => new("edge1", 7, seq, ErasedBatchBits.BitsOf([index]));
    }
}
