using Massif.Configuration;

namespace Massif.Outputs.Tests.Destinations;

public sealed class QueueSettingsTests
{
    private const string Kafka = "servers: [kafka1:9093]\ntopic: events\n";
    private const string RabbitMq = "server: rabbit:5671\nrouting_key: events\n";
    private const string User = "user: massif\npassword_file: /etc/massif/password\n";

    [Theory]
    [InlineData("kafka", "servers: [kafka1:9093, 'kafka2:9093']\ntopic: events", "kafka1:9093,kafka2:9093/events")]
    [InlineData("rabbitmq", RabbitMq + User, "rabbit:5671, events")]
    [InlineData("rabbitmq", RabbitMq + User + "virtual_host: security\nexchange: siem", "rabbit:5671/security, siem")]
    public void An_address_and_a_name_are_enough(string kind, string text, string target)
    {
        var (options, errors) = Read(kind, text);
        Assert.Empty(errors.Items);
        Assert.Equal(target, options.Target);
    }

    [Theory]
    [InlineData("kafka", "servers: []\ntopic: events", "servers")]
    [InlineData("kafka", "servers: [kafka1:9093]\ntopic: ..", "topic")]
    [InlineData("kafka", Kafka + "user: massif", "user")]
    [InlineData("kafka", Kafka + User + "tls: false\nsasl: plain", "tls")]
    [InlineData("kafka", Kafka + "tls: false\nca_file: /ca.pem", "tls")]
    [InlineData("kafka", Kafka + "certificate_file: /own.pem", "certificate_file")]
    [InlineData("kafka", Kafka + User + "sasl: gssapi", "sasl")]
    [InlineData("kafka", Kafka + User + "sasl: oauthbearer", "oauth_url")]
    [InlineData("kafka", Kafka + User + "sasl: oauthbearer\noauth_url: http://login.example/token", "oauth_url")]
    [InlineData("kafka", Kafka + User + "sasl: oauthbearer\noauth_url: https://login.example/token\ntls: false", "tls")]
    [InlineData("kafka", Kafka + "sasl: oauthbearer\noauth_url: https://login.example/token", "user")]
    [InlineData("kafka", Kafka + User + "oauth_scope: kafka", "oauth_scope")]
    [InlineData("kafka", Kafka + "key: source", "key")]
    [InlineData("kafka", Kafka + "timeout: 1h", "timeout")]
    [InlineData("rabbitmq", "server: rabbit\nrouting_key: events\n" + User, "server")]
    [InlineData("rabbitmq", "server: rabbit:5671\nrouting_key: 'massif.{host}'\n" + User, "routing_key")]
    [InlineData("rabbitmq", RabbitMq, "user")]
    [InlineData("rabbitmq", RabbitMq + User + "tls: false", "tls")]
    public void An_error_is_reported_with_its_key(string kind, string text, string key) =>
        Assert.Equal(key, Assert.Single(Read(kind, text).Errors.Items).Key.Split('[')[0]);

    private static (DestinationOptions Options, ConfigErrors Errors) Read(string kind, string text)
    {
        var errors = new ConfigErrors();
        var map = YamlDocument.Parse("outputs.yaml", text, errors)!;
        var options = DestinationKinds.All.Single(known => known.Name == kind).Read(map);
        map.End();
        return (options, errors);
    }
}
