using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using Massif.Configuration;
using Massif.Contracts;

namespace Massif.Cli.Tests;

/// <summary>What <c>massif agent join</c> does on the machine itself. The token has expired, and its edge hangs up.</summary>
public sealed class AgentJoinTests : IDisposable
{
    private readonly TemporaryDirectory _directory = new();
    private readonly TcpListener _edge = new(IPAddress.Loopback, 0);
    private readonly AgentToken _token;

    public AgentJoinTests()
    {
        _edge.Start();
        var address = new HostPort("127.0.0.1", ((IPEndPoint)_edge.LocalEndpoint).Port);
        _token = new(new byte[32], new('a', 64), 1, 1, DateTimeOffset.UnixEpoch.AddDays(1), "edge1", "web", address);
    }

    private string Config => _directory["agent.yaml"];

    private string SendTo => $"send_to: \"{_token.Address}\"\n";

    public void Dispose()
    {
        _edge.Dispose();
        _directory.Dispose();
    }

    [Fact]
    public async Task A_token_that_was_not_copied_in_full_is_rejected()
    {
        var (code, _, error) = await InProcess.RunAsync("agent", "join", _token.Encode()[..^4], "--config", Config);
        Assert.Equal(2, code);
        Assert.Contains("mistyped or incomplete", error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("")]
    [InlineData("sudo massif agent join - --install --allow-path /var/log\n")]
    [InlineData("massif join - --install\n")]
    public async Task The_token_comes_from_standard_input(string command)
    {
        var input = $"{command}{_token.Encode()}\r\n";
        var (_, _, error) = await InProcess.PipeAsync(input, "agent", "join", "-", "--config", Config, "--name", "a");
        Assert.Contains("the token expired at 1970-01-02", error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_expired_token_fails_and_leaves_no_files()
    {
        var (code, _, error) = await JoinAsync("--name", "web-1");
        Assert.Equal(1, code);
        Assert.Contains("the token expired at 1970-01-02", error, StringComparison.Ordinal);
        Assert.Empty(Directory.GetFileSystemEntries(_directory.Path));
    }

    [Theory]
    [InlineData("name must be a host name", "--name", "web 1")]
    [InlineData("must be an absolute path", "--name", "web-1", "--allow-path", "logs")]
    [InlineData("without quotes or wildcards", "--name", "web-1", "--allow-path", "/var/log/*")]
    public async Task An_invalid_option_is_rejected(string cause, params string[] options)
    {
        var (code, _, error) = await JoinAsync(options);
        Assert.Equal(2, code);
        Assert.Contains(cause, error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("tls: {ca: ca.pem}", "tls: must be removed")]
    [InlineData("data: one", "but --data is", "--data", "two")]
    [InlineData("", "--watch-files needs this line", "--watch-files")]
    [InlineData("inputs: {journal: [{name: journal}]}", "--watch-files needs this line", "--watch-files")]
    public async Task A_conflict_with_the_existing_file_is_an_error_that_keeps_the_file(string line, string cause, params string[] options)
    {
        var text = $"{SendTo}name: web-1\n{line}\n";
        _directory.Write("agent.yaml", text);
        var (code, _, error) = await JoinAsync(options);
        Assert.Equal(2, code);
        Assert.Contains(cause, error, StringComparison.Ordinal);
        Assert.Equal(text, await File.ReadAllTextAsync(Config));
    }

    [Fact]
    public async Task If_absent_accepts_an_enrollment_with_another_token_and_does_not_contact_the_edge()
    {
        Enroll("data", token: "0123456789abcdef");
        _directory.Write("agent.yaml", SendTo);
        var (code, output, _) = await JoinAsync("--if-absent");
        Assert.Equal((0, "Already joined as web-1."), (code, output.Split('\n')[0]));
        Assert.False(_edge.Pending());
    }

    [Fact]
    public async Task A_second_run_keeps_the_file_and_says_that_the_options_do_not_apply()
    {
        var text = $"{SendTo}data: state\ninputs:\n  integrity: [{{name: integrity}}]\n";
        _directory.Write("agent.yaml", text);
        var error = await JoinAgainAsync("state", "--watch-files", "--allow-port", "5514", "--data", _directory["state"]);
        Assert.Contains("was kept: its own fleet section applies", error, StringComparison.Ordinal);
        Assert.Equal(text, await File.ReadAllTextAsync(Config));
    }

    [Fact]
    public async Task By_default_the_new_file_is_valid_and_allows_neither_central_configurations_nor_watching()
    {
        Assert.Contains("accepts no central configurations", await JoinAgainAsync("data"), StringComparison.Ordinal);
        Assert.DoesNotMatch("(?m)^ *(fleet|integrity):", await File.ReadAllTextAsync(Config));
        Assert.Equal(0, (await InProcess.RunAsync("check-config", Config)).Code);
    }

    [Fact]
    public async Task The_new_file_has_what_the_options_allow_and_a_privileged_port_gets_a_warning()
    {
        string[] options = ["--data", _directory["state"], "--watch-files", "--allow-path", "/var/log/shop", "--allow-port", "514"];
        Assert.Contains("CAP_NET_BIND_SERVICE", await JoinAgainAsync("state", options), StringComparison.Ordinal);
        var text = await File.ReadAllTextAsync(Config);
        Assert.Matches("""(?m)^fleet: \{paths: \[./var/log/shop.\], ports: \[514\]\}$""", text);
        Assert.Matches("(?m)^ +integrity:", text);
        Assert.Contains(_directory["state"], text, StringComparison.Ordinal);
    }

    private void Enroll(string data, string token)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        _directory.Write($"{data}/enrollment/key.pem", key.ExportPkcs8PrivateKeyPem());
        _directory.Write($"{data}/enrollment/enrollment.json", $$"""{"name":"web-1","edge":"edge1","group":"web","token":"{{token}}"}""");
    }

    /// <summary>Joins on a machine that is enrolled with the same token, and returns the messages.</summary>
    private async Task<string> JoinAgainAsync(string data, params string[] options)
    {
        Enroll(data, _token.ToInvitation().Id());
        var (joining, accepting) = (JoinAsync(options), _edge.AcceptSocketAsync());
        if (await Task.WhenAny(joining, accepting) == accepting) (await accepting).Dispose();
        var (code, output, error) = await joining;
        Assert.True(code == 0, error);
        Assert.StartsWith("Already joined as web-1.", output, StringComparison.Ordinal);
        return error;
    }

    private Task<(int Code, string Output, string Error)> JoinAsync(params string[] options) =>
        InProcess.RunAsync(["agent", "join", _token.Encode(), "--config", Config, .. options]);
}
