using Massif.Configuration;
using Massif.Provisioning;

namespace Massif.Admin;

/// <summary>Assigns ports to the listeners that <c>massif domain add</c> creates, and collects conflicts.</summary>
internal sealed class PortPlan
{
    private const int FirstUnprivileged = 1024;
    private readonly List<UsedPort> _used;
    private readonly Dictionary<PortKind, int> _requested;
    private readonly List<string> _errors = [];

    /// <summary>Creates a plan.</summary>
    /// <param name="used">The ports that the domain already uses.</param>
    /// <param name="requested">The first port for each kind that the user has chosen.</param>
    public PortPlan(IEnumerable<UsedPort> used, IReadOnlyDictionary<PortKind, int>? requested = null) =>
        (_used, _requested) = ([.. used], requested?.ToDictionary() ?? []);

    /// <summary>Gets the first reason why the assigned ports cannot be used; null if they can.</summary>
    public string? Error => _errors.FirstOrDefault();

    /// <summary>Returns the requested port, or the next free one after those of the same kind, without assigning it.</summary>
    public int Next(PortKind kind, string host)
    {
        if (Requested(kind) is { } requested) return requested;
        var port = FirstOf(kind);
        while (IsTaken(kind, new(host, port))) port += StepOf(kind);
        return port;
    }

    /// <summary>Assigns the next port. If the user has chosen it, the following listener of this kind counts up from it.</summary>
    public int Take(PortKind kind, string host, string owner)
    {
        var port = Next(kind, host);
        if (Requested(kind) is not null) _requested[kind] = port + StepOf(kind);
        Reserve(kind, new(host, port), owner);
        return port;
    }

    /// <summary>Records an address, and an error if it is invalid or in use.</summary>
    public void Reserve(PortKind kind, HostPort place, string owner)
    {
        var advice = $"Choose another port for {owner} with {OptionOf(kind)}.";
        if (place.Port > ushort.MaxValue) _errors.Add($"Port {place.Port} is out of range; allowed: 1 to {ushort.MaxValue}. {advice}");
        else if (_used.Find(used => used.Conflicts(place)) is { } other)
            _errors.Add($"{place} is in use. It belongs to {other.Owner}. {advice}");
        _used.Add(new(kind, place, owner));
    }

    /// <summary>Returns the port that the user has chosen for a kind; null if there is none.</summary>
    public int? Requested(PortKind kind) => _requested.TryGetValue(kind, out var port) ? port : null;

    /// <summary>Returns the addresses in use for a purpose.</summary>
    public IEnumerable<HostPort> Used(PortKind kind) => _used.Where(used => used.Kind == kind).Select(used => used.Place);

    /// <summary>Returns whether an automatically assigned port must be skipped.</summary>
    /// <remarks>Ports are unique in the whole domain where the files do not reveal which nodes share a machine.</remarks>
    public bool IsTaken(PortKind kind, HostPort place) => kind is PortKind.Member or PortKind.Core or PortKind.Pair
        ? _used.Exists(used => used.Conflicts(place))
        : _used.Exists(used => used.IsPerMachine ? used.Conflicts(place) : used.Place.Port == place.Port);

    private static int StepOf(PortKind kind) => kind is PortKind.Syslog or PortKind.Replay ? 2 : 1;

    /// <summary>Returns the first port of a kind in the domain, or the default. A port such as 514 does not start a series.</summary>
    private int FirstOf(PortKind kind) =>
        _used.Where(used => used.Kind == kind && used.Place.Port >= FirstUnprivileged).Min(used => (int?)used.Place.Port)
        ?? DefaultOf(kind);

    private static int DefaultOf(PortKind kind)
    {
        var defaults = new DomainMakerOptions { RulesText = "" };
        return kind switch
        {
            PortKind.Bus or PortKind.Gateway => defaults.BusPort,
            PortKind.Api => defaults.ApiPort,
            PortKind.Http => defaults.HttpPort,
            PortKind.Syslog => defaults.SyslogPort,
            PortKind.Replay => defaults.ReplayPort,
            PortKind.Decisions => defaults.DecisionsPort,
            PortKind.Agents => DomainMakerOptions.AgentsPort,
            PortKind.Member => 7950,
            PortKind.Pair => 7960,
            _ => NewOperator.DefaultConsolePort,
        };
    }

    /// <summary>Returns the name of the option for a kind of port.</summary>
    public static string OptionOf(PortKind kind) => $"--{YamlMap.Word(kind)}-port";
}
