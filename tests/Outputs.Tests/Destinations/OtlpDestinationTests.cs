using System.Text.Json;
using Massif.Outputs.Destinations.Otlp;
using Massif.Outputs.Formats;
using Massif.Outputs.Tests.Destinations.Http;

namespace Massif.Outputs.Tests.Destinations;

public sealed class OtlpDestinationTests
{
    [Fact]
    public async Task Records_are_the_log_records_of_one_request()
    {
        await using var receiver = await HttpReceiver.StartAsync(_ => new(200, "{}"));
        await using var destination = await Block.OpenAsync(new OtlpDestinationOptions(Block.To(receiver)));
        Assert.Same(WriteResult.Taken, await destination.WriteAsync(LogRecords(2), default));
        var request = Assert.Single(receiver.Requests);
        Assert.Equal(("/v1/logs", "application/json"), (request.Path, request.Headers["Content-Type"]));
        Assert.Equal(["record 0", "record 1"], Bodies(request));
    }

    [Theory]
    [InlineData("""{"partialSuccess":{"rejectedLogRecords":"2","errorMessage":"too old"}}""")]
    [InlineData("""{"partialSuccess":{"rejectedLogRecords":2,"errorMessage":"too old"}}""")]
    [InlineData("\n\v\b\u0002\u0012\atoo old")] // Protocol Buffers
    public async Task Refused_records_are_counted_and_not_sent_again(string answer)
    {
        await using var receiver = await HttpReceiver.StartAsync(_ => new(200, answer));
        await using var destination = await Block.OpenAsync(new OtlpDestinationOptions(Block.To(receiver)));
        var all = await destination.WriteAsync(LogRecords(2), default);
        Assert.Equal([new(0, "too old"), new(1, "too old")], all.Refused);
        Assert.Equal(0, all.Undecided);
        var some = await destination.WriteAsync(LogRecords(5), default);
        Assert.Equal(2, some.Refused.Count);
        Assert.Equal("2 of 5 records were rejected, possibly not this one: too old", some.Refused[0].Reason);
        Assert.Equal(2, receiver.Requests.Count);
    }

    [Theory]
    [InlineData("")]
    [InlineData("not JSON")]
    [InlineData("[]")]
    [InlineData("\n\u0002\b")]
    [InlineData("""{"partialSuccess":null}""")]
    [InlineData("""{"partialSuccess":{"rejectedLogRecords":"many"}}""")]
    [InlineData("""{"partialSuccess":{}}""")]
    [InlineData("""{"partialSuccess":{"errorMessage":"use a newer version"}}""")]
    public async Task A_warning_refuses_nothing(string answer)
    {
        await using var receiver = await HttpReceiver.StartAsync(_ => new(200, answer));
        await using var destination = await Block.OpenAsync(new OtlpDestinationOptions(Block.To(receiver)));
        Assert.Same(WriteResult.Taken, await destination.WriteAsync(LogRecords(2), default));
    }

    [Fact]
    public async Task A_record_that_cannot_be_read_is_refused_alone()
    {
        await using var receiver = await HttpReceiver.StartAsync(request =>
            Bodies(request).Contains("record 3") ? new(400, """{"code":3,"message":"cannot parse"}""") : new(200, "{}"));
        await using var destination = await Block.OpenAsync(new OtlpDestinationOptions(Block.To(receiver)));
        var result = await destination.WriteAsync(LogRecords(8), default);
        Assert.Equal(new(3, "cannot parse"), Assert.Single(result.Refused));
    }

    [Theory]
    [InlineData(503, "{}")]
    [InlineData(500, "{}")]
    public async Task Anything_else_is_no_success(int status, string answer)
    {
        await using var receiver = await HttpReceiver.StartAsync(_ => new(status, answer));
        await using var destination = await Block.OpenAsync(new OtlpDestinationOptions(Block.To(receiver)));
        await Assert.ThrowsAsync<DestinationException>(() => destination.WriteAsync(LogRecords(1), default));
    }

    [Theory]
    [InlineData("entry too far behind, entry timestamp is: 2026-11-17T08:00:00Z, oldest acceptable timestamp is: 2026-11-20T11:30:00Z',")]
    [InlineData("has timestamp too old: 2026-11-17T08:00:00Z, oldest acceptable timestamp is: 2026-11-20T12:30:00+01:00")]
    public async Task A_record_that_is_too_old_for_Loki_is_resent_at_its_arrival(string error)
    {
        const string Old = "1794902400000000000", Recent = "1795176001000000000";
        await using var receiver = await HttpReceiver.StartAsync(request => Times(request).Contains(Old) ? new(400, error) : new(200, ""));
        await using var destination = await Block.OpenAsync(new OtlpDestinationOptions(Block.To(receiver)));
        const string Late = "<13>1 2026-11-17T08:00:00Z h app - - - late";
        var records = Samples.Records(new OtelFormat(), Late, Late, Samples.FailedLogin);
        Assert.Same(WriteResult.Taken, await destination.WriteAsync(records, default));
        Assert.Equal([Recent, $"{Samples.Received}", $"{Samples.Received + 1}"], Times(receiver.Requests.Last()));
        var own = RecordsOf(receiver.Requests.Last())[1].GetProperty("attributes").EnumerateArray().Last();
        Assert.Equal("""{"key":"massif.time.event","value":{"stringValue":"2026-11-17T08:00:00.000000000Z"}}""", own.GetRawText());

        static List<string> Times(Request request) => RecordsOf(request).ConvertAll(one => one.GetProperty("timeUnixNano").GetString()!);
    }

    [Fact]
    public void A_record_of_another_format_becomes_the_body()
    {
        var options = new OtlpDestinationOptions(new(new("https://collector:4318")));
        var record = JsonElement.Parse(Assert.Single(Samples.Format(options.Wrap(new TextFormat()), "<13>a")));
        Assert.Equal("<13>a\ufffd", record.GetProperty("body").GetProperty("stringValue").GetString());
        Assert.Equal($"{Samples.Received}", record.GetProperty("timeUnixNano").GetString());
    }

    private static IReadOnlyList<OutputRecord> LogRecords(int count) => Block.Of([.. Enumerable.Range(0, count).Select(number =>
        $$$"""{"timeUnixNano":"{{{Samples.Received}}}","severityNumber":9,"body":{"stringValue":"record {{{number}}}"}}""")]);

    private static IEnumerable<string> Bodies(Request request) =>
        RecordsOf(request).Select(record => record.GetProperty("body").GetProperty("stringValue").GetString()!);

    private static List<JsonElement> RecordsOf(Request request)
    {
        var resource = JsonElement.Parse(request.Body).GetProperty("resourceLogs")[0];
        Assert.Equal("service.name", resource.GetProperty("resource").GetProperty("attributes")[0].GetProperty("key").GetString());
        return [.. resource.GetProperty("scopeLogs")[0].GetProperty("logRecords").EnumerateArray()];
    }
}
