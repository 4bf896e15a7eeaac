using System.Diagnostics;
using System.Net.Security;
using System.Net.Sockets;
using System.Text;
using System.Text.Json;
using Massif.Domain;
using Microsoft.Extensions.Time.Testing;

namespace Massif.Mis.Edge.Tests.Enforcers.Decisions;

/// <summary>The answers to remediation components, on real connections, compared with those of CrowdSec's local API.</summary>
public sealed class DecisionsApiTests
{
    private const string Firewall = "crowdsec-firewall-bouncer/v0.0.25";

    private static readonly TimeSpan Hour = TimeSpan.FromHours(1);

    private readonly FakeTimeProvider _time = new(new(2026, 12, 24, 12, 0, 0, TimeSpan.Zero));

    private DateTimeOffset Now => _time.GetUtcNow();

    [Fact]
    public async Task Blocks_have_the_form_of_CrowdSec()
    {
        await using var list = await StartAsync();
        Assert.Equal((200, "null"), await list.AskAsync("/v1/decisions"));
        Assert.Equal((200, """{"deleted":null,"new":null}"""), await list.AskAsync("/v1/decisions/stream?startup=true"));
        await list.ApplyAsync(Block("192.0.2.7", 4 * Hour, "passwords\nguessed"), Block("203.0.113.0/24", Hour));
        _time.Advance(TimeSpan.FromMilliseconds(10_736));
        const string Seven = """
            {"duration":"3h59m50s","id":1,"origin":"massif","scenario":"massif/0123456789abcdef: passwords guessed",
            "scope":"Ip","type":"ban","value":"192.0.2.7"}
            """;
        const string Network = """
            {"duration":"59m50s","id":2,"origin":"massif","scenario":"massif/0123456789abcdef","scope":"Range","type":"ban",
            "value":"203.0.113.0/24"}
            """;
        var both = $"[{Seven},{Network}]".Replace("\n", "", StringComparison.Ordinal);
        Assert.Equal((200, both), await list.AskAsync("/v1/decisions"));
        Assert.Equal((200, $$"""{"deleted":null,"new":{{both}}}"""), await list.AskAsync("/v1/decisions/stream"));
        Assert.Equal((200, """{"deleted":null,"new":null}"""), await list.AskAsync("/v1/decisions/stream"));
        Assert.Equal(2, list.Count("massif_component_blocks"));
        Assert.Equal(5, list.Count("massif_component_answers_total"));
    }

    [Fact]
    public async Task A_component_gets_what_changed_since_its_last_request()
    {
        await using var list = await StartAsync();
        await list.ApplyAsync(Block("192.0.2.1", Hour), Block("192.0.2.2", 2 * Hour), Block("192.0.2.3", 3 * Hour));
        Assert.Equal(("", "192.0.2.1 192.0.2.2 192.0.2.3"), await list.ChangesAsync("?startup=true"));
        await list.ApplyAsync(Block("192.0.2.1", Hour), Block("192.0.2.3", 3 * Hour), Block("192.0.2.4", 3 * Hour));
        Assert.Equal((200, ""), await list.AskAsync("/v1/decisions/stream", method: "HEAD")); // Which takes nothing away.
        Assert.Equal(("192.0.2.2", "192.0.2.4"), await list.ChangesAsync());
        Assert.Equal(("192.0.2.2", "192.0.2.1 192.0.2.3 192.0.2.4"), await list.ChangesAsync(program: "another/1")); // With the same key.
        _time.Advance(Hour); // A block ends by itself, without a new list.
        Assert.Equal(("192.0.2.1", ""), await list.ChangesAsync());
        Assert.Equal(("192.0.2.2 192.0.2.1", "192.0.2.3 192.0.2.4"), await list.ChangesAsync("?startup=true"));
    }

