using System.Formats.Tar;
using System.IO.Compression;
using Massif.Admin;
using Massif.Cep;
using Massif.RuleFiles;
using Massif.RuleLanguages;

namespace Massif.Cli.Tests;

/// <summary><c>massif rules add sigma</c> in a domain: filters, archives, and importing again.</summary>
public sealed class SigmaUpdateTests : OperatorCommands
{
    private FakeOrder? _order;

    private string Source => Path.Combine(DirectoryPath, "sigma-master");

    private RuleSet Rules => _order!.Query(state => state.Correlation.Rules);

    private string Imported => string.Join(' ', Rules.Rules.Select(rule => rule.Definition.Id).Where(id => id != "own").Order());

    [Theory]
    [InlineData("", "sigma-b sigma-c sigma-d")]
    [InlineData("--min-level informational", "sigma-a sigma-b sigma-c sigma-d")]
    [InlineData("--min-level High", "sigma-c sigma-d")]
    [InlineData("--level info,crit", "sigma-a sigma-d")]
    [InlineData("--status stable --status test --strict", "sigma-b sigma-c")]
    [InlineData("--exclude-status test --min-level high", "sigma-d")]
    public async Task Rules_are_selected_by_level_and_status(string options, string expected)
    {
        Write("a", "informational");
        Write("b", "low");
        Write("c", "high", "test");
        Write("d", "critical", "experimental");
        await ImportAsync(0, "All cores use these rules", Source, options.Split(' ', StringSplitOptions.RemoveEmptyEntries));
        Assert.Equal(expected, Imported);
    }

    [Fact]
    public async Task An_unknown_level_is_named()
    {
        Write("a");
        await ImportAsync(2, "--min-level has 'severe'; allowed: informational, low", Source, "--min-level", "severe");
    }

    [Fact]
    public async Task A_second_import_names_the_changes_and_a_third_decides_nothing()
    {
        foreach (var id in new[] { "a", "b", "c" }) Write(id);
        await ImportAsync(0, "3 rules are added", Source);
        Assert.Equal("Ann Example, Bob", Rule("a").Author);
        File.Delete(Path.Combine(Source, "rules", "a.yml"));
        Write("b", "critical");
        Write("d");
        var log = await ImportAsync(0, "1 rules are added, 1 changed and 1 removed. 1 of sigma-* and 1 others", Source);
        const string Listed = "added   sigma-d: Rule d\n  changed sigma-b: Rule b (severity)\n  removed sigma-a: Rule a\n";
        Assert.Contains(Listed, log, StringComparison.Ordinal);

        var decisions = _order!.History.Count;
        await ImportAsync(0, "no decision was made", Source);
        Assert.Equal(decisions, _order.History.Count);
    }

    [Fact]
    public async Task An_import_replaces_only_the_rules_of_its_own_source()
    {
        var (vendor, ours) = (Path.Combine(Source, "vendor"), Path.Combine(Source, "ours"));
        foreach (var id in new[] { "a", "b", "c" }) Write(id, directory: "vendor");
        Write("d", directory: "ours");
        File.Move(Path.Combine(ours, "d.yml"), Path.Combine(ours, "a.yml"));
        await ImportAsync(0, "4 rules are added", vendor, ours);
        await ImportAsync(0, "no decision was made", $"{ours}/");
        File.Delete(Path.Combine(vendor, "b.yml"));
        await ImportAsync(0, "1 removed", vendor);
        Assert.Equal("sigma-a sigma-c sigma-d", Imported);

        Write("d", "critical", directory: "vendor");
        await ImportAsync(0, $"sigma-d: Rule d (it came from --source {ours})", vendor);
        Assert.Equal(AlarmSeverity.Medium, Rule("d").Severity);

        Write("a", "high", directory: "next");
        await ImportAsync(0, "1 changed and 0 removed", Path.Combine(Source, "next"));
        await ImportAsync(0, "1 removed", Path.Combine(Source, "next"), "--source", vendor);
        Assert.Equal("sigma-a sigma-d", Imported);
    }

