namespace Massif.Contracts;

/// <summary>Renders changes for people. No node stores or compares these lines, so they can be reworded freely.</summary>
public static class ChangeWording
{
    /// <summary>The ID that an exception names if it was not made from an alarm. No line is shown for it.</summary>
    public const string NoAlarm = "00000000000000000000000000000000";

    /// <summary>Returns one line for each change.</summary>
    public static IReadOnlyList<string> Lines(IEnumerable<Change> changes) =>
        [.. changes.Where(change => change["alarm"] != NoAlarm).Select(Of)];

    /// <summary>Returns the text for a code, or else the stored text.</summary>
    public static string? Of(Change? code, string? text) => code is null ? text : Of(code);

    /// <summary>Returns the line for a change.</summary>
    public static string Of(Change change)
    {
        return OfRequests(change) ?? OfHistory(change) ?? OfTopics(change) ?? OfCauses(change) ?? OfRestrictions(change)
            ?? DecisionWording.Of(change) ?? ReleasedWording.Of(change);
    }

    private static string? OfRequests(Change c) => c.Code switch
    {
        "command.requested" => $"command {c["command"]} requested, awaiting approval: {Command(c)}{ReleasedWording.Reason(c)}",
        "command.approved" or "command.undone" when c["action"] is not null =>
            $"command {c["command"]} {c.Code["command.".Length..]}: {Command(c)}{ReleasedWording.Reason(c)}",
        _ when c["awaiting"] is { } id =>
            $"{Of(c with { Args = new(c.Args.Where(one => one.Key != "awaiting")) })} (command {id}, awaiting approval)",
        _ => null,
    };

    private static string Command(Change c) => $"{c["action"]} {c["target"]}"
        + (c["value"] is { } value ? $" to \"{value}\"" : "") + (c["agent"] is { } agent ? $" on agent {agent}" : "")
        + $" at {ReleasedWording.Edges(c)} for {ReleasedWording.Length(c)}";

    private static string? OfHistory(Change c) => c.Code switch
    {
        "domain.restarted" => "the domain was restarted by a recovery or from a backup",
        LostDecisions.Code => $"{LostDecisions.Describe(c)}; {LostDecisions.Remedy}",
        "channel.added" or "channel.changed" => ReleasedWording.Of(c)
            + (c["deadline_ms"] is { } ms ? $", deadline_ms: {ms}" : "") + (c["ledger"] is { } ledger ? $", ledger: {ledger}" : ""),
        "archive.shortened" => $"the archives give up: {c["loss"]}",
        "intel.removed" => $"indicator list {c["name"]} removed",
        "intel.added" or "intel.updated" => $"indicator list {c["name"]} {c.Code["intel.".Length..]} (entries: {c["indicators"]}"
            + (c["more"] is null ? "" : " so far") + (c["expires"] is { } expires ? $", expires: {expires})" : ")"),
        "scans.updated" when (c["hosts"], c["lists"], c["removed"]) is ("0", "0", "0") => "part of a scan import uploaded",
        "scans.updated" => $"scan inventory updated (hosts: {c["hosts"]}, rating lists: {c["lists"]}, removed: {c["removed"]})",
        "organization.set" => $"{c["id"]} belongs to {c["organization"] ?? "no organization"}",
        "approval.set" => $"approval rule for {c["kind"]}: admins: {c["admins"]}"
            + (c["organizations"] is "0" ? "" : $", organizations: {c["organizations"]}"),
        "approval.removed" => $"approval rule for {c["kind"]} removed",
        "renewal.requested" => $"renewal of {c["core"]} requested",
        "renewal.granted" => $"renewal of {c["core"]} granted ({c["reason"]})",
        "renewal.finished" => $"renewal of {c["core"]} finished",
        "channels.reordered" => "channels reordered",
        "evidence.kept" => $"{c["label"]} kept for {c["period"]} as record {c["id"]}",
        "evidence.read" => $"record {c["id"]} read" + (c["reason"] is { Length: > 0 } reason ? $": {reason}" : ""),
        "operator.channels_set" => $"operator {c["operator"]} may read {c["channels"] ?? "all channels"}",
        "output.changed" => $"output {c["output"]}: {(c["key"] is "to" ? "destination" : $"setting {c["key"]}")} changed",
        "output.resumed" => $"output {c["output"]} resumed",
        "output.retried" => $"output {c["output"]} retries rejected records",
        "signing.dealt" => $"new key {c["key"]} for signing evidence, shared {c["threshold"]} of {c["holders"]}",
        "diversity.replaced" => $"images in the pool: {c["images"]}; candidates: {(c["candidates"] is [_, ..] names ? names : "none")}",
        "diversity.running" => $"{c["core"]} runs {c["image"]}",
        "assets.replaced" => $"assets: {c["assets"]}, zones: {c["zones"]}, trusts: {c["trusts"]}",
        "assets.edited" => $"{c["type"]} {c["name"]} {c["action"]}",
        "assets.more" => $"and {c["count"]} more changes",
        "workspace.saved" => $"{c["type"]} {c["name"]} saved",
        "workspace.removed" => $"{c["type"]} {c["name"]} removed",
        "user.removed" => $"user {c["user"]} removed",
        "alarm.closed" => $"alarm {c["alarm"]} {Closed(c)}{ReleasedWording.Reason(c)}",
        "edge.queried" => $"{c["query"]} queried at {ReleasedWording.Edges(c)}{ReleasedWording.Reason(c)}",
        "detail.requested" => $"{Demand("detail", c)} for {ReleasedWording.Length(c)}{ReleasedWording.Reason(c)}{Alarm(c)}",
        "collection.requested" => $"{Demand("collection", c)}{ReleasedWording.Reason(c)}{Alarm(c)}",
        "demand.rejected" => $"{NameOf(c)} not requested: {Of(ReleasedWording.CauseOf(c))}{Alarm(c)}",
        "address.not_denied" => $"{c["address"]} not denied: {Of(ReleasedWording.CauseOf(c))} (alarm {c["alarm"]})",
        _ => null,
    };

