using System.Text;
using System.Text.Json;
using Massif.Admin;
using Massif.Domain;
using Massif.Provisioning;

namespace Massif.Cli.Tests;

/// <summary><c>massif backup</c> and <c>massif restore</c> with the directories of nodes that do not run.</summary>
public sealed class BackupCommandTests : IDisposable
{
    private readonly TemporaryDirectory _directory = new();

    public BackupCommandTests() =>
        Assert.Empty(DomainMaker.Create(
            _directory["domain"], new() { RulesText = ShippedRules.Text, Gateways = 1, Address = "127.0.0.2" }));

    private string File => _directory["node.tgz"];

    private string Restored => _directory["restored"];

    public void Dispose() => _directory.Dispose();

    [Theory]
    [InlineData("core1", "does not vote until the next epoch")]
    [InlineData("edge1", "sends the events of this spool that were not delivered")]
    [InlineData("gateway1", "resumes from the position stored by the cores")]
    [InlineData("relay1", "does everything that it did before")]
    public async Task A_restored_node_has_the_same_files_and_is_told_what_it_may_do(string id, string told)
    {
        ReceiveDescription(id);
        System.IO.File.WriteAllText(Path.Combine(Home(id), "data", "journal-0000000000000001.log"), "votes");
        var (code, output, error) = await BackUpAsync(id);
        Assert.Equal((0, ""), (code, error));
        Assert.Contains(told, output, StringComparison.Ordinal);
        Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, System.IO.File.GetUnixFileMode(File));

