using Massif.Admin;
using Massif.Provisioning;

namespace Massif.Cli.Tests;

/// <summary><c>massif backup</c> and <c>massif restore</c> with the directory of a team console.</summary>
public sealed class ConsoleBackupTests : IDisposable
{
    private readonly TemporaryDirectory _directory = new();

    public ConsoleBackupTests()
    {
        Assert.Empty(DomainMaker.Create(_directory["domain"], new() { RulesText = ShippedRules.Text }));
        foreach (var name in (string[])["domain.yaml", "ca.pem", "cert.pem", "key.pem"])
            _directory.Write($"console/{name}", File.ReadAllText(_directory[$"domain/clients/operator/{name}"]));
        _directory.Write("console/console.yaml", NewOperator.ConsoleText("console1", "massif", new("127.0.0.1", 7700)));
    }

    public void Dispose() => _directory.Dispose();

    [Fact]
    public async Task Accounts_keys_and_proposals_come_back_but_sessions_and_links_do_not()
    {
        string[] saved =
            ["data/accounts.json", "data/people.json", "data/https.key", "data/proposals/a.proposal", "assets.yaml", "sso.secret"];
        string[] leftOut = ["data/sessions.json", "data/links/abc", "data/first-link.key", "data/accounts.json.new"];
        foreach (var name in saved.Concat(leftOut)) _directory.Write($"console/{name}", name);
        File.AppendAllText(_directory["console/console.yaml"], "\nopenid: {issuer: 'https://sso.example', secret_file: sso.secret}\n");

        Assert.Equal(0, (await BackUpAsync()).Code);
        var (code, output, error) = await InProcess.RunAsync("restore", _directory["console.tgz"], _directory["restored"]);

        Assert.Equal((0, ""), (code, error));
        Assert.Contains($"massif console -c {_directory["restored/console.yaml"]}", output, StringComparison.Ordinal);
        Assert.All(
            saved.Concat(["key.pem", "cert.pem", "ca.pem", "domain.yaml", "console.yaml"]),
            name => Assert.Equal(File.ReadAllText(_directory[$"console/{name}"]), File.ReadAllText(_directory[$"restored/{name}"])));
        Assert.DoesNotContain(leftOut, name => File.Exists(_directory[$"restored/{name}"]));
    }

    [Fact]
    public async Task A_console_that_never_ran_gets_a_data_directory()
    {
        Assert.Equal(0, (await BackUpAsync()).Code);
        Assert.Equal(0, (await InProcess.RunAsync("restore", _directory["console.tgz"], _directory["restored"])).Code);
        Assert.True(Directory.Exists(_directory["restored/data"]));
    }

    [Fact]
    public async Task A_missing_key_fails_the_backup_and_leaves_no_file()
    {
        File.Delete(_directory["console/key.pem"]);
        var (code, _, error) = await BackUpAsync();
        Assert.Equal(1, code);
        Assert.Contains("key.pem", error, StringComparison.Ordinal);
        Assert.False(File.Exists(_directory["console.tgz"]));
    }

    private Task<(int Code, string Output, string Error)> BackUpAsync() =>
        InProcess.RunAsync("backup", "-c", _directory["console/console.yaml"], _directory["console.tgz"]);
}
