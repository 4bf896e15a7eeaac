using Massif.Contracts;
using Massif.Mis.Core.Api;
using Microsoft.AspNetCore.Http;

namespace Massif.Mis.Core;

/// <summary>Serves <see cref="RestartApi"/>, which restarts a domain whose cores cannot reach consensus (T13).</summary>
/// <remarks>
/// Only operators may use it: a core that got a signed restart must not be able to give it to others, nor to make them write their whole
/// state after every cut.
/// </remarks>
internal sealed class RestartRoutes(ApiRouter api)
{
    private static readonly TimeSpan Longest = TimeSpan.FromMinutes(2); // For a state, on its way to or from an operator.

    private const int PauseFactor = 9;

    private static readonly TimeSpan LongestPause = TimeSpan.FromSeconds(2);

    private readonly Lock _gate = new();
    private Task _turn = Task.CompletedTask;
    private int _states; // On their way now; one at a time, because each may be long.

    public void Map()
    {
        api.Map(RestartApi.Point, call => PointAsync(call.Context, call.Cancel));
        api.Map(RestartApi.State, call => AloneAsync(call.Context, SendStateAsync));
        api.Map(RestartApi.Restart, call => AloneAsync(call.Context, RestartAsync));
    }

    private async Task PointAsync(HttpContext context, CancellationToken cancel)
    {
        if (await OperatorOfAsync(context) is null) return;
        await api.SendJsonAsync(context, await InTurnAsync(api.Model.GetRestartPointAsync, cancel), cancel);
    }

    /// <summary>Runs a query that writes the whole state. A pause follows, so that these take little of the consensus thread.</summary>
    private async Task<T> InTurnAsync<T>(Func<CancellationToken, Task<T>> query, CancellationToken cancel)
    {
        var done = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        for (var other = Task.CompletedTask; other != done.Task;)
        {
            await other.WaitAsync(cancel);
            lock (_gate) other = _turn = _turn.IsCompleted ? done.Task : _turn;
        }

        var began = TimeProvider.System.GetTimestamp();
        try
        {
            return await query(CancellationToken.None); // A client that hangs up must not shorten the pause.
        }
        finally
        {
            var pause = TimeProvider.System.GetElapsedTime(began) * PauseFactor;
            _ = Task.Delay(pause < LongestPause ? pause : LongestPause, CancellationToken.None)
                .ContinueWith(_ => done.SetResult(), TaskScheduler.Default);
        }
    }

    private async Task AloneAsync(HttpContext context, Func<HttpContext, string, CancellationToken, Task> answer)
    {
        if (await OperatorOfAsync(context) is not { } who) return;
        if (Interlocked.Exchange(ref _states, 1) == 1)
        {
            await ApiAnswers.ErrorAsync(context, StatusCodes.Status503ServiceUnavailable, "a state transfer is in progress; try again");
            return;
        }

        try
        {
            using var cancel = CancellationTokenSource.CreateLinkedTokenSource(context.RequestAborted);
            cancel.CancelAfter(Longest);
            await answer(context, who, cancel.Token);
        }
        finally
        {
            Volatile.Write(ref _states, 0);
        }
    }

    /// <summary>Returns the id of the operator who asks. Refuses anybody else, and returns null.</summary>
    private async Task<string?> OperatorOfAsync(HttpContext context)
    {
        if (ApiClients.Of(context).Operator is { } who) return who;
        api.CountRejection("restart");
        await ApiAnswers.ErrorAsync(context, StatusCodes.Status403Forbidden, "only an operator of the domain may do this");
        return null;
    }

    private async Task SendStateAsync(HttpContext context, string who, CancellationToken cancel)
    {
        var state = await InTurnAsync(api.Model.GetRestartStateAsync, cancel);
        context.Response.ContentType = "application/octet-stream";
        context.Response.ContentLength = state.Length;
        await SlowClient.WriteAsync(context.Response, state, api.Limits.ReadTimeout);
    }

    private async Task RestartAsync(HttpContext context, string who, CancellationToken cancel)
    {
        // Before so much is read: an operator who may decide nothing has a certificate too.
        if ((await api.Model.GetStatusAsync(cancel)).AgreementTrouble is null)
        {
            api.CountRejection("restart");
            await ApiAnswers.ErrorAsync(
                context, StatusCodes.Status409Conflict, "the cores have a quorum, so no restart is needed");
            return;
        }

        if (await RequestBody.TryReadAsync(context, RestartRequest.BytesMax, cancel) is not { } body)
        {
            await ApiAnswers.ErrorAsync(context, StatusCodes.Status413PayloadTooLarge, "a restart must not exceed 512 MiB");
            return;
        }

        if (RestartRequest.TryRead(body, who) is not { } request)
        {
            await ApiAnswers.ErrorAsync(context, StatusCodes.Status400BadRequest, "not a restart request; use massif domain recover");
            return;
        }

        if (await api.Model.RestartAsync(request, cancel) is { } refusal)
        {
            api.CountRejection("restart");
            await ApiAnswers.ErrorAsync(context, StatusCodes.Status409Conflict, refusal);
            return;
        }

        context.Response.StatusCode = StatusCodes.Status202Accepted;
    }
}
