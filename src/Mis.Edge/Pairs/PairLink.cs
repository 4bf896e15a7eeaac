using System.Security.Cryptography.X509Certificates;
using Massif.Configuration;
using Massif.Domain;
using Massif.Hosting;
using Massif.Hosting.Members;
using Microsoft.Extensions.Logging;

namespace Massif.Mis.Edge.Pairs;

/// <summary>
/// The connection between the two machines of an edge: Akka.Remote with pinned keys, as for members of a core (decision 0021).
/// </summary>
/// <param name="options">The two machines.</param>
/// <param name="certificate">The certificate of this one with its key; it is disposed of with this object.</param>
/// <param name="take">Takes a message for the host, or drops it if there is no room.</param>
/// <param name="files">The positions of inputs.</param>
/// <param name="logger">The log of the node.</param>
internal sealed partial class PairLink(
    PairOptions options,
    X509Certificate2 certificate,
    Action<PairMessageKind, ulong, ReadOnlyMemory<byte>> take,
    PairedFiles files,
    ILogger logger) : IPartner, IDisposable
{
    /// <summary>Most messages of the other machine that wait for the host. What does not fit comes again.</summary>
    public const int MessagesMax = 32;

    private static readonly TimeSpan Again = TimeSpan.FromSeconds(1);
    private volatile MemberSystem? _system;

    /// <summary>Gets the service that keeps the connection.</summary>
    public Service Service => new("pair", RunAsync);

    /// <inheritdoc />
    public void Send(PairMessageKind kind, ulong number, ReadOnlyMemory<byte> body) =>
        _system?.Send(options.Partner.Address, new((byte)kind, number, body));

    /// <inheritdoc />
    public void Log(string news, bool isTrouble) => LogNews(logger, isTrouble ? LogLevel.Warning : LogLevel.Information, news);

    /// <inheritdoc />
    public void Dispose() => certificate.Dispose();

    private async Task RunAsync(CancellationToken cancel)
    {
        while (!cancel.IsCancellationRequested)
        {
            await using var system = MemberSystem.Start(
                options.Listen, certificate, [options.Partner], _ => new Role(this), PairOptions.FileName, logger);
            _system = system;
            try
            {
                await system.Completion.WaitAsync(cancel).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
            finally
            {
                _system = null;
            }

            if (cancel.IsCancellationRequested) return;
            LogEnded(logger, options.Partner.Address.ToString());
            await Task.Delay(Again, cancel).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private void Take(MemberMessage message)
    {
        if ((PairMessageKind)message.Kind == PairMessageKind.File) files.Take(message.Body);
        else take((PairMessageKind)message.Kind, message.Number, message.Body);
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "{Address} is not this edge's partner, or it closed the connection; retrying")]
    private static partial void LogEnded(ILogger logger, string address);

    [LoggerMessage(EventName = "pair_changed", Message = "{News}")]
    private static partial void LogNews(ILogger logger, LogLevel level, string news);

    private sealed class Role(PairLink link) : IMemberRole
    {
        public void Take(MemberMessage message, HostPort from) => link.Take(message);

        public void OnTick() => link.SendFiles();
    }

    private void SendFiles() => files.Send(this);
}
