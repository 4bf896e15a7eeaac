using Massif.Admin;
using Massif.Backup;
using Massif.Domain;

namespace Massif.Cli.Tests;

/// <summary>Where a restore finds the keys of tenants.</summary>
public sealed class TenantKeySearchTests : IDisposable
{
    private readonly TemporaryDirectory _root = new();
    private readonly TenantKey _key = TenantKey.Create("shop");

    public TenantKeySearchTests() => Directory.CreateDirectory(Home);

    private string Home => _root["home"];

    private TenantKeyBackup Beside => TenantKeyBackup.Beside(_root["backup"]);

    private TenantParts Shop => new("shop", [new(Part.Events, 1, 9) { Key = _key.ToId() }]);

    public void Dispose() => _root.Dispose();

    [Fact]
    public void The_keys_beside_the_backup_need_no_domain_directory()
    {
        Beside.Save([_key], []);
        var search = Search(new());
        Assert.Empty(search.FindMissing(Shop));
        Assert.Null(search.DescribeUnsaved([Shop]));
    }

    [Fact]
    public void Keys_in_another_place_are_found_if_it_is_named_or_the_domain_directory_has_written_it()
    {
        var elsewhere = new TenantKeyBackup(_root["elsewhere"]);
        elsewhere.Save([_key], []);
        Assert.Equal([_key.ToId()], Search(new(Home: Home)).FindMissing(Shop));
        Assert.Equal([_key], Search(new(elsewhere.Path)).Keys);

        elsewhere.RecordIn(Home);
        Assert.Equal([_key], Search(new(Home: Home)).Keys);
    }

    [Fact]
    public void A_mistyped_place_is_an_error_rather_than_a_lost_key() =>
        Assert.Equal($"{_root["typo"]} does not exist", Assert.Throws<BackupException>(() => Search(new(_root["typo"]))).Message);

    [Fact]
    public void A_key_that_only_the_domain_directory_has_is_used_with_a_warning()
    {
        TenantKeyring.In(Home).Add([_key]);
        var search = Search(new(Home: Home));
        Assert.Equal([_key], search.Keys);
        Assert.StartsWith($"WARNING: {Beside.Path} lacks the keys of shop", search.DescribeUnsaved([Shop]), StringComparison.Ordinal);
    }

    [Fact]
    public void An_old_domain_directory_does_not_bring_back_a_destroyed_key()
    {
        TenantKeyring.In(Home).Add([_key]);
        Beside.Save([_key], []);
        Assert.False(Search(new(Home: Home)).WasRemoved(Shop));

        Beside.Destroy("shop");
        var search = Search(new(Home: Home));
        Assert.Empty(search.Keys);
        Assert.True(search.WasRemoved(Shop));
    }

    [Fact]
    public void The_refusal_for_many_tenants_names_ten_and_one_option_for_all()
    {
        var refusal = Search(new(Home: Home)).Refuse([.. Enumerable.Range(1, 12).Select(number => $"shop{number}")]);
        Assert.Matches("shop10 and 2 more .* and in the domain directory.* --lost-key all$", refusal.Message);
    }

    private TenantKeySearch Search(TenantKeyPlaces places) => new(_root["backup"], places, identities: null);
}
