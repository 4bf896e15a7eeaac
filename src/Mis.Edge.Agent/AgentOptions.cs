using System.Net;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Edge.Processing.Parsers;
using Massif.Mis.Edge.Processing.Pipeline;
using Massif.Mis.Edge.Processing.Probes;
using Massif.Mis.Edge.Settings;
using Massif.Storage;

namespace Massif.Mis.Edge.Agent;

/// <summary>The settings of an agent, from its <c>agent.yaml</c>. All paths are full paths.</summary>
/// <param name="SendTo">The RELP listener of an edge.</param>
/// <param name="Inputs">The local inputs.</param>
public sealed record AgentOptions(HostPort SendTo, IReadOnlyList<InputOptions> Inputs)
{
    /// <summary>The key that only this file has.</summary>
    public const string SendToKey = "send_to";

    /// <summary>The environment variable with the default of <c>name</c>.</summary>
    public const string NameVariable = "MASSIF_AGENT_NAME";

    private const long Mebibyte = 1024 * 1024;

    /// <summary>Gets the name that replaces the machine's host name; null for none.</summary>
    public string? Name { get; init; }

    /// <summary>Gets the enrollment in the data directory; null for a plain agent.</summary>
    internal AgentIdentity? Identity { get; init; }

    /// <summary>Gets whether it has opted in to the fleet, but has not joined. Its file is valid, because that comes first.</summary>
    public bool LacksEnrollment { get; init; }

    /// <summary>Gets how the edge is recognised; null for a connection without TLS.</summary>
    public AgentTls? Tls { get; init; }

    /// <summary>Gets the directory of the queue and of the positions of the inputs.</summary>
    public string DataDirectory { get; init; } = "data";

    /// <summary>Gets the size limit of the queue in bytes. At the limit the inputs wait.</summary>
    public long QueueLimitBytes { get; init; } = 1024 * Mebibyte;

    /// <summary>Gets the percentage of free space in the file system at which the inputs wait too.</summary>
    public int StopAtFreePercent { get; init; } = 5;

    /// <summary>Gets when written messages count as durable.</summary>
    public Durability Durability { get; init; }

    /// <summary>Gets the least important entries in the log.</summary>
    public LogThreshold LogLevel { get; init; } = LogThreshold.Information;

    /// <summary>Gets the address of metrics and health; null for none.</summary>
    public IPEndPoint? HttpListen { get; init; }

    /// <summary>Gets the address that serves only health and metrics, also to other machines; null for none.</summary>
    public IPEndPoint? MonitorListen { get; init; }

    /// <summary>Gets the security probes that watch the messages of the inputs.</summary>
    public IReadOnlyList<ProbeOfFile> Probes { get; init; } = [];

    /// <summary>Gets the parsers that read messages for the probes and the pipeline; null for those of the program.</summary>
    public ParserSet? Parsers { get; init; }

    /// <summary>Gets the steps that drop messages before they are queued.</summary>
    public IReadOnlyList<StepOptions> Pipeline { get; init; } = [];

    /// <summary>Gets the conditions that keep their meaning from before an upgrade.</summary>
    public EarlierConditions Earlier { get; init; } = EarlierConditions.None;

    /// <summary>Gets how commands are verified and limited; null if the agent executes none.</summary>
    public AgentCommandOptions? Commands { get; init; }

    /// <summary>Gets the limits for central configurations; null if the agent takes none.</summary>
    internal CentralLimits? Fleet { get; init; }

    /// <summary>Reads and checks the file. The options are null exactly when there are errors.</summary>
    public static (AgentOptions? Options, IReadOnlyList<ConfigError> Errors) Load(string file)
    {
        var errors = new ConfigErrors();
        if (YamlDocument.Load(file, errors) is not { } map) return (null, errors.Items);
        var options = Read(map);
        return (errors.None ? options : null, errors.Items);
    }

