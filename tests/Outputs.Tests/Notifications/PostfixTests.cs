using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Massif.Configuration;
using Massif.Domain;
using Massif.Outputs.Notifications;
using Massif.Outputs.Notifications.Mail;
using Microsoft.Extensions.Logging.Abstractions;

namespace Massif.Outputs.Tests.Notifications;

/// <summary>Mail through a real server. Only the service that issues tokens is a mock.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class PostfixTests : IAsyncLifetime, IDisposable
{
    private const string Mailbox = "alarms@example.org";
    private const string Secret = "client~secret+1";

    private static readonly RSA Key = RSA.Create(2048);

    private readonly TemporaryDirectory _files = new();
    private readonly ManualTime _time = new() { Wall = DateTimeOffset.UtcNow };
    private readonly SignInMock _signIn = new();
    private readonly Postfix _postfix = new();
    private MailServer _inbox = null!;

    private string ClientKeys => $"user: {Mailbox}, tenant_id: example.org, client_id: app, client_secret_file: {_files["secret"]}, "
        + $"oauth_url: '{_signIn.Url}/token'";

    public async Task InitializeAsync()
    {
        _inbox = await MailServer.StartAsync();
        await _postfix.StartAsync(_inbox, $"{_signIn.Url}/introspect");
    }

    public async Task DisposeAsync()
    {
        await _postfix.DisposeAsync();
        await _inbox.DisposeAsync();
        await _signIn.DisposeAsync();
    }

    public void Dispose() => _files.Dispose();

    [ToolFact(Postfix.Tool, asRoot: true, also: "dovecot")]
    public async Task The_default_names_pass_the_checks_after_a_login_with_a_password()
    {
        var keys = $"user: massif, password_file: {_files.Write("password", MailServer.Password)}";
        await using var usual = Open(keys);
        await SendAsync(usual);
        Assert.Contains("with ESMTPSA", Assert.Single(_inbox.Mails).Mail.Headers["Received"], StringComparison.Ordinal);

        await using var unqualified = Open($"{keys}, sender: massif@gateway");
        await FailAsync(unqualified, "need fully-qualified address");
        _files.Write("password", "wrong");
        await FailAsync(usual, "rejected the user or password");
    }

    [ToolFact(Postfix.Tool, asRoot: true, also: "dovecot")]
    public async Task A_clients_token_is_kept_and_renewed_when_it_expires_or_is_revoked()
    {
        _files.Write("secret", Secret);
        await using var transport = Open(ClientKeys);
        await SendAsync(transport);
        await SendAsync(transport);
        Assert.Equal(1, _signIn.Issued);
        _time.Pass(TimeSpan.FromMinutes(55));
        await SendAsync(transport);
        Assert.Equal(2, _signIn.Issued);
        _signIn.Valid.Clear();
        await SendAsync(transport);
        Assert.Equal(3, _signIn.Issued);
        Assert.Equal(Enumerable.Repeat(Mailbox, 4), _inbox.Mails.Select(one => one.Mail.From.Mailboxes.Single().Address));
    }

    [ToolFact(Postfix.Tool, asRoot: true, also: "dovecot")]
    public async Task A_refusal_says_who_refused_and_shows_no_secret()
    {
        _files.Write("secret", "old secret");
        await using var transport = Open(ClientKeys);
        await FailAsync(transport, @"issued no OAuth token.*401, invalid_client, expired: \*\*\*$");
        _files.Write("secret", Secret);
        await using var other = Open(ClientKeys.Replace(Mailbox, "boss@example.org", StringComparison.Ordinal));
        await FailAsync(other, "rejected the OAuth token.*boss@example.org");
        _signIn.Fault = _ => new(200, "<html>");
        await FailAsync(transport, "issued no OAuth token");
    }

    [ToolFact(Postfix.Tool, asRoot: true, also: "dovecot")]
    public async Task A_service_account_acts_as_the_user()
    {
        await using var transport = Open($"user: {Mailbox}, key_file: {_files["key"]}, oauth_url: '{_signIn.Url}/token'");
        _files.Write("key", "{}");
        await FailAsync(transport, "not the JSON key of a service account");
        _files.Write("key", JsonSerializer.Serialize(new { client_email = "a", private_key = Key.ExportSubjectPublicKeyInfoPem() }));
        await FailAsync(transport, "invalid private_key");
        _files.Write("key", JsonSerializer.Serialize(new { client_email = "account", private_key = Key.ExportPkcs8PrivateKeyPem() }));
        await SendAsync(transport);
        Assert.Single(_inbox.Mails);
    }

    private static async Task SendAsync(ITransport transport) => Assert.Null(await transport.SendAsync(Messages.About("a"), default));

    private static async Task FailAsync(ITransport transport, string pattern) =>
        Assert.Matches(pattern, (await Assert.ThrowsAsync<DestinationException>(() => SendAsync(transport))).Message);

    private ITransport Open(string keys)
    {
        var errors = new ConfigErrors();
        var server = $"server: '{OwnAddress.Value}:{_postfix.Port}', tls: starttls, ca_file: {_postfix.Certificates.AuthorityFile}";
        var options = MailOptions.Read(YamlDocument.Parse("mail.yaml", $"{{address: soc@example.org, {server}, {keys}}}", errors)!);
        Assert.Empty(errors.Items);
        var context = new DestinationContext("night", DomainTenant.Default, _files.Path, _time, NullLogger.Instance);
        return (options with { Timeout = Wait.Hang }).CreateTransport(context);
    }

    private sealed class SignInMock : MockService
    {
        public int Issued { get; private set; }

        public HashSet<string> Valid { get; } = [];

        protected override MockResponse Respond(MockRequest request)
        {
            var form = request.Form;
            if (request.Url.AbsolutePath == "/introspect")
                return new(200, JsonSerializer.Serialize(new { active = Valid.Contains(form["token"]!), username = Mailbox }));
            var isValid = form["grant_type"] == "urn:ietf:params:oauth:grant-type:jwt-bearer"
                ? IsValid(form["assertion"]!.Split('.'))
                : (form["grant_type"], form["client_id"], form["client_secret"], form["scope"])
                    == ("client_credentials", "app", Secret, "https://outlook.office365.com/.default");
            if (!isValid) return new(401, $$"""{"error":"invalid_client","error_description":"expired: {{form["client_secret"]}}"}""");
            Valid.Add($"token-{++Issued}");
            return new(200, $$"""{"token_type":"Bearer","expires_in":3599,"access_token":"token-{{Issued}}"}""");
        }

        private bool IsValid(string[] jwt)
        {
            var (signed, claims) = (Encoding.ASCII.GetBytes($"{jwt[0]}.{jwt[1]}"), JsonNode.Parse(Base64Url.DecodeFromChars(jwt[1]))!);
            return Key.VerifyData(signed, Base64Url.DecodeFromChars(jwt[2]), HashAlgorithmName.SHA256, RSASignaturePadding.Pkcs1)
                && $"{claims["iss"]} {claims["sub"]} {claims["scope"]}" == $"account {Mailbox} https://mail.google.com/"
                && $"{claims["aud"]}" == $"{Url}/token" && (long)claims["exp"]! > Now.ToUnixTimeSeconds();
        }
    }
}
