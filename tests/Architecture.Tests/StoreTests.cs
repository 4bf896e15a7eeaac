using System.Text.RegularExpressions;

namespace Massif.Architecture.Tests;

/// <summary>The tables in docs/internals/stores.md. Tests with running nodes compare them with files and applications.</summary>
public sealed partial class StoreTests
{
    /// <summary>These write only for a user's command, or for their caller.</summary>
    private static readonly string[] NoNodes = ["Admin", "Backup", "Benchmarks", "Cli", "Provisioning", "Simulation", "Storage"];

    [Fact]
    public void Every_store_declares_how_it_obeys_erasure_holds_tenants_and_backup()
    {
        Assert.NotEmpty(StoreList.Rows);
        Assert.All(StoreList.Rows, row => Assert.Equal(6, row.Cells.Count(cell => cell.Length > 0)));
    }

    [Fact]
    public void Every_type_of_a_node_that_writes_a_file_is_on_the_list()
    {
        var declared = StoreList.Rows.SelectMany(row => row.Writers).ToList();
        var writing = Repository.Sources()
            .Where(source => !NoNodes.Contains(source.Project.Name) && Write().IsMatch(File.ReadAllText(source.Path))).ToList();
        Assert.Contains(writing, source => Names("Spool", source));
        Assert.Empty(writing.Where(source => !declared.Exists(writer => Names(writer, source))).Select(source => source.Name));
    }

    [Fact]
    public void Every_writer_on_the_list_exists()
    {
        var sources = Repository.Sources().ToList();
        Assert.DoesNotContain(StoreList.Rows.SelectMany(row => row.Writers), writer => !sources.Exists(source => Names(writer, source)));
    }

    private static bool Names(string writer, SourceFile source) => writer.EndsWith('/')
        ? source.Name.StartsWith($"src/{writer}", StringComparison.Ordinal)
        : Path.GetFileName(source.Path).Split('.')[0] == writer;

    [GeneratedRegex(
        @"RecordLog\.Open|(Atomic|Private)File\.Write|\bStateFile\b|[dD]isk\.(Append|Replace)\("
        + @"|\bFile\.(WriteAll|AppendAll|Create|OpenWrite|Copy)|FileMode\.(Create|Append|OpenOrCreate)")]
    private static partial Regex Write();
}
