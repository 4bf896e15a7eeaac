using Massif.Events;
using Massif.Outputs.Destinations.Elasticsearch;
using Massif.Outputs.Formats;
using Massif.Outputs.Tests.Destinations.Http;
using Microsoft.Extensions.Time.Testing;

namespace Massif.Outputs.Tests.Destinations;

public sealed class ElasticsearchDestinationTests : IAsyncLifetime
{
    private FakeElasticsearch _server = null!;

    private ElasticsearchDestinationOptions Options => new(Block.To(_server.Receiver));

    private int Bulks => _server.Receiver.Requests.Count(request => request.Path.Contains("_bulk", StringComparison.Ordinal));

    public async Task InitializeAsync() => _server = await FakeElasticsearch.StartAsync();

    public Task DisposeAsync() => _server.DisposeAsync().AsTask();

    [Fact]
    public async Task A_record_that_comes_again_is_there_once()
    {
        await using var destination = await Block.OpenAsync(Options);
        var block = Samples.Records(new EcsFormat(), Samples.FailedLogin, "<13>second");
        Assert.Same(WriteResult.Taken, await destination.WriteAsync([block[0]], default));
        Assert.Empty((await destination.WriteAsync(block, default)).Refused);
        Assert.Equal(["edge1/7/1/0", "edge1/7/1/1"], _server.Documents.Keys);
        Assert.Equal("203.0.113.7", _server.Documents["edge1/7/1/0"].GetProperty("source.ip").GetString());
    }

    [Fact]
    public async Task A_document_that_does_not_fit_the_mapping_is_refused_alone()
    {
        _server.Verdict = id => id == "r/1" ? (400, "document_parsing_exception", "failed to parse field [source.port]") : null;
        await using var destination = await Block.OpenAsync(Options);
        var result = await destination.WriteAsync(Documents(3), default);
        Assert.Equal(new(1, "document_parsing_exception: failed to parse field [source.port]"), Assert.Single(result.Refused));
        Assert.Equal(["r/0", "r/2"], _server.Documents.Keys);
        Assert.Equal(1, Bulks);
    }

    [Fact]
    public async Task Documents_that_the_cluster_could_not_take_are_sent_again_without_the_others()
    {
        var isBusy = true;
        _server.Verdict = id => isBusy && id == "r/1" ? (429, "es_rejected_execution_exception", "queue is full") : null;
        var time = new FakeTimeProvider();
        await using var destination = await Block.OpenAsync(Options, time);
        var write = destination.WriteAsync(Documents(3), default);
        await Wait.UntilAsync(() => _server.Documents.Count == 2);
        isBusy = false;
        Assert.Same(WriteResult.Taken, await write.DoneAsync(time));
        Assert.Equal(["r/0", "r/2", "r/1"], _server.Documents.Keys);
        Assert.Equal(2, _server.Receiver.Requests.Last().Body.Count(character => character == '\n'));
    }

    [Fact]
    public async Task A_cluster_that_stays_busy_ends_the_attempt()
    {
        _server.Verdict = _ => (503, "unavailable_shards_exception", "primary shard is not active");
        var time = new FakeTimeProvider();
        await using var destination = await Block.OpenAsync(Options, time);
        var failure = await Assert.ThrowsAsync<DestinationException>(() => destination.WriteAsync(Documents(2), default).DoneAsync(time));
        Assert.EndsWith("could not accept 2 documents: unavailable_shards_exception: primary shard is not active", failure.Message);
        Assert.Equal(5, Bulks);
    }

    [Theory]
    [InlineData(403, "security_exception")]
    [InlineData(404, "index_not_found_exception")]
    [InlineData(400, "validation_exception")]
    public async Task A_missing_right_or_stream_loses_no_record(int status, string type)
    {
        _server.Verdict = _ => (status, type, "no");
        await using var destination = await Block.OpenAsync(Options);
        var failure = await Assert.ThrowsAsync<DestinationException>(() => destination.WriteAsync(Documents(2), default));
        Assert.EndsWith($"for logs-massif-default: status {status}, {type}: no", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_body_that_is_too_large_is_halved()
    {
        _server.BodyMax = 200;
        await using var destination = await Block.OpenAsync(Options);
        Assert.Same(WriteResult.Taken, await destination.WriteAsync(Documents(10), default));
        Assert.Equal(10, _server.Documents.Count);
    }

    [Fact]
    public async Task A_long_id_is_replaced_by_its_hash()
    {
        await using var destination = await Block.OpenAsync(Options);
        var record = Documents(1)[0] with { Id = new(new string('é', 300)) };
        await destination.WriteAsync([record], default);
        await destination.WriteAsync([record], default);
        Assert.Equal(64, Assert.Single(_server.Documents).Key.Length);
    }

    [Fact]
    public async Task The_template_is_made_once_and_has_a_type_for_each_field()
    {
        await (await Block.OpenAsync(Options)).DisposeAsync();
        var (name, template) = Assert.Single(_server.Templates);
        Assert.Equal("logs-massif-default", name);
        Assert.Equal("logs-massif-default", template.GetProperty("index_patterns")[0].GetString());
        var fields = template.GetProperty("template").GetProperty("mappings").GetProperty("properties");
        Assert.Equal("date", fields.GetProperty("@timestamp").GetProperty("type").GetString());
        Assert.Equal("ip", fields.GetProperty("source.ip").GetProperty("type").GetString());
        var names = FieldNames.All.Where(field => field != EventField.Attributes).Select(FieldNames.NameOf);
        Assert.All(names, field => Assert.True(fields.TryGetProperty(field, out _), field));

        // What an operator has changed stays.
        _server.Templates[name] = default;
        await (await Block.OpenAsync(Options)).DisposeAsync();
        Assert.Equal(default, _server.Templates[name]);
    }

    [Fact]
    public async Task The_template_can_be_left_to_the_operator()
    {
        await (await Block.OpenAsync(Options with { Template = false })).DisposeAsync();
        Assert.Empty(_server.Receiver.Requests);
    }

    [Fact]
    public async Task A_format_without_timestamp_gets_one()
    {
        await using var destination = await Block.OpenAsync(Options);
        await destination.WriteAsync(Samples.Records(Options.Wrap(new TextFormat()), "<13>hello"), default);
        var document = Assert.Single(_server.Documents).Value;
        Assert.Equal("<13>hello\ufffd", document.GetProperty("message").GetString());
        Assert.StartsWith("2026-11-20T12:30:00", document.GetProperty("@timestamp").GetString(), StringComparison.Ordinal);

        var ecs = new EcsFormat();
        Assert.Same(ecs, Options.Wrap(ecs));
    }

    [Fact]
    public async Task Another_program_at_the_address_is_noticed()
    {
        await using var web = await HttpReceiver.StartAsync(_ => new(200, "<html>Welcome</html>"));
        await using var destination = await Block.OpenAsync(new ElasticsearchDestinationOptions(Block.To(web)));
        var failure = await Assert.ThrowsAsync<DestinationException>(() => destination.WriteAsync(Documents(1), default));
        Assert.EndsWith("returned an invalid bulk API response: <html>Welcome</html>", failure.Message, StringComparison.Ordinal);
    }

    private static IReadOnlyList<OutputRecord> Documents(int count) =>
        Block.Of([.. Enumerable.Repeat("""{"@timestamp":"2026-11-20T12:30:00Z"}""", count)]);
}
