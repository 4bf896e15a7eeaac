namespace Massif.Cep;

/// <summary>A rule that the cores evaluate themselves from feature level 2 on. It is not part of the domain's rule set.</summary>
/// <remarks>Id, title and description become part of replicated alarms, so changing them requires a new feature level.</remarks>
/// <param name="Id">The value of an alarm's <c>rule</c> field.</param>
/// <param name="Title">The title of its alarms.</param>
/// <param name="Description">What an alarm means and what to do about it.</param>
public sealed record BuiltInRule(string Id, string Title, string Description)
{
    /// <summary>The only key field of these rules.</summary>
    public const string KeyField = "host.name";

    /// <summary>The ATT&amp;CK technique of these rules: Disable or Modify Tools.</summary>
    public const string Technique = "T1685";

    /// <summary>Gets the rule for an edge, relay, gateway or core. The key is the node's id.</summary>
    public static BuiltInRule NodeDown { get; } = new(
        "massif-node-down",
        "A Massif node is down",
        "The cores have not been able to reach this node for a minute. It was stopped, its machine or network failed, or an intruder "
        + "disabled it. Run massif check, then inspect the node's service and log.");

    /// <summary>Gets the rule for an agent. The key is the name of its machine.</summary>
    public static BuiltInRule AgentDown { get; } = new(
        "massif-agent-down",
        "A Massif agent is down",
        "The edge has not heard from this machine's agent for a minute, so its logs are not arriving. The agent was stopped, its machine "
        + "or network failed, or an intruder disabled it. Inspect the massif-agent service on the machine.");

    /// <summary>Gets the rule for a core that is not renewed in time. The key is the core's id.</summary>
    public static BuiltInRule RenewalOverdue { get; } = new(
        "massif-renewal-overdue",
        "The renewal of a Massif core is overdue",
        "This core's warden has not started or finished a renewal in time, so an intruder could keep control of the core. Run massif "
        + "warden status, then inspect the warden's service and log.");

    /// <summary>Gets the rule for agreed time that has left the cores' clocks. The key is the domain's name.</summary>
    public static BuiltInRule WrongTime { get; } = new(
        "massif-wrong-time",
        "The agreed time of a Massif domain is wrong",
        "Agreed time differs from the clocks of the cores by more than a minute, so decisions, proofs and expiry can stall. Correct the "
        + "clocks, then run massif domain reset-time.");

    /// <summary>Gets the rule for a used-up quota of the ledger, from feature level 3 on. The key is the name of the account.</summary>
    public static BuiltInRule LedgerQuota { get; } = new(
        "massif-ledger-quota",
        "A quota of the ledger is used up",
        "This source, edge, rule or signer adds more to the ledger than its quota allows. Its further events and alarms are processed, "
        + "but get no entries of their own. Its decisions and new evidence are rejected, and its audit records wait. Stop the flood, or "
        + "run massif ledger quota.");

    /// <summary>Gets the rule for a core whose state has diverged, from feature level 3 on. The key is the core's id.</summary>
    public static BuiltInRule CoreDiverged { get; } = new(
        "massif-core-diverged",
        "The state of a Massif core has diverged",
        "This core's replicated state differs from that of other cores. The cause is a different rules.yaml, a hardware fault, a bug or "
        + "an intruder. The core repairs itself if it can. Run massif status, then inspect the core's log.");

    /// <summary>Gets the rule for an event that a rule could not decide, from feature level 4 on. The key is that rule's id.</summary>
    public static BuiltInRule RuleCost { get; } = new(
        "massif-rule-cost",
        "A rule was too costly for an event",
        "This rule or one of its exceptions needed more steps than the event allows, so it did not match and an attack may have been "
        + "missed. Either its patterns are too costly, or the event was crafted to evade detection. Inspect the event, then run massif "
        + "rules test, and simplify, disable or remove the rule.");

    /// <summary>Gets the rule for a failed run of a scheduled search, from feature level 4 on. The key is that rule's id.</summary>
    public static BuiltInRule SearchFailed { get; } = new(
        "massif-search-failed",
        "A scheduled search failed",
        "A run of this rule has no confirmed result, so an attack may have been missed, or its table is out of date. Run massif rules "
        + "runs for the cause. Then narrow the search, lengthen its period or repair the archives, and search the missed range yourself.");

    /// <summary>Gets the rule for a node that its warden did not start, from feature level 4 on. The key is the node's id.</summary>
    public static BuiltInRule WardenBypassed { get; } = new(
        "massif-warden-bypassed",
        "A Massif node has bypassed its warden",
        "A process has connected with this node's key, but the node's warden has not announced that start. The node was started without "
        + "verification, its key was stolen, or the warden cannot reach the cores. Inspect the warden's log and the node's machine. If "
        + "you cannot explain the start, run massif domain replace.");

    /// <summary>Gets the rule for a core whose disk is filling up, from feature level 5 on. The key is the core's id.</summary>
    public static BuiltInRule DiskLow { get; } = new(
        "massif-disk-low",
        "The disk of a Massif core is filling up",
        "This core is running out of disk space or inodes. Nothing is deleted to make room: once the disks are full, the edges spool, and "
        + "then their senders wait. Run massif status, then enlarge the disk or shorten the retention.");

    /// <summary>Gets the rule for a case that an analyst has opened, from feature level 5 on. Its alarms have no key.</summary>
    public static BuiltInRule Manual { get; } = new(
        "massif-manual",
        "A case that an analyst has opened",
        "No rule has raised this alarm. The notes and attachments of its incident say what was found.");

    /// <summary>Gets those that feature levels 2 and 3 know. Their receipts depend on this list.</summary>
    public static IReadOnlyList<BuiltInRule> WithoutFuel { get; } =
        [NodeDown, AgentDown, RenewalOverdue, WrongTime, LedgerQuota, CoreDiverged];

    /// <summary>Gets those that are about Massif itself: all but <see cref="Manual"/>.</summary>
    public static IReadOnlyList<BuiltInRule> All { get; } = [.. WithoutFuel, RuleCost, SearchFailed, WardenBypassed, DiskLow];

    /// <summary>Returns the rule with an ID; null if it is not built in.</summary>
    public static BuiltInRule? Find(string id) => All.Append(Manual).FirstOrDefault(rule => rule.Id == id);

    /// <summary>Returns whether a rule raises one alarm for each outage of a node or an agent.</summary>
    public static bool IsOutage(string rule) => rule == NodeDown.Id || rule == AgentDown.Id;
}
