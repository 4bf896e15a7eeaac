using System.Text;
using System.Text.RegularExpressions;
using Massif.Configuration;
using Massif.Outputs.Destinations.Queues;

namespace Massif.Outputs.Destinations.RabbitMq;

/// <summary>The settings of an output to RabbitMQ (AMQP 0-9-1).</summary>
/// <param name="Server">Host and port.</param>
/// <param name="RoutingKey">The routing key; <c>{kind}</c> and <c>{edge}</c> stand for those of the record.</param>
public sealed partial record RabbitMqDestinationOptions(HostPort Server, string RoutingKey) : DestinationOptions
{
    private const int NameBytesMax = 255; // A short string of AMQP 0-9-1, section 4.2.5.3.
    private const int KeyBytesMax = 150; // Names of edges have at most 40 characters, so two of them still fit in.
    private const int RecordBytesDefault = 16 * 1024 * 1024;

    /// <summary>Gets encryption, user and time limit.</summary>
    public QueueAccess Access { get; init; } = new();

    /// <summary>Gets the virtual host.</summary>
    public string VirtualHost { get; init; } = "/";

    /// <summary>Gets the exchange; empty for the default one, which takes the routing key as the name of a queue.</summary>
    public string Exchange { get; init; } = "";

    /// <summary>Gets whether a record that reaches no queue is refused. If not, the server drops it, and nobody notices.</summary>
    public bool Mandatory { get; init; } = true;

    /// <summary>Gets the largest record in bytes. Default 16 MiB, as in RabbitMQ 4.</summary>
    public int RecordBytesMax { get; init; } = RecordBytesDefault;

    /// <inheritdoc />
    public override string FormatDefault => "ecs";

    /// <inheritdoc />
    public override string Target =>
        $"{Server}{(VirtualHost == "/" ? "" : "/" + VirtualHost)}, {(Exchange.Length > 0 ? Exchange : RoutingKey)}";

    /// <summary>Reads the settings.</summary>
    public static RabbitMqDestinationOptions Read(YamlMap map)
    {
        var server = map.Value<HostPort?>("server", text => HostPort.TryParse(text, out var found) ? found : null, HostPort.Form);
        var key = map.Value("routing_key", KeyOf, "1 to 150 bytes; the only placeholders are {kind} and {edge}");
        var options = new RabbitMqDestinationOptions(server ?? default, key ?? "")
        {
            Access = QueueAccess.Read(map),
            VirtualHost = map.Value("virtual_host", NameOf, "1 to 255 bytes", required: false) ?? "/",
            Exchange = map.Value("exchange", NameOf, "1 to 255 bytes", required: false) ?? "",
            Mandatory = map.Flag("mandatory", true),
            RecordBytesMax = (int)map.Integer("record_bytes_max", 1000, 512 * 1024 * 1024, RecordBytesDefault),
        };
        if (!map.Has("user") && !map.Has("password_file")) map.Error("user", "is missing");
        if (server is not null) options.Access.RefuseOpenPassword(map, [server.Value]);
        return options;
    }

    /// <inheritdoc />
    public override IDestination Create(DestinationContext context) => new RabbitMqDestination(this);

    private static string? NameOf(string text) => text.Length > 0 && Encoding.UTF8.GetByteCount(text) <= NameBytesMax ? text : null;

    private static string? KeyOf(string text) =>
        NameOf(text) is not null && Encoding.UTF8.GetByteCount(text) <= KeyBytesMax && Placeholder().Count(text) <= 2
        && Placeholder().Replace(text, "").AsSpan().IndexOfAny('{', '}') < 0
            ? text
            : null;

    [GeneratedRegex(@"\{(kind|edge)\}")]
    private static partial Regex Placeholder();
}
