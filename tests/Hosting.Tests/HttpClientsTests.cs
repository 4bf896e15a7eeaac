using System.Net.Sockets;

namespace Massif.Hosting.Tests;

public sealed class HttpClientsTests
{
    [Fact]
    public async Task A_reset_just_after_the_connection_was_made_is_a_failed_request()
    {
        using var server = new Socket(SocketType.Stream, ProtocolType.Tcp);
        server.Bind(OwnAddress.AnyPort);
        server.Listen();
        var address = server.LocalEndPoint!;
        using var http = HttpClients.Create(Wait.Hang, new SocketsHttpHandler { UseProxy = false, ConnectCallback = ConnectAsync });

        var failure = await Assert.ThrowsAsync<HttpRequestException>(() => http.GetAsync(new Uri("http://node/")));
        Assert.Equal(SocketError.ConnectionReset, Assert.IsType<SocketException>(failure.GetBaseException()).SocketErrorCode);

        async ValueTask<Stream> ConnectAsync(SocketsHttpConnectionContext context, CancellationToken cancel)
        {
            var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
            await socket.ConnectAsync(address, cancel);
            var stream = new NetworkStream(socket, ownsSocket: true);
            using (var accepted = await server.AcceptAsync(cancel)) accepted.LingerState = new(true, 0);
            await Wait.UntilAsync(() => socket.Poll(0, SelectMode.SelectRead));
            return stream;
        }
    }
}
