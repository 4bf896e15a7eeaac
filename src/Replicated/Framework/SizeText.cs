using static System.FormattableString;

namespace Massif.Replicated;

/// <summary>Writes a limit that a quota scales.</summary>
internal static class SizeText
{
    private const int KiB = 1024, MiB = 1024 * KiB;

    public static string Of(long bytes) => bytes % MiB == 0 ? Invariant($"{bytes / MiB} MiB") : Invariant($"{bytes / KiB} KiB");
}
