using System.Globalization;
using Microsoft.AspNetCore.Components.Endpoints;
using Microsoft.AspNetCore.Components.Server.Circuits;
using Microsoft.AspNetCore.Http;

namespace Massif.WebConsole.Access;

/// <summary>Counts the pages that browsers have open, and refuses new ones when there are too many: each needs memory.</summary>
/// <param name="most">The limit. One user of a team gets three quarters of it.</param>
internal sealed class OpenPages(int most)
{
    private readonly SharedSlots _slots = new(most, MaxPerUser(most));

    /// <summary>Returns what counts the page of one circuit.</summary>
    public CircuitHandler CounterFor(CurrentUser user) => new Counter(_slots, user);

    /// <summary>Answers a request for a page, or passes it on.</summary>
    public Task AdmitAsync(HttpContext context, RequestDelegate next)
    {
        var isPage = context.GetEndpoint()?.Metadata.GetMetadata<ComponentTypeMetadata>() is not null;
        var user = CurrentUser.PartyOf(context.User.Identity?.Name);
        if (!isPage || _slots.HasFree(user)) return next(context);
        context.Response.Headers.RetryAfter = "60";
        var limit = _slots.HasFree(null)
            ? string.Create(CultureInfo.InvariantCulture, $"{MaxPerUser(most)} open pages per user")
            : string.Create(CultureInfo.InvariantCulture, $"{most} open pages");
        return RefusalPage.SendAsync(
            context,
            StatusCodes.Status503ServiceUnavailable,
            "Too many open pages",
            $"The console allows at most {limit}. Close one and try again.");
    }

    private static int MaxPerUser(int most) => Math.Max(1, most * 3 / 4);

    private sealed class Counter(SharedSlots slots, CurrentUser user) : CircuitHandler
    {
        private IDisposable? _slot;

        // A client can start any number of circuits from one page that was admitted. The exception ends this circuit.
        public override Task OnConnectionUpAsync(Circuit circuit, CancellationToken cancellationToken)
        {
            _slot ??= slots.TryTake(CurrentUser.PartyOf(user.Name))
                ?? throw new InvalidOperationException("Too many open pages.");
            return Task.CompletedTask;
        }

        public override Task OnConnectionDownAsync(Circuit circuit, CancellationToken cancellationToken)
        {
            _slot?.Dispose();
            _slot = null;
            return Task.CompletedTask;
        }
    }
}
