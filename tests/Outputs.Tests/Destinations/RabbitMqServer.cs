using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Text;
using Massif.Configuration;
using RabbitMQ.Client;

namespace Massif.Outputs.Tests.Destinations;

/// <summary>A real RabbitMQ in a folder of its own. All tests share it, because it takes seconds to start.</summary>
public sealed class RabbitMqServer : IAsyncLifetime
{
    public const string Tool = "rabbitmq-server";
    public const int MessageBytesMax = 100_000;

    private const string Program = "/usr/lib/rabbitmq/bin/rabbitmq-server"; // The one in /usr/sbin changes to a user of its own.

    private static int _lastPort = Random.Shared.Next(15_000, 31_000); // Counted up, because two random ports can be equal.

    private readonly string _folder = Directory.CreateTempSubdirectory("massif-rabbitmq-").FullName;
    private readonly Dictionary<string, string> _environment = [];
    private Process? _names;
    private Process? _server;

    public HostPort Address { get; } = new(OwnAddress.Value.ToString(), FreePort());

    public HostPort TlsAddress { get; } = new(OwnAddress.Value.ToString(), FreePort());

    public string PasswordFile => Path.Combine(_folder, "password");

    internal ServerCertificates Certificates { get; private set; } = null!;

    public async Task InitializeAsync()
    {
        if (!ToolFactAttribute.IsInstalled(Tool)) return; // Its tests are skipped.
        Certificates = new(_folder, OwnAddress.Value);
        await File.WriteAllTextAsync(PasswordFile, "secret\n");
        await File.WriteAllTextAsync(Path.Combine(_folder, "plugins"), "[].");
        await File.WriteAllTextAsync(Path.Combine(_folder, "rabbitmq.conf"), $"""
            listeners.tcp.1 = {Address}
            listeners.ssl.1 = {TlsAddress}
            ssl_options.cacertfile = {Certificates.AuthorityFile}
            ssl_options.certfile = {Certificates.ServerFile}
            ssl_options.keyfile = {Certificates.KeyFile}
            default_user = massif
            default_pass = secret
            max_message_size = {MessageBytesMax}
            disk_free_limit.absolute = 1MB
            """);
        foreach (var (name, value) in new[]
        {
            ("HOME", _folder),
            ("RABBITMQ_NODENAME", "massif@localhost"),
            ("RABBITMQ_MNESIA_BASE", _folder),
            ("RABBITMQ_LOG_BASE", _folder),
            ("RABBITMQ_PID_FILE", Path.Combine(_folder, "pid")),
            ("RABBITMQ_ENABLED_PLUGINS_FILE", Path.Combine(_folder, "plugins")),
            ("RABBITMQ_CONFIG_FILE", Path.Combine(_folder, "rabbitmq.conf")),
            ("RABBITMQ_DIST_PORT", $"{FreePort()}"),
            ("ERL_EPMD_PORT", $"{FreePort()}"),
            ("ERL_EPMD_ADDRESS", "127.0.0.1"),
        }) _environment.Add(name, value);

        _names = Start("epmd"); // Otherwise the server starts one that outlives it.
        await StartAsync();
    }

    public async Task DisposeAsync()
    {
        if (_server is not null) await StopAsync();
        if (_names is not null) await EndAsync(_names);
        Directory.Delete(_folder, recursive: true);
    }

    /// <summary>Starts the server and waits until it accepts connections.</summary>
    public async Task StartAsync()
    {
        _server = Start(Program);
        await Wait.UntilAsync(async () =>
        {
            Assert.False(_server.HasExited, "RabbitMQ has ended");
            using var socket = new TcpClient();
            try
            {
                await socket.ConnectAsync(OwnAddress.Value, Address.Port);
                return true;
            }
            catch (SocketException)
            {
                return false;
            }
        }, () => "RabbitMQ does not start");
    }

    /// <summary>Ends the server as a power failure would.</summary>
    public Task StopAsync() => EndAsync(_server!);

    /// <summary>Uses a channel of the test.</summary>
    public async Task<T> UseAsync<T>(Func<IChannel, Task<T>> work)
    {
        var factory = new ConnectionFactory { HostName = Address.Host, Port = Address.Port, UserName = "massif", Password = "secret" };
        await using var connection = await factory.CreateConnectionAsync();
        await using var channel = await connection.CreateChannelAsync();
        return await work(channel);
    }

    /// <summary>Makes a queue that survives a restart.</summary>
    public Task CreateQueueAsync(string name, Dictionary<string, object?>? arguments = null) =>
        UseAsync(channel => channel.QueueDeclareAsync(name, durable: true, exclusive: false, autoDelete: false, arguments));

    /// <summary>Returns all messages of a queue and removes them.</summary>
    internal Task<List<RabbitMqMessage>> ReadAsync(string queue) => UseAsync(async channel =>
    {
        var messages = new List<RabbitMqMessage>();
        while (await channel.BasicGetAsync(queue, autoAck: true) is { } got)
        {
            var (text, properties) = (Encoding.UTF8.GetString(got.Body.Span), got.BasicProperties);
            messages.Add(new(got.RoutingKey, properties.MessageId, text, properties.Persistent));
        }

        return messages;
    });

    private Process Start(string program)
    {
        var start = new ProcessStartInfo(program)
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            WorkingDirectory = _folder,
        };
        foreach (var (name, value) in _environment) start.Environment[name] = value;
        var process = Process.Start(start)!;
        process.BeginOutputReadLine();
        process.BeginErrorReadLine();
        return process;
    }

    private static async Task EndAsync(Process process)
    {
        process.Kill(entireProcessTree: true);
        await process.WaitForExitAsync();
        process.Dispose();
    }

    // Below the ports of outgoing connections.
    private static int FreePort()
    {
        while (true)
        {
            var port = Interlocked.Increment(ref _lastPort);
            try
            {
                using var own = new TcpListener(OwnAddress.Value, port);
                using var local = new TcpListener(IPAddress.Loopback, port);
                own.Start();
                local.Start();
                return port;
            }
            catch (SocketException)
            {
                // Another program has it.
            }
        }
    }
}

internal sealed record RabbitMqMessage(string Key, string? Id, string Value, bool IsPersistent);
