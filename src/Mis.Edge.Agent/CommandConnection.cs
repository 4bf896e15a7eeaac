using System.Net.Sockets;
using System.Security.Authentication;
using System.Text;
using Massif.Contracts;
using Massif.Mis.Edge.Enforcement;
using Massif.Mis.Edge.Inputs.Central;
using Massif.Reb.Wire;
using Microsoft.Extensions.Logging;

namespace Massif.Mis.Edge.Agent;

/// <summary>Polls the edge for signed commands and configurations, in a dedicated session that no backlog delays.</summary>
/// <param name="options">The settings of the agent.</param>
/// <param name="domain">Follows the epochs.</param>
/// <param name="ask">Lets the host do something in one of its turns.</param>
/// <param name="logger">The log of the agent.</param>
internal sealed partial class CommandConnection(
    AgentOptions options, AgentDomain domain, Func<Action<AgentHost>, ValueTask> ask, ILogger logger)
{
    private const int WaitsMax = 10;

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(2);

    private volatile bool _isOpen;
    private GroupFollower? _group;
    private string? _stuck;

    public required CentralSlot Central { get; init; }

    public required Func<long> Backlog { get; init; }

    /// <summary>Gets whether the last poll succeeded.</summary>
    public bool IsOpen => _isOpen;

    /// <summary>Polls until cancelled.</summary>
    /// <exception cref="IOException">The edge cannot be reached, does not relay commands, or has sent something invalid.</exception>
    public async Task RunAsync(CancellationToken cancel)
    {
        try
        {
            await using var stream = await EdgeConnection.OpenAsync(options, cancel);
            await PollAsync(await PollSession.OpenAsync(stream, options.Identity is not null, cancel), cancel);
        }
        catch (Exception failure) when (!cancel.IsCancellationRequested
            && failure is IOException or SocketException or AuthenticationException or TimeoutException)
        {
            throw new IOException($"cannot poll {options.SendTo}: {failure.Message.TrimEnd('.')}", failure);
        }
        catch (Exception) when (cancel.IsCancellationRequested)
        {
            // The agent stops.
        }
        finally
        {
            _isOpen = false;
        }
    }

    private async Task PollAsync(PollSession session, CancellationToken cancel)
    {
        for (var hasPolled = false; ; hasPolled = true)
        {
            var before = domain.Current;
            if (options.Identity is { } identity) await PollFleetAsync(session, identity, cancel);
            if (options.Commands is not null) await PollCommandsAsync(session, hasPolled, cancel);
            else _isOpen = true;
            if (domain.Current == before) await Task.Delay(Interval, cancel);
            else LogEpoch(logger, domain.Current.Epoch);
        }
    }

    private async Task PollCommandsAsync(PollSession session, bool hasPolled, CancellationToken cancel)
    {
        var next = new TaskCompletionSource<(CommandPoll, ulong, bool)>(TaskCreationOptions.RunContinuationsAsynchronously);
        await ask(host => next.SetResult(host.Commands!.NextPoll()));
        var (poll, question, hasRejected) = await next.Task.WaitAsync(cancel);
        if (hasRejected)
            throw new IOException("rejected a state that f + 1 cores have not signed for this edge; check the commands section");
        if (hasPolled && !_isOpen) LogOpen(logger, domain.Current.Epoch);
        _isOpen = hasPolled;
        var state = Take(await session.RequestAsync((poll with { DomainEpoch = domain.Current.Epoch }).ToBytes(), cancel));
        var current = domain.Current;
        await ask(host => host.Commands!.OnResponse(question, state, current));
    }

    private async Task PollFleetAsync(PollSession session, AgentIdentity identity, CancellationToken cancel)
    {
        _group ??= new(identity.Enrollment, identity.ReadManifest()?.Manifest, identity.StoreManifest);
        var own = Central.Report();
        if (own is not null && _stuck is not null) own = own with { Rejected = null, Error = _stuck };
        var status = identity.IsEdge(session.Stream) ? new AgentStatus("", null, EdgeConnection.Version, Backlog(), own) : null;
        AgentResponse response;
        for (var waits = 0; ;)
        {
            response = await session.PollAsync(new(domain.Current.Epoch, Status: status, Has: _group.Accepted), cancel);
            if (response.Description is not null && TryAdvance(response, mayWait: waits < WaitsMax)) continue;
            if ((response.Description is null && !response.IsPending) || waits++ >= WaitsMax) break;
            await Task.Delay(Interval / 2, cancel);
        }

        if (response.Error is { } error) throw PollSession.ErrorOf(Encoding.UTF8.GetBytes(error));
        identity.RequireEdge(session.Stream);
        _stuck = null;
        if (response.Certificate is not { } offered) return;
        if (_group.Take(offered, response.Text ?? "", domain.Current) is { } reason)
            throw new IOException($"rejected a central configuration: {reason}");
        Central.Offer(_group.Accepted!.Revision, response.Text ?? "");
    }

    /// <summary>Returns false if the edge may still be collecting the confirmations of a recovery.</summary>
    private bool TryAdvance(AgentResponse response, bool mayWait)
    {
        try
        {
            domain.Advance(Encoding.UTF8.GetBytes(response.Description!), response.Confirmations);
            _stuck = null;
            return true;
        }
        catch (IOException) when (mayWait && response.Confirmations is not null)
        {
            return false;
        }
        catch (IOException)
        {
            _stuck = "it cannot follow the domain's epochs; its log says what to do";
            throw;
        }
    }

    private CommandCertificate? Take(ReadOnlySpan<byte> response)
    {
        if (response.StartsWith(CommandPoll.State))
            return CommandCertificate.Read(response[CommandPoll.State.Length..]) ?? throw new IOException("the command state is malformed");
        if (response.StartsWith(CommandPoll.Description)) domain.Advance(response[CommandPoll.Description.Length..]);
        return null;
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "receiving commands through the edge, in epoch {Epoch}")]
    private static partial void LogOpen(ILogger logger, uint epoch);

    [LoggerMessage(Level = LogLevel.Information, EventName = "epoch", Message = "epoch {Epoch} started")]
    private static partial void LogEpoch(ILogger logger, uint epoch);
}
