using System.Text;
using System.Xml.Linq;
using Massif.Admin;
using Massif.Domain;

namespace Massif.Cli.Tests.Config;

public sealed class ConfigTestCommandTests : IDisposable
{
    private const string Line = "<13>Jun  8 09:00:01 gate-2 doord[7]: badge denied user=bob";
    private const string Start = "rules:\n  - {version: 1, title: T, key: [user.name], ";

    private const string Parser = $$$"""
        parser: doord
        version: 1
        dataset: doord
        applications: [doord]
        messages:
          - text: 'badge <labels.verdict word> user=<user.name word>'
        examples:
          - {line: '{{{Line}}}', fields: {user.name: bob}}
        """;

    private const string Rule = $$"""
        rules:
          - id: door-denied
            version: 1
            title: Badge refused
            where: labels.verdict == denied
            key: [user.name]
            examples:
              - {lines: ['{{Line}}'], alarms: [bob]}
        """;

    private readonly TemporaryDirectory _repository = new();

    public void Dispose() => _repository.Dispose();

    [Fact]
    public void Every_kind_of_decision_has_a_place_or_a_reason()
    {
        var placed = new ConfigSet().Kinds.SelectMany(kind => kind.Decisions).Distinct();
        Assert.Equal(DecisionKinds.All.Select(row => row.Name).Order(), placed.Concat(ConfigSet.LeftOut.Keys).Order());
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task Examples_run_through_the_parsers_of_the_directory_however_the_files_were_saved()
    {
        Write("rules/doors.yaml", Rule);
        Write("README.md", "Our detections");
        Write(".github/workflows/ci.yaml", "on: push");
        var (code, _, error) = await TestAsync("--junit", _repository["results.xml"]);
        Assert.Equal(ExitCodes.Failed, code);
        Assert.Contains("rules/doors.yaml:8: door-denied: the rule raises no alarm", error, StringComparison.Ordinal);
        Assert.Single(XDocument.Load(_repository["results.xml"]).Descendants("failure"));

        Write("parsers/doord.yml", Parser.ReplaceLineEndings("\r\n"), Encoding.Unicode);
        Write("tables/staff.csv", "user;team\r\nzoë;desk\r\n", Encoding.UTF8);
        var passed = await TestAsync();
        Assert.True(passed.Code == ExitCodes.Ok, passed.Error);
        Assert.Contains("(examples passed: 1)", passed.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task All_errors_are_listed_with_file_and_line()
    {
        Write("rules/a.yaml", Rule.Replace("title:", "titel:", StringComparison.Ordinal));
        Write("rules/b.yaml.txt", Rule);
        Write("lists/ours.txt", "198.51.100.7\nnot an address\n");
        Write("tables/staff.csv", "user,team\nann,desk\n,desk\n");
        Write("users.yaml", "people:\n  - {name: ann, role: boss}\n");
        Write("tuning.yaml", "exceptions:\n  - {rule: ssh-bruteforce, where: 'user.name:job', until: soon, reason: known}\n");
        Write("searches/x.yaml", "name: X\nsearch:\n  where: 'user.name:('\n");
        Write("fleet/web.yaml", "pipeline: []\n");
        Write("tables/big.csv", "version https://git-lfs.github.com/spec/v1\noid sha256:4d7a\nsize 12345\n");
        Directory.CreateDirectory(_repository["rules/shared"]);
        Write("tables/titled.csv", "Staff,,\nuser,team,room\nann,desk,1\n");
        Write("tables/merged.csv", "user\n<<<<<<< HEAD\nann\n=======\nbob\n>>>>>>> other\n");
        Write("output.yaml", "outputs: []\n");
        var (code, _, error) = await TestAsync();
        Assert.Equal(ExitCodes.Usage, code);
        string[] places =
        [
            "rules/a.yaml:4:", "rules/b.yaml.txt:", "lists/ours.txt:2:", "tables/staff.csv:3:", "users.yaml:2:", "tuning.yaml:2:",
            "searches/x.yaml:3:", "fleet/web.yaml:", "Did you mean outputs.yaml?", "tables/big.csv:1:", "rules/shared: is empty",
            "tables/titled.csv:1:", "tables/merged.csv: it has the markers",
        ];
        Assert.All(places, place => Assert.Contains(place, error, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("rules/b.yaml", Start + "id: door-denied, where: user.name == a}", "is also in")]
    [InlineData("rules/b.yaml", Start + "id: b, where: source.ip listed_in our}", "b.yaml:2: b: there is no list")]
    [InlineData("rules/b.yaml", Start + "id: b, alarms_of: [nope]}", "b.yaml:2: b: there is no rule nope")]
    [InlineData("tuning.yaml", "disabled:\n  - rule: nope", "tuning.yaml:2: there is no rule")]
    [InlineData("reports.yaml", "reports:\n  - {name: r, every: day, output: mail, dashboard: nope}", "there is no dashboard nope")]
    [InlineData("massif.yaml", "unmanaged: [lists/ours]", "lists it as unmanaged")]
    public async Task References_between_files_are_checked(string file, string text, string expected)
    {
        Write("rules/doors.yaml", Rule);
        Write("parsers/doord.yaml", Parser);
        Write("lists/ours.txt", "198.51.100.7\n");
        Write("tables/.gitkeep", "");
        Write("dashboards/.gitkeep", "");
        Write(file, text);
        var (code, _, error) = await TestAsync();
        Assert.Equal(ExitCodes.Usage, code);
        Assert.Contains(expected, error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_directory_without_configuration_is_refused()
    {
        Write("rules/.gitkeep", "");
        Write("README.md", "Something else");
        var (code, _, error) = await TestAsync();
        Assert.Equal(ExitCodes.Usage, code);
        Assert.Contains("has no configuration", error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("parsers:\n  a: |\n    x: 1\n\n    y: 2\npipeline: []\n")]
    [InlineData("{pipeline: [], parsers: {a: \"x: 1\\n\\ny: 2\"}}\n")]
    [InlineData("pipeline: []\r\nparsers:\r\n  a: \"x: 1\\n\\ny: 2\\n\"\r\n# Read as in a search: b\r\n")]
    public void The_parsers_of_a_central_configuration_can_be_taken_out_and_put_back(string text)
    {
        var joined = CentralText.Of(text).ToString();
        Assert.Equal("pipeline: []\nparsers:\n  a: |\n    x: 1\n\n    y: 2\n", joined);
        Assert.Equal(joined, CentralText.Of(joined).ToString());
    }

    [Fact]
    public void The_rules_of_an_earlier_release_are_not_the_teams_own()
    {
        var share = new BuiltInShare(ShippedRules.Released[0] + "\n" + Rule["rules:\n".Length..], tenant: null);
        Assert.Equal(["door-denied"], share.Present.Keys.Where(share.IsOwn));
        Assert.NotEmpty(share.BuiltIn.Keys.Except(share.Present.Keys));
        Assert.Empty(share.Removed);
    }

    private void Write(string file, string text, Encoding? encoding = null)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(_repository[file])!);
        File.WriteAllText(_repository[file], text, encoding ?? new UTF8Encoding());
    }

    private Task<(int Code, string Output, string Error)> TestAsync(params string[] options) =>
        InProcess.RunAsync(["config", "test", _repository.Path, .. options]);
}
