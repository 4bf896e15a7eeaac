using System.Text.Json;
using System.Text.RegularExpressions;

namespace Massif.Client.Tests;

/// <summary>The domain eu has two thirds of 30 batches, us has the others, ap has none, and a fourth has all.</summary>
public sealed partial class SplitEvents : IAsyncLifetime
{
    public static IEnumerable<int> Batches => Enumerable.Range(1, 30);

    public TestDomain Eu { get; private set; } = null!;

    public TestDomain Us { get; private set; } = null!;

    public TestDomain Ap { get; private set; } = null!;

    public TestDomain All { get; private set; } = null!;

    private TestDomain[] Each => [Eu, Us, Ap, All];

    public async Task InitializeAsync()
    {
        Eu = await TestDomain.StartAsync(Batches.Where(number => number % 3 != 0));
        Us = await TestDomain.StartAsync(Batches.Where(number => number % 3 == 0));
        Ap = await TestDomain.StartAsync([]);
        All = await TestDomain.StartAsync(Batches);
        foreach (var domain in Each) domain.SetOwners("dev");
    }

    public async Task DisposeAsync()
    {
        foreach (var domain in Each) await domain.DisposeAsync();
    }

    /// <summary>Returns the three. Only one is large enough for slices.</summary>
    public DomainSet Connect() => new([Us.As("us"), Ap.As("ap"), Eu.As("eu", sliceEvents: 30)]);

    public static string WithoutDomains(string json) => DomainMember().Replace(json, "");

    /// <summary>Returns the events or rows of all pages.</summary>
    public static async Task<List<string>> ReadAllAsync(DomainSet domains, SearchRequest request, bool keepsScope = true)
    {
        List<string> items = [];
        while (true)
        {
            var answer = await domains.SearchAsync(request, default);
            Assert.Null(answer.Error);
            var page = answer.Json!.Value;
            items.AddRange(page.GetProperty(request.Stages is null ? "events" : "rows").EnumerateArray().Select(one => one.GetRawText()));
            if (!page.TryGetProperty("next", out var next)) return items;
            request = request with { From = next.GetString(), Scope = keepsScope ? answer.Scope : null };
        }
    }

    public static string DomainOf(string json) => JsonElement.Parse(json).GetProperty(DomainField.Name).GetString()!;

    [GeneratedRegex("\"massif\\.domain\":\"\\w+\",")]
    private static partial Regex DomainMember();
}
