using System.Threading.Channels;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.Hosting;
using Microsoft.Extensions.Logging;

namespace Massif.Mis.Core;

/// <summary>Runs the custodian in a core. If the core has a warden, it only hands over and erases a share that it held before.</summary>
internal sealed partial class CoreCustody(NodeConfig config, ILogger logger)
{
    private readonly Channel<CustodyState> _changes =
        Channel.CreateBounded<CustodyState>(new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropOldest });

    private volatile CustodyState _published = CustodyState.None;
    private volatile Custodian? _custodian;

    /// <summary>Gets the service, which sleeps until the domain needs a key.</summary>
    public Service Service => new("custodian", RunAsync) { ShowsInHealth = false };

    /// <summary>Wakes the service if the state has changed. The host calls it after each turn.</summary>
    public void Publish(CustodyState state)
    {
        if (!ReferenceEquals(state, _published)) _changes.Writer.TryWrite(_published = state);
    }

    /// <inheritdoc cref="Custodian.Transfer"/>
    public byte[] Transfer(ShareTransfer request)
    {
        var response = _custodian?.Transfer(request) ?? [];
        if (request.IsImport) _published = CustodyState.None; // The next turn wakes the custodian.
        return response;
    }

    private async Task RunAsync(CancellationToken cancel)
    {
        _published = CustodyState.None; // A restarted service needs the current state again.
        await _changes.Reader.WaitToReadAsync(cancel);
        using var client = new VotingClient(ClientOptions.For(config.Domain, config.Identity.Certificate, DomainTenant.DefaultName));
        var custodian = _custodian = new Custodian(config.Options.DataDirectory, config.Domain, config.Self.Id, config.Keys, client)
        {
            Changes = _changes.Reader,
            Warn = warning => LogWarning(logger, warning),
        };
        await custodian.RunAsync(cancel);
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Warning}")]
    private static partial void LogWarning(ILogger logger, string warning);
}
