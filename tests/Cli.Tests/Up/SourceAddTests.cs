namespace Massif.Cli.Tests;

public sealed class SourceAddTests
{
    [Fact]
    public async Task Sources_are_added_once_and_a_rejected_one_changes_nothing()
    {
        using var directory = new TemporaryDirectory();
        var (_, steps, _) = await InProcess.RunAsync("init", directory.Path, "--replicas", "1", "--syslog-port", "6514");
        Assert.Matches("(?s) 1 replica .*logger --server 127.0.0.1 --port 6514 .*massif sources add", steps);
        var file = directory["nodes/edge1/node.yaml"];
        string[] both = ["--from", "192.0.2.0/24", "--file", "/missing/a: b.log", "/missing/web/*.log"];
        var before = await File.ReadAllTextAsync(file);
        Assert.Equal(before, await AddAsync(0, [.. both, "--dry-run"]));

        await File.WriteAllTextAsync(file, "\uFEFF" + before.ReplaceLineEndings("\r\n"));
        var after = await AddAsync(0, both);
        Assert.Matches("(?s)file-2.*file-1(.*0.0.0.0:6514.*192.0.2.0/24){2}", after);
        Assert.Equal(before.Split("name: replay")[1], after.Split("name: replay")[1]);
        Assert.Equal(0, (await InProcess.RunAsync("check-config", file)).Code);
        Assert.Equal(after, await AddAsync(0, both));
        string[][] wrong = [[], ["--from", "web-1"], ["--file", "/"], ["--file", "/missing/web/a.log"], [.. both, "--edge", "core1"]];
        foreach (var arguments in wrong) Assert.Equal(after, await AddAsync(2, arguments));

        var inline = $"{before}  files: [{{name: own, paths: [/missing/own]}}]\n";
        await File.WriteAllTextAsync(file, inline);
        Assert.Equal(inline, await AddAsync(1, both));

        async Task<string> AddAsync(int expected, string[] arguments)
        {
            var (code, _, error) = await InProcess.RunAsync(["sources", "add", .. arguments, "--domain", directory["clients/operator"]]);
            Assert.True(code == expected, error);
            return await File.ReadAllTextAsync(file);
        }
    }
}
