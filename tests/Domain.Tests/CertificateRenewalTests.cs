using Massif.Provisioning;
using Microsoft.Extensions.Time.Testing;

namespace Massif.Domain.Tests;

/// <summary>A node renews its own certificate. The clock of these tests is turned, so nothing waits.</summary>
public sealed class CertificateRenewalTests : IDisposable
{
    private readonly FakeTimeProvider _time = new(DateTimeOffset.UtcNow);
    private readonly TestDomain _test = new();
    private readonly DomainDescription _domain;
    private readonly string _data = Path.Combine(Path.GetTempPath(), Path.GetRandomFileName());

    public CertificateRenewalTests() => _domain = _test.Describe();

    public void Dispose()
    {
        _test.Dispose();
        if (Directory.Exists(_data)) Directory.Delete(_data, recursive: true);
    }

    [Fact]
    public void The_description_does_not_advance_before_the_new_CA_is_installed()
    {
        using var made = new MadeDomain();
        var (directory, domain) = (new DomainDirectory(made.Root), DomainDescription.Load(made.At("domain.yaml")).Domain!);
        using var authority = CertificateAuthority.Create(domain.Name, _time.GetUtcNow());
        Assert.True(OperatorKeys.TryReadSignatureKey(File.ReadAllText(made.At("clients", "operator", "key.pem")), out var key));
        using var owned = key;
        var next = DomainEdit.Trust(domain, [DomainAuthority.Of(authority.Certificate)]);
        var signed = SignedText.Sign(domain, DecisionKind.Domain, "operator", key, _time.GetUtcNow(), DomainText.Of(next));
        directory.Prepare(next, signed, [], "", authority);

        using (File.Create(made.At("ca.key.new"))) Assert.ThrowsAny<IOException>(() => directory.Install(signed));
        Assert.Equal(domain.Epoch, DomainDescription.Load(made.At("domain.yaml")).Domain!.Epoch);

        directory.Install(signed);
        using var installed = directory.OpenAuthority(domain.Name);
        Assert.Equal(authority.Certificate.Thumbprint, installed.Certificate.Thumbprint);
    }

    [Fact]
    public void When_a_third_of_its_time_is_left_a_node_makes_a_new_certificate_that_others_accept()
    {
        using var identity = _test.IdentityOf("core1"); // For 30 days.
        var first = identity.Certificate;
        var renewal = Of(identity);
        _time.Advance(TimeSpan.FromDays(19));
        Assert.Null(renewal.RenewIfDue());
        _time.Advance(TimeSpan.FromDays(2));
        Assert.Equal(_time.GetUtcNow().AddDays(397), renewal.RenewIfDue());

        var second = identity.ForTls.TargetCertificate;
        Assert.NotEqual(first.SerialNumber, second.SerialNumber);
        Assert.True(second.HasPrivateKey);
        var trust = new DomainTrust(_domain, identity.Authority, _time);
        foreach (var isServer in new[] { true, false })
        {
            Assert.Null(trust.CheckNode(second, isServer, out var node));
            Assert.Equal("core1", node!.Id);
        }

        Assert.Null(DomainTrust.CheckCore(second, "test", "core1", _domain.Find("core1")!.PublicKey.Span));
        Assert.Null(renewal.RenewIfDue());
    }

    [Fact]
    public void After_a_restart_the_stored_certificate_is_used()
    {
        using var identity = _test.IdentityOf("core1");
        _time.Advance(TimeSpan.FromDays(60)); // The node was off, and its certificate has expired.
        Of(identity).RenewIfDue();
        var renewed = identity.Certificate.SerialNumber;

        using var again = _test.IdentityOf("core1");
        Assert.Null(Of(again).RenewIfDue());
        Assert.Equal(renewed, again.Certificate.SerialNumber);
        Assert.True(again.Certificate.HasPrivateKey);
    }

    [Theory]
    [InlineData("core2")]
    [InlineData(null)]
    public void A_stored_file_that_is_not_the_certificate_of_this_node_is_ignored(string? other)
    {
        Directory.CreateDirectory(_data);
        using var wrong = other is null ? null : _test.Identity(_test.KeyOf(other), "core", other, days: 300);
        File.WriteAllText(Path.Combine(_data, CertificateRenewal.FileName), wrong?.Certificate.ExportCertificatePem() ?? "half a fi");
        using var identity = _test.IdentityOf("core1");
        var before = identity.Certificate;
        Assert.Null(Of(identity).RenewIfDue());
        Assert.Same(before, identity.Certificate);
    }

    [Fact]
    public void Without_room_to_store_it_the_new_certificate_is_used_all_the_same()
    {
        File.WriteAllText(_data, "a file where the directory should be");
        using var identity = _test.IdentityOf("core1");
        var before = identity.Certificate;
        var renewal = Of(identity);
        _time.Advance(TimeSpan.FromDays(60));
        Assert.ThrowsAny<IOException>(() => renewal.RenewIfDue());
        Assert.NotSame(before, identity.Certificate);
        File.Delete(_data);
    }

    [Fact]
    public async Task A_running_node_looks_every_hour()
    {
        using var identity = _test.IdentityOf("core1");
        using var stop = new CancellationTokenSource();
        var looked = new TaskCompletionSource();
        var running = Of(identity).RunAsync(looked.SetResult, stop.Token);
        _time.Advance(TimeSpan.FromMinutes(59));
        Assert.False(looked.Task.IsCompleted);
        _time.Advance(TimeSpan.FromMinutes(1));
        await looked.Task;
        await stop.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running);
    }

    private CertificateRenewal Of(NodeIdentity identity) => new(_domain, _domain.Find("core1")!, identity, _data, _time);
}
