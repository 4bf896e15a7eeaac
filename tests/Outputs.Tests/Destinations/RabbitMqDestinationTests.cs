using Massif.Events;
using Massif.Outputs.Destinations.Queues;
using Massif.Outputs.Destinations.RabbitMq;
using RabbitMQ.Client;

namespace Massif.Outputs.Tests.Destinations;

[Trait(Tier.Name, Tier.System)]
public sealed class RabbitMqDestinationTests(RabbitMqServer server) : IClassFixture<RabbitMqServer>
{
    private QueueAccess Access => new() { Tls = false, UserName = "massif", PasswordFile = server.PasswordFile };

    [ToolFact(RabbitMqServer.Tool)]
    public async Task Messages_arrive_in_order_persistent_and_with_their_id()
    {
        await server.CreateQueueAsync("order");
        await using var destination = new RabbitMqDestination(Options("order"));
        await destination.OpenAsync(default, default);
        Assert.Empty((await destination.WriteAsync(Blocks.Of("edge1", 1, 1000), default)).Refused);
        Assert.Empty((await destination.WriteAsync(Blocks.Of("edge1", 2, 1000), default)).Refused);

        var messages = await server.ReadAsync("order");
        Assert.Equal(Blocks.Ids("edge1", 2, 1000), messages.Select(message => message.Id));
        Assert.All(messages, message => Assert.Equal((message.Id, true), (message.Value, message.IsPersistent)));
    }

    [ToolFact(RabbitMqServer.Tool)]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task A_server_that_crashes_and_starts_again_misses_nothing()
    {
        await server.CreateQueueAsync("crash");
        await using var destination = new RabbitMqDestination(Options("crash"));
        await destination.OpenAsync(default, default);
        var blocks = await Blocks.WriteThroughStopAsync(destination, "edge1", 200, server.StopAsync, server.StartAsync);

        var ids = (await server.ReadAsync("crash")).Select(message => message.Id!);
        Assert.Equal(Blocks.Ids("edge1", blocks, 200), ids.Distinct()); // A repeat has the same id, and the first copies are in order.
    }

    [ToolFact(RabbitMqServer.Tool)]
    public async Task A_record_that_reaches_no_queue_is_refused_with_the_reason()
    {
        await server.CreateQueueAsync("events");
        await server.UseAsync(async channel =>
        {
            await channel.ExchangeDeclareAsync("siem", ExchangeType.Topic, durable: true);
            await channel.QueueBindAsync("events", "siem", "massif.event.*");
            return 0;
        });
        var options = Options("massif.{kind}.{edge}") with { Exchange = "siem" };
        await using var destination = new RabbitMqDestination(options);
        IReadOnlyList<OutputRecord> block = [.. Blocks.Of("edge1", 1, 2), Blocks.Record(new("alarm/1")), .. Blocks.Of("edge2", 1, 1)];

        var refused = Assert.Single((await destination.WriteAsync(block, default)).Refused);

        Assert.Equal(new(2, "NO_ROUTE"), refused);
        string[] keys = ["massif.event.edge1", "massif.event.edge1", "massif.event.edge2"];
        Assert.Equal(keys, (await server.ReadAsync("events")).Select(message => message.Key));
        await using var silent = new RabbitMqDestination(options with { Mandatory = false });
        Assert.Empty((await silent.WriteAsync(block, default)).Refused);
    }

    [ToolFact(RabbitMqServer.Tool)]
    public async Task A_record_above_the_limit_is_refused_and_the_others_arrive()
    {
        await server.CreateQueueAsync("large");
        var large = Blocks.Record(new(new EventId("edge1", 7, 1, 1)), RabbitMqServer.MessageBytesMax + 1);
        IReadOnlyList<OutputRecord> block = [Blocks.Of("edge1", 1, 1)[0], large, .. Blocks.Of("edge1", 2, 1)];
        await using var destination = new RabbitMqDestination(Options("large") with { RecordBytesMax = RabbitMqServer.MessageBytesMax });
        Assert.Equal(1, Assert.Single((await destination.WriteAsync(block, default)).Refused).Index);
        Assert.Equal(["edge1/7/1/0", "edge1/7/2/0"], (await server.ReadAsync("large")).Select(message => message.Id));

        await using var unaware = new RabbitMqDestination(Options("large"));
        await FailsAsync(() => unaware.WriteAsync(block, default), "larger than configured max size");
        Assert.Equal(1, Assert.Single((await unaware.WriteAsync(block, default)).Refused).Index); // It has learned the server's limit.
        Assert.Equal(["edge1/7/1/0", "edge1/7/2/0"], (await server.ReadAsync("large")).Select(message => message.Id).Distinct());
    }

