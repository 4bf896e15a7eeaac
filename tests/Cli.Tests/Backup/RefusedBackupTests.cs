using Massif.Backup;
using Massif.Domain;
using NSec.Cryptography;

namespace Massif.Cli.Tests;

/// <summary>A backup that cannot be restored is refused with the cause, and with the option that helps if there is one.</summary>
public sealed class RefusedBackupTests : IDisposable
{
    private readonly MadeDomain _made = new();
    private readonly Key _admin = Key.Create(SignatureAlgorithm.Ed25519);
    private readonly DomainDescription _domain;

    public RefusedBackupTests()
    {
        var first = DomainDescription.Load(_made.At("domain.yaml")).Domain!;
        var withAdmin = DomainEdit.Next(first, [new DomainOperator("ann", OperatorRole.Admin, _admin.PublicKey)]);
        _domain = DomainEdit.WithTenants(withAdmin, [new(1, "shop"), new(2, "bank"), new(3, "gone") { IsRemoved = true }]);
    }

    private string Backup => _made.At("backup");

    private PartFiles Files => new(Backup);

    public void Dispose()
    {
        _admin.Dispose();
        _made.Dispose();
    }

    [Fact]
    public void A_directory_without_a_manifest_is_explained()
    {
        Assert.Contains("does not exist", Refusal(), StringComparison.Ordinal);
        Directory.CreateDirectory(Backup);
        Assert.Contains("not a backup of a domain", Refusal(), StringComparison.Ordinal);
        File.WriteAllText(Files.ProgressPath, "");
        Assert.Contains("first run did not finish", Refusal(), StringComparison.Ordinal);
    }

    [Fact]
    public void An_identity_is_needed_exactly_for_an_encrypted_backup()
    {
        Write(Attested());
        Assert.EndsWith("leave out --identity", Refusal(identity: _made.At("identity")), StringComparison.Ordinal);
        Write(Attested() with { Recipients = ["age1example"] });
        Assert.EndsWith("add --identity FILE", Refusal(), StringComparison.Ordinal);
    }

    [Fact]
    public void One_core_cannot_attest_a_backup()
    {
        Write(Attested(signers: 1));
        Assert.Contains("the signatures do not match", Refusal(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(Part.State)]
    [InlineData(Part.Leaves)]
    public void A_missing_state_or_ledger_cannot_be_skipped(string kind)
    {
        Write(Attested() with { Parts = [Missing(kind)] });
        Assert.EndsWith($"({kind}) is missing", Refusal(skipsDamaged: true), StringComparison.Ordinal);
    }

    [Fact]
    public void Of_many_missing_files_with_events_ten_are_named_with_the_option_to_skip_them()
    {
        Write(Attested() with { Parts = [.. Enumerable.Range(1, 12).Select(position => Missing(Part.Events, position))] });
        Assert.Matches(@"^([^;]+ \(events\) is missing; ){10}and 2 more files\..* --skip-damaged$", Refusal());
    }

    [Fact]
    public void Skipping_damaged_files_does_not_accept_a_state_that_the_cores_did_not_attest()
    {
        Directory.CreateDirectory(Backup);
        Write(Attested() with { Parts = [Files.Write(new(Part.State), "another state"u8), Missing(Part.Events)] });
        Assert.Equal("its state is not the attested one", Refusal(skipsDamaged: true));
    }

    [Theory]
    [InlineData("shop, bank", "all")]
    [InlineData("bank", "bank", "shop")]
    public void The_history_of_a_living_tenant_without_a_key_must_be_given_up_explicitly(string named, string option, params string[] lost)
    {
        Write(Attested() with { Tenants = [Keyless("shop"), Keyless("bank"), Keyless("gone")] });
        Assert.Matches($"^the key of the tenant {named} is missing .* --lost-key {option}$", Refusal(places: new() { Lost = lost }));
    }

    [Fact]
    public void Missing_files_count_only_for_tenants_whose_history_is_restored()
    {
        var key = TenantKey.Create("shop");
        new TenantKeyring(_made.At("keys")).Add([key]);
        var shop = new TenantParts("shop", [Missing(Part.Events, 7) with { Key = key.ToId() }]);
        Write(Attested() with { Tenants = [shop, Keyless("bank"), Keyless("gone")] });
        var refusal = Refusal(places: new(_made.At("keys")) { Lost = [DomainTenant.All] });
        Assert.Matches($@"^[^;]+{shop.Parts[0].Sha256} \(events\) is missing\. ", refusal);
    }

    private static Part Missing(string kind, int position = 1) => new(kind, position, position) { Sha256 = $"{position:x64}", Bytes = 1 };

    private static TenantParts Keyless(string name) => new(name, [Missing(Part.Events) with { Key = TenantKey.Create(name).ToId() }]);

    private Manifest Attested(int signers = 2)
    {
        var description = DomainText.Of(_domain);
        var signatures = new Dictionary<string, string>();
        var attestation = new StateAttestation(DateTimeOffset.UnixEpoch, new('0', 64), StateAttestation.HashOf(description), signatures);
        foreach (var core in _domain.Replicas.Take(signers))
        {
            using var node = NodeConfig.Load(_made.Node(core.Id), MadeDomain.ReadEdge).Config!;
            signatures[core.Id] = BackupSignatures.State.Sign(node.Keys.Signature, _domain.Name, attestation.Statement());
        }

        return new(Manifest.CurrentFormat, _domain.FeatureLevel, _domain.Name, description, attestation, new(1, 12, "", 0, ""), [], []);
    }

    private void Write(Manifest manifest)
    {
        Directory.CreateDirectory(Backup);
        SignedManifest.Write(Files.ManifestPath, manifest, _admin);
    }

    private string Refusal(string? identity = null, bool skipsDamaged = false, TenantKeyPlaces? places = null) =>
        Assert.Throws<BackupException>(() => new OpenBackup(Backup, identity, _domain, skipsDamaged, places ?? new())).Message;
}