    [Fact]
    public async Task A_rule_that_was_imported_without_a_source_stays_until_a_source_claims_it()
    {
        foreach (var id in new[] { "a", "b", "c" }) Write(id);
        await ImportAsync(0, "3 rules are added", Source);
        foreach (var id in new[] { "a", "b", "c" }) await EditAsync(id, $"-{Source}", "");
        File.Delete(Path.Combine(Source, "rules", "a.yml"));
        Write("b", "high");
        await ImportAsync(0, "sigma-a: Rule a (not in the import, but its source is unknown)", Source);
        Assert.Equal(AlarmSeverity.High, Rule("b").Severity);
        File.Delete(Path.Combine(Source, "rules", "c.yml"));
        await ImportAsync(0, "removed sigma-c", Source);
        Assert.Equal("sigma-a sigma-b", Imported);
    }

    [Fact]
    public async Task Directives_of_OSSIM_belong_to_their_file()
    {
        Write("a");
        await ImportAsync(0, "1 rules are added", Source);
        await AddAsync("vendor.xml", 1, 2);
        await AddAsync("user.xml", 3);
        Assert.Contains("no decision was made", await AddAsync("user.xml", 3), StringComparison.Ordinal);
        await AddAsync("vendor.xml", 2);
        Assert.Equal("ossim-2 ossim-3 sigma-a", Imported);

        async Task<string> AddAsync(string name, params int[] ids)
        {
            var file = Path.Combine(DirectoryPath, name);
            await File.WriteAllLinesAsync(file, ids.Select(id => $"""
                <directive id="{id}" name="Guessing" priority="4"><rule plugin_id="4003" plugin_sid="1" reliability="1"><rules>
                <rule plugin_id="4003" plugin_sid="7" from="1:SRC_IP" time_out="10" reliability="9"/></rules></rule></directive>
                """));
            var (code, output, error) = await DoAsync("rules", "add", "ossim", file, "--yes");
            Assert.True(code == 0, error);
            return output + error;
        }
    }

    [Fact]
    public async Task Local_tuning_outlasts_updates()
    {
        foreach (var id in new[] { "a", "b", "c", "d", "e" }) Write(id);
        await ImportAsync(0, "5 rules are added", Source);
        await EditAsync("a", "severity: medium", "severity: critical\n    keep: 7y");
        await EditAsync("b", "*tool-b*", "*mine*");
        await EditAsync("d", "severity: medium", "severity: low");
        await EditAsync("e", "imported:", "# imported:");
        Assert.Equal(0, (await DoAsync("rules", "disable", "sigma-c")).Code);
        Assert.Equal(0, (await DoAsync("rules", "except", "sigma-c", "--where", "user.name:a", "--for", "1d", "--reason", "ours")).Code);
        await ImportAsync(0, "no decision was made", Source);

        File.Delete(Path.Combine(Source, "rules", "d.yml"));
        foreach (var command in new[] { "second", "third" })
        {
            foreach (var id in new[] { "a", "b", "c", "e" }) Write(id, "high", command: command);
            await ImportAsync(0, "edited  sigma-a: Rule a (your edits are kept)", Source);
            Assert.Equal((AlarmSeverity.Critical, "7y"), (Rule("a").Severity, Rule("a").Keep));
            Assert.Contains(command, Rule("a").Where, StringComparison.Ordinal);
            Assert.Equal(AlarmSeverity.High, Rule("b").Severity);
            Assert.Contains("*mine*", Rule("b").Where, StringComparison.Ordinal);
            Assert.Contains(command, Rule("c").Where, StringComparison.Ordinal);
            Assert.Equal((AlarmSeverity.Low, AlarmSeverity.Medium), (Rule("d").Severity, Rule("e").Severity));
        }

        Assert.Matches("sigma-c +high +disabled", (await DoAsync("rules", "ls")).Output);
        Assert.Contains("user.name:a", (await DoAsync("alarm", "exceptions")).Output, StringComparison.Ordinal);
    }

    [Fact]
    public void A_reaction_is_kept_and_so_is_its_rule_if_the_update_contradicts_it()
    {
        var first = ImportMerge.WithOrigin(
            new() { Id = "sigma-a", Version = 1, Title = "A", Where = "exists source.ip", Key = ["source.ip"] }, "hq");
        var text = $"rules:\n{RuleFileWriter.Items([first])}    reaction: {{deny: source.ip, for: 1h}}\n";
        var current = RuleFile.Parse("rules", text, new())!;
        var renamed = new ImportMerge(current, "sigma-", ["hq"], [ImportMerge.WithOrigin(first with { Title = "B" }, "hq")]);
        Assert.Equal(("B", "source.ip"), (renamed.Written[0].Title, renamed.Written[0].Reaction?.Deny));
        var otherKey = new ImportMerge(current, "sigma-", ["hq"], [ImportMerge.WithOrigin(first with { Key = ["user.name"] }, "hq")]);
        Assert.Empty(otherKey.Replaced);
    }

