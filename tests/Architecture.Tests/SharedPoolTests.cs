using System.Text.RegularExpressions;

namespace Massif.Architecture.Tests;

/// <summary>The table in docs/internals/shared-pools.md.</summary>
public sealed partial class SharedPoolTests
{
    [Fact]
    public void Every_pool_names_tests_that_exist()
    {
        var files = Repository.TestSources().ToLookup(source => Path.GetFileNameWithoutExtension(source.Path));
        var rows = File.ReadLines(Path.Combine(Repository.Root, "docs", "internals", "shared-pools.md"))
            .Where(line => line.StartsWith('|')).Skip(2).ToList();
        Assert.NotEmpty(rows);
        Assert.All(rows, row =>
        {
            var tests = TestName().Matches(row.Split('|')[^2]);
            Assert.NotEmpty(tests);
            Assert.All(tests, test => Assert.Contains(files[test.Groups["class"].Value], file => HasTest(file, test.Groups["name"].Value)));
        });
    }

    private static bool HasTest(SourceFile file, string name) =>
        TestMethod().Matches(File.ReadAllText(file.Path)).Any(method => method.Groups["name"].Value == name);

    [GeneratedRegex(@"`(?<class>\w+)\.(?<name>\w+)`")]
    private static partial Regex TestName();

    [GeneratedRegex(@"^ +\[.+\].*\n +public (?:void|async Task|Task) (?<name>\w+)\(", RegexOptions.Multiline)]
    private static partial Regex TestMethod();
}
