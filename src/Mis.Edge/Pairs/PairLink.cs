using System.Security.Cryptography.X509Certificates;
using Massif.Domain;
using Massif.Hosting;
using Massif.Hosting.Clustering;
using Massif.Telemetry;
using Microsoft.Extensions.Logging;

namespace Massif.Mis.Edge.Pairs;

/// <summary>The connection between the two machines of an edge, which form a cluster (decision 0022).</summary>
internal sealed partial class PairLink : IPartner, IDisposable
{
    /// <summary>Most messages of the other machine that wait for the host. What does not fit comes again.</summary>
    public const int MessagesMax = 32;

    private readonly X509Certificate2 _certificate;
    private readonly PairCluster _cluster;
    private readonly ILogger _logger;

    /// <summary>Creates the link. Nothing runs until <see cref="Service"/> does.</summary>
    /// <param name="options">The two machines.</param>
    /// <param name="certificate">The certificate of this one with its key; it is disposed of with this object.</param>
    /// <param name="take">Takes a message for the host, or drops it if there is no room.</param>
    /// <param name="files">The positions of inputs.</param>
    /// <param name="logger">The log of the node.</param>
    public PairLink(
        PairOptions options,
        X509Certificate2 certificate,
        Action<PairMessageKind, ulong, ReadOnlyMemory<byte>> take,
        PairedFiles files,
        ILogger logger)
    {
        (_certificate, _logger) = (certificate, logger);
        _cluster = new(options, certificate, Take, () => files.Send(this), logger);

        void Take(PartnerMessage message)
        {
            if ((PairMessageKind)message.Kind == PairMessageKind.File) files.Take(message.Body);
            else take((PairMessageKind)message.Kind, message.Number, message.Body);
        }
    }

    /// <summary>Gets the service that keeps the connection.</summary>
    public Service Service => new("pair", _cluster.RunAsync);

    /// <summary>Gets whether the failure detector of the cluster has lost the partner. Thread-safe.</summary>
    public bool IsUnreachable => _cluster.IsUnreachable;

    /// <summary>Returns the metrics.</summary>
    public IEnumerable<Metric> Metrics() => _cluster.Metrics();

    /// <inheritdoc />
    public void Send(PairMessageKind kind, ulong number, ReadOnlyMemory<byte> body) => _cluster.Send(new((byte)kind, number, body));

    /// <inheritdoc />
    public void Log(string news, bool isError) => LogNews(_logger, isError ? LogLevel.Warning : LogLevel.Information, news);

    /// <inheritdoc />
    public void Dispose() => _certificate.Dispose();

    [LoggerMessage(EventName = "pair_changed", Message = "{News}")]
    private static partial void LogNews(ILogger logger, LogLevel level, string news);
}
