using Massif.Configuration;

namespace Massif.Client.Tests;

public sealed class AssetFileTests : IDisposable
{
    private readonly string _file = Path.GetTempFileName();

    public void Dispose() => File.Delete(_file);

    [Fact]
    public void The_example_finds_an_asset_by_host_address_and_network()
    {
        var errors = new ConfigErrors();
        var assets = AssetFile.Load(Path.Combine(Checkout(), "configs", AssetFile.Name), errors);

        Assert.Empty(errors.Items);
        var payroll = assets!.Find(new("host.name", "DB-1"))!;
        Assert.Equal(("Payroll", 5, "alice"), (payroll.Name, payroll.Worth, payroll.Owner));
        Assert.Equal("Payroll", assets.Find(new("destination.ip", "10.0.0.5"))?.Name);
        Assert.Equal("Machines of visitors", assets.Find(new("source.ip", "10.9.255.1"))?.Name);
        Assert.Null(assets.Find(new("source.ip", "10.10.0.1")));
    }

    [Fact]
    public void All_errors_have_their_lines()
    {
        File.WriteAllText(
            _file,
            """
            assets:
              - name: One
                hosts: [db-1]
                worth: 0
              - name: Other
                hosts: [DB-1]
                addresses: [10.0.0.0/33]
                worth: 3
                color: red
              - name: Nowhere
                worth: 3
            """);
        var errors = new ConfigErrors();

        Assert.Null(AssetFile.Load(_file, errors));
        Assert.Equal(
            [
                "4: assets[0].worth: is 0 (allowed: 1 to 5)",
                "6: assets[1].hosts: lists DB-1, which already belongs to 'One'",
                "7: assets[1].addresses[0]: is \"10.0.0.0/33\" (allowed: an address such as 10.0.0.5, or a network such as 10.0.0.0/24)",
                "9: assets[1].color: unknown key (allowed: addresses, hosts, name, owner, worth)",
                "10: assets[2].hosts: is missing; an asset needs 'hosts' or 'addresses'",
            ],
            errors.Items.Select(error => error.ToString()[(_file.Length + 1)..]));
    }

    [Fact]
    public void What_people_should_know_of_rules_is_read_also_from_a_long_text()
    {
        var text = $"# {new string('x', 300_000)}\nrules:\n  - {{id: one, attack: [T1110.001, T1078]}}\n" +
            "  - {id: other, description: Look for a login.}\n";

        var rules = RuleFacts.Read(PackedText.Pack(text));

        Assert.Equal(["T1110.001", "T1078"], rules.Of("one").Techniques);
        Assert.Equal(("Look for a login.", 0), (rules.Of("other").Description, rules.Of("other").Techniques.Count));
        Assert.Equal(RuleFact.None, RuleFacts.Read("").Of("one"));
    }

    private static string Checkout()
    {
        var place = new DirectoryInfo(AppContext.BaseDirectory);
        while (!File.Exists(Path.Combine(place.FullName, "Massif.sln"))) place = place.Parent ?? throw new DirectoryNotFoundException();
        return place.FullName;
    }
}
