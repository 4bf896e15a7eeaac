using System.CommandLine;
using System.Text;

namespace Massif.Cli.Tests;

/// <summary>How the options of <c>massif pub</c> and <c>massif sub</c> become a login. No test connects.</summary>
public sealed class BrokerOptionTests : IDisposable
{
    private const string Local = "127.0.0.1:1883";

    private readonly TemporaryDirectory _directory = new();
    private readonly StringWriter _error = new();
    private BrokerLogin? _login;

    public void Dispose()
    {
        _error.Dispose();
        _directory.Dispose();
    }

    [Theory]
    [InlineData(false, Local)]
    [InlineData(false, "localhost:1883")]
    [InlineData(true, Local, "--tls")]
    [InlineData(true, "192.0.2.1:1883")]
    [InlineData(true, "gateway.example:1883")]
    [InlineData(false, "gateway.example:1883", "--no-tls")]
    public async Task A_password_leaves_the_machine_without_TLS_only_on_request(bool usesTls, string broker, params string[] options)
    {
        Assert.Equal(0, await ReadAsync("secret\n", ["--broker", broker, .. options]));
        Assert.Equal(usesTls, _login!.Transport.ChannelOptions.TlsOptions?.UseTls == true);
        Assert.Equal("secret", Encoding.UTF8.GetString(_login.Password!));
    }

    [Fact]
    public async Task A_certificate_replaces_the_password_and_implies_TLS()
    {
        var tls = new TestCertificates(_directory["tls"]);
        string[] files = ["--ca", tls.Authority, "--cert", tls.Certificate("client"), "--cert-key", tls.Key("client")];
        Assert.Equal(0, await ReadAsync("", ["--broker", Local, .. files]));
        Assert.Null(_login!.Password);
        Assert.True(_login.Transport.ChannelOptions.TlsOptions.UseTls);
        Assert.Equal("CN=Test authority", Assert.Single(_login.Transport.ChannelOptions.TlsOptions.TrustChain).Subject);
    }

    [Theory]
    [InlineData(300)]
    [InlineData(20, "--reconnect-for", "20s")]
    [InlineData(0, "--no-reconnect")]
    public async Task A_client_reconnects_for_five_minutes_unless_told_otherwise(int seconds, params string[] options)
    {
        await ReadAsync("secret", ["--broker", Local, .. options]);
        Assert.Equal(TimeSpan.FromSeconds(seconds), _login?.ReconnectFor);
    }

    [Theory]
    [InlineData("needs a password", "")]
    [InlineData("must contain only the password", "dam-1 hunter2")]
    [InlineData("requires --cert", "secret", "--cert-key")]
    [InlineData("requires --table or --domain", "secret", "--keys")]
    [InlineData("has no certificate in PEM", "secret", "--ca")]
    [InlineData("cannot be read", "secret", "--cert")]
    public async Task An_unusable_credential_is_a_usage_error(string cause, string password, string? option = null)
    {
        string[] file = option is null ? [] : [option, _directory.Write("other.pem", "not PEM")];
        Assert.Equal(2, await ReadAsync(password, ["--broker", Local, .. file]));
        Assert.Contains(cause, _error.ToString(), StringComparison.Ordinal);
        Assert.DoesNotContain("hunter2", _error.ToString(), StringComparison.Ordinal);
        Assert.Null(_login);
    }

    [Fact]
    public async Task A_broker_needs_a_port()
    {
        Assert.Equal(2, await ReadAsync("secret", ["--broker", "gateway.example"]));
        Assert.Contains("HOST:PORT", _error.ToString(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("mqtt.listen")]
    [InlineData("mqtt.tls.listen", "--tls")]
    public async Task A_domain_directory_without_a_gateway_needs_the_address_of_the_broker(string key, params string[] options)
    {
        Assert.Equal(2, await ReadAsync("secret", ["--domain", _directory.Path, .. options]));
        Assert.Contains($"--broker: is required, because {key} cannot be read", _error.ToString(), StringComparison.Ordinal);
    }

    private Task<int> ReadAsync(string password, string[] options)
    {
        var command = new BrokerOptions().Bind(new Command("pub"), (_, login, _, _) =>
        {
            _login = login;
            return Task.FromResult(0);
        });
        var parse = command.Parse(["--user", "dam-1", "--password-file", _directory.Write("password", password), .. options]);
        return parse.InvokeAsync(new() { Output = _error, Error = _error, ProcessTerminationTimeout = null });
    }
}
