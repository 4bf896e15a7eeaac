using Confluent.Kafka;
using Massif.Events;
using Massif.Outputs.Destinations.Kafka;
using Massif.Outputs.Destinations.Queues;

namespace Massif.Outputs.Tests.Destinations;

public sealed class KafkaDestinationTests : IDisposable
{
    private readonly KafkaBrokers _brokers = new();

    private KafkaDestinationOptions Options => new([_brokers.Address], "events") { Access = new() { Tls = false } };

    public void Dispose() => _brokers.Dispose();

    [Fact]
    public async Task Records_arrive_in_order_with_their_edge_and_id()
    {
        await using var destination = new KafkaDestination(Options);
        await destination.OpenAsync(default, default);
        Assert.Empty((await destination.WriteAsync(Blocks.Of("edge1", 1, 500), default)).Refused);
        Assert.Empty((await destination.WriteAsync([Blocks.Record(new("alarm/1"))], default)).Refused);
        Assert.Empty((await destination.WriteAsync(Blocks.Of("edge1", 2, 500), default)).Refused);

        var messages = _brokers.Read("events", "edge1/7/2/499");
        Assert.Equal(Blocks.Ids("edge1", 2, 500), messages.Where(message => message.Key == "edge1").Select(message => message.Id));
        Assert.All(messages, message => Assert.Equal(message.Id, message.Value));
    }

    [Fact]
    public async Task A_broker_that_stops_and_starts_has_every_record_once_and_in_order()
    {
        var access = new QueueAccess { Tls = false, Timeout = TimeSpan.FromSeconds(1) };
        await using var destination = new KafkaDestination(Options with { Access = access });
        // The first block connects, and comes again if that takes more than the second.
        // Unlike a real broker, this one does not drop the repeat of a batch whose answer was lost. So it stops between two blocks.
        var blocks = await Blocks.WriteThroughStopAsync(
            destination, "edge1", 200, _brokers.StopAsync, _brokers.StartAsync, betweenBlocks: true);
        Assert.Equal(Blocks.Ids("edge1", blocks, 200), _brokers.Read("events", $"edge1/7/{blocks}/199").Select(message => message.Id));
    }

    [Fact]
    public async Task A_record_that_is_too_large_is_refused_and_the_others_arrive()
    {
        await using var destination = new KafkaDestination(Options with { RecordBytesMax = 2000 });
        var large = Blocks.Record(new(new EventId("edge1", 7, 1, 1)), 2000);
        IReadOnlyList<OutputRecord> block = [Blocks.Of("edge1", 1, 1)[0], large, .. Blocks.Of("edge1", 2, 1)];

        var refused = Assert.Single((await destination.WriteAsync(block, default)).Refused);

        Assert.Equal(1, refused.Index);
        Assert.Contains("too large", refused.Reason, StringComparison.Ordinal);
        Assert.Equal(["edge1/7/1/0", "edge1/7/2/0"], _brokers.Read("events", "edge1/7/2/0").Select(message => message.Id));
    }

    [Fact]
    public async Task Of_a_batch_that_the_broker_refuses_only_the_guilty_record_is_refused()
    {
        await using var destination = new KafkaDestination(Options with { LingerMilliseconds = 500 }); // One batch.
        await destination.OpenAsync(default, default);
        _brokers.Refuse(ErrorCode.InvalidRecord, ErrorCode.NoError, ErrorCode.InvalidRecord); // The batch, and of it the second record.

        var refused = Assert.Single((await destination.WriteAsync(Blocks.Of("edge1", 1, 3), default)).Refused);

        Assert.Equal(1, refused.Index);
        Assert.Equal(["edge1/7/1/0", "edge1/7/1/2"], _brokers.Read("events", "edge1/7/1/2").Select(message => message.Id));
    }

