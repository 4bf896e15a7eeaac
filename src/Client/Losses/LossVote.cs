using Massif.Contracts;

namespace Massif.Client;

/// <summary>Derives what a domain has lost from what each core lacks. A pure function.</summary>
/// <remarks>
/// A position is lost if f + 1 cores report its cold object as damaged, or if f + 1 lack it and at most f have it. So f faulty cores can
/// neither invent a loss nor hide one that the correct cores share. Cores that are still copying from others are not short of it yet.
/// </remarks>
internal static class LossVote
{
    // More than a correct core sends, with a range for each of its channels and its seals.
    private const int MaxRanges = 4 * LossApi.MaxRanges;

    /// <summary>Returns the losses, and whether those are all. A core that has left some out may lack any position.</summary>
    /// <param name="votes">The number of faults.</param>
    /// <param name="responses">The responses of the cores that have sent one.</param>
    /// <param name="spare">By how many the cores that have responded exceed n - f.</param>
    public static DomainLosses Summarize(Votes votes, IReadOnlyList<LossesResponse> responses, int spare)
    {
        var partial = responses.Count(core => core.HasMore);
        return new(Count(votes, responses), IsKnown: partial <= spare) { HasMore = partial >= votes.OneCorrect };
    }

    /// <summary>Returns the losses, by channel and position.</summary>
    /// <param name="votes">The number of faults.</param>
    /// <param name="responses">The responses of the cores that have sent one.</param>
    public static List<HistoryLoss> Count(Votes votes, IReadOnlyList<LossesResponse> responses)
    {
        List<LossesResponse> cores = [.. responses.Select(core => core with { Objects = Valid(core.Objects), Gaps = Valid(core.Gaps) })];
        var channels = votes.Items(cores.Select(core => core.Objects.Concat(core.Gaps).Select(loss => loss.Channel)));
        return [.. channels.Order(StringComparer.Ordinal).SelectMany(channel => CountChannel(votes, cores, channel))];
    }

    private static List<HistoryLoss> Valid(IReadOnlyList<HistoryLoss> losses) =>
        [.. losses.Take(MaxRanges).Where(loss => loss.Last > 0 && loss.FindError() is null)];

    private static IEnumerable<HistoryLoss> CountChannel(Votes votes, List<LossesResponse> responses, string channel)
    {
        var cores = responses.ConvertAll(core => core with { Objects = Of(core.Objects), Gaps = Of(core.Gaps) });
        var bounds = cores.SelectMany(core => core.Objects.Concat(core.Gaps)).SelectMany(loss => new[] { loss.First, loss.Last + 1 });
        var start = default(ulong?);
        foreach (var position in bounds.Distinct().Order())
        {
            if (IsLost(votes, cores, position))
            {
                start ??= position;
            }
            else if (start is { } first)
            {
                yield return Describe(votes, cores, new(channel, first, position - 1, default, default));
                start = null;
            }
        }

        List<HistoryLoss> Of(IReadOnlyList<HistoryLoss> losses) => [.. losses.Where(loss => loss.Channel == channel)];
    }

    private static bool IsLost(Votes votes, List<LossesResponse> cores, ulong position)
    {
        if (cores.Count(core => Has(core.Objects)) >= votes.OneCorrect) return true;
        var lacking = cores.FindAll(core => Has(core.Objects) || Has(core.Gaps));
        var having = cores.Count - lacking.Count;
        var givenUp = having == 0 ? lacking.Count : lacking.Count(core => !core.Backfilling);
        return having <= votes.Faults && givenUp >= votes.OneCorrect;

        bool Has(IReadOnlyList<HistoryLoss> losses) => losses.Any(loss => loss.First <= position && loss.Last >= position);
    }

    private static HistoryLoss Describe(Votes votes, List<LossesResponse> cores, HistoryLoss range)
    {
        var claims = cores
            .Select(core => core.Objects.Concat(core.Gaps).Where(loss => loss.First <= range.Last && loss.Last >= range.First).ToList())
            .Where(losses => losses.Count > 0)
            .ToList();
        var since = claims.ConvertAll(losses => losses.Min(loss => loss.Since));
        var until = claims.ConvertAll(losses => losses.Max(loss => loss.Until));

        // With too few claims for a median, the widest period is the one that no faulty core has narrowed.
        var hasMedian = claims.Count > 2 * votes.Faults;
        return range with
        {
            Since = hasMedian ? votes.Median(since) : since.Min(),
            Until = hasMedian ? votes.Median(until) : until.Max(),
            Events = votes.Identical(claims.Select(losses => CountEvents(losses, range))).FirstOrDefault(),
        };
    }

    private static long? CountEvents(List<HistoryLoss> losses, HistoryLoss range) =>
        losses.TrueForAll(loss => loss.Events is not null && loss.First >= range.First && loss.Last <= range.Last)
            ? long.CreateSaturating(losses.Aggregate(Int128.Zero, (sum, loss) => sum + loss.Events!.Value))
            : null;
}
