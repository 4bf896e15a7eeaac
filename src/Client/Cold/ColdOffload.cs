using Massif.Contracts;

namespace Massif.Client;

/// <summary>How an offload has ended on one core, by its own report.</summary>
/// <param name="Core">The core.</param>
/// <param name="Cold">The state of its cold tier; null if it is unknown.</param>
/// <param name="Error">Why it has not finished; null if it has.</param>
public sealed record CoreOffload(string Core, ColdReport? Cold, string? Error);

/// <summary>Has all cores close their segments at one position and move everything up to it to the cold tier.</summary>
/// <param name="client">The connections to the cores.</param>
public sealed class ColdOffload(VotingClient client)
{
    private const int MaxRounds = 4;

    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(250), HoldTimeout = TimeSpan.FromSeconds(4);
    private static readonly TimeSpan ErrorTimeout = TimeSpan.FromSeconds(15), StallTimeout = TimeSpan.FromMinutes(3);
    private static readonly TimeSpan Longest = TimeSpan.FromHours(1);

    private readonly TimeProvider _time = TimeProvider.System;

    /// <summary>Waits until every core has finished, has failed for 15 seconds or has stalled, but at most for an hour.</summary>
    public async Task<IReadOnlyList<CoreOffload>> RunAsync(CancellationToken cancel)
    {
        var votes = new Votes(client.Options.OneCorrect - 1);
        var (began, held) = (_time.GetTimestamp(), await HoldAsync(cancel));
        while (PositionsIn(held).Count < held.Length - votes.Faults && held.Any(one => one.IsTransient)
            && _time.GetElapsedTime(began) < ErrorTimeout)
        {
            await Task.Delay(Interval, cancel);
            held = await HoldAsync(cancel);
        }

        if (PositionsIn(held) is not [_, ..] positions) return [.. held.Select(one => new CoreOffload(one.Core, null, one.Error))];

        // The highest position counts once f + 1 cores have reached it. If they do not, it may be a lie.
        var (wanted, reached) = (positions.Max(), positions.Count > votes.Faults ? votes.Highest(positions) : positions.Max());
        for (var round = 0; reached < wanted && round < MaxRounds; round++)
        {
            await Task.Delay(Interval, cancel);
            reached = Math.Max(reached, votes.Highest(PositionsIn(await HoldAsync(cancel))));
        }

        return await Task.WhenAll(client.Connections.Select(core => FollowAsync(core, Math.Min(wanted, reached), cancel)));
    }

    private static List<long> PositionsIn(Reply[] replies) => [.. replies.Select(one => one.Response?.Ordered).OfType<long>()];

    private static async Task<Reply> SendAsync(ReplicaConnection core, long? position, TimeSpan timeout, CancellationToken cancel)
    {
        var sent = await core.PostBytesAsync(ColdApi.Offload.PathFor(new(position)), default, timeout, cancel);
        var response = sent.Bytes is null ? null : ApiJson.TryRead<OffloadResponse>(sent.Bytes);
        return new(
            core.Address.Id, response, response is null ? sent.Error ?? "its response is malformed" : response.Cold.Error,
            response is null && sent.ErrorStatus is null or System.Net.HttpStatusCode.ServiceUnavailable);
    }

    private Task<Reply[]> HoldAsync(CancellationToken cancel) =>
        Task.WhenAll(client.Connections.Select(core => SendAsync(core, null, HoldTimeout, cancel)));

    private async Task<CoreOffload> FollowAsync(ReplicaConnection core, long position, CancellationToken cancel)
    {
        var began = _time.GetTimestamp();
        for (var (least, progressed, worked) = (long.MaxValue, began, began); ; await Task.Delay(Interval, cancel))
        {
            var (id, response, error, isTransient) = await SendAsync(core, position, ErrorTimeout, cancel);
            if (error is null && response!.RemainingBytes == 0) return new(id, response.Cold, null);
            if (error is null || response?.RemainingBytes < least) worked = _time.GetTimestamp();
            if (response?.RemainingBytes < least) (least, progressed) = (response.RemainingBytes.Value, worked);
            if ((response is null && !isTransient) || _time.GetElapsedTime(worked) > ErrorTimeout) return new(id, response?.Cold, error);
            if (_time.GetElapsedTime(progressed) < StallTimeout && _time.GetElapsedTime(began) < Longest) continue;
            return new(id, response?.Cold, error ?? (response!.RemainingBytes is { } bytes
                ? FormattableString.Invariant($"{bytes:N0} bytes are still local")
                : "its archive lags behind"));
        }
    }

    private sealed record Reply(string Core, OffloadResponse? Response, string? Error, bool IsTransient);
}
