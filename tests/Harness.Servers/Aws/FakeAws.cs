using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;

namespace Massif.Tests.Support;

/// <summary>A bucket, a queue and the issuers of roles on loopback. It does not check signatures.</summary>
public sealed class FakeAws : IAsyncDisposable
{
    private readonly WebApplication _server;

    private FakeAws(TimeProvider time)
    {
        (Bucket, Queue) = (new(time), new(time));
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel => kestrel.Listen(OwnAddress.AnyPort));
        _server = builder.Build();
        _server.Run(RespondAsync);
    }

    public FakeBucket Bucket { get; }

    public FakeQueue Queue { get; }

    public Uri Endpoint => new(_server.Urls.Single());

    public Uri QueueUrl => new(Endpoint, "111122223333/logs");

    public static async Task<FakeAws> StartAsync(TimeProvider time)
    {
        var aws = new FakeAws(time);
        await aws._server.StartAsync();
        return aws;
    }

    public ValueTask DisposeAsync() => _server.DisposeAsync();

    private Task RespondAsync(HttpContext context)
    {
        if (context.Request.Headers.ContainsKey("X-Amz-Target")) return Queue.RespondAsync(context);
        return context.Request.Headers.Authorization.ToString().StartsWith("AWS4-", StringComparison.Ordinal)
            ? Bucket.RespondAsync(context)
            : FakeRoles.RespondAsync(context);
    }
}
