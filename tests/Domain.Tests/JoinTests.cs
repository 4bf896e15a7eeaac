using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Massif.Provisioning;
using Microsoft.Extensions.Time.Testing;
using NSec.Cryptography;

namespace Massif.Domain.Tests;

/// <summary>Joining with a token, between an invitation and a joiner in this process.</summary>
public sealed class JoinTests : IAsyncLifetime, IDisposable
{
    private readonly MadeDomain _made = new();
    private readonly FakeTimeProvider _time = new(DateTimeOffset.UtcNow);
    private readonly CertificateAuthority _authority;
    private Invitation? _invitation;

    public JoinTests()
    {
        _authority = new DomainDirectory(_made.Root).OpenAuthority("acme");
        _invitation = new(_authority, new(OwnAddress.Value.ToString(), 0), ("operator", "bob"), TimeSpan.FromMinutes(15), _time, _ => { });
        Token = _invitation.Token;
    }

    private JoinToken Token { get; }

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync()
    {
        if (_invitation is not null) await _invitation.DisposeAsync();
        _invitation = null;
    }

    public void Dispose()
    {
        _authority.Dispose();
        _made.Dispose();
    }

    [Fact]
    public async Task A_token_works_once()
    {
        var joining = JoinAsync(JoinToken.Parse(Token.ToString().Insert(60, "\r\n ")), "bob");
        var keys = (await _invitation!.WaitAsync(default))!;
        Assert.Contains("has already been used. If that was not you", await FailAsync(Token), StringComparison.Ordinal);
        Assert.True(await _invitation.DeliverAsync(FilesFor(keys)));
        await _invitation.FinishAsync(JoinOutcome.Proposed);
        Assert.Equal(JoinOutcome.Proposed, (await joining).Outcome);
        Assert.Equal(JoinOutcome.Proposed, (await JoinAsync(Token, "bob")).Outcome);
        Joiner.Confirm(Token, _made.At("bob"));
        Assert.Equal(JoinOutcome.Repeated, (await JoinAsync(Token, "bob")).Outcome);
        using var certificate = X509Certificate2.CreateFromPemFile(_made.At("bob", "cert.pem"), _made.At("bob", "key.pem"));
        Assert.Equal("spiffe://acme/operator/bob", DomainTrust.NameOf(certificate));

        await DisposeAsync();
        Assert.Contains("Either the token has already been used", await FailAsync(Token), StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_expired_token_is_rejected_while_the_inviter_runs_and_afterward()
    {
        var waiting = _invitation!.WaitAsync(default);
        _time.Advance(TimeSpan.FromMinutes(15) + TimeSpan.FromSeconds(1));
        Assert.Equal("The token has expired.", await FailAsync(Token with { Expires = Token.Expires.AddDays(1) }));
        Assert.Null(await waiting);
        await DisposeAsync();
        Assert.StartsWith("The token expired at", await FailAsync(Token), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_wrong_secret_id_or_pin_is_rejected_and_does_not_use_up_the_invitation()
    {
        Assert.Contains("does not belong", await FailAsync(Token with { Secret = new byte[16] }), StringComparison.Ordinal);
        Assert.Contains("does not belong", await FailAsync(Token with { Id = "eve" }), StringComparison.Ordinal);
        Assert.Contains("for another CA", await FailAsync(Token with { Pin = new byte[32] }), StringComparison.Ordinal);
        var failing = FailAsync(Token);
        Assert.NotNull(await _invitation!.WaitAsync(default));
        await _invitation.RejectAsync("No.");
        Assert.Equal("No.", await failing);
    }

    [Theory]
    [InlineData(true, "edge")]
    [InlineData(false, Invitation.CertificateRole)]
    public async Task Only_an_invitation_certificate_of_the_pinned_authority_gets_the_proof(bool isOwnAuthority, string role)
    {
        using var other = CertificateAuthority.Create("acme", DateTimeOffset.UtcNow);
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using var issued = (isOwnAuthority ? _authority : other)
            .Issue(key.ExportSubjectPublicKeyInfo(), role, "bob", DateTimeOffset.UtcNow);
        using var certificate = issued.CopyWithPrivateKey(key);
        using var listener = new TcpListener(OwnAddress.AnyPort);
        listener.Start();
        var failing = FailAsync(Token with { Address = Token.Address with { Port = ((IPEndPoint)listener.LocalEndpoint).Port } });
        using var client = await listener.AcceptTcpClientAsync();
        await using var stream = new SslStream(client.GetStream());
        await stream.AuthenticateAsServerAsync(certificate);
        await new JoinMessage(Authority: _authority.Certificate.RawData).WriteAsync(stream, default);
        await Assert.ThrowsAnyAsync<IOException>(() => JoinMessage.ReadAsync(stream, JoinMessage.SmallBytes, default));
        Assert.Contains("Nothing was sent", await failing, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_joiner_rejects_a_description_with_other_keys()
    {
        var failing = FailAsync(Token);
        var keys = (await _invitation!.WaitAsync(default))!;
        using var other = OperatorKeys.Create();
        var files = FilesFor(keys with { Signature = other.Signature.PublicKey.Export(KeyBlobFormat.PkixPublicKey) });
        Assert.False(await _invitation.DeliverAsync(files));
        Assert.Contains("does not have this machine's keys", await failing, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_warden_gets_a_template_and_releases_for_keys_of_its_own()
    {
        await using var invitation = new Invitation(
            _authority, new(OwnAddress.Value.ToString(), 0), ("warden", "core2"), TimeSpan.FromMinutes(15), _time, _ => { });
        var joining = JoinAsync(invitation.Token, "guard");
        var keys = (await invitation.WaitAsync(default))!;
        var warden = new WardenKeys(keys.Tls, new(
            NSec.Cryptography.PublicKey.Import(KeyAgreementAlgorithm.X25519, keys.Agreement, KeyBlobFormat.PkixPublicKey),
            NSec.Cryptography.PublicKey.Import(SignatureAlgorithm.Ed25519, keys.Signature, KeyBlobFormat.PkixPublicKey)));
        var domain = DomainDescription.Load(_made.At("domain.yaml")).Domain!;
        var next = DomainEdit.Next(domain, DomainEdit.Add(domain.Nodes, domain.Find("core2")! with { Warden = warden }));
        Assert.True(await invitation.DeliverAsync(new("", DomainText.Of(next), "settings", "rules", [new([1], [2], [3])])));
        await invitation.FinishAsync(JoinOutcome.InForce);

        Assert.Equal(KeyFingerprint.Of(warden), (await joining).Fingerprint);
        Assert.Equal("settings", await File.ReadAllTextAsync(_made.At("guard/template/node.yaml")));
        Assert.Equal([2], await File.ReadAllBytesAsync(_made.At($"guard/releases/joined-0/{ReleaseList.SignatureName}")));
        Assert.Contains("id: core2", await File.ReadAllTextAsync(_made.At("guard/warden.yaml")), StringComparison.Ordinal);
    }

    [Fact]
    public void A_request_proves_the_keys_of_its_start_warden_and_still_suits_an_inviter_that_ignores_them()
    {
        var (node, warden, other) = (Joiner.MakeKeys(false).Keys, Joiner.MakeKeys(false).Keys, Joiner.MakeKeys(false).Keys);
        var request = JoinMessage.Request(Token, node with { StartWarden = warden });
        Assert.True(request.Proves(Token));
        Assert.False((request with { Keys = node with { StartWarden = other } }).Proves(Token));
        Assert.False((request with { Keys = node }).Proves(Token));

        var plain = JoinMessage.Request(Token, node);
        Assert.Equal(plain.Proof, request.Proof);
        Assert.False((plain with { Keys = request.Keys }).Proves(Token));
    }

    [Fact]
    public void Every_changed_or_missing_character_is_detected()
    {
        var text = Token.ToString();
        for (var i = 0; i < text.Length; i++)
        {
            Assert.Throws<JoinException>(() => JoinToken.Parse(text[..i]));
            Assert.Throws<JoinException>(() => JoinToken.Parse(text[..i] + (text[i] == 'A' ? 'B' : 'A') + text[(i + 1)..]));
        }
    }

    private JoinFiles FilesFor(JoinKeys keys)
    {
        var domain = DomainDescription.Load(_made.At("domain.yaml")).Domain!;
        var key = NSec.Cryptography.PublicKey.Import(SignatureAlgorithm.Ed25519, keys.Signature, KeyBlobFormat.PkixPublicKey);
        var next = DomainEdit.Next(domain, [.. domain.Operators, new DomainOperator("bob", OperatorRole.Admin, key)]);
        using var certificate = _authority.Issue(keys.Tls, "operator", "bob", DateTimeOffset.UtcNow);
        return new(certificate.ExportCertificatePem(), DomainText.Of(next), null, null);
    }

    private Task<JoinResult> JoinAsync(JoinToken token, string name) =>
        Joiner.JoinAsync(token, _made.At(name), offersWarden: false, _time, _ => true, default);

    private async Task<string> FailAsync(JoinToken token)
    {
        var failure = await Assert.ThrowsAsync<JoinException>(() => JoinAsync(token, "other"));
        Assert.False(Directory.Exists(_made.At("other")));
        return failure.Message;
    }
}
