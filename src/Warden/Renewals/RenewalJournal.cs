using Massif.Contracts;
using Massif.Domain;
using Massif.Storage;

namespace Massif.Warden;

/// <summary>The steps of a renewal, in order.</summary>
internal enum RenewalStep
{
    /// <summary>No renewal is under way.</summary>
    Idle,

    /// <summary>New keys are stored. They may be ordered at any time, so they are kept even if the grant expires.</summary>
    Ordering,

    /// <summary>The new keys are in force, and the fresh directory is complete.</summary>
    Switching,

    /// <summary>The fresh directory is in place.</summary>
    CatchingUp,

    /// <summary>Only the old instance remains to be removed.</summary>
    Retiring,
}

/// <summary>What a warden must remember to continue after a crash.</summary>
/// <param name="Step">The current step.</param>
/// <param name="Current">The instance in the node's directory.</param>
/// <param name="Other">The new instance before the switch, and the old one after it.</param>
/// <param name="KeepOld">Whether the old instance is kept.</param>
/// <param name="DueSince">When the renewal began to wait for an output.</param>
/// <param name="YieldsSince">When it began to wait only for cores that are catching up.</param>
/// <param name="OldGaps">The gaps that the old instance reported in its archive.</param>
internal sealed record RenewalProgress(
    RenewalStep Step, Instance Current, Instance? Other = null, bool KeepOld = false, DateTimeOffset? DueSince = null,
    DateTimeOffset? YieldsSince = null, IReadOnlyList<ArchiveGap>? OldGaps = null);

/// <summary>Stores the progress of a renewal and its new keys durably.</summary>
internal sealed class RenewalJournal
{
    private readonly string _directory;
    private volatile RenewalProgress _progress;

    /// <summary>Reads the progress, or begins with an instance.</summary>
    public RenewalJournal(string directory, Instance first)
    {
        _directory = directory;
        _progress = !File.Exists(ProgressFile) ? new(RenewalStep.Idle, first)
            : ApiJson.TryRead<RenewalProgress>(File.ReadAllBytes(ProgressFile))
                is ({ Step: RenewalStep.Idle } or { Other: not null }) and var read
                ? read
                : throw new IOException($"{ProgressFile} is damaged. Delete it, start the warden, and run: massif warden renew");
    }

    public RenewalProgress Progress => _progress;

    public string KeysFile => Path.Combine(_directory, "next-key.pem");

    private string ProgressFile => Path.Combine(_directory, "renewal.json");

    public void Save(RenewalProgress progress)
    {
        if (progress == _progress) return;
        AtomicFile.Write(ProgressFile, ApiJson.Write(progress));
        DirectoryEntries.Sync(_directory);
        _progress = progress;
    }

    public async Task CreateKeysAsync(bool encrypt)
    {
        using var keys = NodeKeys.Create();
        File.Delete(KeysFile);
        DomainFiles.WriteSecret(KeysFile, encrypt ? await SystemdCredentials.EncryptAsync(keys.ExportPem()) : keys.ExportPem());
        InstanceDirectories.Sync(new FileInfo(KeysFile));
    }

    public async Task<NodeKeys> ReadKeysAsync()
    {
        var text = await File.ReadAllTextAsync(KeysFile);
        var pem = SystemdCredentials.IsEncrypted(text) ? await SystemdCredentials.DecryptAsync(text) : text;
        return KeyFile.Parse(KeysFile, pem, new())?.Keys ?? throw new IOException($"{KeysFile} is damaged");
    }
}
