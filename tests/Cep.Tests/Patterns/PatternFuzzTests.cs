using System.Text;
using System.Text.RegularExpressions;
using Massif.Query;

namespace Massif.Cep.Tests;

/// <summary>Compares patterns with .NET's engine without backtracking, which releases up to 0.3.0 used.</summary>
/// <remarks>
/// That engine can skip the first match of <c>a?K</c>, loses some groups, and misses <c>(?:|a+?){2}?b</c> in "b". For those, the
/// backtracking engine decides. Its optimizer misses matches of <c>\W{1,3}?\B</c>, so it gets a form that it cannot optimize.
/// </remarks>
[Trait(Tier.Name, Tier.FastAndDeep)]
public sealed class PatternFuzzTests
{
    private const RegexOptions Released = RegexOptions.NonBacktracking | RegexOptions.CultureInvariant;

    /// <summary>Few enough for one seed to take a fraction of the budget.</summary>
    private const int RoundsPerSeed = 200;

    /// <summary>Backtracking takes microseconds, or hours if repetitions are nested.</summary>
    private static readonly TimeSpan BacktrackingLimit = TimeSpan.FromMilliseconds(200);

    [Fact]
    public void Random_expressions_match_and_capture_as_in_dotnet()
    {
        const int Rounds = 600;
        Assert.InRange(CompareValid(seed: 1, Rounds), Rounds * 3, Rounds * 10);
        if (Tier.IsDeep) Sweep("valid patterns", seed => CompareValid(seed, RoundsPerSeed));
    }

    [Fact]
    public void Jumbled_syntax_is_refused_or_understood_as_in_dotnet()
    {
        CompareJumbled(seed: 2, rounds: 2_000);
        if (Tier.IsDeep) Sweep("jumbled patterns", seed => CompareJumbled(seed, RoundsPerSeed));
    }

    private static void Sweep(string name, Action<int> run) =>
        new SeedSweep(name) { Replay = "./massif test --deep PatternFuzzTests" }.Run(Budget.Patterns, run);

    /// <summary>Returns how many texts have matched.</summary>
    private static int CompareValid(int seed, int rounds)
    {
        var random = new RandomExpressions(seed);
        var differences = new List<string>();
        var matches = 0;
        for (var round = 0; round < rounds; round++)
        {
            var expression = random.Valid();
            var pattern = Pattern.Compile(expression, out var error);
            Assert.True(pattern is not null, $"{expression}: {error}");
            var oracle = new Regex(expression, Released);
            var backtracking = new Regex(random.Unoptimized, RegexOptions.CultureInvariant, BacktrackingLimit);
            Assert.Equal(oracle.GetGroupNames(), pattern.GroupNames);
            for (var texts = 0; texts < 12; texts++)
            {
                var text = random.Text();
                var isMatch = oracle.IsMatch(text);
                if (isMatch != pattern.IsMatch(text)) isMatch = backtracking.IsMatch(text);
                matches += isMatch ? 1 : 0;
                var groups = random.RepeatsEmpty ? null : MatchesWithinLimit(backtracking, text);
                if (Difference(pattern, text, isMatch, groups) is { } difference) differences.Add(difference);
            }
        }

        AssertNone(differences);
        return matches;
    }

    private static void CompareJumbled(int seed, int rounds)
    {
        var random = new RandomExpressions(seed);
        var differences = new List<string>();
        for (var round = 0; round < rounds; round++)
        {
            var expression = random.Jumbled();
            if (expression.Contains('\v') && expression.Contains('x')) continue; // .NET 11 ignores it after (?x); stored rules must not.
            var pattern = Pattern.Compile(expression, out var error);
            var oracle = Compile(expression, out var expected);
            if (!error.StartsWith(expected, StringComparison.Ordinal) || (pattern is null) != (oracle is null))
                differences.Add($"{Show(expression)}: \"{error}\" instead of \"{expected}\"");
            if (pattern is null || oracle is null) continue;
            for (var texts = 0; texts < 12; texts++)
            {
                var text = texts == 0 ? expression : random.Text(from: expression + "aAbk\u0001\n");
                if (Difference(pattern, text, oracle.IsMatch(text), groups: null) is { } difference) differences.Add(difference);
            }
        }

        AssertNone(differences);
    }

    private static void AssertNone(List<string> differences)
    {
        var shortest = differences.OrderBy(one => one.Length).Take(30);
        Assert.True(differences is [], $"{differences.Count} differences:\n{string.Join('\n', shortest)}");
    }

    private static Regex? Compile(string expression, out string error)
    {
        try
        {
            error = "";
            return new(expression, Released);
        }
        catch (ArgumentException wrong)
        {
            error = $"this is not a regular expression: {wrong.Message}";
        }
        catch (NotSupportedException)
        {
            error = "this regular expression could take very long";
        }

        return null;
    }

    private static string? Difference(Pattern pattern, string text, bool isMatch, string? groups)
    {
        var expected = $"{isMatch} {isMatch} {isMatch}";
        var actual = $"{pattern.IsMatch(text)} {pattern.IsMatch(Encoding.UTF8.GetBytes(text))} {pattern.Match(text) is not null}";
        if (groups is not null)
        {
            expected += groups;
            for (var match = pattern.Match(text); match is not null; match = match.Next())
                actual += Describe(match.Index, pattern.GroupNames.Select(match.Group));
        }

        return expected == actual ? null : Show($"/{pattern}/ on '{text}': {actual} instead of {expected}");
    }

    private static string? MatchesWithinLimit(Regex oracle, string text)
    {
        try
        {
            return MatchesOf(oracle, text);
        }
        catch (RegexMatchTimeoutException)
        {
            return null;
        }
    }

    private static string MatchesOf(Regex oracle, string text) => string.Concat(
        from match in oracle.Matches(text)
        let groups = oracle.GetGroupNames().Select(name => match.Groups[name])
        select Describe(match.Index, groups.Select(one => one.Success ? one.Value : null)));

    private static string Describe(int index, IEnumerable<string?> groups) =>
        $" {index}:{string.Join('|', groups.Select(one => one ?? "~"))}";

    private static string Show(string text) => text.Replace("\n", "⏎", StringComparison.Ordinal);
}
