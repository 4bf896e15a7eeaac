using System.Net;
using System.Net.Sockets;
using Massif.Mis.Edge.Agent;
using Microsoft.Extensions.Logging.Abstractions;

namespace Massif.Mis.Edge.Tests.Agent;

public sealed class EdgeConnectionTests
{
    [Fact]
    public async Task An_acknowledgement_that_arrives_with_the_end_of_the_session_counts()
    {
        using var both = new AgentAndEdge();
        using var edge = new TcpListener(IPAddress.Loopback, 0);
        var turn = new Lock();
        edge.Start();
        both.Read("hello");
        var options = new AgentOptions(new("127.0.0.1", ((IPEndPoint)edge.LocalEndpoint).Port), []);
        var running = new EdgeConnection(options, Ask, NullLogger.Instance) { Backlog = () => 0 }.RunAsync(default);
        using var peer = await edge.AcceptTcpClientAsync();
        using var reader = new StreamReader(peer.GetStream());
        await reader.BaseStream.WriteAsync("1 rsp 6 200 OK\n"u8.ToArray());
        var line = "";
        while (!line!.StartsWith("2 syslog", StringComparison.Ordinal)) line = await reader.ReadLineAsync();
        await reader.BaseStream.WriteAsync("2 rsp 6 200 OK\n0 serverclose 0\n"u8.ToArray());
        await Assert.ThrowsAsync<IOException>(() => running);
        Assert.Equal(0, both.Agent.Waiting);

        ValueTask Ask(Action<AgentHost> action)
        {
            lock (turn)
            {
                action(both.Agent);
                both.Pass(0);
            }

            return default;
        }
    }
}
