using Massif.Broker;
using Massif.Outputs.Destinations.S3;
using Massif.Outputs.Notifications;
using Massif.Outputs.Notifications.Tickets;
using Massif.Storage;

namespace Massif.Outputs.Erasures;

/// <summary>Erases from all files in a tenant's directory, also those of paused and removed outputs. No writer may be open.</summary>
internal static class OutputFiles
{
    /// <summary>Rewrites the files. It can be repeated after a failure.</summary>
    /// <param name="directory">The directory.</param>
    /// <param name="erased">What is erased.</param>
    /// <param name="now">The time.</param>
    /// <param name="count">Takes the name of an output, and what one of its files has lost.</param>
    /// <exception cref="IOException">A file cannot be read or replaced.</exception>
    public static void Erase(string directory, ErasedIds erased, DateTimeOffset now, Action<string, ErasedRecords> count)
    {
        if (!Directory.Exists(directory)) return;
        foreach (var path in Directory.GetFiles(directory))
        {
            if (Path.GetFileName(path).Split('.', 2) is not [var output, var suffix]) continue;
            count(output, suffix switch
            {
                "refused.jsonl" or "retrying.jsonl" => new(Rejected: RecordFiles.EraseFromRejected(path, erased, now)),
                "held.jsonl" => new(Others: RecordFiles.EraseFromRejected(path, erased, now)),
                NotifyingDestination.Suffix => new(Others: AlarmFiles.EraseFromNotifications(path, erased)),
                TicketBook.Suffix => new(Others: AlarmFiles.EraseFromTickets(path, erased)),
                "s3.open" or "s3.sealed" =>
                    new(Spooled: RecordFiles.EraseFromSpool(path, Path.Combine(directory, $"{output}.{SpoolIds.Suffix}"), erased)),
                _ when suffix == "s3.incomplete" || suffix.StartsWith("s3.damaged.", StringComparison.Ordinal) =>
                    new(Others: RecordFiles.EraseFromCorrupt(path, erased)),
                _ => default,
            });
            if (IsLeftOver(suffix)) File.Delete(path);
        }

        AtomicFile.SyncDirectory(directory);
    }

    // Temporary files that a crash has left.
    private static bool IsLeftOver(string suffix) => suffix is "s3.upload" or "s3.copy" or "s3.open.new" or "s3.sealed.new"
        or "refused.jsonl.new" or "retrying.jsonl.new" or "held.jsonl.new" or $"{NotifyingDestination.Suffix}.new"
        or $"{TicketBook.Suffix}.new";
}
