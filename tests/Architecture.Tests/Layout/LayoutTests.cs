namespace Massif.Architecture.Tests;

public sealed class LayoutTests
{
    private static readonly string ListFile = Path.Combine(Repository.Root, "tests/Architecture.Tests/Layout/exceptions.txt");
    private static readonly Lazy<Dictionary<string, int>> Found = new(() => Violations(ReadCode()));

    public static TheoryData<string> Rules => [.. LayoutRules.All.Select(rule => rule.Name)];

    [Theory]
    [MemberData(nameof(Rules))]
    public void A_rule_has_no_violation_beyond_the_exception_list(string rule)
    {
        var unlisted = new ExceptionList(File.ReadLines(ListFile)).Unlisted(Found.Value).Where(line => line.Split(' ')[0] == rule).ToList();
        Assert.True(unlisted.Count == 0, string.Join('\n', [LayoutRules.All.Single(one => one.Name == rule).Advice, .. unlisted]));
    }

    [Fact]
    public void The_exception_list_has_no_obsolete_entry()
    {
        var lines = File.ReadAllLines(ListFile);
        string[] shrunk = [.. lines.Where(line => line.StartsWith('#')), .. new ExceptionList(lines).Shrunk(Found.Value)];
        if (Environment.GetEnvironmentVariable("MASSIF_REWRITE") == "1") File.WriteAllLines(ListFile, lines = shrunk);
        Assert.True(
            lines.SequenceEqual(shrunk),
            string.Join('\n', ["Remove obsolete exceptions with: MASSIF_REWRITE=1 ./massif test LayoutTests", .. lines.Except(shrunk)]));
    }

    [Fact]
    public void The_exception_list_only_shrinks()
    {
        var list = new ExceptionList(["rule gone 1", "rule fewer 3", "rule same 2", "rule more 1"]);
        var found = new Dictionary<string, int> { ["rule fewer"] = 2, ["rule same"] = 2, ["rule more"] = 2, ["rule new"] = 1 };
        Assert.Equal(["rule more 2", "rule new 1"], list.Unlisted(found));
        Assert.Equal(["rule fewer 2", "rule same 2", "rule more 1"], list.Shrunk(found));
    }

    [Theory]
    [InlineData("level-comparison", "Reb", "domain.FeatureLevel >= FeatureLevels.Level2")]
    [InlineData("level-comparison", "Reb", "archive is { FeatureLevel: 1 }")]
    [InlineData("level-comparison", "Reb", "featureLevel < 3")]
    [InlineData(null, "Reb", "Level => FeatureLevels.Level2;")]
    [InlineData(null, "Reb/Level1", "featureLevel == 1")]
    [InlineData("tenant-default", "Admin", "class A { void B(string? tenant = null) { } }")]
    [InlineData("tenant-default", "Admin", "record A(ushort Tenant = 0);")]
    [InlineData("tenant-default", "Admin", "class A { public string? Tenant { get; init; } }")]
    [InlineData(null, "Admin", "class A(string tenant) { public required string Tenant { get; init; } }")]
    [InlineData(null, "Domain", "record SignedText { public string? Tenant { get; init; } }")]
    [InlineData("upgrade-text", "Cli", "run: massif domain upgrade")]
    [InlineData("api-json-in-state", "Replicated/Intel", "ApiJson.Write(state)")]
    [InlineData(null, "Replicated/Level2", "ApiJson.Write(state)")]
    [InlineData("empty-step", "Replicated", "class A { public void EndCut() { } }")]
    [InlineData(null, "Replicated", "class A { public void EndCut() { Publish(); } }")]
    [InlineData("hand-made-vote", "Admin", "sizes.Order().ElementAt(domain.Quorums.Faults)")]
    [InlineData("hand-made-vote", "Admin", "sorted[options.OneCorrect - 1]")]
    [InlineData("hand-made-vote", "Cli", "all.GroupBy(one => one.Code)\n.Where(same => same.Count() > status.Faults)")]
    [InlineData(null, "Client/Voting", "values.Order().ElementAt(Faults)")]
    [InlineData("printing-in-admin", "Admin", "return ExitCodes.Ok;")]
    [InlineData(null, "Cli", "return ExitCodes.Ok;")]
    [InlineData("dialect", "Cli", "class A { string? _mistake; }")]
    [InlineData(null, "Cli", "class A { string? DiskTrouble; } // A mistake.")]
    [InlineData("feature-folder", "Cli/People", "")]
    public void A_rule_finds_what_it_bans(string? rule, string folder, string text) =>
        Assert.Equal(rule, Violations([new($"src/{folder}/A.cs", text)]).Keys.SingleOrDefault()?.Split(' ')[0]);

