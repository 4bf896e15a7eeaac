using System.Diagnostics.CodeAnalysis;
using System.Net.Security;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Massif.Domain;
using Massif.Get.Framing.Relp;
using Massif.Hosting;
using Massif.Mis.Edge.Inputs.Sockets;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Inputs.Relp;

/// <summary>A RELP listener for enrolled agents. Any other key is served within the handshake, so its bytes never reach the sink.</summary>
internal sealed class EnrolledInput(RelpOptions options, InputContext context) : RelpInput(options, context)
{
    /// <summary>Precedes the agent's name in the subject of its connection.</summary>
    public const string SubjectPrefix = "CN=";

    private const int GuestBytesMax = 4096, GuestRequestsMax = 100;

    private readonly IAgentServer _agents = context.Commands.Agents ?? throw new IOException("only an edge can listen for agents");
    private readonly Func<NodeConfig> _config = context.Config!;

    public override async Task RunAsync(CancellationToken cancel)
    {
        await using var sweep = Beat.Time.CreateTimer(
            _ => CloseWhere(key => _agents.Find(key) is null, CloseReason.NotEnrolled), null, Beat.Second, Beat.Second);
        await base.RunAsync(cancel);
    }

    [SuppressMessage("Security", "CA5359", Justification = "The key is checked after the handshake, so that a rejection has a reason.")]
    protected override TcpListenerOptions Adjust(TcpListenerOptions listener) => listener with
    {
        Admit = AdmitAsync,
        Tls = _ => new()
        {
            ServerCertificateContext = _config().Identity.ForTls,
            ClientCertificateRequired = true,
            AllowTlsResume = false,
            CertificateChainPolicy = DomainTrust.ChainPolicy(),
            RemoteCertificateValidationCallback = static (_, shown, _, _) => shown is not null,
        },
    };

    protected override Func<ReadOnlyMemory<byte>, ReadOnlyMemory<byte>> RelayFor(Stream stream)
    {
        var (key, commands) = (KeyOf((SslStream)stream), base.RelayFor(stream)!);
        return poll => poll.Span.StartsWith("{"u8) ? _agents.Respond(key, poll.Span, DateTimeOffset.UtcNow)
            : _agents.WithholdCommands(key) ?? commands(poll);
    }

    private static string KeyOf(SslStream tls) => MemberAddress.KeyOf((X509Certificate2)tls.RemoteCertificate!).ToString();

    private async Task<StartedConnection> AdmitAsync(SslStream tls, CancellationToken cancel)
    {
        var key = KeyOf(tls);
        if (_agents.Find(key) is { } agent)
            return new(tls, DomainTenant.Qualify(agent.Tenant ?? DomainTenant.DefaultName, SubjectPrefix + agent.Name), key);
        await using (tls) await ServeGuestAsync(tls, key, cancel);
        throw new RefusedConnectionException(_agents.Find(key) is null ? CloseReason.NotEnrolled : CloseReason.ByPeer, "");
    }

    private async Task ServeGuestAsync(SslStream tls, string key, CancellationToken cancel)
    {
        var (session, buffer, requests) = (new RelpAnswers(GuestBytesMax), new byte[GuestBytesMax], new List<RelpAnswer>());
        for (var left = GuestRequestsMax; left > 0 && await tls.ReadAsync(buffer, cancel) is > 0 and var length; left--)
        {
            session.Read(buffer.AsSpan(0, length), requests);
            foreach (var request in requests)
            {
                var response = request.Kind == RelpAnswerKind.Poll
                    ? _agents.Respond(key, request.Request.Span, DateTimeOffset.UtcNow)
                    : Encoding.UTF8.GetBytes($"500 {_agents.Reject(key).Error}");
                await RelpReplies.WriteAsync(tls, request.First, response, cancel);
                if (request.Kind is not (RelpAnswerKind.Poll or RelpAnswerKind.Opened)) return;
            }

            left -= requests.Count;
            requests.Clear();
        }
    }
}
