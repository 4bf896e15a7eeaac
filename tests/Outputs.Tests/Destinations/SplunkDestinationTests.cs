using Massif.Outputs.Destinations.Splunk;
using Massif.Outputs.Formats;
using Massif.Outputs.Tests.Destinations.Http;
using Microsoft.Extensions.Time.Testing;

namespace Massif.Outputs.Tests.Destinations;

public sealed class SplunkDestinationTests : IAsyncLifetime
{
    private readonly string _token = Path.GetTempFileName();
    private FakeSplunk _server = null!;

    private SplunkDestinationOptions Options => new(Block.To(_server.Receiver) with { TokenFile = _token });

    public async Task InitializeAsync()
    {
        await File.WriteAllTextAsync(_token, FakeSplunk.Token);
        _server = await FakeSplunk.StartAsync();
    }

    public async Task DisposeAsync()
    {
        await _server.DisposeAsync();
        File.Delete(_token);
    }

    [Fact]
    public async Task An_event_arrives_with_time_host_and_id()
    {
        var options = Options with { Index = "main", SourceType = "massif:ecs" };
        await using var destination = await Block.OpenAsync(options);
        await destination.WriteAsync(Samples.Records(options.Wrap(new EcsFormat()), Samples.FailedLogin), default);
        var item = Assert.Single(_server.Events);
        Assert.Equal(1_795_176_001m, item.GetProperty("time").GetDecimal(), 0);
        Assert.Equal("host1", item.GetProperty("host").GetString());
        Assert.Equal("main", item.GetProperty("index").GetString());
        Assert.Equal("massif", item.GetProperty("source").GetString());
        Assert.Equal("massif:ecs", item.GetProperty("sourcetype").GetString());
        Assert.Equal("edge1/7/1/0", item.GetProperty("fields").GetProperty("massif_id").GetString());
        Assert.Equal("203.0.113.7", item.GetProperty("event").GetProperty("source.ip").GetString());
    }

    [Fact]
    public async Task An_event_that_Splunk_would_delete_at_once_has_the_time_of_its_arrival()
    {
        await using var destination = await Block.OpenAsync(Options);
        await destination.WriteAsync(Samples.Records(Options.Wrap(new EcsFormat()), "<13>1 1970-01-02T00:00:00Z h app - - - x"), default);
        Assert.Equal(1_795_177_800m, Assert.Single(_server.Events).GetProperty("time").GetDecimal(), 0);
    }

    [Fact]
    public async Task A_block_is_written_when_the_indexer_has_confirmed_it()
    {
        var time = new FakeTimeProvider();
        var options = Options with { AcknowledgeTimeout = TimeSpan.FromHours(10) }; // Minutes pass here while a question is under way.
        await using var destination = await Block.OpenAsync(options, time);
        _server.QuestionsUntilIndexed = 3;
        var write = destination.WriteAsync(Events("1"), default);
        await Wait.UntilAsync(() => _server.QuestionsUntilIndexed == 2);
        Assert.False(write.IsCompleted);
        Assert.Same(WriteResult.Taken, await write.DoneAsync(time));
    }

    [Fact]
    public async Task A_block_that_comes_again_while_it_waits_for_the_indexer_is_not_sent_again()
    {
        // The time stands still, because a second question that is cancelled could use up the only confirmation.
        await using var destination = await Block.OpenAsync(Options, new FakeTimeProvider());
        _server.QuestionsUntilIndexed = int.MaxValue;
        var block = Events("1", "null", "2");
        using var end = new CancellationTokenSource();
        var write = destination.WriteAsync(block, end.Token);
        await Wait.UntilAsync(() => _server.QuestionsUntilIndexed < int.MaxValue);
        await end.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => write);
        _server.QuestionsUntilIndexed = 0;
        await destination.OpenAsync(default, default);
        Assert.Equal(1, Assert.Single((await destination.WriteAsync(block, default)).Refused).Index);
        Assert.Equal(2, _server.Events.Count);
    }

    [Fact]
    public async Task Events_are_sent_again_when_the_collector_counts_from_the_start_again()
    {
        await using var destination = await Block.OpenAsync(Options with { Http = Options.Http with { RequestMebibytes = 1 } });
        var (large, block) = (new string('x', 700_000), new List<OutputRecord>());
        block.AddRange(Events($"\"{large}\"", $"\"{large}\""));
        _server.OnTaken = () => _server.Restart();
        var failure = await Assert.ThrowsAsync<DestinationException>(() => destination.WriteAsync(block, default));
        Assert.Contains("restarted before acknowledging", failure.Message, StringComparison.Ordinal);
        _server.OnTaken = static () => { };
        await destination.WriteAsync(block, default);
        Assert.Equal(4, _server.Events.Count);
    }

    [Fact]
    public async Task A_block_that_the_indexer_does_not_confirm_is_not_written()
    {
        var time = new FakeTimeProvider();
        await using var destination = await Block.OpenAsync(Options, time);
        _server.QuestionsUntilIndexed = int.MaxValue;
        var failure = await Assert.ThrowsAsync<DestinationException>(() => destination.WriteAsync(Events("1"), default).DoneAsync(time));
        Assert.EndsWith("did not acknowledge the events within 300 s; resending them.", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_token_without_acknowledgement_is_found_at_the_start()
    {
        _server.Acknowledges = false;
        var failure = await Assert.ThrowsAsync<DestinationException>(() => Block.OpenAsync(Options));
        Assert.EndsWith("status 400, ACK is disabled", failure.Message, StringComparison.Ordinal);

        await using var destination = await Block.OpenAsync(Options with { Acknowledge = false });
        Assert.Same(WriteResult.Taken, await destination.WriteAsync(Events("1"), default));
    }

    [Fact]
    public async Task An_accepted_request_without_an_acknowledgment_is_not_repeated_and_the_next_one_waits()
    {
        await using var destination = await Block.OpenAsync(Options);
        _server.Acknowledges = false;
        Assert.Same(WriteResult.Taken, await destination.WriteAsync(Events("1"), default));
        await Assert.ThrowsAsync<DestinationException>(() => destination.WriteAsync(Events("2"), default));
        Assert.Single(_server.Events);
    }

    [Fact]
    public async Task A_wrong_token_is_found_at_the_start()
    {
        await File.WriteAllTextAsync(_token, "wrong");
        var failure = await Assert.ThrowsAsync<DestinationException>(() => Block.OpenAsync(Options));
        Assert.EndsWith("denied access to the gateway: status 403, Invalid token", failure.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public async Task Only_the_event_to_blame_is_refused_however_the_collector_counts(int countsFrom)
    {
        _server.CountsFrom = countsFrom;
        await using var destination = await Block.OpenAsync(Options);
        var result = await destination.WriteAsync(Events("0", "1", "null", "3", "4"), default);
        Assert.Equal(new(2, "Event field cannot be blank"), Assert.Single(result.Refused));
        Assert.Equal([0, 1, 3, 4], _server.Events.Select(item => item.GetProperty("event").GetInt32()));
    }

    [Fact]
    public void Text_is_an_event_too()
    {
        var records = Samples.Format((Options with { Host = "gateway" }).Wrap(new TextFormat()), "<13>a");
        Assert.Equal("\"host\":\"gateway\",\"event\":\"\\u003C13\\u003Ea\\uFFFD\"", Assert.Single(records));
    }

    private static IReadOnlyList<OutputRecord> Events(params string[] values) =>
        Block.Of([.. values.Select(value => $"\"event\":{value}")]);
}
