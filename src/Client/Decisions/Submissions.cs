using Massif.Domain;

namespace Massif.Client;

/// <summary>Judges the responses of the cores to a submitted decision.</summary>
internal static class Submissions
{
    /// <summary>How long a client waits for the outcome.</summary>
    public static readonly TimeSpan Timeout = TimeSpan.FromMinutes(1);

    /// <summary>Waits between two polls, for a random time, so that concurrent clients spread out.</summary>
    public static Task PauseAsync(CancellationToken cancel) => Task.Delay(Random.Shared.Next(50, 150), cancel);

    /// <summary>Waits before one of the first polls. An idle domain orders a decision within milliseconds.</summary>
    public static Task PauseBrieflyAsync(int poll, CancellationToken cancel) => Task.Delay(5 + (3 * poll), cancel);

    /// <summary>Returns the reasons if more than f cores rejected the decision; otherwise nothing.</summary>
    public static IReadOnlyList<string> Rejections(IEnumerable<PostAnswer> answers, DomainDescription domain) =>
        answers.Where(answer => answer.Refused).ToList() is var refused && refused.Count > domain.Quorums.Faults
            ? new RejectionLines(
                Lines(refused), new Votes(domain.Quorums.Faults).Identical(refused.Select(one => one.Code)).FirstOrDefault())
            : [];

    /// <summary>Returns whether the client can stop waiting after rejections. A correct core that accepted it gets it ordered.</summary>
    /// <param name="answers">The responses to the latest submission.</param>
    /// <param name="wasRejected">Whether the submission before was rejected too.</param>
    /// <param name="domain">The domain.</param>
    public static bool IsFinal(IEnumerable<PostAnswer> answers, bool wasRejected, DomainDescription domain) =>
        answers.Count(answer => answer.Error is null) <= (wasRejected ? domain.Quorums.Faults : 0);

    /// <summary>Returns the final rejections, with a caution if some core accepted the decision.</summary>
    public static IReadOnlyList<string> Rejected(IReadOnlyList<string> rejections, IEnumerable<PostAnswer> answers) =>
        string.Join(", ", answers.Where(answer => answer.Error is null).Select(answer => answer.Replica)) is { Length: > 0 } cores
            ? [.. rejections, $"{cores} accepted it, so it may still take effect. See: massif history"]
            : rejections;

    /// <summary>Returns the error for a decision whose outcome is unknown.</summary>
    public static IReadOnlyList<string> Unconfirmed(IEnumerable<PostAnswer> answers) =>
    [
        .. Lines(answers.Where(answer => answer.Error is not null)),
        "The cores did not confirm the decision in time. It may still take effect. See: massif history, massif status",
    ];

    private static List<string> Lines(IEnumerable<PostAnswer> answers) =>
    [
        .. answers.GroupBy(answer => answer.Error?.Replace("HTTP 409: ", "", StringComparison.Ordinal))
            .Select(alike => $"{string.Join(", ", alike.Select(answer => answer.Replica))}: {alike.Key}"),
    ];
}
