namespace Massif.Contracts;

/// <summary>The part of <see cref="ChangeWording"/> for response policies.</summary>
internal static class PolicyWording
{
    /// <summary>Returns the line for a change; null if it is not about a policy.</summary>
    public static string? Of(Change c) => c.Code switch
    {
        "response.applied" => $"response policy {c["organization"]} applied ({c["mode"]}, rules: {c["rules"]}, contexts: {c["contexts"]})",
        "context.started" => $"{Context(c)} started{Length(c)}{Mode(c)}{Reason(c)}",
        "context.requested" => $"{Context(c)} requested{Length(c)}{Mode(c)}{Reason(c)}",
        "context.proposed" => $"{Context(c)} awaits approval",
        "context.extended" => $"{Context(c)} extended{Length(c)}{Reason(c)}",
        "context.approved" => $"{Context(c)} approved{Length(c)}{Reason(c)}",
        "context.ended" => $"{Context(c)} ended{Reason(c)}",
        "context.failed" => $"{Context(c)} could not take effect{Reason(c)}",
        "context.skipped" => $"{Context(c)} not started{Reason(c)}",
        "cause.renewed" => $"renewed by command {c["command"]}",
        "cause.context_over" => "no active context requires it",
        "cause.context_expired" => "its time is over",
        "cause.context_changed" => "the policy or the assets changed",
        "cause.context_limit" => "the limit of active contexts is reached",
        "cause.context_rate" => "alarms started it too often within a minute",
        "cause.context_size" => "it needs too many commands",
        "cause.alarm_closed" => "its alarm was closed",
        "cause.withdrawn" => "the prediction was withdrawn",
        "cause.no_subject" => $"the alarm names no member of {c["group"]}",
        "cause.command_state" => $"command {c["command"]}: {c["state"]}" + (c["edge"] is { } edge ? $" at {edge}" : "")
            + (c["by"] is { } by ? $" by {by}" : "") + (c["detail"] is { } detail ? $": {detail}" : Reason(c)),
        _ => null,
    };

    private static string Context(Change c) => $"context {c["context"]}" + (c["subject"] is { } subject ? $" ({subject})" : "");

    private static string Length(Change c) => c["seconds"] is { } seconds ? $" for {ReleasedWording.Length(seconds)}" : "";

    private static string Mode(Change c) => c["mode"] switch
    {
        "simulated" => ", simulated",
        "proposed" => ", awaiting approval",
        _ => "",
    };

    private static string Reason(Change c)
    {
        var cause = c["cause"] is { } code ? new Change(code, new(c.Args.Where(one => one.Key != "cause"))) : null;
        return (ChangeWording.Of(cause, c["reason"]) is { } why ? $": {why}" : "") + (c["alarm"] is { } alarm ? $" (alarm {alarm})" : "");
    }
}
