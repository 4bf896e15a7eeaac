using System.Text.RegularExpressions;

namespace Massif.Architecture.Tests;

/// <summary>Files are replaced through <c>AtomicFile</c>.</summary>
public sealed partial class FileMoveTests
{
    /// <summary>The calls outside Storage, each of which gives an existing file another name. This list can only shrink.</summary>
    private static readonly string[] Renames =
    [
        "DemoOutputs.cs", // Sets the files of an earlier demonstration aside.
        "ExportWriter.cs", // Moves a complete export into an existing directory.
        "FileDestination.cs", // Rotates a file.
        "FileDestination.cs", // Undoes a rotation.
        "OneTimeLinks.cs", // Claims a link.
        "OneTimeLinks.cs", // Gives it back.
        "RefusedRecords.cs", // Sets records aside for a retry.
        "S3Spool.cs", // Seals the open file.
        "ShareFile.cs", // Sets a damaged file aside.
    ];

    [Fact]
    public void Outside_Storage_only_the_listed_renames_move_a_file()
    {
        var calls = Repository.Sources()
            .Where(source => source.Project.Name != "Storage" && source.Name.StartsWith("src/", StringComparison.Ordinal))
            .SelectMany(source => Call().Matches(File.ReadAllText(source.Path)).Select(_ => Path.GetFileName(source.Path)))
            .ToList();
        var errors = Renames.Where(listed => !calls.Remove(listed)).Select(listed => $"{listed}: remove it from the list").ToList();
        errors.AddRange(calls.Select(file => $"{file} moves a file; use AtomicFile.Write"));
        Assert.True(errors.Count == 0, string.Join(Environment.NewLine, errors));
    }

    [GeneratedRegex(@"\bFile\.(Move|Replace)\b")]
    private static partial Regex Call();
}
