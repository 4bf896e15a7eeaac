namespace Massif.Integration.Tests.BadDays;

/// <summary>People change the rules of a running domain, and lose none that they did not mean.</summary>
[Collection(CommonDomain.Collection)]
[Trait(Tier.Name, Tier.Deep)]
public sealed class RuleChangeTests(CommonDomain common)
{
    private const string Own =
        """
        # Rules of our team.
        rules:
            # Asked for by the auditors.
            - id: own-rule
              version: 1
              title: A failed login
              where: event.action == login and event.outcome == failure
              key: [source.ip]
              examples:
                  - lines: ['<38>Dec  1 10:00:00 web-1 sshd[810]: Failed password for root from 203.0.113.9 port 40001 ssh2']
                    alarms: [203.0.113.9]

        """;

    private LiveDomain It => common.Domain;

    [Fact]
    public async Task Rules_are_added_changed_and_removed_without_losing_others()
    {
        var (included, file) = (await IdsAsync(), Path.Combine(It.Home, "own.yaml"));
        await File.WriteAllTextAsync(file, Own);

        var asked = await RunAsync("apply", file);
        Assert.Equal(1, asked.Code);
        Assert.Contains($"{included.Count} rules -> 1:\n  1 rule added: own-rule\n", asked.Error, StringComparison.Ordinal);
        Assert.Contains($"To keep the others: massif rules add {file}\n", asked.Error, StringComparison.Ordinal);
        Assert.Contains("Nothing was changed", asked.Error, StringComparison.Ordinal);
        Assert.Equal(included, await IdsAsync());

        await DoneAsync("add", file, "--yes");
        Assert.Equal([.. included, "own-rule"], await IdsAsync());
        await File.WriteAllTextAsync(file, Own.Replace("version: 1", "version: 2", StringComparison.Ordinal));
        Assert.Contains("1 rule changed: own-rule (version)\n", await DoneAsync("add", file, "--yes"), StringComparison.Ordinal);
        Assert.Equal([.. included, "own-rule"], await IdsAsync());

        var all = (await RunAsync("export")).Output;
        Assert.Contains("\n  # Asked for by the auditors.\n  - id: own-rule\n    version: 2\n", all, StringComparison.Ordinal);
        var shown = (await RunAsync("show", "own-rule")).Output;
        Assert.StartsWith("rules:\n  # Asked for by the auditors.\n  - id: own-rule\n    version: 2\n", shown, StringComparison.Ordinal);
        await File.WriteAllTextAsync(file, shown);
        Assert.Equal(0, (await InProcess.RunAsync("check-config", file)).Code);
        Assert.Contains("Did you mean own-rule?", (await RunAsync("explain", "own")).Error, StringComparison.Ordinal);
        await DoneAsync("rm", "own-rule", "--yes");
        Assert.Equal(included, await IdsAsync());
        Assert.Equal(2, (await RunAsync("rm", "own-*", "--yes")).Code);

        await File.WriteAllTextAsync(file, all);
        await DoneAsync("apply", file, "--yes");
        Assert.Equal([.. included, "own-rule"], await IdsAsync());
        await DoneAsync("rm", "own-rule", "--yes"); // It would raise alarms about the logins of other tests.
    }

    private async Task<IReadOnlyList<string>> IdsAsync()
    {
        var export = await RunAsync("export");
        Assert.True(export.Code == 0, export.Error);
        return [.. export.Output.Split('\n').Select(line => line.Trim()).Where(line => line.StartsWith("- id: ", StringComparison.Ordinal))
            .Select(line => line[6..])];
    }

    private async Task<string> DoneAsync(params string[] arguments)
    {
        var (code, output, error) = await RunAsync(arguments);
        Assert.True(code == 0, output + error);
        return error;
    }

    private Task<(int Code, string Output, string Error)> RunAsync(params string[] arguments) =>
        InProcess.RunAsync(["rules", .. arguments, "--domain", It.Home]);
}