    [Fact]
    public void A_domain_without_authors_gets_the_rules_without_them()
    {
        var rule = new RuleDefinition { Id = "a", Version = 1, Title = "A", Where = "exists source.ip", Key = ["source.ip"] };
        var text = $"rules:\n{RuleFileWriter.Items([ImportMerge.WithOrigin(rule with { Author = "Ann" }, "hq")])}";
        Assert.Equal($"rules:\n{RuleFileWriter.Items([rule])}", RuleFileEdit.WithoutKeys(text, "author", "imported"));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Only_a_complete_archive_changes_the_rules(bool isZip)
    {
        foreach (var id in new[] { "a", "b", "c" }) Write(id);
        Write("old", directory: "deprecated");
        var download = Path.Combine(DirectoryPath, "download");
        var whole = Pack();
        await ImportAsync(0, "3 rules are added", download);
        foreach (var length in new[] { whole.Length - 1, whole.Length - 8, whole.Length / 2, 4 })
        {
            await File.WriteAllBytesAsync(download, whole[..length]);
            await ImportAsync(2, "download: is cut off or damaged", download);
        }

        if (isZip)
        {
            whole[whole.AsSpan().IndexOf("tool-a"u8)] ^= 1;
            await File.WriteAllBytesAsync(download, whole);
            await ImportAsync(2, "is cut off or damaged: The CRC32 checksum", download);
        }

        foreach (var id in new[] { "a", "b" }) File.Delete(Path.Combine(Source, "rules", $"{id}.yml"));
        Pack();
        await ImportAsync(1, "would shrink from 3 to 1 (--max-shrink). Nothing was changed.", download);
        Assert.Equal("sigma-a sigma-b sigma-c", Imported);
        await ImportAsync(0, "2 removed", download, "--max-shrink", "70");

        byte[] Pack()
        {
            using (var file = File.Create(download))
            {
                using var gzip = isZip ? null : new GZipStream(file, CompressionLevel.Optimal);
                if (gzip is null) ZipFile.CreateFromDirectory(Source, file, CompressionLevel.NoCompression, includeBaseDirectory: false);
                else TarFile.CreateFromDirectory(Source, gzip, includeBaseDirectory: true);
            }

            return File.ReadAllBytes(download);
        }
    }

    private RuleDefinition Rule(string id) => Rules.Find($"sigma-{id}")!.Definition;

    private void Write(string id, string level = "medium", string status = "stable", string? command = null, string directory = "rules") =>
        File.WriteAllText(Path.Combine(Directory.CreateDirectory(Path.Combine(Source, directory)).FullName, $"{id}.yml"), $$"""
            title: Rule {{id}}
            id: {{id}}
            author: Ann Example, Bob
            level: {{level}}
            status: {{status}}
            logsource: {product: linux, category: process_creation}
            detection:
              selection: {CommandLine|contains: {{command ?? $"tool-{id}"}}}
              condition: selection
            """);

    private async Task EditAsync(string id, string from, string to)
    {
        var file = Path.Combine(DirectoryPath, "edited.yaml");
        var shown = (await DoAsync("rules", "show", $"sigma-{id}")).Output;
        await File.WriteAllTextAsync(file, shown.Replace(from, to, StringComparison.Ordinal));
        var (code, _, error) = await DoAsync("rules", "add", file, "--yes");
        Assert.True(code == 0, error);
    }

    private async Task<string> ImportAsync(int expected, string text, string path, params string[] options)
    {
        if (_order is null)
        {
            _order = new(Configs[0].Domain);
            foreach (var replica in Replicas) replica.Order = _order;
            foreach (var file in Directory.GetFiles(DomainDirectory, "rules.yaml", SearchOption.AllDirectories))
                await File.WriteAllTextAsync(file, "rules:\n" + GeneratedRules.Rule("own"));
        }

        var (code, output, error) = await DoAsync(["rules", "add", "sigma", path, "--yes", .. options]);
        Assert.True(code == expected && (output + error).Contains(text, StringComparison.Ordinal), $"{code} {output}{error}");
        return output + error;
    }
}
