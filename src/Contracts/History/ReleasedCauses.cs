using System.Globalization;
using Massif.Reb.Protocol;

namespace Massif.Contracts;

/// <summary>The part of <see cref="ReleasedWording"/> for notes on alarms and causes of command states. Never edit a line.</summary>
internal static class ReleasedCauses
{
    /// <summary>The text of <c>cause.never_confirmed</c>.</summary>
    public const string NeverConfirmed = "the edge never confirmed it";

    private const int ReasonMax = 250; // In characters.

    /// <summary>Returns the text for a code; null if it is not one of these.</summary>
    public static string? Of(Change c) => OfNotes(c) ?? OfCommands(c) ?? OfAddresses(c);

    /// <summary>Returns the reason of a command that an alarm triggered; null if the arguments describe no alarm.</summary>
    public static string? OfTrigger(Change c)
    {
        if (c["title"] is not { } title) return null;
        var text = $"{title} ({c["severity"]} severity, count {c["count"]} within {ReleasedWording.Length(c["within"])})";
        return text.Length <= ReasonMax ? text : title[..Math.Min(title.Length, ReasonMax)];
    }

    private static string? OfNotes(Change c) => c.Code switch
    {
        "note.acknowledged" or "note.reopened" or "note.commented" => c.Code["note.".Length..],
        "note.fired_again" => "reopened",
        "note.closed" => c["until"] is null ? "closed" : $"closed until {ReleasedWording.Until(c)} whatever comes",
        "note.assigned" => $"assigned to {c["to"] ?? "nobody"}",
        "note.snoozed" => $"snoozed until {ReleasedWording.Until(c)}",
        "note.excepted" => $"closed, with an exception until {ReleasedWording.Until(c)}",
        "note.exception_ended" => "exception ended",
        "cause.prediction_withdrawn" => "the prediction was withdrawn",
        "cause.fired_again" => "the attack goes on",
        _ => null,
    };

    private static string? OfCommands(Change c) => c.Code switch
    {
        "cause.alarm" => OfTrigger(c),
        "cause.longer_block" => $"{c["command"]} denies it for longer",
        "cause.replaced" => $"replaced by {c["command"]}",
        "cause.allowed_by" =>
            $"{c["by"]} allowed {c["address"]} until {Time(c)}, and \"massif command undo {c["command"]}\" ends that",
        "cause.allowed" => "somebody allowed it",
        "cause.edge_full" => "the edge has too many commands",
        "cause.rule_limit" => "there are too many commands of rules",
        "cause.edge_removed" => "the edge is not in the domain any more",
        "cause.no_edge" => "the domain has none of the edges that the rule names",
        "cause.no_own_edge" => "the tenant has no edge of its own, and only the provider commands a shared edge",
        "cause.exempt" => "the policy of the domain exempts it",
        "cause.policy_changed" => "the policy exempts it now",
        "cause.wrong_time" => $"a wrong time ended it before {c["until"]}",
        "cause.not_approved" => "nobody approved it",
        "cause.not_lifted" => CommandFollower.NotLifted,
        "cause.never_confirmed" => NeverConfirmed,
        _ => null,
    };

    private static string? OfAddresses(Change c) => c.Code switch
    {
        "cause.too_large" => $"{c["address"]} is too large: at most a /24 of IPv4 or a /48 of IPv6 can be blocked",
        "cause.special_address" => $"{c["address"]} has {Special(c["kind"])}, which is never blocked",
        "cause.node_address" => $"{c["address"]} has the address of {c["node"]}, which is never blocked",
        "cause.edge_address" => c["own"] == c["address"]
            ? $"{c["address"]} is an address of {c["edge"]}"
            : $"{c["address"]} has {c["own"]}, an address of {c["edge"]}",
        _ => null,
    };

    private static string? Special(string? kind) => kind switch
    {
        "unspecified" => "addresses that name no machine",
        "loopback" => "the machine itself (loopback)",
        "link_local" => "addresses that are valid on one link only",
        "multicast_or_reserved" => "multicast and reserved addresses",
        "multicast" => "multicast addresses",
        _ => kind,
    };

    private static string? Time(Change c) =>
        c.TimeOf("until")?.UtcDateTime.ToString("yyyy-MM-dd HH:mm:ss'Z'", CultureInfo.InvariantCulture);
}
