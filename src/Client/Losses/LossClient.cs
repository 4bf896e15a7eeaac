using System.Net;
using Massif.Contracts;

namespace Massif.Client;

/// <summary>The history that a domain has lost, and that nobody has written off.</summary>
/// <param name="Open">The losses, by channel and position.</param>
/// <param name="IsKnown">Whether n - f cores have listed what they lack, or have no such list. Otherwise there may be more.</param>
public sealed record DomainLosses(IReadOnlyList<HistoryLoss> Open, bool IsKnown)
{
    /// <summary>Returns a sentence that names the first loss; null if there is none.</summary>
    public string? Describe() => Open switch
    {
        [] => null,
        [var only] => $"history is lost: {only.Describe()}",
        _ => FormattableString.Invariant($"history is lost in {Open.Count} ranges, such as {Open[0].Describe()}"),
    };
}

/// <summary>Reads what the cores lack, and what has been written off.</summary>
public static class LossClient
{
    private const int Attempts = 20; // A core responds a moment before its archive is open.
    private const int MaxNotes = 4; // Of one search. More periods are shown as one.

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(150);

    /// <summary>Returns the losses that the cores confirm.</summary>
    public static async Task<DomainLosses> GetLossesAsync(this VotingClient client, CancellationToken cancel)
    {
        for (var attempt = 1; ; attempt++)
        {
            var timeout = new QuorumTimeout(client.Options with { OnSlow = null });
            var replies = await Task.WhenAll(client.Connections.Select(async core =>
            {
                var answer = await core.GetAsync(LossApi.Losses.Path, timeout, cancel);
                using var document = answer.Document;
                if (answer.Absent || answer.ErrorStatus is not null) timeout.Answered(core.Address.Id);
                var isStarting = answer.ErrorStatus == HttpStatusCode.ServiceUnavailable;
                return (Response: ApiJson.TryRead<LossesResponse>(document?.RootElement), answer.Absent, IsStarting: isStarting);
            }));
            var known = replies.Count(reply => reply.Response is not null || reply.Absent);
            var isKnown = known >= client.Options.AllCorrect;
            var responses = replies.Select(reply => reply.Response).OfType<LossesResponse>().ToList();
            if (isKnown || attempt == Attempts || known + replies.Count(reply => reply.IsStarting) < client.Options.AllCorrect)
                return new(LossVote.Count(client.Options.Votes, responses), isKnown);
            await Task.Delay(Pause, cancel);
        }
    }

    /// <summary>Adds a note for each written-off period within the times of a search to the limits of its history.</summary>
    internal static async Task<IReadOnlyList<KeptSince>> AddWriteOffsAsync(
        this VotingClient client, SearchAnswer answer, List<KeptSince> limits, CancellationToken cancel)
    {
        var claims = answer.Claims.Count(claim => claim.HasWriteOffs);
        if (claims == 0 || answer.Json is null) return limits;
        var needed = client.Options.OneCorrect;
        if (await client.QueryAsync(LossApi.WriteOffs, Empty.Value, cancel) is not { } writeOffs)
            return claims < needed ? limits : [.. limits, new(null, null, 0, 0, needed) { IsWrittenOff = true }];

        // Retention is not why the history begins after a write-off.
        limits.RemoveAll(limit => limit.Have + limit.Silent == 0 && answer.Scope.FirstOf(limit.Channel ?? "") - 1 is var before
            && writeOffs.Covers(limit.Channel ?? "", before, before));
        return [.. limits, .. PeriodsWithin(writeOffs, answer.Since, answer.Until).Select(NoteOf)];

        KeptSince NoteOf(HistoryLoss loss)
        {
            var channel = loss.Channel is "" or HistoryLoss.AllChannels ? null : loss.Channel;
            return new(channel, loss.Until.ToUniversalTime().AddTicks(1), 0, 0, needed) { IsWrittenOff = true, Loss = loss };
        }
    }

    /// <summary>Returns the written-off events that overlap a time range, whose end is exclusive.</summary>
    internal static List<HistoryLoss> PeriodsWithin(WriteOffsResponse writeOffs, DateTimeOffset? since, DateTimeOffset? until)
    {
        var losses = writeOffs.WriteOffs.Select(one => one.Loss)
            .Where(loss => loss.Channel != HistoryLoss.Seals && !(loss.Until < since) && !(loss.Since >= until))
            .DistinctBy(loss => (loss.Channel, loss.Since, loss.Until))
            .OrderBy(loss => loss.Since)
            .ToList();
        return losses.Count <= MaxNotes ? losses : [new(HistoryLoss.AllChannels, 0, 0, losses[0].Since, losses.Max(loss => loss.Until))];
    }
}
