namespace Massif.Cli;

/// <summary>The rules that apply to all commands, for the references.</summary>
internal static class Conventions
{
    /// <summary>Gets the text.</summary>
    public static IReadOnlyList<string> Paragraphs { get; } =
    [
        "Every command accepts --help. An unknown argument that starts with two hyphens is an error. The argument -- ends the options, " +
        "so \"massif search -- --force\" searches for that text. An option's value follows a space or an equals sign; if the option " +
        "accepts several values, a value that starts with two hyphens needs the equals sign.",
        "An argument @FILE is replaced by the arguments in that file. An argument that starts with @timestamp is ordinary text unless " +
        "such a file exists, and so is the value of --text or --reason.",
        "A TIME is a date and time such as \"2026-12-26 18:00\" or 2026-12-26T18:00:00+01:00, a date, now, today, yesterday, a " +
        "relative time such as now-1h, a duration that means so long ago, or epoch seconds. Times without a zone are UTC. A duration " +
        "combines the units ms, s, m, h, d and w, as in 90s or 1h30m.",
        "A command that deletes or replaces accepts --dry-run, which shows the changes without making them, and --yes, which skips any " +
        "prompt. Commands also answer to their singular or plural, ls to list, and rm to remove and delete.",
        "--tenant defaults to the tenant of the key, or else to default. An alarm or incident ID can name its tenant, as in acme/1db601c0.",
        "In the descriptions, f is the number of faulty replicas that the domain tolerates.",
    ];
}
