using System.Globalization;
using Massif.Contracts;
using Massif.Reb.Protocol;
using static Massif.Broker.Tests.Host.TestBroker;

namespace Massif.Broker.Tests.Host;

public sealed class LossTests
{
    private readonly TestBroker _broker =
        With(TopicNamed("a") with { Queue = 2, KeepSeconds = 2 }, TopicNamed("b") with { KeepSeconds = 9 });

    public LossTests()
    {
        var client = _broker.Subscriber(id: "s");
        client.Subscribe(Topic.Lost);
        client.Drop();
    }

    [Fact]
    public void Expired_messages_are_counted_and_not_delivered()
    {
        _broker.Order("a", "1", "2");
        _broker.Order(BundleOf("b", ["3"], properties: """{"expiry_seconds":2}"""));
        _broker.Order(BundleOf("b", ["4"], properties: """{"expiry_seconds":8}"""));
        _broker.Pass(3);
        var client = _broker.Connect("sub", "s");
        Assert.Equal([Notice(expired: 3), "4"], client.Payloads);
        Assert.Equal(("3", 5u), (client.PropertyOf(1, "massif-lost"), client.Messages[1].MessageExpiryInterval));
        Assert.Equal(3, _broker.Count("dropped_total{reason='expired'}"));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_clock_step_expires_no_session_and_no_message(bool atBoot)
    {
        _broker.Order("b", "1");
        _broker.StepSeconds = 365 * 86_400;
        if (atBoot) _broker.Restart();
        _broker.Pass(2);
        Assert.Equal(["1"], _broker.Connect("sub", "s").Payloads);
    }

    [Fact]
    public void A_queue_keeps_the_newest_messages_of_its_topic_across_a_restart()
    {
        _broker.Order("a", "1", "2", "3");
        _broker.Order("b", "x");
        _broker.Restart();
        _broker.Order("a", "4");
        Assert.Equal([Notice(overflow: 2), "3", "x", "4"], _broker.Connect("sub", "s").Payloads);
    }

    [Fact]
    public void A_subscriber_that_keeps_up_gets_a_burst_that_exceeds_the_queue()
    {
        var client = _broker.Connect("sub", "s");
        _broker.Order("a", "1", "2", "3", "4");
        Assert.Equal(["1", "2", "3", "4"], client.Payloads);
    }

    [Fact]
    public void Messages_in_deleted_files_are_counted_exactly()
    {
        Fill(300);
        _broker.Pass(1);
        Assert.InRange(_broker.Disk.UsedBytes, 10_000_000, 17_000_000);
        _broker.Restart();
        var payloads = _broker.Connect("sub", "s").Payloads;
        var lost = 301 - payloads.Count;
        Assert.Equal(Notice(overflow: lost), payloads[0]);
        Assert.Equal(Enumerable.Range(lost, 300 - lost), payloads[1..].Select(text => int.Parse(text, CultureInfo.InvariantCulture)));
    }

    [Theory]
    [InlineData(0, StreamClass.Bulk, false)]
    [InlineData(5, StreamClass.Bulk, true)]
    [InlineData(0, StreamClass.Urgent, true)]
    public void A_flood_displaces_no_message_if_it_has_a_rate_limit_or_another_class(int rate, StreamClass quiet, bool isKept)
    {
        _broker.Options.Clients["pub"] = new(ConnectionsMax: 1, MessagesPerSecond: rate);
        _broker.Order(BundleOf("b", ["quiet"]), quiet);
        var flooder = _broker.Connect("pub");
        for (var i = 0; i < 200; i++)
        {
            flooder.Publish("a", new('x', 100_000));
            _broker.Store();
        }

        _broker.Pass(1);
        Assert.Equal(isKept, _broker.Connect("sub", "s").Payloads.Contains("quiet"));
    }

    [Fact]
    public void Expired_files_are_deleted()
    {
        Fill(70);
        _broker.Pass(10);
        Assert.InRange(_broker.Disk.UsedBytes, 0, 2_300_000);
        Assert.Equal([Notice(expired: 70)], _broker.Connect("sub", "s").Payloads);
    }

    [Fact]
    public void Messages_from_a_wrong_time_and_after_its_reset_expire_on_time()
    {
        _broker.LagSeconds = -365 * 86_400;
        _broker.Order("a", "wrong");
        Fill(40);
        _broker.LagSeconds = 0;
        _broker.Order("a", "right");
        Fill(40);
        _broker.Pass(10);
        Assert.InRange(_broker.Disk.UsedBytes, 0, 2_300_000);
        _broker.Order("b", "new");
        Assert.Equal([Notice(expired: 82), "new"], _broker.Connect("sub", "s").Payloads);
    }

    [Fact]
    public void What_the_cores_or_another_gateway_lack_is_a_gap()
    {
        Assert.Equal([Notice(gaps: 1)], new TestBroker(_broker.Registers, start: 50).Connect("sub", "s").Payloads);
        var client = _broker.Subscriber();
        _broker.Host.Feed.Add(_broker.Position = 9, null, default, isGap: true);
        _broker.Order("b", "1", "2");
        Assert.Equal(("1", null), (client.PropertyOf(0, "massif-gaps"), client.PropertyOf(1, "massif-gaps")));
    }

    [Fact]
    public void A_damaged_file_is_a_gap()
    {
        Fill(30);
        Assert.True(_broker.Disk.Flip(_broker.Disk.Files.First(file => file.StartsWith("mqtt_bulk", StringComparison.Ordinal))));
        _broker.Restart();
        var payloads = _broker.Connect("sub", "s").Payloads;
        Assert.Contains(Notice(gaps: 1), payloads);
        Assert.Equal("29", payloads[^1].Trim());
    }

    [Fact]
    public void A_durable_record_that_is_cut_off_is_a_gap()
    {
        _broker.Order("b", "1");
        var file = _broker.Disk.Files.Last(file => file.StartsWith("mqtt_bulk", StringComparison.Ordinal));
        _broker.Disk.Truncate(file, _broker.Disk.LengthOf(file) - 1);
        _broker.Restart();
        Assert.Equal([Notice(gaps: 1)], _broker.Connect("sub", "s").Payloads);
    }

    [Fact]
    public void A_message_that_is_too_large_for_the_client_is_counted()
    {
        _broker.Order("b", new string('x', 300), "small");
        Assert.Equal([Notice(rejected: 1), "small"], _broker.Connect("sub", "s", connect => connect.MaximumPacketSize = 90).Payloads);
    }

    private static string Notice(int expired = 0, int overflow = 0, int rejected = 0, int gaps = 0) =>
        $$"""{"expired":{{expired}},"overflow":{{overflow}},"rejected":{{rejected}},"gaps":{{gaps}},"crash_gaps":0}""";

    private void Fill(int messages)
    {
        for (var i = 0; i < messages; i++) _broker.Order("b", $"{i}".PadRight(100_000));
    }
}
