using Massif.Domain;
using Massif.Mis.Edge.Settings;

namespace Massif.Cli.Tests;

/// <summary><c>massif sources add</c> for collectors.</summary>
public sealed class CollectorAddTests
{
    [Fact]
    public async Task A_collector_is_tried_before_its_secret_and_its_entry_are_stored()
    {
        await using var okta = new OktaMock();
        using var directory = new TemporaryDirectory();
        await InProcess.RunAsync("init", directory["domain"], "--replicas", "1");
        var (home, token) = (directory["domain/nodes/edge1"], directory["token.txt"]);
        var (file, secret) = ($"{home}/node.yaml", $"{home}/collector-okta.token");
        var (before, files) = (await File.ReadAllTextAsync(file), Directory.GetFiles(home));
        string[] add = ["okta", "--url", okta.Url, "--token-file", token];

        await File.WriteAllTextAsync(token, "00wrong-okta-secret");
        await ExpectAsync(1, "create an API token.*trial failed.*HTTP 401", add);
        await File.WriteAllTextAsync(token, $"\uFEFF{okta.Token}\r\n");
        await ExpectAsync(2, "Specify --url URL and --token-file FILE", "okta");
        await ExpectAsync(2, "does not exist", "okta", "--url", okta.Url, "--token-file", okta.Token);
        await ExpectAsync(2, "plain HTTP", "okta", "--url", "http://example.okta.com", "--token-file", token, "--skip-trial");
        await ExpectAsync(2, "name", [.. add, "--name", "../core1"]);
        await ExpectAsync(2, "--tenant", [.. add, "--tenant", "acme"]);
        await ExpectAsync(0, "no recent event.*type: okta", [.. add, "--dry-run"]);
        Assert.Equal(before, await File.ReadAllTextAsync(file));
        Assert.Equal(files.Order(), Directory.GetFiles(home).Order());

        okta.Add("a");
        await ExpectAsync(0, "first event, of 2.*okta.system.*user.name=alice@corp.example.*source.ip=203.0.113.9", add);
        Assert.Equal($"{okta.Token}\n", await File.ReadAllTextAsync(secret));
        Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(secret));
        await ExpectAsync(2, "already has an input named okta", add);

        await ExpectAsync(0, "ActivityFeed.Read", "m365", "--tenant-id", $"{Guid.Empty}", "--identity", "managed", "--skip-trial");
        string[] entra = ["entra", "--tenant-id", "a", "--client-id", "b", "--client-secret-file", token, "--skip-trial"];
        await ExpectAsync(0, "^(?!.*twice)", [.. entra, "--logs", "directoryAudits", "--dry-run"]);
        await ExpectAsync(0, "AuditLog.Read.All.*m365 and entra both collect sign-ins.*twice", entra);
        await ExpectAsync(0, "delegation", "google", "--admin", "a@corp.example", "--key-file", token, "--logs", "login", "--skip-trial");
        await ExpectAsync(
            0, "read:audit_log", "github", "--enterprise", "corp", "--token-file", token, "--every-seconds", "9", "--skip-trial");
        var collectors = EdgeOptions.Of(NodeOptions.Load(file, EdgeOptions.Read).Options!).Inputs.OfType<PollerOptions>().ToList();
        Assert.Equal(["github", "google", "entra", "m365", "okta"], collectors.Select(collector => collector.Type));
        Assert.Equal(secret, ((FixedToken)collectors[^1].Credentials).File);
        Assert.Empty(before.Split('\n').Except(await File.ReadAllLinesAsync(file)).Except([""]));
        Assert.Equal(0, (await InProcess.RunAsync("check-config", file)).Code);

        async Task ExpectAsync(int expected, string pattern, params string[] arguments)
        {
            var (code, output, error) = await InProcess.RunAsync(["sources", "add", .. arguments, "--domain", directory["domain"]]);
            Assert.True(code == expected, output + error);
            Assert.Matches($"(?s){pattern}", output + error);
            Assert.DoesNotContain("okta-secret", output + error, StringComparison.Ordinal);
        }
    }

    [Theory]
    [InlineData(
        "edge: # mine\r\n\r\n    # Logs\r\n    files: []",
        "edge: # mine\r\n    collectors:\r\n        - a: 1\r\n          b: 2\r\n")]
    [InlineData("edge:\n  collectors: # cloud\n  # Okta\n  - {c: 3}\n", "edge:\n  collectors: # cloud\n  - a: 1\n    b: 2\n  # Okta\n")]
    [InlineData("edge:\n  files: []\n  collectors:", "edge:\n  files: []\n  collectors:\n    - a: 1\n      b: 2\n")]
    public void The_entry_follows_the_layout_of_the_file(string before, string start) =>
        Assert.StartsWith(start, CollectorEntry.Insert(before, ["a: 1", "b: 2"]), StringComparison.Ordinal);

    [Theory]
    [InlineData("edge: {files: []}\n")]
    [InlineData("edge:\n  collectors: [{c: 3}]\n")]
    public void A_file_with_brackets_gets_the_entry_to_paste(string before) => Assert.Contains(
        Assert.Throws<Admin.OperationException>(() => CollectorEntry.Insert(before, ["a: 1", "b: 2"])).Lines,
        line => line.EndsWith("{a: 1, b: 2}", StringComparison.Ordinal));

    [Fact]
    public void A_terminal_is_asked_only_for_what_is_missing_and_hides_the_secret()
    {
        var hidden = new List<bool>();
        var fields = CollectorForms.All.Single(form => form.Type == "entra").Fields;
        var answers = new CollectorAnswers(fields, new Dictionary<string, string[]> { ["tenant_id"] = ["corp"] }, (_, isSecret) =>
        {
            hidden.Add(isSecret);
            return isSecret ? " typed " : "a: #b";
        });
        Assert.Equal([false, true], hidden);
        Assert.Equal(["tenant_id: \"corp\"", "client_id: \"a: #b\"", "client_secret_file: \"s\""], answers.Lines(_ => "s"));
        Assert.Equal([("client_secret_file", "typed")], answers.Secrets);
    }
}
