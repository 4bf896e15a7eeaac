using System.Globalization;

namespace Massif.Contracts;

/// <summary>Renders changes in the wording of release 0.1.0. Never edit a line; reword in <see cref="ChangeWording"/> instead.</summary>
/// <remarks>
/// At feature level 1 these lines are replicated state. At every level they fill the field <c>changes</c> of API responses and output
/// records, which clients compare between cores and which output conditions match.
/// </remarks>
public static class ReleasedWording
{
    /// <summary>The format of times in these lines.</summary>
    public const string TimeFormat = "yyyy-MM-dd HH:mm'Z'";

    /// <summary>Returns the line for a change. A code that is newer than the release is shown with its arguments.</summary>
    public static string Of(Change change)
    {
        return OfDomain(change) ?? OfSettings(change) ?? OfAlarms(change) ?? OfCommands(change) ?? ReleasedCauses.Of(change)
            ?? string.Join(' ', change.Args.Select(one => $"{one.Key}={one.Value}").Prepend(change.Code));
    }

    /// <summary>Returns a duration such as <c>90 min</c>.</summary>
    public static string Duration(TimeSpan length)
    {
        var (number, unit) = length switch
        {
            { TotalDays: >= 2 } when length.Ticks % TimeSpan.TicksPerDay == 0 => (length.TotalDays, "days"),
            { TotalHours: >= 1 } when length.Ticks % TimeSpan.TicksPerHour == 0 => (length.TotalHours, "h"),
            { TotalMinutes: >= 1 } when length.Ticks % TimeSpan.TicksPerMinute == 0 => (length.TotalMinutes, "min"),
            _ => (Math.Floor(length.TotalSeconds), "s"),
        };
        return string.Create(CultureInfo.InvariantCulture, $"{number} {unit}");
    }

    internal static string Until(Change c) => c.TimeOf("until")?.UtcDateTime.ToString(TimeFormat, CultureInfo.InvariantCulture) ?? "";

    internal static string Reason(Change c) => Part(": ", c["reason"] ?? ReleasedCauses.OfTrigger(c));

    internal static string Edges(Change c) => c["edges"] ?? "all edges";

    internal static string Length(string? seconds) =>
        long.TryParse(seconds, CultureInfo.InvariantCulture, out var number) ? Duration(TimeSpan.FromSeconds(number)) : "";

    /// <summary>Returns the cause of <c>address.not_denied</c>, whose arguments follow its code.</summary>
    internal static Change CauseOf(Change c) => c with { Code = c["cause"] ?? "" };

    private static string Part(string before, string? value, string after = "") => value is null ? "" : before + value + after;

    internal static string Length(Change c) => Length(c["seconds"]);

    private static string? OfDomain(Change c) => c.Code switch
    {
        "node.added" => $"{c["role"]} {c["node"]} added",
        "node.removed" => $"{c["role"]} {c["node"]} removed",
        "node.replaced" => $"{c["role"]} {c["node"]} replaced: new keys",
        "node.changed" => $"{c["node"]}: " +
            $"{(c["mac_key"] is null ? "" : ", new key for MACs")}{Part(", address ", c["addresses"])}{Part(", API ", c["api"])}"
                .TrimStart(',', ' '),
        "domain.restarted" => "the domain was restarted, because its cores could not agree any more",
        "domain.time_reset" => "agreed time is reset to the clocks of the cores",
        "domain.restart_state" => $"restarted with the state {c["state"]}",
        "domain.restart_note" => c["note"],
        "domain.setting_changed" => $"{c["key"]}: {c["from"]} -> {c["to"]}",
        "channel.added" => $"channel {c["channel"]} added ({c["class"]}, paths: {c["paths"]})",
        "channel.changed" => $"channel {c["channel"]}: {c["class"]}, paths: {c["paths"]}",
        "channel.removed" => $"channel {c["channel"]} removed",
        "channels.reordered" => "other order of the channels",
        "operator.added" => $"operator {c["operator"]} added ({c["role"]})",
        "operator.rekeyed" => $"operator {c["operator"]}: new key",
        "operator.role_changed" => $"operator {c["operator"]}: {c["role"]}",
        "operator.removed" => $"operator {c["operator"]} removed",
        "truncated" => "...",
        _ => null,
    };