    [Theory]
    [InlineData(true, "Thread.Sleep(10);")]
    [InlineData(true, "await Task.Delay(pause, cancel);")]
    [InlineData(true, "await page.WaitForTimeoutAsync(100);")]
    [InlineData(true, "Run(\"start; sleep 0.5; stop\");")]
    [InlineData(true, "Run($\"sleep {seconds}\");")]
    [InlineData(false, "await Task.Delay(Timeout.Infinite, cancel);")]
    [InlineData(false, "Run(\"exec sleep 3600\");")]
    public void A_sleep_is_found_in_tests_only(bool isSleep, string text)
    {
        Assert.Equal(isSleep, Violations([new("tests/Reb.Tests/Links/A.cs", text)]).ContainsKey("sleep Reb.Tests/A.cs"));
        Assert.Empty(Violations([new("src/Reb/A.cs", text)]));
    }

    [Theory]
    [InlineData(true, "tests/Reb.Tests/Rig.cs", "class A(int level = FeatureLevels.Level4);")]
    [InlineData(true, "tests/Reb.Tests/UpgradeTests.cs", "class A { void B(int level = 2) { } }")]
    [InlineData(true, "tests/Reb.Tests/Rig.cs", "class A { Rig _rig = new(FeatureLevels.Floor); }")]
    [InlineData(true, "src/Reb/A.cs", "class A { int FeatureLevel { get; init; } = 1; }")]
    [InlineData(false, "src/Reb/A.cs", "class A { const int Level = 3; void B(int level = FeatureLevels.Newest) { } }")]
    [InlineData(false, "tests/Reb.Tests/Rig.cs", "class A { void B() { var old = new Rig(FeatureLevels.Level1); } }")]
    [InlineData(false, "tests/Reb.Tests/UpgradeTests.cs", "class A { Rig _rig = new(FeatureLevels.Floor); }")]
    [InlineData(false, "tests/Compatibility.Tests/Rig.cs", "class A(int level = FeatureLevels.Level1);")]
    public void No_default_is_an_old_level(bool isBanned, string path, string text) =>
        Assert.Equal(isBanned ? "old-default-level" : null, Violations([new(path, text)]).Keys.SingleOrDefault()?.Split(' ')[0]);

    [Theory]
    [InlineData(true, "WebConsole.Tests", "Assert.Equal(0, await rows.CountAsync());")]
    [InlineData(true, "WebConsole.Tests", "var text = await rows\n.InnerTextAsync();")]
    [InlineData(true, "WebConsole.Tests", "await page.EvaluateAsync<int>(script)")]
    [InlineData(true, "WebConsole.Tests", "Assert.EndsWith(path, open.Page.Url);")]
    [InlineData(false, "WebConsole.Tests", "await Expect(rows).ToHaveCountAsync(0);")]
    [InlineData(false, "Harness.Browser", "await page.EvaluateAsync<int>(script)")]
    [InlineData(false, "Archive.Tests", "await search.CountAsync()")]
    public void Tests_with_a_browser_read_no_value_once(bool isBanned, string project, string text)
    {
        Code[] code =
        [
            new("tests/WebConsole.Tests/Fixture.cs", "using Microsoft.Playwright;"),
            new("tests/Harness.Browser/Page.cs", "using Microsoft.Playwright;"),
            new($"tests/{project}/A.cs", text),
        ];
        Assert.Equal(isBanned ? $"browser-read {project}/A.cs" : null, Violations(code).Keys.SingleOrDefault());
    }

    [Fact]
    public void Sizes_and_names_are_compared_across_files()
    {
        Code[] code =
        [
            .. Enumerable.Range(0, 26).Select(i => new Code($"src/Cli/Notice/A{i}.cs", $"namespace N; partial class A {{{Lines(27)}}}")),
            .. Enumerable.Range(0, 25).Select(i => new Code($"src/Admin/Notices/A{i}.cs", $"namespace N; partial class A {{{Lines(28)}}}")),
        ];
        Assert.Equal(["folder-size src/Cli/Notice", "type-size Cli/A", "feature-folder Cli/Notice"], Violations(code).Keys);

        static string Lines(int count) => new('\n', count - 1);
    }

    private static Dictionary<string, int> Violations(IReadOnlyList<Code> code) =>
        LayoutRules.All.SelectMany(rule => rule.Find(code).Select(name => $"{rule.Name} {name}")).CountBy(line => line).ToDictionary();

    private static List<Code> ReadCode() =>
    [
        .. Repository.Sources().Concat(Repository.TestSources()).Select(source => source.Path)
            .Concat(Directory.GetFiles(Path.Combine(Repository.Root, "src"), "*.razor", SearchOption.AllDirectories))
            .Select(path => new Code(Path.GetRelativePath(Repository.Root, path), File.ReadAllText(path))),
    ];
}
