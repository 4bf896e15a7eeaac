using System.Net.Security;
using Massif.Domain;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Server.Kestrel.Https;

namespace Massif.Compatibility.Tests.Data;

/// <summary>
/// Stands in for a stopped core, and responds "not found" to every request. In a domain with wardens, each request of a client
/// waits 5 s unless 2f + 1 cores respond, because the others might be restarting. One response is too few to decide any result.
/// </summary>
internal sealed class EmptyCore(NodeConfig config, WebApplication api) : IAsyncDisposable
{
    public static async Task<EmptyCore> StartAsync(string directory)
    {
        var config = RecordedDomain.LoadConfig(directory);
        var authentication = new SslServerAuthenticationOptions { ServerCertificateContext = config.Identity.ForTls };
        var tls = new TlsHandshakeCallbackOptions { OnConnection = _ => ValueTask.FromResult(authentication) };
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseKestrelCore()
            .ConfigureKestrel(kestrel => kestrel.Listen(config.Options.Core!.ApiListen, listen => listen.UseHttps(tls)));
        var api = builder.Build();
        await api.StartAsync();
        return new(config, api);
    }

    public async ValueTask DisposeAsync()
    {
        await api.StopAsync();
        await api.DisposeAsync();
        config.Dispose();
    }
}
