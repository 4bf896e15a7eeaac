using Massif.Contracts;

namespace Massif.Client;

/// <summary>Names the written-off periods that a search touches.</summary>
internal static class WriteOffNotes
{
    private const int MaxNotes = 4; // Of one search. More periods are shown as one.

    /// <summary>Adds a note for each written-off period within the times of a search to the limits of its history.</summary>
    public static async Task<IReadOnlyList<KeptSince>> AddWriteOffsAsync(
        this VotingClient client, SearchAnswer answer, List<KeptSince> limits, CancellationToken cancel)
    {
        var claims = answer.Ranges.Count(range => range.HasWriteOffs);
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
    public static List<HistoryLoss> PeriodsWithin(WriteOffsResponse writeOffs, DateTimeOffset? since, DateTimeOffset? until)
    {
        var losses = writeOffs.WriteOffs.Select(one => one.Loss)
            .Where(loss => loss.Channel != HistoryLoss.Seals && !(loss.Until < since) && !(loss.Since >= until))
            .DistinctBy(loss => (loss.Channel, loss.Since, loss.Until))
            .OrderBy(loss => loss.Since)
            .ToList();
        return losses.Count <= MaxNotes ? losses : [new(HistoryLoss.AllChannels, 0, 0, losses[0].Since, losses.Max(loss => loss.Until))];
    }
}
