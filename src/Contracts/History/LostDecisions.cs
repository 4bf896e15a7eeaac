using Massif.Domain;

namespace Massif.Contracts;

/// <summary>The notice in each tenant's history that a restore or a recovery has gone back to an earlier state.</summary>
public static class LostDecisions
{
    /// <summary>The code of the notice.</summary>
    public const string Code = "domain.decisions_lost";

    /// <summary>What the tenant's administrators must do.</summary>
    /// <remarks>A restore repeats an erasure by event IDs, and a line that an edge reads again gets a new one.</remarks>
    public const string Remedy =
        "repeat all erasures since then, even if they are listed, and the holds and revocations that the history lacks";

    /// <summary>Returns the notice for an epoch that began with a restart.</summary>
    /// <param name="domain">The description of that epoch.</param>
    /// <param name="newest">The time of the tenant's newest decision; null for none.</param>
    public static Change Of(DomainDescription domain, DateTimeOffset? newest) =>
        Change.Of(Code, ("after", StateAttestation.FromNotes(domain.RestartNotes)?.Time ?? newest));

    /// <summary>Returns what a notice says, without the remedy.</summary>
    public static string Describe(Change notice) =>
        $"a restore or recovery has lost any decisions{(notice["after"] is { } time ? $" made after {time}" : "")}";
}