    [Fact]
    public async Task A_producer_that_cannot_go_on_is_replaced()
    {
        await using var destination = new KafkaDestination(Options);
        await destination.OpenAsync(default, default);
        await destination.WriteAsync(Blocks.Of("edge1", 1, 1), default);
        _brokers.Refuse(ErrorCode.OutOfOrderSequenceNumber); // The broker has lost what it knew of this producer.
        await Assert.ThrowsAsync<DestinationException>(() => destination.WriteAsync(Blocks.Of("edge1", 2, 1), default));
        await destination.WriteAsync(Blocks.Of("edge1", 2, 1), default);
        Assert.Equal(["edge1/7/1/0", "edge1/7/2/0"], _brokers.Read("events", "edge1/7/2/0").Select(message => message.Id));
    }

    [Fact]
    public async Task A_broker_that_is_away_is_an_error_that_says_why()
    {
        await _brokers.StopAsync();
        await FailsToOpenAsync(Options, "refused");
    }

    [Fact]
    public async Task A_wrong_host_is_an_error_that_says_why()
    {
        await FailsToOpenAsync(Options with { Servers = [new("kafka.invalid", 9092)] }, "resolve 'kafka.invalid:9092'");
    }

    [Fact]
    public async Task Over_TLS_only_a_broker_with_the_right_certificate_gets_the_password()
    {
        var folder = Directory.CreateTempSubdirectory("massif-kafka-").FullName;
        var certificates = new ServerCertificates(folder, OwnAddress.Value);
        await using var broker = new KafkaLogin(certificates);
        var password = Path.Combine(folder, "password");
        await File.WriteAllTextAsync(password, "secret\n");
        var access = new QueueAccess { UserName = "massif", PasswordFile = password };
        var options = new KafkaDestinationOptions([broker.Address], "events") { Access = access, Sasl = KafkaSasl.Plain };

        await FailsToOpenAsync(options, "certificate verify failed");
        Assert.Null(broker.Proof);

        await FailsToOpenAsync(options with { Access = access with { CaFile = certificates.AuthorityFile } }, @"wrong \u001b[31m!");
        Assert.Equal("\0massif\0secret", broker.Proof);
        Directory.Delete(folder, recursive: true);
    }

    [Fact]
    public async Task With_OAuth_the_broker_gets_a_token_from_the_token_endpoint()
    {
        var folder = Directory.CreateTempSubdirectory("massif-kafka-").FullName;
        var certificates = new ServerCertificates(folder, OwnAddress.Value);
        await using var broker = new KafkaLogin(certificates);
        var (secret, loginCa) = (Path.Combine(folder, "secret"), Path.Combine(folder, "login.pem"));
        await File.WriteAllTextAsync(secret, "secret\n");
        var token = $"e30.{System.Buffers.Text.Base64Url.EncodeToString("""{"sub":"massif","exp":4102444800}"""u8)}.c2ln";
        using var certificate = Http.HttpReceiver.Certificate(loginCa, OwnAddress.Value);
        await using var login = await Http.HttpReceiver.StartAsync((_, context) =>
        {
            context.Response.ContentType = "application/json";
            return Task.FromResult<Http.Reply?>(new(200, $$"""{"access_token":"{{token}}"}"""));
        }, certificate);
        var options = new KafkaDestinationOptions([broker.Address], "events")
        {
            Access = new() { UserName = "massif", PasswordFile = secret, CaFile = certificates.AuthorityFile },
            Sasl = KafkaSasl.Oauthbearer,
            OAuth = new(login.Url, "kafka", "cluster=one", loginCa),
        };

        await FailsToOpenAsync(options, "wrong");
        Assert.Equal($"n,,\u0001auth=Bearer {token}\u0001cluster=one\u0001\u0001", broker.Proof);
        Assert.Equal("Basic bWFzc2lmOnNlY3JldA==", login.Requests.First().Headers["Authorization"]);
        Assert.Equal("grant_type=client_credentials&scope=kafka", login.Requests.First().Body);
        Directory.Delete(folder, recursive: true);
    }

    private static async Task FailsToOpenAsync(KafkaDestinationOptions options, string why)
    {
        await using var destination = new KafkaDestination(options);
        var error = await Assert.ThrowsAsync<DestinationException>(() => destination.OpenAsync(default, default));
        Assert.True(error.Message.Contains(why, StringComparison.Ordinal), error.Message);
    }
}
