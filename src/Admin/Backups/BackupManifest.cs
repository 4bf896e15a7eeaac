using System.Text.Json;
using System.Text.Json.Serialization;

namespace Massif.Admin;

/// <summary>One file of a backup.</summary>
/// <param name="Name">Its path in the directory of the node, with slashes.</param>
/// <param name="Bytes">Its length.</param>
/// <param name="Sha256">Its hash in hex.</param>
internal sealed record BackupFile(string Name, long Bytes, string Sha256);

/// <summary>The last entry of a backup: whose it is, and what it contains. Without it a backup is incomplete.</summary>
internal sealed record BackupManifest
{
    /// <summary>The name of the entry.</summary>
    public const string EntryName = "massif-backup.json";

    /// <summary>The version of the format that this program writes and reads.</summary>
    public const int FormatVersion = 1;

    /// <summary>Gets the version of the format.</summary>
    public required int Format { get; init; }

    /// <summary>Gets the version of the program that wrote it.</summary>
    public required string Program { get; init; }

    /// <summary>Gets the name of the domain.</summary>
    public required string Domain { get; init; }

    /// <summary>Gets the id of the node.</summary>
    public required string Node { get; init; }

    /// <summary>Gets the role of the node: edge, relay, gateway or core.</summary>
    public required string Role { get; init; }

    /// <summary>Gets the epoch of the domain.</summary>
    public required uint Epoch { get; init; }

    /// <summary>Gets when the backup was made.</summary>
    public required DateTimeOffset Time { get; init; }

    /// <summary>Gets whether it has a copy of the spool of an edge.</summary>
    public required bool Spool { get; init; }

    /// <summary>Gets the name of the node's <c>node.yaml</c> among the files.</summary>
    public required string NodeFile { get; init; }

    /// <summary>Gets the files, in the order of the archive.</summary>
    public required IReadOnlyList<BackupFile> Files { get; init; }

    /// <summary>Returns the manifest as JSON.</summary>
    public byte[] ToJson() => JsonSerializer.SerializeToUtf8Bytes(this, BackupJsonContext.Default.BackupManifest);

    /// <summary>Reads a manifest of any version of the format; null if the bytes are not one.</summary>
    public static BackupManifest? TryRead(ReadOnlySpan<byte> json)
    {
        try
        {
            var manifest = JsonSerializer.Deserialize(json, BackupJsonContext.Default.BackupManifest);
            return manifest is { Program: not null, Domain: not null, Node: not null, Role: not null, NodeFile: not null, Files: not null }
                && manifest.Files.All(file => file is { Name: not null, Sha256: not null })
                ? manifest
                : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }
}

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower, WriteIndented = true)]
[JsonSerializable(typeof(BackupManifest))]
internal sealed partial class BackupJsonContext : JsonSerializerContext;