    // Only recent servers deny the check for lack of a permission, but every version denies it for another connection's exclusive queue.
    [ToolFact(RabbitMqServer.Tool)]
    public async Task A_denied_check_of_the_queue_does_not_stop_publishing()
    {
        await using var destination = new RabbitMqDestination(Options("private") with { Mandatory = false });
        await server.UseAsync(async channel =>
        {
            await channel.QueueDeclareAsync("private", durable: false, exclusive: true, autoDelete: false);
            await destination.OpenAsync(default, default);
            Assert.Empty((await destination.WriteAsync(Blocks.Of("edge1", 1, 2), default)).Refused);
            Assert.Equal(2U, await channel.QueueDeleteAsync("private"));
            return 0;
        });
        Assert.Single((await destination.WriteAsync(Blocks.Of("edge1", 2, 1), default)).Refused);
    }

    [ToolFact(RabbitMqServer.Tool)]
    public async Task A_full_queue_is_an_error_and_takes_the_block_later()
    {
        await server.CreateQueueAsync("full", new() { ["x-max-length"] = 3, ["x-overflow"] = "reject-publish" });
        await using var destination = new RabbitMqDestination(Options("full"));
        await destination.WriteAsync(Blocks.Of("edge1", 1, 3), default);
        await FailsAsync(() => destination.WriteAsync(Blocks.Of("edge1", 2, 2), default), "did not store 2 of 2 records");
        await server.ReadAsync("full");
        await destination.WriteAsync(Blocks.Of("edge1", 2, 2), default);
        Assert.Equal(2, (await server.ReadAsync("full")).Count);
    }

    [ToolFact(RabbitMqServer.Tool)]
    public async Task Over_TLS_only_a_server_with_the_right_certificate_gets_the_password()
    {
        await server.CreateQueueAsync("tls");
        var access = Access with { Tls = true, CaFile = server.Certificates.AuthorityFile };
        var options = Options("tls") with { Server = server.TlsAddress, Access = access };
        await using (var destination = new RabbitMqDestination(options))
            Assert.Empty((await destination.WriteAsync(Blocks.Of("edge1", 1, 1), default)).Refused);

        await FailsToOpenAsync(options with { Access = access with { CaFile = null } }, "certificate");
        var other = new ServerCertificates(Directory.CreateTempSubdirectory("massif-ca-").FullName, OwnAddress.Value);
        await FailsToOpenAsync(options with { Access = access with { CaFile = other.AuthorityFile } }, "certificate");
        Directory.Delete(Path.GetDirectoryName(other.AuthorityFile)!, recursive: true);
    }

    [ToolFact(RabbitMqServer.Tool)]
    public async Task Wrong_settings_are_errors_that_say_why()
    {
        await FailsToOpenAsync(Options("missing"), "no queue 'missing'");
        await FailsToOpenAsync(Options("x") with { Exchange = "missing" }, "no exchange 'missing'");
        await FailsToOpenAsync(Options("x") with { VirtualHost = "missing" }, "vhost missing not found");
        await FailsToOpenAsync(Options("x") with { Server = new("rabbitmq.invalid", 5672) }, "rabbitmq.invalid");
        await FailsToOpenAsync(Options("x") with { Server = server.Address with { Port = 1 } }, "refused");
        await FailsToOpenAsync(Options("x") with { Access = Access with { UserName = "mallory" } }, "ACCESS_REFUSED");
        await FailsToOpenAsync(Options("x") with { Access = Access with { PasswordFile = "/missing" } }, "/missing");
    }

    private RabbitMqDestinationOptions Options(string routingKey) => new(server.Address, routingKey) { Access = Access };

    private static async Task FailsToOpenAsync(RabbitMqDestinationOptions options, string why)
    {
        await using var destination = new RabbitMqDestination(options);
        await FailsAsync(() => destination.OpenAsync(default, default), why);
    }

    private static async Task FailsAsync(Func<Task> work, string why) =>
        Assert.Contains(why, (await Assert.ThrowsAsync<DestinationException>(work)).Message, StringComparison.Ordinal);
}