    [Fact]
    public async Task After_a_restart_a_component_gets_everything_and_what_ended_meanwhile()
    {
        await using var list = await StartAsync();
        await list.ApplyAsync(Block("192.0.2.1", Hour), Block("192.0.2.2", 2 * Hour), Block("192.0.2.3", 3 * Hour));
        await list.ChangesAsync("?startup=true");
        _time.Advance(Hour);
        await list.RestartAsync();
        await list.ApplyAsync(Block("192.0.2.3", 2 * Hour));
        Assert.Equal(("192.0.2.1 192.0.2.2", "192.0.2.3"), await list.ChangesAsync());
        await list.ApplyAsync(Block("192.0.2.3", 2 * Hour), Block("192.0.2.4", Hour));
        using var json = JsonDocument.Parse((await list.AskAsync("/v1/decisions?ip=192.0.2.4")).Body);
        Assert.Equal(4, json.RootElement[0].GetProperty("id").GetInt64()); // No number comes twice.
    }

    [Fact]
    public async Task A_longer_block_is_new_and_only_for_firewalls_also_deleted()
    {
        await using var list = await StartAsync();
        await list.ApplyAsync(Block("192.0.2.1", Hour), Block("192.0.2.2", Hour));
        await list.ChangesAsync();
        await list.ChangesAsync(program: Firewall);
        await list.ApplyAsync(Block("192.0.2.1", 2 * Hour), Block("192.0.2.2", Hour));
        Assert.Equal(("", "192.0.2.1"), await list.ChangesAsync());
        Assert.Equal(("192.0.2.1", "192.0.2.1"), await list.ChangesAsync(program: Firewall));
    }

    [Fact]
    public async Task Firewalls_get_each_address_of_an_IPv4_network()
    {
        await using var list = await StartAsync();
        await list.ApplyAsync(Block("192.0.2.0/24", Hour), Block("2001:db8::/48", Hour));
        var each = string.Join(' ', Enumerable.Range(0, 256).Select(last => $"192.0.2.{last}"));
        Assert.Equal(("", $"{each} 2001:db8::/48"), await list.ChangesAsync(program: Firewall));
        Assert.Equal(("", "192.0.2.0/24 2001:db8::/48"), await list.ChangesAsync());
        await list.ApplyAsync(Block("2001:db8::/48", Hour));
        Assert.Equal((each, ""), await list.ChangesAsync(program: Firewall));
    }

    [Fact]
    public async Task A_block_of_less_than_a_second_is_not_given()
    {
        await using var list = await StartAsync();
        await list.ApplyAsync(Block("192.0.2.1", TimeSpan.FromMilliseconds(999)), Block("192.0.2.2", TimeSpan.FromSeconds(1)));
        Assert.Equal(("", "192.0.2.2"), await list.ChangesAsync());
    }

    [Theory]
    [InlineData("ip=192.0.2.7", "192.0.2.7")]
    [InlineData("ip=::ffff:203.0.113.9", "203.0.113.0/24")]
    [InlineData("ip=192.0.2.8", "")]
    [InlineData("ip=2001:db8:0:1::1", "2001:db8::/48")]
    [InlineData("range=192.0.2.0/24", "")]
    [InlineData("range=192.0.2.0/24&contains=false", "192.0.2.7")]
    [InlineData("range=192.0.2.9/24&contains=false", "192.0.2.7")]
    [InlineData("range=203.0.113.0/25", "203.0.113.0/24")]
    [InlineData("scope=Range", "203.0.113.0/24 2001:db8::/48")]
    [InlineData("scopes=ip,country", "192.0.2.7")]
    [InlineData("scope=Ip&value=192.0.2.7", "192.0.2.7")]
    [InlineData("value=192.0.2.8", "")]
    [InlineData("type=ban", "192.0.2.7 203.0.113.0/24 2001:db8::/48")]
    [InlineData("type=captcha", "")]
    [InlineData("origins=crowdsec,massif", "192.0.2.7 203.0.113.0/24 2001:db8::/48")]
    [InlineData("origins=CAPI", "")]
    [InlineData("scenarios_containing=ssh,SCAN", "192.0.2.7 203.0.113.0/24")]
    [InlineData("scenarios_not_containing=scan", "192.0.2.7 2001:db8::/48")]
    [InlineData("other=1&ip=", "192.0.2.7 203.0.113.0/24 2001:db8::/48")]
    public async Task A_query_selects_blocks(string query, string values)
    {
        await using var list = await StartAsync();
        await list.ApplyAsync(Block("192.0.2.7", Hour, "ssh"), Block("203.0.113.0/24", Hour, "scan"), Block("2001:db8::/48", Hour, "web"));
        var (status, body) = await list.AskAsync("/v1/decisions?" + query);
        Assert.Equal((200, values.Length == 0), (status, body == "null"));
        using var json = JsonDocument.Parse(body);
        Assert.Equal(values, RunningDecisions.Values(json.RootElement));
        Assert.Equal((200, ""), await list.AskAsync("/v1/decisions?" + query, method: "HEAD"));
    }

