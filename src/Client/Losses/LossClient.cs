using System.Net;
using Massif.Contracts;

namespace Massif.Client;

/// <summary>The history that a domain has lost, and that nobody has written off.</summary>
/// <param name="Open">The losses, by channel and position.</param>
/// <param name="IsKnown">Whether n - f cores have listed all that they lack, or have no such list. Otherwise there may be more.</param>
public sealed record DomainLosses(IReadOnlyList<HistoryLoss> Open, bool IsKnown)
{
    /// <summary>Gets whether f + 1 cores have left out older losses.</summary>
    public bool HasMore { get; init; }

    /// <summary>Returns a sentence that names the first loss; null if there is none.</summary>
    public string? Describe() => Open switch
    {
        [] => null,
        [var first, ..] when HasMore =>
            FormattableString.Invariant($"history is lost in at least {Open.Count} ranges, such as {first.Describe()}"),
        [var only] => $"history is lost: {only.Describe()}",
        _ => FormattableString.Invariant($"history is lost in {Open.Count} ranges, such as {Open[0].Describe()}"),
    };
}

/// <summary>Reads what the cores lack.</summary>
public static class LossClient
{
    private const int Attempts = 20; // A core responds a moment before its archive is open.

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(150);

    /// <summary>Returns the losses that the cores confirm.</summary>
    public static Task<DomainLosses> GetLossesAsync(this VotingClient client, CancellationToken cancel) =>
        client.GetLossesAsync(new(), cancel);

    /// <summary>Returns those of them that a request selects.</summary>
    public static async Task<DomainLosses> GetLossesAsync(
        this VotingClient client, LossesRequest request, CancellationToken cancel)
    {
        for (var attempt = 1; ; attempt++)
        {
            var timeout = new QuorumTimeout(client.Options with { OnSlow = null });
            var replies = await Task.WhenAll(client.Connections.Select(async core =>
            {
                var answer = await core.GetAsync(LossApi.Losses.PathFor(request), timeout, cancel);
                using var document = answer.Document;
                if (answer.Absent || answer.ErrorStatus is not null) timeout.Answered(core.Address.Id);
                var isStarting = answer.ErrorStatus == HttpStatusCode.ServiceUnavailable;
                return (Response: ApiJson.TryRead<LossesResponse>(document?.RootElement), answer.Absent, IsStarting: isStarting);
            }));
            var known = replies.Count(reply => reply.Response is not null || reply.Absent);
            var isKnown = known >= client.Options.AllCorrect;
            var responses = replies.Select(reply => reply.Response).OfType<LossesResponse>().ToList();
            if (isKnown || attempt == Attempts || known + replies.Count(reply => reply.IsStarting) < client.Options.AllCorrect)
                return LossVote.Summarize(client.Options.Votes, responses, spare: known - client.Options.AllCorrect);
            await Task.Delay(Pause, cancel);
        }
    }
}
