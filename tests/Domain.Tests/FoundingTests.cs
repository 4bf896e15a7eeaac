using Massif.Provisioning;
using Microsoft.Extensions.Time.Testing;

namespace Massif.Domain.Tests;

/// <summary>Founding by tokens, between a founder and joiners in this process. No node is started.</summary>
public sealed class FoundingTests : IAsyncLifetime
{
    private static readonly DomainMakerOptions Options = new()
    {
        RulesText = "rules",
        Relays = 0,
        Addresses = new Dictionary<string, string> { ["core1"] = "127.0.1.1", ["core2"] = "127.0.1.2" },
    };

    private readonly DirectoryInfo _root = Directory.CreateTempSubdirectory("massif-founding-");
    private readonly FakeTimeProvider _time = new(DateTimeOffset.UtcNow);
    private readonly List<Founding> _running = [];
    private Dictionary<string, JoinToken> _tokens = [];

    public async Task InitializeAsync() => _tokens = await RestartAsync(Options);

    public async Task DisposeAsync()
    {
        await StopAsync();
        _root.Delete(recursive: true);
    }

    [Fact]
    public async Task Each_machine_alone_has_its_keys_and_ports_differ_only_at_one_address()
    {
        await FoundAsync();
        var domain = DomainDescription.Load(At("dom/domain.yaml")).Domain!;
        Assert.Equal([7400, 7400, 7400, 7401], domain.Replicas.Select(core => core.Addresses[0].Port));
        Assert.Equal("rules", new DomainDirectory(At("dom")).Rules());
        var files = Files();
        foreach (var id in _tokens.Keys)
        {
            Assert.Equal(files[At("dom/domain.yaml")], files[At($"{id}/domain.yaml")]);
            foreach (var key in files[At($"{id}/key.pem")].Split("-----BEGIN")[1..])
                Assert.Single(files, file => file.Value.Contains(key.Split('\n')[1], StringComparison.Ordinal));
        }
    }

    [Fact]
    public async Task Only_a_machine_that_offers_a_start_warden_gets_one()
    {
        await Joiner.JoinAsync(_tokens["edge1"], At("edge1"), offersWarden: true, _time, _ => false, default);
        await FoundAsync();
        var node = Assert.Single(DomainDescription.Load(At("dom/domain.yaml")).Domain!.Nodes, node => node.Attester is not null);
        Assert.Equal(("edge1", null), (node.Id, node.Warden));
        Assert.NotEqual(node.EndToEndKeys, node.StartWarden!.EndToEndKeys);
        Assert.Equal(At($"edge1/{StartWardenFiles.OfferedKey}"), Assert.Single(Files().Keys, file => file.Contains("start-warden")));
    }

