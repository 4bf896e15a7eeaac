using System.Collections.Concurrent;
using System.Text;
using Massif.Domain;
using Massif.Events;
using Massif.Outputs.Gateway;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace Massif.Outputs.Tests.Gateway;

/// <summary>Whose fault a rejection is. The destination rejects records that start with "bad", and all while it is broken.</summary>
public sealed class DeliveryTests : IDisposable
{
    private readonly string _folder = Scratch.CreateDirectory("massif-delivery-").FullName;
    private readonly FakeTimeProvider _time = new();
    private readonly ConcurrentQueue<string> _taken = new();
    private OutputProgress _progress = OutputProgress.Behind(0);
    private string _error = "";
    private volatile bool _isBroken;
    private int _attempts;

    private IEnumerable<string> Rejected
    {
        get
        {
            var path = Path.Combine(_folder, "siem.refused.jsonl");
            return File.Exists(path)
                ? File.ReadAllLines(path).Select(line => Encoding.UTF8.GetString(RejectionLine.Read(line)!.Value.Record.Bytes.Span))
                : [];
        }
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public async Task One_rejected_record_on_a_quiet_feed_neither_stalls_nor_delays_the_output()
    {
        var delivery = await StartAsync();
        await delivery.WriteAsync(Block(1, "bad"), new(1)).WaitAsync(Wait.Hang); // The clock stands still, so a pause would never end.
        await delivery.ContinueAsync();
        Assert.Equal((1UL, 1UL, ""), (_progress.Position, _progress.Refused, _error));
        Assert.Equal(["bad"], Rejected);

        delivery = await StartAsync();
        await delivery.WriteAsync(Block(2, "good"), new(2)).WaitAsync(Wait.Hang);
        Assert.Equal((2UL, 1UL, 1UL, ""), (_progress.Position, _progress.Records, _progress.Refused, _error));
        Assert.Equal(["bad"], Rejected);
        Assert.Null(delivery.Pause);
    }

    [Fact]
    public async Task A_destination_that_rejects_everything_stalls_the_output_and_later_gets_everything_across_restarts()
    {
        _isBroken = true;
        var delivery = await StartAsync();
        for (var seq = 1UL; seq <= 3; seq++) await PassAsync(delivery.WriteAsync(Block(seq, $"{seq}"), new(seq)));
        Assert.EndsWith("wrong setting", _error, StringComparison.Ordinal);
        Assert.Equal(0UL, _progress.Refused);
        Assert.Empty(Rejected);
        for (var i = 0; i < 10; i++) await delivery.ContinueAsync();
        Assert.Equal(TimeSpan.FromSeconds(10), delivery.Pause);

        delivery = await StartAsync();
        _isBroken = false;
        await PassAsync(delivery.WriteAsync([.. Block(3, "3"), .. Block(4, "4")], new(4))); // The last position was not saved.
        Assert.Equal(["1", "2", "3", "4"], _taken);
        Assert.Equal((4UL, 0UL, ""), (_progress.Records, _progress.Refused, _error));
        Assert.Empty(Directory.GetFiles(_folder));
    }

    [Fact]
    public async Task Held_records_are_delivered_on_a_quiet_feed_even_if_the_oldest_is_invalid()
    {
        _isBroken = true;
        var delivery = await StartAsync();
        await delivery.WriteAsync(Block(1, "bad", "a", "b"), new(1));
        _isBroken = false;
        for (var i = 0; i < 2; i++) await delivery.ContinueAsync();
        Assert.Equal(["a", "b"], _taken.Order());
        Assert.Equal(["bad"], Rejected);
        Assert.Equal((2UL, 1UL, ""), (_progress.Records, _progress.Refused, _error));
    }

    [Fact]
    public async Task A_run_of_invalid_records_does_not_block_a_valid_one()
    {
        var delivery = await StartAsync();
        await delivery.WriteAsync(Block(1, "bad1", "bad2"), new(1));
        await PassAsync(delivery.WriteAsync(Block(2, "good"), new(2)));
        Assert.Equal(["good"], _taken);
        Assert.Equal(["bad1", "bad2"], Rejected);
        Assert.Equal((2UL, ""), (_progress.Refused, _error));
    }

    [Fact]
    public async Task The_position_stops_when_no_more_can_be_held()
    {
        _isBroken = true;
        var delivery = await StartAsync();
        var large = new string('x', HeldRecords.BytesMax / 2);
        await delivery.WriteAsync(Block(1, large, large), new(1));
        var write = delivery.WriteAsync(Block(2, "next"), new(2));
        await Wait.UntilAsync(() =>
        {
            _time.Advance(TimeSpan.FromSeconds(10));
            return write.IsCompleted || Volatile.Read(ref _attempts) > 6;
        });
        Assert.Equal((1UL, 0UL), (_progress.Position, _progress.Refused));
        _isBroken = false;
        await PassAsync(write);
        Assert.Equal((2UL, 3UL, 3), (_progress.Position, _progress.Records, _taken.Count));
    }

    [Fact]
    public async Task A_retry_by_an_operator_ends_a_stall()
    {
        await (await StartAsync()).WriteAsync(Block(1, "bad1", "bad2"), new(1));
        Assert.NotEqual("", _error);
        var delivery = await StartAsync(retries: 1);
        Assert.Equal(["bad1", "bad2"], Rejected);
        Assert.Equal((2UL, "", null), (_progress.Refused, _error, delivery.Pause));
    }

    [Fact]
    public async Task A_retry_ends_a_stall_when_the_file_of_rejected_records_is_full()
    {
        await using (var file = File.Create(Path.Combine(_folder, "siem.refused.jsonl")))
        {
            file.Position = RefusedRecords.BytesMax;
            file.WriteByte((byte)'\n');
        }

        _isBroken = true;
        await (await StartAsync()).WriteAsync(Block(1, "bad", "good"), new(1));
        _isBroken = false;
        var delivery = await StartAsync(retries: 1);
        Assert.Equal(["good"], _taken);
        Assert.Equal(["bad"], Rejected);
        Assert.Equal((1UL, "", null), (_progress.Refused, _error, delivery.Pause));
    }

    [Fact]
    public async Task A_held_event_keeps_its_edge_for_routing()
    {
        await (await StartAsync()).WriteAsync(Block(1, "bad"), new(1));
        var held = new HeldRecords(_folder, "siem");
        held.Load();
        Assert.Equal("edge1", Assert.Single(held.All).Record.Id.Edge);
    }

    private static OutputRecord[] Block(ulong seq, params string[] texts) =>
        [.. texts.Select((text, index) => new OutputRecord(new(new EventId("edge1", 7, seq, index)), 1, Encoding.UTF8.GetBytes(text)))];

    private async Task PassAsync(Task write)
    {
        await Wait.UntilAsync(() =>
        {
            if (!write.IsCompleted) _time.Advance(TimeSpan.FromSeconds(10));
            return write.IsCompleted;
        });
        await write;
    }

    private async Task<Delivery> StartAsync(int retries = 0)
    {
        var context = new DestinationContext("siem", DomainTenant.Default, _folder, _time, NullLogger.Instance);
        var link = new DestinationLink(new ScriptedDestination(Judge), context, default, error => Report(null, error), default);
        var delivery = new Delivery(link, context, _progress, Report, default);
        await delivery.StartAsync(retries);
        return delivery;
    }

    private ValueTask Report(OutputProgress? progress, string error)
    {
        (_progress, _error) = (progress ?? _progress, error);
        return default;
    }

    private Task<IReadOnlyList<RefusedRecord>> Judge(IReadOnlyList<string> texts, CancellationToken cancel)
    {
        var rejected = new List<RefusedRecord>();
        foreach (var (index, text) in texts.Index())
        {
            if (_isBroken) rejected.Add(new(index, "wrong setting"));
            else if (text.StartsWith("bad", StringComparison.Ordinal)) rejected.Add(new(index, "invalid"));
            else _taken.Enqueue(text);
        }

        Interlocked.Increment(ref _attempts);
        return Task.FromResult<IReadOnlyList<RefusedRecord>>(rejected);
    }
}
