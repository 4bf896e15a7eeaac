using Massif.Contracts;

namespace Massif.Replicated.Commands;

/// <summary>How the commands of a response policy start.</summary>
public enum OrderMode : byte
{
    /// <summary>They are only recorded.</summary>
    Simulated,

    /// <summary>They wait for approval.</summary>
    NeedsApproval,

    /// <summary>They are sent at once, unless the command policy requires approval.</summary>
    Enforced,
}

/// <summary>Commands that a response policy opens together. They never replace other commands, even for the same flow or account.</summary>
/// <param name="Context">The name of the context.</param>
/// <param name="By">The issuer, such as <c>context web-taken</c>. Name the user who started it, if any, who then cannot approve.</param>
/// <param name="Until">When the commands end, however late they are approved. By default, edges reject more than 30 days.</param>
/// <param name="Mode">How they start.</param>
public sealed record ContextOrder(string Context, string By, DateTimeOffset Until, OrderMode Mode)
{
    /// <summary>Gets the flows to restrict.</summary>
    public IReadOnlyList<Flow> Flows { get; init; } = [];

    /// <summary>Gets the accounts to suspend.</summary>
    public IReadOnlyList<string> Accounts { get; init; } = [];

    /// <summary>Gets the IDs of the edges; empty for all.</summary>
    public IReadOnlyList<string> Edges { get; init; } = [];

    /// <summary>Gets the ID of the alarm that started the context, if any.</summary>
    public string? Alarm { get; init; }

    /// <summary>Gets the cause of the commands; null to name only the context.</summary>
    public Change? Cause { get; init; }

    /// <summary>Gets for how long the commands will be renewed, which decides whether they are of the class "lasting".</summary>
    public TimeSpan? TotalLength { get; init; }

    internal IEnumerable<CommandRequest> ToRequests() =>
        Flows.Select(flow => new CommandRequest(CommandVerb.Restrict) { Flows = [flow], Edges = Edges })
            .Concat(Accounts.Select(account => new CommandRequest(CommandVerb.Suspend) { Accounts = [account], Edges = Edges }));
}