    private static string? OfSettings(Change c) => c.Code switch
    {
        "rules.unchanged" => "rules: no change",
        "rules.added" or "rules.removed" or "rules.changed" =>
            $"{c["count"]} rule{(c["count"] == "1" ? "" : "s")} {c.Code["rules.".Length..]}: {c["rules"]}" +
            Part(" and ", c["more"], " more"),
        "output.added" => $"output {c["output"]} added: {c["send"]}{Part(" where ", c["where"])}",
        "output.removed" => $"output {c["output"]} removed",
        "output.paused" => $"output {c["output"]} paused",
        "output.resumed" => $"output {c["output"]} goes on",
        "output.retried" => $"output {c["output"]} sends refused records again",
        "output.filtered" => $"output {c["output"]} sends {(c["where"] is { } where ? $"only where {where}" : "everything")}",
        "output.changed" => $"output {c["output"]}: {c["key"]} changed",
        "user.set" => $"{c["user"]} is {(c["role"] == "viewer" ? "a" : "an")} {c["role"]}{Part(" for ", c["channels"], " only")}",
        "user.removed" => $"{c["user"]} has no role any more",
        _ => null,
    };

    private static string? OfAlarms(Change c) => c.Code switch
    {
        "alarm.acknowledged" or "alarm.reopened" or "alarm.commented" => $"alarm {c["alarm"]} {c.Code["alarm.".Length..]}{Reason(c)}",
        "alarm.closed" => $"alarm {c["alarm"]} closed{(c["until"] is null ? "" : $" until {Until(c)} whatever comes")}{Reason(c)}",
        "alarm.assigned" => $"alarm {c["alarm"]} assigned to {c["to"] ?? "nobody"}{Reason(c)}",
        "alarm.snoozed" => $"alarm {c["alarm"]} snoozed until {Until(c)}{Reason(c)}",
        "exception.added" =>
            $"exception until {Until(c)} for {c["rule"]} {c["key"]}{(c["exact"] is null ? ", any others" : "")}{Reason(c)}",
        "exception.ended" => $"exception {c["exception"]} ended{Reason(c)}",
        _ => null,
    };

    private static string? OfCommands(Change c) => c.Code switch
    {
        "address.denied" or "address.allowed" =>
            $"{Part("", c["mode"], ": ")}{c["address"]} {c.Code["address.".Length..]} at {Edges(c)} for {Length(c)}{Reason(c)}" +
            Part(" (alarm ", c["alarm"], ")"),
        "address.not_denied" => $"{c["address"]} not denied: {ReleasedCauses.Of(CauseOf(c)) ?? c["cause"]} (alarm {c["alarm"]})",
        "address.denied_again" => $"{c["address"]} denied at {c["edges"]} again: it refused the block that replaced {c["command"]}",
        "command.ended_early" => $"command {c["command"]} ({c["action"]} {c["target"]}{Part(", context ", c["context"])}) was ended by " +
            $"the wrong time instead of at {c["until"]}",
        "command.undone" or "command.approved" => $"command {c["command"]} {c.Code["command.".Length..]}{Reason(c)}",
        "edge.setting_changed" => $"{c["setting"]} set to \"{c["value"]}\" at {Edges(c)} for {Length(c)}{Reason(c)}",
        "edge.queried" => $"{c["query"]} asked of {Edges(c)}{Reason(c)}",
        "policy.approval" => c["classes"] is { } all ? $"these commands need a second person: {all}" : "no command needs a second person",
        "policy.never_block" => c["addresses"] is { } addresses ? $"never blocked: {addresses}" : "the policy exempts no address",
        _ => null,
    };
}
