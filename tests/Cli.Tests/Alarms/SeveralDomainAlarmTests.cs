using System.Text.Json;

namespace Massif.Cli.Tests;

/// <summary>Alarms and incidents of two domains.</summary>
public sealed class SeveralDomainAlarmTests : IAsyncLifetime, IDisposable
{
    private readonly Region _eu = new("eu"), _us = new("us");

    public async Task InitializeAsync()
    {
        await _eu.BeginAsync((1_000, "192.0.2.1"), (9_000, "192.0.2.3"));
        await _us.BeginAsync((5_000, "192.0.2.2"));
    }

    public Task DisposeAsync() => Task.WhenAll(_eu.DisposeAsync(), _us.DisposeAsync());

    public void Dispose()
    {
        _eu.Dispose();
        _us.Dispose();
    }

    [Fact]
    public async Task Rows_have_one_order_and_name_their_domain_unless_it_is_the_only_one()
    {
        Assert.Equal(["eu", "us", "eu"], DomainsIn(await ListAsync("alarm", "--json")));
        Assert.Matches("^DOMAIN .*\neu .*192.0.2.1.*\nus .*192.0.2.2.*\neu .*192.0.2.3.*\n$", (await ListAsync("alarm")).Output);

        // The assets of one domain raise only the risk of its own incident.
        await File.WriteAllTextAsync(Path.Combine(_us.Home, "assets.yaml"), "assets: [{name: All, addresses: [192.0.2.0/24], worth: 5}]");
        Assert.Equal(["us", "eu", "eu"], DomainsIn(await ListAsync("incident", "--json")));
        Assert.Matches("^DOMAIN .*\nus .*192.0.2.2", (await ListAsync("incident")).Output);

        foreach (var what in new[] { "alarm", "incident" })
        {
            Assert.DoesNotContain("DOMAIN", (await _us.ListAsync(what)).Output, StringComparison.Ordinal);
            Assert.DoesNotContain("\"domain\"", (await _us.ListAsync(what, "--json")).Output, StringComparison.Ordinal);
            Assert.Equal(2, (await ListAsync(what, "--domain", _eu.Home)).Code);
        }
    }

    [Fact]
    public async Task An_absent_domain_is_named_and_fails_the_list_of_the_others()
    {
        await _eu.StopAsync();
        foreach (var what in new[] { "alarm", "incident" })
        {
            var listed = await ListAsync(what, "--json");
            Assert.Equal((1, "us"), (listed.Code, Assert.Single(DomainsIn(listed))));
            Assert.Matches("\nDomain eu: .*no alarm can be confirmed.\n$", listed.Error);
            var (code, output, _) = await ListAsync(what, "--about", "192.0.2.1");
            Assert.Equal((1, ""), (code, output)); // It must not say that there are none.
        }
    }

    [Fact]
    public async Task A_hanging_domain_is_named_after_the_timeout()
    {
        var silence = new TaskCompletionSource();
        foreach (var replica in _us.Replicas) replica.Silence = silence.Task;
        var results = await Task.WhenAll(RunAsync("alarm"), RunAsync("incident"));
        silence.SetResult();
        Assert.All(results, result => Assert.Matches("^1 (?s:.*)\nDomain us: .*confirmed.\n$", $"{result.Code} {result.Error}"));

        Task<(int Code, string Output, string Error)> RunAsync(string what) =>
            InProcess.RunAsync(what, "ls", "--domain", _eu.Home, "--domain", _us.Home, "--timeout", "1");
    }

    [Fact]
    public async Task A_proof_is_refused_if_two_domains_have_the_ID()
    {
        _us.Attack(2, 9_000, "192.0.2.3"); // The same batch as in eu.
        var listed = await _us.ListAsync("alarm", "--json", "--about", "192.0.2.3");
        var id = JsonElement.Parse(listed.Output).GetProperty("id").GetString()![..8];
        string[] domains = ["--domain", _eu.Home, "--domain", _us.Home];
        var (code, output, error) = await InProcess.RunAsync(["ledger", "prove", id, .. domains]);
        Assert.Equal((1, ""), (code, output));
        Assert.Contains($"{id} is in several domains: eu, us.", error, StringComparison.Ordinal);
        Assert.Equal(2, (await InProcess.RunAsync(["ledger", "prove", "--entry", "0", .. domains])).Code);
    }

    private static string[] DomainsIn((int Code, string Output, string Error) result) =>
    [
        .. result.Output.Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Select(line => JsonElement.Parse(line).GetProperty("domain").GetString()!),
    ];

    private Task<(int Code, string Output, string Error)> ListAsync(string what, params string[] options) =>
        _us.ListAsync(what, ["--domain", _eu.Home, .. options]);

    private sealed class Region(string name) : OperatorCommands(name: name)
    {
        public string Home => DomainDirectory;

        public void Attack(ulong seq, long second, string address) => Deliver(seq, FakeReplica.Logins(second, 2, address));

        public async Task BeginAsync(params (long Second, string Address)[] attacks)
        {
            await InitializeAsync();
            var order = new FakeOrder(Configs[0].Domain);
            foreach (var replica in Replicas) replica.Order = order;
            foreach (var (i, (second, address)) in attacks.Index()) Attack((ulong)i + 1, second, address);
        }

        public Task<(int Code, string Output, string Error)> ListAsync(string what, params string[] options) =>
            RunAsync([what, "ls", .. options]);

        public Task StopAsync() => Task.WhenAll(Enumerable.Range(0, Replicas.Length).Select(StopAsync));
    }
}
