using System.Net;
using Massif.Configuration;
using Massif.Outputs.Notifications.Mail;

namespace Massif.Outputs.Tests.Notifications;

public sealed class MailSettingsTests
{
    private const string Login = "server: smtp.example.org, user: a@example.org";
    private const string Client = "client_id: app, client_secret_file: /s";

    [Theory]
    [InlineData("gw.example.org", "192.0.2.1", "gw.example.org")]
    [InlineData("gw", "::ffff:192.0.2.1", "192.0.2.1")]
    [InlineData("gw_1.example.org", "192.0.2.1", "192.0.2.1")]
    [InlineData("localhost.localdomain", "192.0.2.1", "192.0.2.1")]
    [InlineData("10.0.0.1", "fe80::1%1", "fe80::1")]
    public void The_greeting_has_a_full_name_or_an_address(string machine, string local, string expected) =>
        Assert.Equal(expected, MailNames.Greeting(machine, IPAddress.Parse(local)));

    [Theory]
    [InlineData("gw.example.net", "a@example.com", "soc@example.org", "a@example.com")]
    [InlineData("gw.example.net", "apikey", "soc@example.org", "massif@gw.example.net")]
    [InlineData("gw", null, "soc@example.org", "massif@example.org")]
    [InlineData("gw", null, "root@localhost", "massif@localhost.localdomain")]
    public void The_default_sender_is_fully_qualified(string machine, string? user, string recipient, string expected) =>
        Assert.Equal(expected, MailNames.Sender(new(new(), [recipient]) { UserName = user }, machine));

    [Theory]
    [InlineData($"tenant_id: example.org, {Client}", "https://login.microsoftonline.com/example.org/oauth2/v2.0/token")]
    [InlineData("key_file: /k", "https://oauth2.googleapis.com/token")]
    public void The_providers_need_no_url(string keys, string url)
    {
        Assert.Equal(url, Read($"{Login}, {keys}", out var errors).OAuth?.TokenUrl.AbsoluteUri);
        Assert.Empty(errors);
    }

    [Theory]
    [InlineData($"{Login}, {Client}", "tenant_id")]
    [InlineData($"{Login}, {Client}, tenant_id: a/b", "tenant_id")]
    [InlineData($"{Login}, {Client}, oauth_url: 'http://id.example.org/token'", "oauth_url")]
    [InlineData($"{Login}, client_secret_file: /s, tenant_id: t", "client_id")]
    [InlineData($"{Login}, key_file: /k, tls: none", "tls")]
    [InlineData($"{Login}, key_file: /k, password_file: /p", "password_file")]
    [InlineData($"{Login}, password_file: /p, oauth_scope: mail", "oauth_scope")]
    [InlineData($"{Login}, password_file: /p, client_secret: secret", "client_secret")]
    [InlineData("server: smtp.example.org, key_file: /k", "user")]
    [InlineData("user: a@example.org, key_file: /k", "server")]
    public void An_invalid_setting_is_named(string keys, string key)
    {
        Read(keys, out var errors);
        Assert.Equal(key, Assert.Single(errors).Key);
    }

    private static MailOptions Read(string keys, out IReadOnlyList<ConfigError> found)
    {
        var errors = new ConfigErrors();
        var map = YamlDocument.Parse("mail.yaml", $"{{address: soc@example.org, {keys}}}", errors)!;
        var options = MailOptions.Read(map);
        map.End();
        found = errors.Items;
        return options;
    }
}
