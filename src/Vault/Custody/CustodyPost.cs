using Massif.Contracts;

namespace Massif.Vault.Custody;

/// <summary>What a custodian does with a post.</summary>
public enum CustodyAction
{
    /// <summary>Asks for a new round, because it has no share.</summary>
    Repair,

    /// <summary>Publishes its inbox key.</summary>
    Join,

    /// <summary>Publishes its dealing.</summary>
    Deal,

    /// <summary>Confirms that its sub-shares are valid.</summary>
    Confirm,

    /// <summary>Proves that a sub-share is false.</summary>
    Complain,

    /// <summary>Reports that it has lost its share.</summary>
    Lose,

    /// <summary>Presents a later sharing after a recovery.</summary>
    Restore,

    /// <summary>Answers a read.</summary>
    Answer,

    /// <summary>Contributes to a coin.</summary>
    Toss,
}

/// <summary>The body of a custodian's post.</summary>
/// <param name="Action">What it does.</param>
/// <param name="Round">The ID of the open or committed round to which it refers.</param>
/// <param name="Number">The attempt that it confirms, or the dealer that it accuses.</param>
/// <param name="Name">The ID of a read, or the label of a coin.</param>
/// <param name="Value">The inbox key, complaint, answer or coin share.</param>
/// <param name="Dealing">The dealing.</param>
/// <param name="Key">The sharing to restore.</param>
public sealed record CustodyPost(
    CustodyAction Action, long Round, int Number = 0, string? Name = null, byte[]? Value = null, Dealing? Dealing = null,
    SharedKey? Key = null)
{
    /// <summary>The topic of these posts.</summary>
    public const string Topic = "custody";
}
