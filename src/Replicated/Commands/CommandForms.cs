using System.Globalization;
using Massif.Contracts;
using Massif.Domain;
using Massif.Reb.Protocol;

namespace Massif.Replicated.Commands;

/// <summary>Converts between a request, the record of its command, and what an edge gets.</summary>
internal static class CommandForms
{
    public static IEnumerable<(string Target, string? Value)> TargetsOf(CommandRequest request) =>
        request.Deed is CommandDeed.Set or CommandDeed.Query || request.IsOnDemand
            ? [(request.Setting!, request.Value)]
            : request.Targets.Distinct().Select(target => (target, (string?)null));

    public static IEnumerable<DomainNode> EdgesOf(DomainDescription domain, IReadOnlyList<string> ids) =>
        ids.Count == 0 ? domain.Edges : domain.Edges.Where(edge => ids.Contains(edge.Id));

    public static string IdOf(ulong id) => id.ToString("x16", CultureInfo.InvariantCulture);

    public static ulong NumberOf(string id) => ulong.Parse(id, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture);

    public static string TargetOf(CommandDeed deed, string target, string? agent) =>
        deed is CommandDeed.Detail or CommandDeed.Collect ? OnDemand.TargetOf(deed, target, agent) : target;

    public static EdgeCommand ForEdge(CommandRecord command)
    {
        var kind = command.Action switch
        {
            CommandDeed.Deny => CommandKind.Deny,
            CommandDeed.Allow => CommandKind.Allow,
            CommandDeed.Set => CommandKind.Set,
            CommandDeed.Detail => CommandKind.Detail,
            CommandDeed.Collect => CommandKind.Collect,
            CommandDeed.Restrict => CommandKind.Restrict,
            CommandDeed.Suspend => CommandKind.Suspend,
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
