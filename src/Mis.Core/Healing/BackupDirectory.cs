using System.Text;
using System.Text.Json;
using Massif.Archive;
using Massif.Contracts;
using Massif.Storage;

namespace Massif.Mis.Core.Healing;

/// <summary>The manifest of a backup of the archive.</summary>
/// <param name="Domain">The name of the domain.</param>
/// <param name="Origin">The origin of the ledger that confirmed the events.</param>
/// <param name="Channels">The channels that have files of their own.</param>
public sealed record BackupDirectory(string Domain, string Origin, IReadOnlyList<string> Channels)
{
    /// <summary>The name of the file.</summary>
    public const string FileName = "massif-archive.json";

    /// <summary>Gets the size of the ledger that the last run verified against.</summary>
    public long LedgerSize { get; init; }

    /// <summary>Gets the root of the ledger at that size, in base64.</summary>
    public string LedgerRoot { get; init; } = "";

    /// <summary>Gets how far that ledger was searched for redactions; null below the feature level that has them.</summary>
    public RedactionMark? Redactions { get; init; }

    /// <summary>Gets the tenants that have a backup of their own in the folder <c>tenants</c>; null for none.</summary>
    public IReadOnlyList<string>? Tenants { get; init; }

    /// <summary>Gets the highest number of events that the backup had after a run. If it has fewer, files are damaged.</summary>
    public long Events { get; init; }

    /// <summary>Gets the lowest position from which the backup was complete after a run.</summary>
    public ulong First { get; init; } = long.MaxValue;

    /// <summary>Returns why an archive cannot be the whole backup; null if it can.</summary>
    public string? CheckEvents(ArchiveRange has) => has?.Events < Events
        ? FormattableString.Invariant(
            $"{Events - has.Events:N0} of its {Events:N0} events are lost: a file is truncated, damaged or missing")
        : null;

    /// <summary>Reads the manifest of a directory.</summary>
    /// <exception cref="IOException">The directory is not a backup.</exception>
    public static BackupDirectory Read(string directory)
    {
        var path = Path.Combine(directory, FileName);
        if (!File.Exists(path)) throw new IOException($"{directory} is not a backup of an archive: it has no readable {FileName}");
        var json = Encoding.UTF8.GetBytes(RegularFile.ReadAllText(path));
        return ApiJson.TryRead<BackupDirectory>(json) ?? throw new IOException($"{path} is damaged");
    }

    /// <summary>Writes the manifest.</summary>
    public void Write(string directory) =>
        AtomicFile.Write(Path.Combine(directory, FileName), JsonSerializer.Serialize(this, ApiJson.Options) + "\n");
}