    private static string? OfTopics(Change c)
    {
        if (c.Code == "topics.truncated") return $"further changes to topics and clients: {c["edits"]}";
        if (c.Code.Split('.') is not [("topic" or "client") and var subject, var verb]) return null;
        var settings = string.Join(", ", c.Args.Where(one => one.Key != "name").Select(one => $"{one.Key}: {one.Value}"));
        var rights = verb is "granted" or "revoked" ? "rights to " : "";
        return $"{rights}{subject} {c["name"]} {verb}{(settings.Length > 0 ? $" ({settings})" : "")}";
    }

    private static string? OfRestrictions(Change c) => c.Code switch
    {
        "flow.restricted" or "account.suspended" => (c["mode"] is { } mode ? $"{mode}: " : "")
            + (c["flow"] is { } flow ? $"{flow} restricted" : $"account {c["account"]} suspended")
            + $" at {ReleasedWording.Edges(c)} for {ReleasedWording.Length(c)}{ReleasedWording.Reason(c)}{Alarm(c)}",
        "commands.more" => $"and {c["count"]} more commands",
        "commands.rejected" => $"commands of context {c["context"]} rejected: {Of(ReleasedWording.CauseOf(c))}{Alarm(c)}",
        "policy.never_suspend" => c["accounts"] is { } accounts ? $"never suspended: {accounts}" : "the policy exempts no account",
        "cause.context" => $"context {c["context"]}" + (c["until"] is { } end ? $" until {end}" : ""),
        "cause.flow_too_large" => $"{c["flow"]} is too large: one end must be at most a /24 of IPv4 or a /48 of IPv6",
        "cause.flow_special" => $"{c["flow"]}: loopback, link-local, multicast and reserved addresses are never blocked",
        "cause.flow_to_node" => $"{c["flow"]} would cut off {c["node"]}",
        "cause.flow_exempt" => $"{c["flow"]}: the command policy never blocks {c["address"]}",
        "cause.account_exempt" => $"the command policy never suspends {c["account"]}",
        "cause.invalid_target" => "the flow or account name is not valid",
        _ => null,
    };

    private static string Closed(Change c) => "closed"
        + (c["verdict"] is { } verdict ? $" as {verdict.Replace('_', ' ')}" : "")
        + (c["until"] is null ? "" : $" until {ReleasedWording.Until(c)}, even if it fires again");

    private static string Demand(string kind, Change c) => (c["mode"] is { } mode ? $"{mode}: " : "")
        + $"{kind} {NameOf(c)} requested at {ReleasedWording.Edges(c)}";

    private static string NameOf(Change c) => c["name"] + (c["agent"] is { } agent ? $" on {(agent == "*" ? "all agents" : agent)}" : "");

    private static string Alarm(Change c) => c["alarm"] is { } alarm ? $" (alarm {alarm})" : "";

    private static string? OfCauses(Change c) => c.Code switch
    {
        "note.closed" => Closed(c),
        "cause.fired_again" => "the rule fired again",
        "cause.outage_ended" => "the outage has ended",
        "cause.time_reset" => "agreed time was reset",
        "cause.alarm_merged" => "late events have merged it into another alarm",
        "cause.alarm_refuted" => "late events have refuted it",
        "cause.longer_block" => $"command {c["command"]} blocks it for longer",
        "cause.longer_detail" => $"command {c["command"]} keeps it on for longer",
        "cause.allowed" => "an allow command covers it",
        "cause.rule_limit" => "the limit of automatic commands is reached",
        "cause.edge_removed" => "the edge was removed from the domain",
        "cause.policy_changed" => "the changed policy exempts it",
        "cause.not_approved" => "it was not approved in time",
        _ => PolicyWording.Of(c),
    };
}
