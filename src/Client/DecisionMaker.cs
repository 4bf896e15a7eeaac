using System.Text.Json;
using Massif.Domain;
using NSec.Cryptography;

namespace Massif.Client;

/// <summary>Signs decisions, sends them to all cores and waits until the cores have put them into their order.</summary>
public static class DecisionMaker
{
    private static readonly TimeSpan Longest = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan Again = TimeSpan.FromSeconds(1);

    /// <summary>Makes a decision. Returns why the cores have not taken it, one line each; empty if they have.</summary>
    /// <param name="client">The cores.</param>
    /// <param name="domain">The domain in its present epoch.</param>
    /// <param name="kind">What the text decides.</param>
    /// <param name="id">Id of the operator, or <c>CONSOLE/PERSON</c>.</param>
    /// <param name="key">The Ed25519 key of the operator or console.</param>
    /// <param name="text">The text.</param>
    /// <param name="cancel">Ends the waiting; the cores may take the decision nevertheless.</param>
    public static async Task<IReadOnlyList<string>> MakeAsync(
        VotingClient client, DomainDescription domain, string kind, string id, Key key, string text, CancellationToken cancel)
    {
        ArgumentNullException.ThrowIfNull(client);
        ArgumentNullException.ThrowIfNull(domain);
        var decision = SignedText.Sign(domain, kind, id, key, await NextTimeAsync(client, kind, id, cancel), text);
        for (var began = DateTime.UtcNow; DateTime.UtcNow - began < Longest; await Task.Delay(Again, cancel))
        {
            var answers = await client.DecideAsync(decision.ToBytes(), cancel);
            var refusals = answers.Where(answer => answer.Refused).ToList();
            if (refusals.Count > domain.Quorums.Faults)
            {
                // They may have it already, and refuse it the second time.
                if (await client.GetHistoryAsync(cancel) is { } past && Has(past, decision)) return [];
                return
                [
                    .. refusals.GroupBy(answer => answer.Trouble)
                        .Select(alike => $"{string.Join(", ", alike.Select(answer => answer.Replica))}: {alike.Key}"),
                ];
            }

            for (var wait = 0; wait < 10; wait++)
            {
                if (await client.GetHistoryAsync(cancel) is { } history && Has(history, decision)) return [];
                await Task.Delay(Again / 10, cancel);
            }
        }

        return ["The cores have not agreed on it within a minute. See: massif status"];
    }

    /// <summary>
    /// Returns a time above that of the last decision of this kind, because the cores ignore one that is not newer. Several people can work
    /// with alarms at once: there, only the person's own decisions count.
    /// </summary>
    private static async Task<DateTimeOffset> NextTimeAsync(
        VotingClient client, string kind, string id, CancellationToken cancel)
    {
        var now = TimeProvider.System.GetUtcNow();
        if (await client.GetHistoryAsync(cancel) is not { } history) return now;
        var last = history.EnumerateArray().Where(past => past.GetProperty("kind").GetString() == kind)
            .Where(past => kind is not (DecisionKind.Alarms or DecisionKind.Commands) || past.GetProperty("operator").GetString() == id)
            .Select(past => past.GetProperty("decided_at").GetDateTimeOffset()).DefaultIfEmpty(now.AddSeconds(-1)).Max();
        return last.AddSeconds(1) > now ? last.AddSeconds(1) : now;
    }

    private static bool Has(JsonElement history, SignedText decision) => history.EnumerateArray().Any(past =>
        past.GetProperty("kind").GetString() == decision.Kind
        && past.GetProperty("decided_at").GetDateTimeOffset() == decision.Time
        && past.GetProperty("operator").GetString() == decision.Operator);
}