    [Fact]
    public async Task What_cannot_be_answered_has_the_status_of_CrowdSec_and_is_counted()
    {
        await using var list = await StartAsync();
        var forbidden = (403, """{"message":"access forbidden"}""");
        var began = Stopwatch.GetTimestamp();
        Assert.Equal(forbidden, await list.AskAsync("/v1/decisions", key: null));
        Assert.True(Stopwatch.GetElapsedTime(began).TotalSeconds > 0.9); // Which limits the guesses.
        Assert.Equal(forbidden, await list.AskAsync("/v1/decisions/stream?startup=true", key: RunningDecisions.Key + "0"));
        Assert.Equal((404, """{"message":"Page or Method not found"}"""), await list.AskAsync("/v1/alerts"));
        Assert.Equal(404, (await list.AskAsync("/v1/decisions", method: "DELETE")).Status);
        Assert.Equal(
            (500, """{"message":"ip or range is not an address or network"}"""), await list.AskAsync("/v1/decisions?ip=example.org"));
        Assert.Equal(500, (await list.AskAsync("/v1/decisions?ip=192.0.2.1&contains=maybe")).Status);
        Assert.Equal(2, list.Count("massif_component_refused_total{reason=\"wrong_key\"}"));
        Assert.Equal(2, list.Count("massif_component_refused_total{reason=\"unknown_path\"}"));
        Assert.Equal(2, list.Count("massif_component_refused_total{reason=\"wrong_query\"}"));
    }

    [Fact]
    public async Task A_changed_file_of_keys_counts_at_once_and_one_with_an_error_does_not()
    {
        await using var list = await StartAsync();
        const string Next = "another-key-of-32-characters-now";
        RunningDecisions.WriteKeys(list.KeyFile, $"# new\n\nfw {Next}\nweb  {Next}2\n");
        Assert.Equal(403, (await list.AskAsync("/v1/decisions")).Status);
        Assert.Equal(200, (await list.AskAsync("/v1/decisions", key: Next)).Status);
        Assert.Equal(200, (await list.AskAsync("/v1/decisions", key: Next + "2")).Status);
        RunningDecisions.WriteKeys(list.KeyFile, "fw\n");
        Assert.Equal(200, (await list.AskAsync("/v1/decisions", key: Next)).Status);
    }

    [Fact]
    [System.Runtime.Versioning.UnsupportedOSPlatform("windows")]
    public async Task A_file_of_keys_counts_as_soon_as_its_mode_is_right()
    {
        await using var list = await StartAsync();
        RunningDecisions.WriteKeys(list.KeyFile, "firewall another-key-of-32-characters-now\n"); // Longer: the time can be the same.
        File.SetUnixFileMode(list.KeyFile, UnixFileMode.UserRead | UnixFileMode.OtherRead);
        Assert.Equal(200, (await list.AskAsync("/v1/decisions")).Status);
        File.SetUnixFileMode(list.KeyFile, UnixFileMode.UserRead);
        Assert.Equal(403, (await list.AskAsync("/v1/decisions")).Status);
    }

