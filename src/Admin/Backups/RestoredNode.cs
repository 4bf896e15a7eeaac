using Massif.Domain;

namespace Massif.Admin;

/// <summary>Says what a node may do and what is lost when it starts from a backup.</summary>
internal static class RestoredNode
{
    private const string ReadAgain =
        "Inputs that read files, the journal or containers resume from about a second before the backup. Of what they read " +
        "again, the edge repeats only what the cores cannot confirm.";

    private const string OwnFiles =
        "Other files that its node.yaml names, such as parsers, tokens and certificates of inputs, are not in the backup.";

    /// <summary>Returns sentences for people, each a line.</summary>
    public static IReadOnlyList<string> About(BackupManifest backup) =>
    [
        .. AboutRole(backup),
        .. backup.Files.Where(file => file.Name.EndsWith(KeyCredential.Suffix, StringComparison.Ordinal)).Select(file =>
            $"{file.Name} is a systemd credential, which only the original machine can decrypt. " +
            $"On another machine, the node needs new keys: massif domain replace {backup.Node}"),
    ];

    private static string[] AboutRole(BackupManifest backup) => (backup.Role, backup.Spool) switch
    {
        ("core", _) =>
        [
            "A backup has no journal, so a restored core has lost its votes. It catches up from the other cores, but does not vote until " +
            $"the next epoch, which you start with: massif domain replace {backup.Node}, or massif domain rotate",
            "If all cores were lost, run neither. Start them all, and run: massif domain restore DIR",
        ],
        ("edge", true) =>
        [
            "A restored edge sends the events of this spool that were not delivered, and repeats those that the cores cannot confirm.",
            ReadAgain,
            "Other events that the edge accepted after the backup, and that were not delivered when it was lost, are gone.",
            OwnFiles,
        ],
        ("edge", false) =>
        [
            "The spool is not in this backup: events that were not delivered when the edge was lost are gone. Inputs read only those " +
            "again that came after the backup.",
            ReadAgain,
            OwnFiles,
        ],
        ("gateway", _) =>
        [
            "A restored gateway resumes from the position stored by the cores. A destination that cannot detect duplicates may get " +
            "the last records twice.",
            "Records that a destination rejected are not in the backup, and neither are the password files that the outputs use.",
            "Unsent tickets and comments (NAME.tickets.json) are not in it either. A ticket output reports their loss in a ticket.",
        ],
        (DomainTrust.ConsoleRole, _) =>
        [
            "A restored console has the passwords and passkeys of the time of the backup. Reset those that were changed because they " +
            "had leaked: massif console link NAME",
            "Users must sign in again, and need new one-time links. Roles and dashboards come from the cores.",
        ],
        _ => ["A relay stores no events, so a restored one does everything that it did before."],
    };
}
