using System.Net;
using System.Text.RegularExpressions;
using Massif.Cli;

namespace Massif.Integration.Tests.SampleDecision;

/// <summary>A new decision with its route, command and page needs the files below src/, and one line in each of five others.</summary>
[Collection(Collections.Heavy)]
[Trait(Tier.Name, Tier.Deep)]
public sealed class SampleDecisionTests
{
    private static readonly (string File, string After, string Line)[] Registrations =
    [
        ("src/Domain/DecisionKinds.cs", "new(Kind.Signing,",
            "        new(\"notice\", Feature.DecisionRights, Analyst, Console: true, Approvals: [\"notice\"]),"),
        ("src/Replicated/ReplicatedState.cs", "Add(ReplicatedWorkspace.", "        Add(Notices.ReplicatedNotices.Create(this));"),
        ("src/Mis.Core/CoreModules.cs", "new AuditModule(", "            new NoticeModule(),"),
        ("src/Cli/TopLevelCommands.cs", "HistoryCommand.Create", "            (\"notice\", NoticeCommand.Create),"),
        ("src/WebConsole/Shell/MainLayout.razor", "Name=\"Topology\"",
            "    <PageLink To=\"/notice\" Name=\"Notice\" Shape=\"M2 3h12v9H2z\" />"),
    ];

    [Fact]
    public async Task The_sample_builds_and_works_end_to_end()
    {
        await using var domain = new LiveDomain(options => options with { Relays = 0, PathFaults = 0 });
        var program = await BuildAsync(Directory.CreateDirectory(domain.At("source")).FullName);
        Task<ShellResult> RunAsync(params string[] arguments) =>
            Shell.RunAsync(program[0], [program[1], .. arguments, "--domain", domain.Home], domain.Home);
        foreach (var core in domain.Cores) domain.StartWith(program, core);
        await domain.ReadyAsync(domain.Cores);

        Assert.Equal(0, (await RunAsync("notice", "VPN is down")).Code);
        Assert.Equal(1, (await RunAsync("notice", new string('x', 300))).Code);
        Assert.Equal("VPN is down\n", (await RunAsync("notice")).Output);
        Assert.Contains("notice set to: VPN is down", (await RunAsync("history")).Output, StringComparison.Ordinal);

        using var console = new TestProcess(
            domain.At("console.log"), ["console", "--listen", "127.0.0.1:0", "--domain", domain.Home], program: program);
        Match Link() => Regex.Match(console.LastWords(), @"http://\S+key=\S+");
        await Wait.UntilAsync(() => Task.FromResult(Link().Success), console.LastWords);
        using var browser = new HttpClient { BaseAddress = new(Link().Value) };
        using var signIn = await browser.GetAsync(browser.BaseAddress);
        using var page = await browser.GetAsync(new Uri("/notice", UriKind.Relative));
        using var other = await browser.GetAsync(new Uri("/no-such-page", UriKind.Relative));
        Assert.Equal((HttpStatusCode.OK, HttpStatusCode.NotFound), (page.StatusCode, other.StatusCode));

        // The row alone gives the kind an approval rule. This process cannot read such a description, so only the sample is asked.
        Assert.Equal(0, (await RunAsync("domain", "add", "operator", "bob", "--role", "admin", "--yes")).Code);
        var description = (await RunAsync("domain", "show", "--yaml")).Output + "approvals:\n  notice: {admins: 2}\n";
        await File.WriteAllTextAsync(domain.At("new.yaml"), description);
        Assert.Equal(0, (await RunAsync("domain", "apply", domain.At("new.yaml"), "--yes")).Code);
        Assert.Equal(6, (await RunAsync("notice", "VPN is up")).Code);

        // Each of the two epochs began from a checkpoint, so this is the stored state.
        Assert.Equal("VPN is down\n", (await RunAsync("notice")).Output);
    }

    private static async Task<string[]> BuildAsync(string source)
    {
        await BashAsync(source, """
            tar -C "$1" -c --exclude={bin,obj,.build,.git,./tests} . | tar -x
            cp -r --no-clobber "$1/tests/Integration.Tests/SampleDecision/src" .
            """);
        foreach (var (file, after, line) in Registrations)
        {
            var lines = File.ReadAllLines(Path.Combine(source, file)).ToList();
            lines.Insert(lines.IndexOf(lines.Single(one => one.Contains(after, StringComparison.Ordinal))) + 1, line);
            File.WriteAllLines(Path.Combine(source, file), lines);
        }

        await BashAsync(source, "\"$2\" build src/Cli -c Release -nologo -v quiet -p:RunAnalyzers=false --disable-build-servers");
        return [SelfCommand.Line[0], Path.Combine(source, "src/Cli/bin/Release/net11.0/massif.dll")];
    }

    private static async Task BashAsync(string directory, string script)
    {
        var result = await Shell.RunAsync(
            "bash", ["-euo", "pipefail", "-c", script, "bash", Checkout.Root, SelfCommand.Line[0]], directory,
            limit: TimeSpan.FromMinutes(10));
        Assert.True(result.Code == 0, result.Output + result.Error);
    }
}
