using Massif.Configuration;

namespace Massif.Domain;

/// <summary>One row of <see cref="DecisionKinds"/>.</summary>
/// <param name="Name">The wire name: lower-case letters and underscores. It is signed and stored, so it never changes.</param>
/// <param name="Feature">What the domain must have; null for the kinds of feature level 1.</param>
/// <param name="Role">The lowest role that may make any decision of the kind.</param>
/// <param name="Console">Whether a console may sign it for a user.</param>
/// <param name="Approvals">
/// The approval rules that cover it, of which the strongest counts: its own first, and then those that it could bypass.
/// <c>domain</c> stands for all rules.
/// </param>
public sealed record DecisionKindRow(string Name, Feature? Feature, PersonRole Role, bool Console, IReadOnlyList<string> Approvals)
{
    /// <summary>Gets what a signer below <see cref="Role"/> is told.</summary>
    public string Reason { get; init; } = $"this requires the role {YamlMap.Word(Role)}";

    /// <summary>Gets the roles of the kind's operations, if they differ.</summary>
    public IReadOnlyList<OperationRow> Operations { get; init; } = [];

    /// <summary>
    /// Gets a unique number above 0 for a kind that is so frequent that it gets only a share of the history. Of two kinds with equally many
    /// entries, the lower number loses one.
    /// </summary>
    public int FrequentRank { get; init; }

    /// <summary>Gets whether readers who are restricted to channels see it in the history, because it quotes nothing from events.</summary>
    public bool IsForAllReaders { get; init; }

    /// <summary>Gets whether a console that may not sign it can propose it, for an administrator's key to approve.</summary>
    public bool IsProposable { get; init; }

    /// <summary>Gets whether a token can make some decisions of the kind. Its scopes say which.</summary>
    public bool IsForTokens { get; init; }

    /// <summary>Gets whether each tenant decides it for itself. Other kinds are the provider's alone.</summary>
    public bool IsPerTenant { get; init; }

    /// <summary>Gets what every decision of the kind needs.</summary>
    public Permission Minimum => new(Role, Reason);

    /// <summary>Returns whether a feature level has the kind.</summary>
    public bool IsAt(int level) => Feature?.IsAt(level) ?? true;

    /// <summary>Returns what an operation needs. Nobody may make one that is not declared.</summary>
    public Permission For(string operation) => Operations.FirstOrDefault(row => row.Names.Contains(operation)) is { } found
        ? new(found.Role, found.Reason)
        : new(null, $"{Name} has no operation {operation}");
}

/// <summary>Operations of one kind that need the same role.</summary>
/// <param name="Names">Their names.</param>
/// <param name="Role">The lowest role that may make them.</param>
/// <param name="Reason">What a signer with a lower role is told.</param>
public sealed record OperationRow(IReadOnlyList<string> Names, PersonRole Role, string Reason);

/// <summary>What a request needs.</summary>
/// <param name="Role">The lowest role that may make it; null if nobody may.</param>
/// <param name="Reason">Why, for the error message.</param>
public sealed record Permission(PersonRole? Role, string Reason);
