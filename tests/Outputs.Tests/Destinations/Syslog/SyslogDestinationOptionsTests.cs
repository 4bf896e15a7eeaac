using Massif.Configuration;
using Massif.Outputs.Destinations.Syslog;
using Massif.Outputs.Formats;

namespace Massif.Outputs.Tests.Destinations.Syslog;

public sealed class SyslogDestinationOptionsTests
{
    [Fact]
    public void The_defaults_are_TCP_with_the_newer_header_and_octet_counting()
    {
        var (options, errors) = Read("host: siem.example.org");
        Assert.Equal("", errors);
        Assert.Equal((SyslogHeader.Rfc5424, SyslogFraming.OctetCounting), (options.Header, options.Framing));
        Assert.Equal("tcp siem.example.org:514", options.Target);
    }

    [Fact]
    public void Everything_can_be_set_for_TLS()
    {
        var (options, errors) = Read("""
            host: 2001:db8::1
            protocol: tls
            header: none
            framing: newline
            ca_file: /etc/ca.pem
            certificate_file: /etc/gateway.pem
            key_file: /etc/gateway.key
            server_name: siem
            """);
        Assert.Equal("", errors);
        Assert.Equal("tls [2001:db8::1]:6514", options.Target);
        Assert.Equal(("/etc/gateway.pem", "/etc/gateway.key"), (options.CertificateFile, options.KeyFile));
        Assert.Equal(("/etc/ca.pem", "siem", SyslogFraming.Newline), (options.CaFile, options.ServerName, options.Framing));
        var format = new RawFormat();
        Assert.Same(format, options.Wrap(format));
    }

    [Theory]
    [InlineData("port: 514", "host")]
    [InlineData("host: 10.0.1", "host")]
    [InlineData("host: a\nprotocol: udp\nframing: newline", "framing")]
    [InlineData("host: a\nmax_message_bytes: 2000001", "max_message_bytes")]
    [InlineData("host: a\nprotocol: udp\nmax_message_bytes: 100", "max_message_bytes")]
    [InlineData("host: a\nca_file: /etc/ca.pem", "ca_file")]
    [InlineData("host: a\nprotocol: tls", "ca_file")]
    [InlineData("host: a\nprotocol: tls\nca_file: ca.pem", "ca_file")]
    [InlineData("host: a\nprotocol: tls\nca_file: /ca.pem\nkey_file: /key.pem", "key_file")]
    [InlineData("host: a\nframes: newline", "frames")]
    public void An_error_is_reported_with_its_key(string text, string key) =>
        Assert.StartsWith($"{key}: ", Read(text).Errors, StringComparison.Ordinal);

    private static (SyslogDestinationOptions Options, string Errors) Read(string text)
    {
        var errors = new ConfigErrors();
        var map = Assert.IsType<YamlMap>(YamlDocument.Parse("f.yaml", text, errors));
        var options = SyslogDestinationOptions.Read(map);
        map.End();
        return (options, string.Join("; ", errors.Items.Select(error => $"{error.Key}: {error.Message}")));
    }
}
