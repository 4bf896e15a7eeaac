using Massif.Contracts;
using Massif.Storage;

namespace Massif.Backup;

/// <summary>A recovery whose state lacks erasures, holds or revocations.</summary>
/// <param name="Epoch">The epoch that it ends.</param>
/// <param name="Hash">The hash of the state with which the next one begins.</param>
/// <param name="State">That state.</param>
/// <param name="Later">A sentence for each of those that it lacks.</param>
/// <param name="HasBegun">Whether the next epoch was seen. After another disaster, the cores cannot confirm that.</param>
internal sealed record PendingRecovery(
    uint Epoch, string Hash, ResumedState State, IReadOnlyList<string> Later, bool HasBegun = false);

/// <summary>The file in a domain directory that lists the recoveries whose erasures and holds are still due.</summary>
/// <param name="home">The domain directory.</param>
internal sealed class PendingRecoveries(string home)
{
    /// <summary>Gets the path of the file.</summary>
    public string FilePath { get; } = Path.Combine(home, "recovery.pending");

    /// <summary>Returns them, oldest first.</summary>
    public IReadOnlyList<PendingRecovery> Read() =>
        (File.Exists(FilePath) ? ApiJson.TryRead<Content>(File.ReadAllBytes(FilePath))?.Recoveries : null) ?? [];

    /// <summary>Replaces them.</summary>
    public void Write(IReadOnlyList<PendingRecovery> recoveries)
    {
        if (recoveries.Count > 0) AtomicFile.Write(FilePath, ApiJson.Write(new Content(recoveries)));
        else if (File.Exists(FilePath)) File.Delete(FilePath);
    }

    /// <summary>Forgets those after the agreed time of a restored backup, whose positions go to other events.</summary>
    /// <remarks>The restore repeats their erasures and holds itself.</remarks>
    public void ForgetAfter(DateTimeOffset time) => Write([.. Read().Where(one => one.State.Time <= time)]);

    private sealed record Content(IReadOnlyList<PendingRecovery> Recoveries);
}
