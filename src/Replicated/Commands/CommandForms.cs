using System.Globalization;
using Massif.Contracts;
using Massif.Domain;
using Massif.Reb.Protocol;

namespace Massif.Replicated.Commands;

/// <summary>Converts between a request, the record of its command, and what an edge gets.</summary>
internal static class CommandForms
{
    public static IEnumerable<(string Target, string? Value)> TargetsOf(CommandRequest request) =>
        request.Verb is CommandVerb.Set or CommandVerb.Query || request.IsOnDemand
            ? [(request.Setting!, request.Value)]
            : request.Targets.Distinct().Select(target => (target, (string?)null));

    public static IEnumerable<DomainNode> EdgesOf(DomainDescription domain, IReadOnlyList<string> ids) =>
        ids.Count == 0 ? domain.OwnEdges : domain.OwnEdges.Where(edge => ids.Contains(edge.Id));

    public static string IdOf(ulong id) => id.ToString("x16", CultureInfo.InvariantCulture);

    public static ulong NumberOf(string id) => ulong.Parse(id, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture);

    public static string TargetOf(CommandVerb verb, string target, string? agent) =>
        verb is CommandVerb.Detail or CommandVerb.Collect ? OnDemand.TargetOf(verb, target, agent) : target;

    public static EdgeCommand ForEdge(CommandRecord command)
    {
        var kind = command.Action switch
        {
            CommandVerb.Deny => CommandKind.Deny,
            CommandVerb.Allow => CommandKind.Allow,
            CommandVerb.Set => CommandKind.Set,
            CommandVerb.Detail => CommandKind.Detail,
            CommandVerb.Collect => CommandKind.Collect,
            CommandVerb.Restrict => CommandKind.Restrict,
            CommandVerb.Suspend => CommandKind.Suspend,
            _ => CommandKind.Query,
        };
        if (kind is CommandKind.Restrict or CommandKind.Suspend)
        {
            var reason = command.Context is null ? command.Reason : $"context {command.Context}";
            return Restrictions.ToEdge(NumberOf(command.Id), kind, command.Target, reason, NanosecondsOf(command.Until));
        }

        return new(
            NumberOf(command.Id),
            kind,
            TargetOf(command.Action, command.Target, command.Agent),
            kind is CommandKind.Detail or CommandKind.Collect ? command.Agent ?? "" : command.Value ?? command.Reason ?? "",
            NanosecondsOf(command.Until),
            IsConfirmed: kind != CommandKind.Deny);
    }

    public static bool IsOpen(CommandStage state) =>
        state is CommandStage.Proposed or CommandStage.Sent or CommandStage.Active or CommandStage.Failed;

    public static DateTimeOffset TimeOf(long nanoseconds) => DateTimeOffset.UnixEpoch.AddTicks(nanoseconds / 100);

    public static long NanosecondsOf(DateTimeOffset time) => (time - DateTimeOffset.UnixEpoch).Ticks * 100;
}
