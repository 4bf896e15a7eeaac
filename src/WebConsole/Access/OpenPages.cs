using System.Globalization;
using Microsoft.AspNetCore.Components.Endpoints;
using Microsoft.AspNetCore.Components.Server.Circuits;
using Microsoft.AspNetCore.Http;

namespace Massif.WebConsole.Access;

/// <summary>Counts the pages that browsers have open, and refuses new ones when there are too many: each needs memory.</summary>
internal sealed class OpenPages(int most) : CircuitHandler
{
    private int _open;

    /// <inheritdoc />
    public override Task OnConnectionUpAsync(Circuit circuit, CancellationToken cancellationToken)
    {
        Interlocked.Increment(ref _open);
        return Task.CompletedTask;
    }

    /// <inheritdoc />
    public override Task OnConnectionDownAsync(Circuit circuit, CancellationToken cancellationToken)
    {
        Interlocked.Decrement(ref _open);
        return Task.CompletedTask;
    }

    /// <summary>Answers a request for a page, or passes it on.</summary>
    public Task AdmitAsync(HttpContext context, RequestDelegate next)
    {
        var isPage = context.GetEndpoint()?.Metadata.GetMetadata<ComponentTypeMetadata>() is not null;
        if (!isPage || Volatile.Read(ref _open) < most) return next(context);
        context.Response.Headers.RetryAfter = "60";
        return RefusalPage.SendAsync(
            context,
            StatusCodes.Status503ServiceUnavailable,
            "Too many open pages",
            string.Create(CultureInfo.InvariantCulture, $"The console allows at most {most} open pages. Close one and try again."));
    }
}