    [Fact]
    public async Task Below_level_4_a_start_warden_is_an_unknown_key_as_in_the_releases()
    {
        await Joiner.JoinAsync(_tokens["edge1"], At("edge1"), offersWarden: true, _time, _ => false, default);
        await FoundAsync();
        var text = await File.ReadAllTextAsync(At("dom/domain.yaml"));
        var released = text.Replace($"feature_level: {FeatureLevels.Newest}", "feature_level: 3", StringComparison.Ordinal);
        var errors = DomainDescription.Parse(released).Errors;
        Assert.Equal("unknown key", Assert.Single(errors).Message);
        Assert.DoesNotContain("start_warden", errors[0].AllowedRange, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_missing_machine_is_named_and_only_its_expired_token_is_replaced()
    {
        foreach (var id in _tokens.Keys.Except(["edge1"])) Assert.Equal(JoinOutcome.Waiting, (await JoinAsync(_tokens[id], id)).Outcome);
        Assert.Equal($"{_tokens["edge1"]}", $"{Assert.Single(await RestartAsync(Options)).Value}");
        _time.Advance(TimeSpan.FromHours(2));
        Assert.Equal("edge1", await _running[0].WaitAsync(default));
        await FailAsync(_tokens["edge1"], "edge1", "The token has expired.");
        await StopAsync();
        await FailAsync(_tokens["edge1"], "edge1", "The token expired at");
        var reason = new TaskCompletionSource<string>(TaskCreationOptions.RunContinuationsAsynchronously);
        var waiting = Joiner.JoinAsync(_tokens["core1"], At("core1"), offersWarden: false, _time, Report, default);
        Assert.Contains("run it again", await reason.Task.WaitAsync(Wait.Hang), StringComparison.Ordinal);

        var renewed = Assert.Single(await RestartAsync(Options)).Value;
        await FailAsync(_tokens["edge1"], "edge1", "has expired and was replaced");
        Assert.Equal(JoinOutcome.InForce, (await JoinAsync(renewed, "edge1")).Outcome);
        Assert.Equal(JoinOutcome.InForce, (await waiting.WaitAsync(Wait.Hang)).Outcome);
        Assert.Empty(await RestartAsync(Options));
        Assert.Equal(JoinOutcome.InForce, (await JoinAsync(_tokens["core2"], "core2")).Outcome);

        bool Report(string line)
        {
            reason.TrySetResult(line);
            return true;
        }
    }

    [Fact]
    public async Task A_token_belongs_to_the_first_machine_until_the_founder_discards_its_keys()
    {
        await JoinAsync(_tokens["core1"], "wrong");
        await FailAsync(_tokens["core1"], "core1", "already been used");
        await FailAsync(_tokens["core2"], "wrong", "another token");
        await FailAsync(_tokens["core1"] with { Id = "core2" }, "core2", "does not belong");
        Assert.Throws<JoinException>(() => JoinToken.Parse((_tokens["core1"] with { Id = "../core1" }).ToString()));
        File.Delete(At("dom/founding/core1.json"));
        (var old, _tokens) = (_tokens["core1"], await RestartAsync(Options));
        await FailAsync(old, "wrong", "does not belong");
        await FoundAsync();
    }

    [Fact]
    public async Task Second_runs_change_nothing_and_need_no_founder()
    {
        Directory.CreateDirectory(At("edge1/lost+found"));
        await FoundAsync();
        var before = Files();
        var other = await Assert.ThrowsAsync<JoinException>(() => RestartAsync(Options with { Edges = 2 }));
        Assert.Contains("founded with other options", other.Message, StringComparison.Ordinal);
        await StopAsync();
        _time.Advance(TimeSpan.FromDays(1000));
        Assert.Equal(JoinOutcome.Repeated, (await JoinAsync(_tokens["edge1"], "edge1")).Outcome);
        await FailAsync(_tokens["edge1"] with { Secret = new byte[16] }, "edge1", "another token");
        Assert.Equal(before, Files());
    }

    private string At(string name) => Path.Combine(_root.FullName, name);

    private Dictionary<string, string> Files() =>
        Directory.GetFiles(_root.FullName, "*", SearchOption.AllDirectories).ToDictionary(file => file, File.ReadAllText);

    private async Task StopAsync()
    {
        foreach (var founding in _running) await founding.DisposeAsync();
        _running.Clear();
    }

    private async Task<Dictionary<string, JoinToken>> RestartAsync(DomainMakerOptions options)
    {
        await StopAsync();
        _running.Add(new(At("dom"), options, _time, _ => { }));
        Assert.Empty(_running[0].Errors);
        return _running[0].Start(new($"{OwnAddress.Value}", 0), TimeSpan.FromHours(1)).ToDictionary(one => one.Token.Id, one => one.Token);
    }

    private async Task FoundAsync()
    {
        foreach (var (id, token) in _tokens.Concat(_tokens)) await JoinAsync(token, id);
        Assert.Equal("", await _running[0].WaitAsync(default).WaitAsync(Wait.Hang));
    }

    private Task<JoinResult> JoinAsync(JoinToken token, string name) =>
        Joiner.JoinAsync(token, At(name), offersWarden: false, _time, _ => false, default);

    private async Task FailAsync(JoinToken token, string name, string message)
    {
        var before = Files();
        Assert.Contains(message, (await Assert.ThrowsAsync<JoinException>(() => JoinAsync(token, name))).Message, StringComparison.Ordinal);
        Assert.Equal(before, Files());
    }
}