    private static AgentOptions Read(YamlMap map)
    {
        var home = Path.GetDirectoryName(Path.GetFullPath(map.File)) ?? "/";
        var data = Path.GetFullPath(map.Text("data", "data"), home);
        var (identity, name) = ReadIdentity(map, data);
        var sendTo = map.Value(SendToKey, HostPortIn, "HOST:PORT of a RELP listener, as in edge1.example:2514") ?? new("localhost", 1);
        var parsers = map.Text("parsers", "") is { Length: > 0 } directory ? ReadParsers(map, Path.GetFullPath(directory, home)) : null;
        var earlier = EarlierConditions.Load(data);
        var options = new AgentOptions(sendTo, map.Map("inputs", !map.Has("fleet")) is { } inputs ? ReadInputs(inputs) : [])
        {
            Tls = map.Map("tls", required: false) is { } tls ? AgentTls.Read(tls, sendTo.Host) : null,
            DataDirectory = data,
            Identity = identity,
            LacksEnrollment = identity is null && map.Has("fleet"),
            Name = name,
            QueueLimitBytes = map.Integer("queue_limit_mib", 16, 1024 * 1024, 1024) * Mebibyte,
            StopAtFreePercent = (int)map.Integer("stop_at_free_percent", 0, 50, 5),
            Durability = map.Enum<Durability>("durability", Durability.Power),
            LogLevel = map.Enum<LogThreshold>("log_level", LogThreshold.Information),
            MonitorListen = map.MonitorListen(),
            HttpListen = map.Map("http", required: false) is { } http ? ReadHttp(http) : null,
            Parsers = parsers,
            Probes = ProbeSet.Read(map, parsers, earlier),
            Pipeline = PipelineSteps.Read(map, earlier),
            Earlier = earlier,
            Commands = map.Map("commands", required: false) is { } section ? AgentCommandOptions.Read(section, home, identity, name) : null,
        };
        if (options.Pipeline.FirstOrDefault(step => !PipelineSteps.OfAgents.Contains(step.Kind)) is { } changing)
            map.Error("pipeline", $"the step {changing.Kind} is only supported on an edge", string.Join(", ", PipelineSteps.OfAgents));
        var isOnDemand = options.Inputs.Any(input => input is CollectionOptions or { OnDemand: not null })
            || options.Pipeline.Any(step => step.OnDemand is not null);
        if (isOnDemand && !map.Has("commands")) map.Error(map, "has on_demand or collections, which require the section commands");
        options = options with { Fleet = CentralLimits.Read(map, options.Inputs, options.Pipeline) };
        map.End();
        return options;
    }

    private static (AgentIdentity? Identity, string? Name) ReadIdentity(YamlMap map, string data)
    {
        var name = map.Text("name", Environment.GetEnvironmentVariable(NameVariable) ?? "");
        if (name.Length > 0 && OnDemand.AgentOf(name) is null)
            map.Error("name", $"is \"{name}\"{(map.Has("name") ? "" : $" in {NameVariable}")}", OnDemand.AgentForm);
        AgentIdentity? identity = null;
        try
        {
            identity = AgentIdentity.Load(data);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            map.Error("data", failure.Message);
        }

        if (identity is not null && map.Has("tls")) map.Error("tls", "must be absent, because this agent is enrolled");
        name = identity?.Enrollment.Name ?? name;
        return (identity, name.Length == 0 || name.Equals(Dns.GetHostName(), StringComparison.OrdinalIgnoreCase) ? null : name);
    }

    private static HostPort? HostPortIn(string text) => HostPort.TryParse(text, out var value) ? value : null;

    private static List<InputOptions> ReadInputs(YamlMap section)
    {
        section.Refuse("gateways", "is only supported on an edge");
        section.Refuse("agents", "is only supported on an edge");
        section.Refuse("collectors", "is only supported on an edge");
        var kinds = InputKinds.All.Where(kind => kind.Section is not ("gateways" or "agents" or "collectors"));
        var inputs = EdgeOptions.ReadInputs(section, [.. kinds]);
        section.End();
        if (inputs.FirstOrDefault(input => input.Messages.Mode != InputMode.Live) is { } replay)
            section.Error(section, $"{replay.Name} has mode: replay, which is only supported on an edge");
        if (inputs.FirstOrDefault(input => input is RelpOptions { RelaysCommands: true }) is { } relay)
            section.Error(section, $"{relay.Name} has commands: true, which is only supported on an edge");
        if (inputs.FirstOrDefault(input => input.Channel is not null) is { } signing)
            section.Error(section, $"{signing.Name} has ledger, which is only supported on an edge: an agent has no key to sign with");
        if (inputs.FirstOrDefault(input => input is HttpOptions { FromDomain: not null }) is { } parsed)
            section.Error(section, $"{parsed.Name} has from_domain, which is only supported on an edge: an agent forwards no fields");
        return inputs;
    }

    private static ParserSet? ReadParsers(YamlMap map, string directory)
    {
        var errors = new ConfigErrors();
        var parsers = ParserSet.Load(directory, errors);
        foreach (var error in errors.Items) map.Error("parsers", error.Explain());
        return parsers;
    }

    private static IPEndPoint ReadHttp(YamlMap http)
    {
        var address = http.Listen("listen");
        if (!IPAddress.IsLoopback(address.Address))
            http.Error("listen", $"is \"{address}\"; health and metrics are not authenticated", "a loopback address");
        http.End();
        return address;
    }
}
