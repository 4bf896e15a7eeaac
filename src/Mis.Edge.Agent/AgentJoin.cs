using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Text;
using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Edge.Inputs.Central;
using Massif.Storage;

namespace Massif.Mis.Edge.Agent;

/// <summary>Enrolls a machine. It can be interrupted and repeated at any point, because the key is stored before it is used.</summary>
/// <param name="token">The token.</param>
/// <param name="name">The agent's name, in lower case.</param>
/// <param name="data">Its data directory.</param>
public sealed class AgentJoin(AgentToken token, string name, string data)
{
    private const int PauseMs = 1_000;

    private AgentIdentity _identity = new(data, AgentEnrollment.Of(name, token));
    private volatile string _state = $"{token.Address} does not respond";

    /// <summary>Gets the reason for waiting. The text is not trusted.</summary>
    public string State => _state;

    /// <summary>Gets the folder that it writes.</summary>
    public string Folder => AgentIdentity.FolderOf(data);

    /// <summary>Returns the name of the last enrollment in a data directory; null if it has none.</summary>
    public static string? NameIn(string directory) => AgentIdentity.Load(directory)?.Enrollment.Name;

    /// <summary>Returns the name under which this directory has already joined; null if it has not.</summary>
    public string? JoinedAs(bool withAnyToken) =>
        AgentIdentity.Load(data)?.Enrollment is { } own && (withAnyToken || own.Token == _identity.Enrollment.Token) ? own.Name : null;

    /// <summary>Returns why the edge rejects an agent that has joined; null if it does not, or gives no response in time.</summary>
    public async Task<string?> RecheckAsync(CancellationToken cancel)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        timeout.CancelAfter(10 * PauseMs);
        try
        {
            await using var stream = await EdgeConnection.OpenAsync(new(token.Address, []) { Identity = _identity }, timeout.Token);
            var session = await PollSession.OpenAsync(stream, isEnrolled: true, timeout.Token);
            var response = await session.PollAsync(new(_identity.Domain.Current.Epoch), timeout.Token);
            return response.IsPending ? null : response.Error;
        }
        catch (Exception failure) when (!cancel.IsCancellationRequested && (IsUnreachable(failure) || timeout.IsCancellationRequested))
        {
            return null;
        }
    }

    /// <summary>Waits until the agent is enrolled, and returns null; or returns why it is rejected. The text is not trusted.</summary>
    public async Task<string?> RunAsync(CancellationToken cancel)
    {
        var hasKey = File.Exists(_identity.At(AgentIdentity.KeyFile)); // It may have been enrolled in time.
        if (!hasKey && token.Expires <= DateTimeOffset.UtcNow)
            return FormattableString.Invariant($"the token expired at {token.Expires:u}");
        Directory.CreateDirectory(_identity.At(_identity.Enrollment.Token));
        if (!hasKey) CreateKey();
        for (; ; await Task.Delay(PauseMs, cancel))
        {
            var request = Enrollment.Sign(token.Secret.Span, name, _identity.Key);
            try
            {
                await using var stream = await EdgeConnection.OpenAsync(new(token.Address, []) { Identity = _identity }, cancel);
                return await EnrollAsync(await PollSession.OpenAsync(stream, isEnrolled: true, cancel), request, cancel);
            }
            catch (Exception failure) when (IsUnreachable(failure))
            {
                _state = $"{token.Address}: {failure.Message.TrimEnd('.')}";
            }
        }
    }

    private static bool IsUnreachable(Exception failure) =>
        failure is IOException or SocketException or AuthenticationException or TimeoutException;

    private void CreateKey()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        AtomicFile.Write(_identity.At(AgentIdentity.KeyFile), key.ExportPkcs8PrivateKeyPem(), isPrivate: true);
        _identity = new(data, _identity.Enrollment);
    }

    /// <summary>Lets the agent start without its edge. Otherwise its inputs wait, because the group may anonymize.</summary>
    private void StoreConfiguration(AgentResponse response, DomainDescription domain)
    {
        var group = new GroupFollower(_identity.Enrollment, _identity.ReadManifest()?.Manifest, _identity.StoreManifest);
        var text = response.Text ?? "";
        if (response.Certificate is not { } certificate || group.Take(certificate, text, domain) is not null) return;
        var json = CentralRevision.Json.Write(new CentralRevision(group.Accepted!.Revision, text));
        CentralService.FileIn(_identity.At(_identity.Enrollment.Token)).Write(Encoding.UTF8.GetBytes(json));
    }

    private async Task<string?> EnrollAsync(PollSession session, Enrollment request, CancellationToken cancel)
    {
        while (true)
        {
            var domain = File.Exists(_identity.PinnedFile) ? _identity.Domain : null;
            var response = await session.PollAsync(new(domain?.Current.Epoch ?? token.Epoch, domain is null, request, token.Since), cancel);
            switch (response)
            {
                case { Description: { } next } when domain is not null:
                    domain.Advance(Encoding.UTF8.GetBytes(next), response.Confirmations);
                    break;
                case { Description: { } text }:
                    if (DomainDescription.Parse(text).Domain is not { } pinned || AgentToken.PinOf(pinned) != token.Pin)
                        return $"{token.Address} sent a domain description that the token does not pin";
                    AtomicFile.Write(_identity.PinnedFile, DomainText.Of(pinned));
                    break;
                case { IsPending: true, Error: { } state }:
                    _state = state;
                    await Task.Delay(PauseMs, cancel);
                    break;
                case { IsRetired: true } when domain is not null:
                    _identity.RequireEdge(session.Stream);
                    CreateKey();
                    throw new IOException("the former key was retired");
                case { Agent: { } agent } when domain is not null:
                    _identity.RequireEdge(session.Stream);
                    if ((agent.Name, agent.Group) != (name, token.Group))
                        return $"this machine is enrolled as {agent.Name} in the group {agent.Group}; retire that agent first";
                    // A manifest of another domain or from before a restore could be ahead of every true one.
                    if (_identity.ReadManifest()?.IsValidIn(domain.Current) == false) File.Delete(_identity.At(AgentIdentity.ManifestFile));
                    StoreConfiguration(response, domain.Current);
                    AtomicFile.Write(_identity.At(AgentIdentity.RecordFile), _identity.Enrollment.ToJson());
                    return null;
                default: return response.Error ?? "invalid response";
            }
        }
    }
}
