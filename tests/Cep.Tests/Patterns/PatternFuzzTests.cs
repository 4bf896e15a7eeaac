using System.Text;
using System.Text.RegularExpressions;

namespace Massif.Cep.Tests;

/// <summary>Compares patterns with .NET's engine without backtracking, which releases up to 0.3.0 used.</summary>
/// <remarks>That engine can skip the first match of <c>a?K</c>, and loses some groups. For those, the other one decides.</remarks>
[Trait(Tier.Name, Tier.FastAndDeep)]
public sealed class PatternFuzzTests
{
    private const RegexOptions Released = RegexOptions.NonBacktracking | RegexOptions.CultureInvariant;

    /// <summary>Few enough for one seed to take a fraction of the budget.</summary>
    private const int RoundsPerSeed = 200;

    /// <summary>A search takes microseconds, unless it never ends. Then it fills the memory.</summary>
    private static readonly TimeSpan InterpreterLimit = TimeSpan.FromMilliseconds(200);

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
            var groupOracle = random.RepeatsEmpty ? null : new Regex(expression, RegexOptions.CultureInvariant, InterpreterLimit);
            Assert.Equal(oracle.GetGroupNames(), pattern.GroupNames);
            for (var texts = 0; texts < 12; texts++)
            {
                var text = random.Text();
                matches += oracle.IsMatch(text) ? 1 : 0;
                if (Difference(pattern, oracle, text, groupOracle) is { } difference) differences.Add(difference);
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
            var pattern = Pattern.Compile(expression, out var error);
            var oracle = Compile(expression, out var expected);
            if (!error.StartsWith(expected, StringComparison.Ordinal) || (pattern is null) != (oracle is null))
                differences.Add($"{Show(expression)}: \"{error}\" instead of \"{expected}\"");
            if (pattern is null || oracle is null) continue;
            for (var texts = 0; texts < 12; texts++)
            {
                var text = texts == 0 ? expression : random.Text(from: expression + "aAbk\u0001\n");
                if (Difference(pattern, oracle, text, groupOracle: null) is { } difference) differences.Add(difference);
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

    private static string? Difference(Pattern pattern, Regex oracle, string text, Regex? groupOracle)
    {
        var isMatch = oracle.IsMatch(text);
        var expected = $"{isMatch} {isMatch} {isMatch}";
        var actual = $"{pattern.IsMatch(text)} {pattern.IsMatch(Encoding.UTF8.GetBytes(text))} {pattern.Match(text) is not null}";
        if (groupOracle is not null)
        {
            expected += MatchesOf(groupOracle, text);
            for (var match = pattern.Match(text); match is not null; match = match.Next())
                actual += Describe(match.Index, pattern.GroupNames.Select(match.Group));
        }

        return expected == actual ? null : Show($"/{pattern}/ on '{text}': {actual} instead of {expected}");
    }

    /// <summary>.NET's interpreter never ends on some expressions, such as <c>(?: +|)||a</c>. The compiled form does.</summary>
    private static string MatchesOf(Regex oracle, string text)
    {
        try
        {
            return DescribeMatches(oracle, text);
        }
        catch (RegexMatchTimeoutException)
        {
            return DescribeMatches(new(oracle.ToString(), oracle.Options | RegexOptions.Compiled), text);
        }
    }

    private static string DescribeMatches(Regex oracle, string text) => string.Concat(
        from match in oracle.Matches(text)
        let groups = oracle.GetGroupNames().Select(name => match.Groups[name])
        select Describe(match.Index, groups.Select(one => one.Success ? one.Value : null)));

    private static string Describe(int index, IEnumerable<string?> groups) =>
        $" {index}:{string.Join('|', groups.Select(one => one ?? "~"))}";

    private static string Show(string text) => text.Replace("\n", "⏎", StringComparison.Ordinal);
}
