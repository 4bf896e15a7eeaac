using Massif.Domain;
using Massif.Hosting;
using Massif.Telemetry;
using Microsoft.Extensions.Logging;

namespace Massif.Broker.Network;

/// <summary>Opens the ports on which a gateway accepts MQTT clients.</summary>
public static class MqttListeners
{
    /// <summary>The maximum number of connections that have not authenticated. A further one evicts the oldest.</summary>
    public const int UnauthenticatedMax = 2048;

    /// <summary>Opens all listeners, or none, and returns the services that run them.</summary>
    /// <param name="options">The broker's settings.</param>
    /// <param name="post">Runs an action in a turn of the host, in order; returns false once the host has stopped.</param>
    /// <param name="counters">The node's counters.</param>
    /// <param name="logger">The node's log.</param>
    /// <exception cref="IOException">An address or a certificate cannot be used.</exception>
    public static async Task<IReadOnlyList<Service>> OpenAsync(
        MqttOptions options, Func<Action<IClientEvents>, ValueTask<bool>> post, Counters counters, ILogger logger)
    {
        var admission = new ClientAdmission(UnauthenticatedMax, post, counters, logger);
        var server = options.Tls is null ? null : new TlsServer("mqtt-tls", options.Tls.Files, logger);
        var services = new List<Service>();
        try
        {
            foreach (var listen in options.Listens)
            {
                var tls = listen.Address.Equals(options.Tls?.Listen) ? server : null;
                services.Add(await Service.OpenAsync(tls is null ? "mqtt" : "mqtt-tls", () =>
                {
                    var acceptor = new TcpAcceptor(listen);
                    return Task.FromResult((CancellationToken cancel) => admission.RunAsync(acceptor, tls, cancel));
                }));
            }
        }
        catch (IOException)
        {
            foreach (var service in services) await service.RunAsync(new(canceled: true)); // Closes its port.
            throw;
        }

        return services;
    }
}