        (code, output, error) = await RestoreAsync();
        Assert.Equal((0, ""), (code, error));
        Assert.Contains(told, output, StringComparison.Ordinal);
        System.IO.File.Delete(Path.Combine(Home(id), "data", "journal-0000000000000001.log")); // Votes must not come back.
        var restored = Contents(Restored);
        Assert.Equal(id is "core1" or "edge1", restored.Remove(RestoreMark.FileName));
        Assert.Equal(Contents(Home(id)), restored);
        Assert.Equal((0, ""), await CheckConfigAsync(Restored));
    }

    [Fact]
    public async Task A_node_without_received_files_gets_an_empty_data_directory()
    {
        await BackUpAsync("core1");
        await RestoreAsync();
        Assert.Empty(Directory.GetFileSystemEntries(Path.Combine(Restored, "data")));
    }

    [Fact]
    public async Task Files_outside_the_directory_of_the_node_go_below_it_and_are_told()
    {
        var rules = _directory.Write("shared/règles 1.yaml", "rules: []\n");
        var node = Path.Combine(Home("core1"), "node.yaml");
        System.IO.File.WriteAllText(
            node, System.IO.File.ReadAllText(node).Replace("rules: rules.yaml", $"rules: \"{rules}\"", StringComparison.Ordinal));
        Assert.Equal(0, (await BackUpAsync("core1")).Code);
        var (code, output, _) = await RestoreAsync();
        Assert.Equal(0, code);
        Assert.Contains($"cp -r {Restored}/outside/. /", output, StringComparison.Ordinal);
        Assert.Equal("rules: []\n", System.IO.File.ReadAllText(Restored + "/outside" + rules));
    }

    [Fact]
    public async Task Nothing_is_ever_overwritten()
    {
        System.IO.File.WriteAllText(File, "old");
        var (code, _, error) = await BackUpAsync("core1");
        Assert.Equal((2, $"{File} exists; nothing was changed\n"), (code, error));
        Assert.Equal("old", System.IO.File.ReadAllText(File));

        System.IO.File.Delete(File);
        await BackUpAsync("core1");
        _directory.Write("restored/mine", "old");
        (code, _, error) = await RestoreAsync();
        Assert.Equal((2, $"{Restored} exists and is not empty; nothing was changed\n"), (code, error));
        Assert.Equal(["mine"], Contents(Restored).Keys);
    }

    [Fact]
    public async Task Json_is_the_manifest_of_the_backup()
    {
        var (_, output, _) = await BackUpAsync("edge1", "--json", "--spool");
        var manifest = JsonElement.Parse(output);
        Assert.Equal("edge1", manifest.GetProperty("node").GetString());
        Assert.Equal(1, manifest.GetProperty("epoch").GetInt32());
        Assert.True(manifest.GetProperty("spool").GetBoolean());
        Assert.Equal(6, manifest.GetProperty("files").GetArrayLength());
        Assert.Equal(output, (await InProcess.RunAsync("restore", File, Restored, "--json")).Output);
    }

    [Fact]
    public async Task What_an_edge_keeps_beside_its_spool_is_copied_before_it()
    {
        string[] kept = ["data/enforcers/own/192.0.2.1.run", "data/inputs/logs/position", "data/sources/state.json"];
        foreach (var name in kept.Append("data/spool_bulk_1-1.log").Append("data/inputs/logs/position.new").Append("data/commands.stop"))
            _directory.Write($"domain/nodes/edge1/{name}", name);
        var (_, output, _) = await BackUpAsync("edge1", "--json");
        var names = JsonElement.Parse(output).GetProperty("files").EnumerateArray()
            .Select(file => file.GetProperty("name").GetString()!).ToList();
        Assert.Equal([.. kept, "data/spool_bulk_1-1.log"], names.Take(kept.Length + 1));
        Assert.Contains("data/commands.stop", names);
        Assert.DoesNotContain("data/inputs/logs/position.new", names);
    }

    [Fact]
    public async Task A_backup_without_the_spool_says_what_a_restore_loses()
    {
        _directory.Write("domain/nodes/edge1/data/spool_bulk_1-1.log", "events");
        Assert.Equal(2, (await BackUpAsync("edge1", "--spool", "--no-spool")).Code);
        var (_, output, _) = await BackUpAsync("edge1", "--no-spool");
        Assert.Contains("events that were not delivered when the edge was lost are gone", output, StringComparison.Ordinal);
        await RestoreAsync();
        Assert.Empty(Directory.GetFiles(Path.Combine(Restored, "data"), "spool_*"));
    }

    [Fact]
    public async Task Only_an_edge_has_a_spool()
    {
        var (code, _, error) = await BackUpAsync("core1", "--spool");
        Assert.Equal((2, "--spool: core1 is a core, and only an edge has a spool\n"), (code, error));
        Assert.False(System.IO.File.Exists(File));
    }

    [Fact]
    public async Task A_missing_file_is_named_and_leaves_no_half_backup()
    {
        System.IO.File.Delete(Path.Combine(Home("core1"), "key.pem"));
        var (code, _, error) = await BackUpAsync("core1");
        Assert.Equal(1, code);
        Assert.Contains("key.pem", error, StringComparison.Ordinal);
        Assert.False(System.IO.File.Exists(File));
    }

    [Fact]
    public async Task Another_kind_of_file_is_refused_and_nothing_is_written()
    {
        System.IO.File.WriteAllText(File, "no backup");
        var (code, _, error) = await RestoreAsync();
        Assert.Equal((1, $"{File} cannot be restored: it is damaged, or is not a backup. Nothing was written.\n"), (code, error));
        Assert.False(Directory.Exists(Restored));
    }

    [Fact]
    public async Task Damage_is_found_wherever_it_changes_a_file()
    {
        await BackUpAsync("relay1");
        var whole = System.IO.File.ReadAllBytes(File);
        var files = NodeRestore.Check(new MemoryStream(whole), long.MaxValue).Files;
        var accepted = Enumerable.Range(0, whole.Length).Count(at =>
        {
            var damaged = whole.ToArray();
            damaged[at] ^= 0x10;
            return IsAccepted(damaged, files) || IsAccepted(whole[..at], files);
        });
        Assert.InRange(accepted, 0, 64); // Bytes of the gzip header and of the end, which no file needs.
    }

    /// <summary>Returns whether a backup is accepted; fails if it has other files then.</summary>
    private static bool IsAccepted(byte[] backup, IReadOnlyList<BackupFile> files)
    {
        try
        {
            Assert.Equal(files, NodeRestore.Check(new MemoryStream(backup), long.MaxValue).Files);
            return true;
        }
        catch (BadBackupException)
        {
            return false;
        }
    }

    private static SortedDictionary<string, string> Contents(string directory) => new(
        Directory.GetFiles(directory, "*", SearchOption.AllDirectories).ToDictionary(
            file => Path.GetRelativePath(directory, file), file => Encoding.UTF8.GetString(System.IO.File.ReadAllBytes(file))),
        StringComparer.Ordinal);

    private static async Task<(int Code, string Error)> CheckConfigAsync(string home)
    {
        var (code, _, error) = await InProcess.RunAsync("check-config", Path.Combine(home, "node.yaml"));
        return (code, error);
    }

    /// <summary>Stores the description of epoch 2 at a node, as a running one does.</summary>
    private void ReceiveDescription(string id)
    {
        var domain = DomainDescription.Load(_directory["domain/domain.yaml"]).Domain!;
        var keyFile = System.IO.File.ReadAllText(_directory["domain/clients/operator/key.pem"]);
        Assert.True(OperatorKeys.TryReadSignatureKey(keyFile, out var key));
        using var owned = key;
        var next = DomainText.Of(DomainEdit.Next(domain, domain.Nodes));
        new DescriptionFiles(Path.Combine(Home(id), "data")).Store(
            SignedText.Sign(domain, DecisionKind.Domain, "operator", key, DateTimeOffset.UtcNow, next));
    }

    private string Home(string id) => Path.Combine(_directory["domain"], "nodes", id);

    private Task<(int Code, string Output, string Error)> BackUpAsync(string id, params string[] more) =>
        InProcess.RunAsync(["backup", "-c", Path.Combine(Home(id), "node.yaml"), File, .. more]);

    private Task<(int Code, string Output, string Error)> RestoreAsync() => InProcess.RunAsync("restore", File, Restored);
}
