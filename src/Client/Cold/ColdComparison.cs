using System.Net;
using System.Security.Cryptography;
using Massif.Contracts;

namespace Massif.Client;

/// <summary>Which cores have just compared their cold objects with their store.</summary>
/// <param name="Cores">The cores that have finished. Their listings flag every object that is missing or was overwritten.</param>
/// <param name="Errors">Why each of the others has not, beginning with its ID.</param>
/// <param name="IsConfirmed">Whether f + 1 cores have finished.</param>
/// <param name="IsLocked">Whether f + 1 of those have verified that each readable object is locked for its retention.</param>
/// <param name="LostSeals">How many objects with seals f + 1 of them lack, apart from those that are written off.</param>
public sealed record ColdConfirmation(
    IReadOnlySet<string> Cores, IReadOnlyList<string> Errors, bool IsConfirmed, bool IsLocked, int LostSeals);

/// <summary>Has all cores compare their cold catalog and their cold seals with the store.</summary>
/// <param name="client">The connections to the cores.</param>
public sealed class ColdComparison(VotingClient client)
{
    // Once n - f cores have ended, the rest get this multiple of their time. A faulty core can delay the result only that long.
    private const int GraceFactor = 3;

    private static readonly TimeSpan ShortestGrace = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan ErrorTimeout = TimeSpan.FromSeconds(15); // For a core that restarts, or begins an epoch.
    private static readonly TimeSpan Longest = TimeSpan.FromHours(1); // A store lists a million objects in minutes.

    private readonly TimeProvider _time = TimeProvider.System;

    /// <summary>Starts a comparison on every core, and waits for the results.</summary>
    public async Task<ColdConfirmation> RunAsync(CancellationToken cancel)
    {
        using var end = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        end.CancelAfter(Longest);
        var began = _time.GetTimestamp();
        var path = ColdApi.Confirm.PathFor(new(RandomNumberGenerator.GetHexString(ColdApi.RunDigits)));
        var replies = new List<Reply>();
        await foreach (var next in Task.WhenEach(client.Connections.Select(core => FollowAsync(core, path, end.Token))))
        {
            replies.Add(await next);
            if (replies.Count == client.Options.AllCorrect) end.CancelAfter(ShortestGrace + (_time.GetElapsedTime(began) * GraceFactor));
        }

        cancel.ThrowIfCancellationRequested();
        var finished = replies.FindAll(reply => reply.Error is null);
        var votes = client.Options.Votes;
        return new(
            finished.Select(reply => reply.Core).ToHashSet(),
            [.. replies.Except(finished).Select(reply => $"{reply.Core}: {reply.Error}").Order(StringComparer.Ordinal)],
            IsConfirmed: finished.Count >= votes.OneCorrect,
            IsLocked: votes.Highest(finished.Select(reply => reply.Response!.IsLocked)),
            LostSeals: votes.Highest(finished.Select(reply => reply.Response!.LostSeals)));
    }

    private async Task<Reply> FollowAsync(ReplicaConnection core, string path, CancellationToken end)
    {
        var responded = _time.GetTimestamp();
        try
        {
            while (true)
            {
                var sent = await core.PostBytesAsync(path, default, ErrorTimeout, end);
                var response = sent.Bytes is null ? null : ApiJson.TryRead<ColdConfirmResponse>(sent.Bytes);
                if (response is { IsDone: true }) return new(core.Address.Id, response, response.Error);
                if (response is not null) responded = _time.GetTimestamp();
                var isTransient = sent is { Bytes: null, IsAbsent: false, ErrorStatus: null or HttpStatusCode.ServiceUnavailable };
                if (response is null && (!isTransient || _time.GetElapsedTime(responded) > ErrorTimeout))
                    return new(core.Address.Id, null, sent.Error ?? "its response is malformed");
                await Task.Delay(Interval, end);
            }
        }
        catch (OperationCanceledException)
        {
            return new(core.Address.Id, null, "its comparison with the store has not ended in time");
        }
    }

    private sealed record Reply(string Core, ColdConfirmResponse? Response, string? Error);
}
