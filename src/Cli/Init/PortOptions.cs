using System.CommandLine;
using System.Globalization;
using Massif.Admin;
using Massif.Provisioning;

namespace Massif.Cli;

/// <summary>The port options of <c>massif domain add</c>.</summary>
internal sealed class PortOptions
{
    private static readonly (PortKind Kind, string[] Roles, string Description)[] Table =
    [
        (PortKind.Bus, ["core", "relay"], "Bus port of a core or relay."),
        (PortKind.Api, ["core"], "API port of a core."),
        (PortKind.Http, ["core", "relay", "edge", "gateway"], "Loopback port for a node's health checks and metrics."),
        (PortKind.Syslog, ["edge"], "Syslog port (UDP and TCP) of an edge."),
        (PortKind.Replay, ["edge"], "Replay port of an edge."),
        (PortKind.Decisions, ["edge"], "Loopback port on which an edge serves its block list to firewalls."),
        (PortKind.Mqtt, ["gateway"], "Loopback port on which a gateway accepts MQTT without TLS. Default: no MQTT."),
        (PortKind.Gateway, ["edge"], "Port on which an edge accepts published messages from gateways. Default: only if other edges do."),
        (PortKind.Member, ["member"], "Port of a member whose --address has no port."),
        (PortKind.Core, ["member"], "Port on which a core or an edge listens for its members. It is set with the first member."),
        (PortKind.Pair, ["partner"], "Port of the link between the two machines of an edge, where --address has no port."),
        (PortKind.Console, ["console"], "Port of a team console."),
    ];

    private readonly Dictionary<PortKind, Option<int?>> _options =
        Table.ToDictionary(row => row.Kind, row => Create<int?>(PortPlan.OptionOf(row.Kind), row.Description));

    /// <summary>Creates an option that accepts only a valid port number.</summary>
    public static Option<T> Create<T>(string name, string description, int lowest = 1)
    {
        var option = new Option<T>(name) { Description = description, HelpName = "PORT" };
        option.Validators.Add(result =>
        {
            // The parser reports values that are not numbers.
            if (result.Tokens is [{ Value: var text }] && int.TryParse(text, CultureInfo.InvariantCulture, out var port)
                && (port < lowest || port > ushort.MaxValue))
                result.AddError($"{name} is {port}; allowed: {lowest} to {ushort.MaxValue}.");
        });
        return option;
    }

    /// <summary>Adds the options to a command, and rejects those that do not apply to the role.</summary>
    public void AddTo(Command command, Argument<string> role, bool onlyNodes = false)
    {
        foreach (var (kind, roles, _) in Table.Where(row => !onlyNodes || row.Roles is not ["member" or "partner" or "console"]))
        {
            command.Add(_options[kind]);
            command.Validators.Add(result =>
            {
                if (result.GetResult(_options[kind]) is not null
                    && result.GetResult(role)?.Tokens is [var word] && !roles.Contains(word.Value))
                    result.AddError(
                        $"{PortPlan.OptionOf(kind)} does not apply to {word.Value}; it applies to: {string.Join(", ", roles)}.");
            });
        }
    }

    /// <summary>Returns the ports that were given.</summary>
    public IReadOnlyDictionary<PortKind, int> Read(ParseResult parse) => _options
        .Where(option => parse.GetValue(option.Value) is not null)
        .ToDictionary(option => option.Key, option => parse.GetValue(option.Value)!.Value);
}
