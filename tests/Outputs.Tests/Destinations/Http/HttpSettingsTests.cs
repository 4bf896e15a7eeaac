using Massif.Configuration;

namespace Massif.Outputs.Tests.Destinations.Http;

public sealed class HttpSettingsTests
{
    [Theory]
    [InlineData("elasticsearch", "https://siem:9200/logs-massif-default")]
    [InlineData("splunk", "https://siem:9200/")]
    [InlineData("otlp", "https://siem:9200/v1/logs")]
    [InlineData("webhook", "https://siem:9200/")]
    public void The_address_and_a_token_are_enough(string kind, string target)
    {
        var (options, errors) = Read(kind, "url: https://siem:9200\ntoken_file: /etc/massif/token");
        Assert.Empty(errors.Items);
        Assert.Equal(target, options.Target);
    }

    [Theory]
    [InlineData("url: https://alice:secret@siem", "url")]
    [InlineData("url: https://siem?key=secret", "url")]
    [InlineData("url: ftp://siem", "url")]
    [InlineData("url: http://siem\ntoken_file: /token", "url")]
    [InlineData("url: https://siem\ntoken: secret", "token")]
    [InlineData("url: https://siem\nuser: alice", "user")]
    [InlineData("url: https://siem\nuser: alice\npassword_file: /password\ntoken_file: /token", "token_file")]
    [InlineData("url: https://siem\ntoken_header: X-Api-Key", "token_header")]
    [InlineData("url: https://siem\ncertificate_file: /cert.pem", "certificate_file")]
    [InlineData("url: https://siem\nca_file: ca.pem", "ca_file")]
    [InlineData("url: https://siem\nrequest_mib: 0", "request_mib")]
    public void An_error_is_reported_with_its_key(string text, string key)
    {
        Assert.Equal(key, Assert.Single(Read("webhook", text).Errors.Items).Key);
    }

    [Theory]
    [InlineData("elasticsearch", "data_stream: Logs")]
    [InlineData("splunk", "acknowledge_timeout: 1s")]
    [InlineData("webhook", "body: xml")]
    public void The_settings_of_each_destination_are_checked(string kind, string text)
    {
        var error = Assert.Single(Read(kind, $"url: https://siem\ntoken_file: /token\n{text}").Errors.Items);
        Assert.Equal(text.Split(':')[0], error.Key);
    }

    private static (DestinationOptions Options, ConfigErrors Errors) Read(string kind, string text)
    {
        var errors = new ConfigErrors();
        var map = YamlDocument.Parse("outputs.yaml", text, errors)!;
        var options = DestinationKinds.All.Single(known => known.Name == kind).Read(map);
        map.End();
        return (options, errors);
    }
}
