using Massif.Client;

namespace Massif.Tests.Support;

/// <summary>Waits for what follows delivery or a decision at a time of its own on each core.</summary>
internal static class DomainWaits
{
    /// <summary>Reads the changed description, and waits until all cores have begun its epoch.</summary>
    public static Task NextEpochAsync(this LiveDomain domain)
    {
        domain.ReadDescription();
        return domain.InEpochAsync();
    }

    /// <summary>Waits until the archives have caught up: each core, asked alone, finds this number of events.</summary>
    /// <remarks>A voted search needs only f + 1 archives, so the next one can still meet a core that is behind.</remarks>
    public static Task ArchivedAsync(this LiveDomain domain, string query, int count) =>
        Task.WhenAll(domain.Options.Replicas.Select(async core =>
        {
            using var alone = new VotingClient(domain.Options with { Faults = 0, Replicas = [core] });
            var request = new SearchRequest { Where = query, Kind = SearchKind.Count };
            SearchAnswer? answer = null;
            await Wait.UntilAsync(
                async () =>
                {
                    answer = await alone.SearchAsync(request, CancellationToken.None);
                    return answer.Json?.GetProperty("count").GetInt32() == count;
                },
                () => $"{core.Id} does not find {count} events for \"{query}\": {answer}. {domain.LastWords(core.Id)}");
        }));

    /// <summary>Repeats a command until it prints a text, and returns its output.</summary>
    public static async Task<string> PrintsAsync(this LiveDomain domain, string text, params string[] arguments)
    {
        var last = (Code: 0, Output: "", Error: "");
        await Wait.UntilAsync(
            async () =>
            {
                last = await domain.TryAsync(arguments);
                return last.Output.Contains(text, StringComparison.Ordinal);
            },
            () => $"massif {string.Join(' ', arguments)} never printed \"{text}\": {last}");
        return last.Output;
    }
}