    [Fact]
    public async Task An_answer_has_20_000_addresses_and_the_list_has_a_limit()
    {
        await using var list = await StartAsync();
        var many = Enumerable.Range(0, 20_000).Select(i => Block($"198.18.{i / 256}.{i % 256}", Hour)).ToList();
        Assert.Empty(await list.ApplyAsync(many));
        Assert.Equal(20_000, (await list.ChangesAsync(program: Firewall)).New.Split(' ').Length);
        var networks = Enumerable.Range(0, 200).Select(i => Block($"10.0.{i}.0/24", Hour));
        var refused = await list.ApplyAsync([.. networks, .. many]); // Those in force stay, whatever the order.
        Assert.Equal(200 - ((65_536 - 20_000) / 256), refused.Count);
        Assert.Equal("10.0.177.0/24 would exceed the block list's limit of 65536 addresses", refused[0].Reason);
        Assert.Equal(20_177, list.Count("massif_component_blocks"));
    }

    [Fact]
    public async Task An_answer_that_was_not_read_to_its_end_is_given_again()
    {
        await using var list = await StartAsync();
        await list.ChangesAsync(program: Firewall);
        await list.ApplyAsync([.. Enumerable.Range(0, 256).Select(i => Block($"10.0.{i}.0/24", Hour))]); // More than the buffers take.
        using (var broken = new TcpClient())
        {
            await broken.ConnectAsync(list.EndPoint);
            await broken.GetStream().WriteAsync(Encoding.ASCII.GetBytes(
                $"GET /v1/decisions/stream HTTP/1.1\r\nHost: a\r\nUser-Agent: {Firewall}\r\nX-Api-Key: {RunningDecisions.Key}\r\n\r\n"));
            await broken.GetStream().ReadExactlyAsync(new byte[1_000]);
        }

        Assert.Equal(65_536, (await list.ChangesAsync(program: Firewall)).New.Split(' ').Length);
        Assert.Equal(("", ""), await list.ChangesAsync(program: Firewall));
    }

    [Fact]
    public async Task Components_can_ask_over_TLS()
    {
        var certificates = new TestCertificates(Path.Combine(RunningDecisions.Folder, "tls"));
        await using var list = await RunningDecisions.StartAsync(_time, options => options with
        {
            Tls = new TlsFiles(certificates.Certificate("server"), certificates.Key("server"), ClientCa: null),
        });
        using var plain = new TcpClient();
        await plain.ConnectAsync(list.EndPoint);
        await plain.GetStream().WriteAsync("GET /v1/decisions HTTP/1.1\r\n\r\n"u8.ToArray());
        await Wait.UntilAsync(() => list.Count("massif_component_refused_total{reason=\"tls_handshake\"}") == 1);

        using var client = new TcpClient();
        await client.ConnectAsync(list.EndPoint);
        await using var tls = new SslStream(client.GetStream(), leaveInnerStreamOpen: true, (_, shown, _, _) =>
            shown?.Subject == $"CN={TestCertificates.ServerName}");
        await tls.AuthenticateAsClientAsync(TestCertificates.ServerName);
        await tls.WriteAsync(Encoding.ASCII.GetBytes(
            $"GET /v1/decisions HTTP/1.1\r\nHost: a\r\nConnection: close\r\nX-Api-Key: {RunningDecisions.Key}\r\n\r\n"));
        using var reader = new StreamReader(tls);
        Assert.Equal("HTTP/1.1 200 OK", await reader.ReadLineAsync());
    }

    private Task<RunningDecisions> StartAsync() => RunningDecisions.StartAsync(_time);

    private Massif.Mis.Edge.Enforcement.Enforcers.Block Block(string range, TimeSpan length, string reason = "") =>
        RunningDecisions.Block(range, Now, length, reason);
}
