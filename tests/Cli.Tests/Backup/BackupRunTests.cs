using Massif.Backup;
using Massif.Client;
using Massif.Domain;
using Massif.Ledger;
using Massif.Reb.Protocol;
using NSec.Cryptography;

namespace Massif.Cli.Tests;

/// <summary>What a run of a domain's backup removes, and which cold keys it accepts.</summary>
public sealed class BackupRunTests : IDisposable
{
    private const int Seals = 6;

    private static readonly DateTimeOffset Now = new(2030, 1, 10, 0, 0, 0, TimeSpan.Zero);

    private readonly TemporaryDirectory _directory = new();
    private readonly Key _key = Key.Create(SignatureAlgorithm.Ed25519);
    private readonly SecretsKey _secrets;

    public BackupRunTests() => _secrets = new(_key, "test");

    public void Dispose()
    {
        _secrets.Dispose();
        _key.Dispose();
        _directory.Dispose();
    }

    [Theory]
    [InlineData(31, 21)]
    [InlineData(15, 11)]
    [InlineData(1, 1)]
    public void Old_events_go_without_a_gap_unless_the_cores_still_have_them(long firstOnCores, long firstKept)
    {
        var run = Begin(
            new(Part.Events, 1, 10), // Release 0.3.0 wrote no time.
            new(Part.Events, 11, 20) { Newest = Now.AddDays(-8) },
            new(Part.Events, 21, 30) { Newest = Now.AddDays(-6) });

        run.RemoveEventsOlderThan(days: 7, firstOnCores);

        var manifest = run.Commit();
        Assert.Equal(firstKept, manifest.Parts.Min(part => part.First));
        Assert.Empty(manifest.Gaps());
    }

    [Fact]
    public void A_list_that_the_cores_no_longer_have_stays_and_is_not_confirmed_unless_its_events_are_copied()
    {
        var list = new Part(Part.Cold, 1, 20) { Count = 5, Oldest = Now };
        var needs = new Dictionary<string, DateTimeOffset> { [""] = Now.AddDays(-30) };
        var run = Begin(list, new(Part.Events, 21, 30));
        Assert.True(new ColdLists(run).RemoveEarlier(needs, _ => 21));
        Assert.Contains(list, run.Parts);
        Assert.False(new ColdLists(Begin(list, new(Part.Events, 1, 30))).RemoveEarlier(needs, _ => 21));
    }

    [Fact]
    public void Only_keys_that_enough_cores_have_or_that_an_object_needs_are_saved_and_a_missing_one_is_a_gap()
    {
        Assert.Empty(Provisioning.DomainMaker.Create(_directory["domain"], new() { RulesText = Admin.ShippedRules.Text }));
        var domain = DomainDescription.Load(_directory["domain/domain.yaml"]).Domain!;
        var current = KeyOf(1);
        var old = KeyOf(2);
        var invented = KeyOf(3);
        HashSet<string> needed = [IdOf(old), IdOf(KeyOf(4))];
        CoreColdKeys[] cores =
            [new("core1", [current, old], null), new("core2", [current], null), new("core3", [invented, invented], null)];
        var run = Begin(new Part(Part.Events, 1, 30));

        new ColdKeySaver(run, domain).Save(cores, needed);

        Assert.Equal([IdOf(current), IdOf(old)], run.PartsOf(Part.ColdKey).Select(part => ColdKeys.IdOf(part.Id!)));
        Assert.Contains(IdOf(KeyOf(4)), Assert.Single(run.Commit().Gaps()), StringComparison.Ordinal);

        var part = run.PartsOf(Part.ColdKey).First();
        Assert.Equal(current, new PartFiles(_directory.Path) { Secrets = _secrets }.Read(part).ToArray());
        using var otherAdmin = Key.Create(SignatureAlgorithm.Ed25519);
        using var other = new SecretsKey(otherAdmin, "test");
        Assert.Throws<Vault.AgeException>(() => new PartFiles(_directory.Path) { Secrets = other }.Read(part));

        static byte[] KeyOf(byte fill) => [.. Enumerable.Repeat(fill, 32)];
        static string IdOf(byte[] key) => ColdKeys.IdOf(ColdKeys.FingerprintOf(key));
    }

    [Fact]
    public async Task Missing_seals_of_its_events_are_fetched_again_and_those_that_the_cores_have_lost_since_stay()
    {
        var edge = new TreeEdge();
        var seals = new List<Body>();
        for (var index = 0; index < Seals; index++)
        {
            var position = (ulong)index + 1;
            seals.Add(new(index, Enumerable.Repeat((byte)index, Body.SaltLength).ToArray()));
            edge.Add(new Leaf(LeafKind.Seal, 0, position, Seal.FieldsOf(position, []), Digest.Of(seals[^1].Salted.Span)).ToBytes());
        }

        var ledger = new LedgerReader(new("massif/test/0", edge, (_, _, _) => Task.FromResult<byte[]?>(null)), new([]));
        var run = Begin(new Part(Part.Events, 2, 30));
        await SaverWith(1, 2, 5).SaveAsync(default);
        Assert.Equal([1, 2, 5], Saved());
        await SaverWith(0, 3, 4).RetryAsync(default);
        Assert.Equal([1, 2, 3, 4, 5], Saved());

        SealSaver SaverWith(params long[] available) =>
            new(run, ledger, (index, _, _) => Task.FromResult<Body?>(available.Contains(index) ? seals[(int)index] : null));

        List<long> Saved() =>
            [.. run.PartsOf(Part.Seals).SelectMany(part => Body.ReadAll(new PartFiles(_directory.Path).Read(part))!)
                .Select(body => body.Index).Order()];
    }

    [Fact]
    public void The_options_for_the_access_apply_to_a_store_that_was_not_named()
    {
        Assert.Empty(Provisioning.DomainMaker.Create(_directory["domain"], new() { RulesText = Admin.ShippedRules.Text }));
        var domain = DomainDescription.Load(_directory["domain/domain.yaml"]).Domain!;
        var access = new ColdSettings("", "") { CredentialFiles = ("id", "secret", null) };
        var withStore = DomainEdit.Keep(domain, new(30) { Cold = new("s3://logs", new('a', 64)) { Region = "eu-west-1" } });
        Assert.Equal(access with { Url = "s3://logs", Region = "eu-west-1" }, ColdReferences.FindStore(withStore, null, access));
        Assert.Equal(access with { Url = "s3://logs" }, ColdReferences.FindStore(domain, "s3://logs", access));
    }

    private BackupRun Begin(params Part[] parts)
    {
        var attestation = new StateAttestation(Now, "", "", new Dictionary<string, string>());
        var named = parts.Select(part => part.Kind == Part.Events ? part with { Sha256 = new('0', 64) } : part).ToList();
        var manifest = new Manifest(1, 4, "test", "", attestation, new(1, 30, "", Seals, ""), [], named) { FirstPosition = 1 };
        return new(new(_directory.Path) { Secrets = _secrets }, _key, manifest);
    }
}
