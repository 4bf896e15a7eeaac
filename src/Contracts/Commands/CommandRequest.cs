using System.Globalization;
using System.Text;
using System.Text.Json.Serialization;
using System.Text.RegularExpressions;
using Massif.Configuration;
using Massif.Domain;

namespace Massif.Contracts;

/// <summary>What a person can do with commands to edges.</summary>
public enum CommandVerb : byte
{
    /// <summary>Blocks addresses.</summary>
    [JsonStringEnumMemberName("deny")]
    Deny,

    /// <summary>Lets addresses through, whatever rules and other commands say.</summary>
    [JsonStringEnumMemberName("allow")]
    Allow,

    /// <summary>Ends commands before their time.</summary>
    [JsonStringEnumMemberName("undo")]
    Undo,

    /// <summary>Lets commands take effect that wait for a second person.</summary>
    [JsonStringEnumMemberName("approve")]
    Approve,

    /// <summary>Changes a setting of edges for some time.</summary>
    [JsonStringEnumMemberName("set")]
    Set,

    /// <summary>Asks edges a question.</summary>
    [JsonStringEnumMemberName("query")]
    Query,

    /// <summary>Decides who has to approve what, and what is never blocked.</summary>
    [JsonStringEnumMemberName("policy")]
    Policy,

    /// <summary>Makes edges or agents report more for some time.</summary>
    [JsonStringEnumMemberName("detail")]
    Detail,

    /// <summary>Makes edges or agents run a collection once.</summary>
    [JsonStringEnumMemberName("collect")]
    Collect,

    /// <summary>Blocks flows.</summary>
    [JsonStringEnumMemberName("restrict")]
    Restrict,

    /// <summary>Suspends accounts.</summary>
    [JsonStringEnumMemberName("suspend")]
    Suspend,
}

/// <summary>What a person wants of edges: a small text that the person signs, and all cores put into their one order.</summary>
/// <param name="Verb">What it is.</param>
public sealed partial record CommandRequest(CommandVerb Verb)
{
    /// <summary>Most addresses, or other commands, of one request.</summary>
    public const int TargetsMax = 1_000;

    /// <summary>Longest reason or value, in characters.</summary>
    public const int TextMax = 250;

    /// <summary>The allowed form of the id of a command, for messages.</summary>
    public const string IdForm = "16 hex digits";

    /// <summary>The shortest time for which a command holds.</summary>
    public static readonly TimeSpan LengthMin = TimeSpan.FromSeconds(10);

    /// <summary>The longest time for which a command holds.</summary>
    public static readonly TimeSpan LengthMax = TimeSpan.FromDays(366);

    /// <summary>The time for which a command holds when nothing else is said.</summary>
    public static readonly TimeSpan LengthDefault = TimeSpan.FromHours(1);

    /// <summary>Gets the addresses to block or to let through.</summary>
    public IReadOnlyList<AddressRange> Addresses { get; init; } = [];

    /// <summary>Gets the flows to restrict.</summary>
    public IReadOnlyList<Flow> Flows { get; init; } = [];

    /// <summary>Gets the accounts to suspend.</summary>
    public IReadOnlyList<string> Accounts { get; init; } = [];

    /// <summary>Gets the addresses, flows and accounts as text.</summary>
    public IEnumerable<string> Targets =>
        Addresses.Select(one => one.ToString()).Concat(Flows.Select(one => one.ToString())).Concat(Accounts);

    /// <summary>Gets whether it is about flows or accounts, which requires feature level 2.</summary>
    public bool NamesFlowsOrAccounts =>
        Verb is CommandVerb.Restrict or CommandVerb.Suspend || Policy is { NamesAccounts: true } or { HasAccountsKey: true };

    /// <summary>Gets the ids of the edges; empty for all of them.</summary>
    public IReadOnlyList<string> Edges { get; init; } = [];

    /// <summary>Gets for how long it holds.</summary>
    public TimeSpan Length { get; init; } = LengthDefault;

    /// <summary>Gets the commands that end or are approved: 16 hex digits each.</summary>
    public IReadOnlyList<string> Commands { get; init; } = [];

    /// <summary>Gets the name of the setting, question, detail or collection.</summary>
    public string? Setting { get; init; }

    /// <summary>Gets the agent that a detail or collection is for, or <see cref="OnDemand.AllAgents"/>; null for the edges.</summary>
    public string? Agent { get; init; }

    /// <summary>Gets the value of the setting.</summary>
    public string? Value { get; init; }

    /// <summary>Gets the reason; null if there is none.</summary>
    public string? Reason { get; init; }

    /// <summary>Gets the policy.</summary>
    public CommandPolicy? Policy { get; init; }

    /// <summary>Gets whether it asks for a detail or a collection, which requires feature level 2.</summary>
    public bool IsOnDemand => Verb is CommandVerb.Detail or CommandVerb.Collect;

    /// <summary>Reads a text. If there is a mistake, returns null, and <paramref name="errors"/> has the reasons.</summary>
    public static CommandRequest? Parse(string text, ConfigErrors errors)
    {
        var before = errors.Count;
        if (YamlDocument.Parse("commands", text, errors) is not { } root) return null;
        var request = new CommandRequest(root.Enum<CommandVerb>("do"));
        request = request.Verb switch
        {
            CommandVerb.Deny or CommandVerb.Allow => WithPlace(root, request with
            {
                Addresses = ReadRanges(root, "addresses", 1),
            }),
            CommandVerb.Restrict => WithPlace(root, request with { Flows = ReadFlows(root, "flows", 1) }),
            CommandVerb.Suspend => WithPlace(root, request with { Accounts = AccountName.ReadList(root, "accounts", 1) }),
            CommandVerb.Undo or CommandVerb.Approve => request with
            {
                Commands = ReadWords(root, "commands", IsId, IdForm),
            },
            CommandVerb.Set => WithPlace(root, request with
            {
                Setting = root.Text("setting", pattern: SettingForm(), allowed: "the name of a setting"),
                Value = Short(root, "value"),
            }),
            CommandVerb.Query => WithPlace(root, request with
            {
                Setting = root.Text("setting", pattern: SettingForm(), allowed: "the name of a question"),
            }),
            CommandVerb.Detail or CommandVerb.Collect => WithPlace(root, request with
            {
                Setting = root.Name("name"),
                Agent = root.Value("agent", ReadAgent, $"{OnDemand.AgentForm}, or {OnDemand.AllAgents}", required: false),
            }),
            _ => request with { Policy = CommandPolicy.Read(root) },
        };
        if (root.Has("reason")) request = request with { Reason = Short(root, "reason") };
        root.End();
        return errors.Count == before ? request : null;
    }

    /// <summary>Returns whether a text has the form of the id of a command.</summary>
    public static bool IsId(string text) => Id().IsMatch(text);

    /// <summary>Describes the request, in lines for people.</summary>
    public IReadOnlyList<string> Changes() => ChangeWording.Lines(Describe());

    /// <summary>Describes the request as codes.</summary>
    public IReadOnlyList<Change> Describe()
    {
        Change Timed(Change change) => change.With(("edges", Edges), ("seconds", Length), ("reason", Reason));
        return Verb switch
        {
            CommandVerb.Deny => [.. Addresses.Select(one => Timed(Change.Of("address.denied", ("address", one))))],
            CommandVerb.Allow => [.. Addresses.Select(one => Timed(Change.Of("address.allowed", ("address", one))))],
            CommandVerb.Restrict => [.. Flows.Select(one => Timed(Change.Of("flow.restricted", ("flow", one))))],
            CommandVerb.Suspend => [.. Accounts.Select(one => Timed(Change.Of("account.suspended", ("account", one))))],
            CommandVerb.Undo => [.. Commands.Select(one => Change.Of("command.undone", ("command", one), ("reason", Reason)))],
            CommandVerb.Approve => [.. Commands.Select(one => Change.Of("command.approved", ("command", one), ("reason", Reason)))],
            CommandVerb.Set => [Timed(Change.Of("edge.setting_changed", ("setting", Setting), ("value", Value)))],
            CommandVerb.Query => [Change.Of("edge.queried", ("query", Setting), ("edges", Edges), ("reason", Reason))],
            CommandVerb.Detail => [Timed(Change.Of("detail.requested", ("name", Setting), ("agent", Agent)))],
            CommandVerb.Collect => [Timed(Change.Of("collection.requested", ("name", Setting), ("agent", Agent)))],
            _ => Policy!.Describe(),
        };
    }

    /// <summary>Returns a length of time as people write it, such as <c>90 min</c>.</summary>
    public static string Shown(TimeSpan length) => ReleasedWording.Duration(length);

    /// <summary>Returns the text, which <see cref="Parse"/> reads.</summary>
    public override string ToString()
    {
        var text = new StringBuilder();
        void Line(string line) => text.Append(line).Append('\n');
        string List(IEnumerable<string> items) => $"[{string.Join(", ", items.Select(one => $"\"{one}\""))}]";
        Line($"do: {YamlMap.Word(Verb)}");
        if (Addresses.Count > 0) Line($"addresses: {List(Addresses.Select(one => one.ToString()))}");
        if (Flows.Count > 0) Line($"flows: {List(Flows.Select(one => one.ToString()))}");
        if (Accounts.Count > 0) Line($"accounts: [{string.Join(", ", Accounts.Select(one => YamlText.Quoted(one)))}]");
        if (Commands.Count > 0) Line($"commands: {List(Commands)}");
        if (Setting is not null) Line($"{(IsOnDemand ? "name" : "setting")}: {YamlText.Quoted(Setting)}");
        if (Agent is not null) Line($"agent: {YamlText.Quoted(Agent)}");
        if (Value is not null) Line($"value: {YamlText.Quoted(Value)}");
        if (Verb is not (CommandVerb.Undo or CommandVerb.Approve or CommandVerb.Policy))
        {
            if (Edges.Count > 0) Line($"edges: {List(Edges)}");
            Line(string.Create(CultureInfo.InvariantCulture, $"seconds: {(long)Length.TotalSeconds}"));
        }

        if (Policy is not null) text.Append(Policy);
        if (Reason is not null) Line($"reason: {YamlText.Quoted(Reason)}");
        return text.ToString();
    }

    /// <summary>Reads a list of addresses and networks. Each mistake is reported with its reason.</summary>
    public static IReadOnlyList<AddressRange> ReadRanges(YamlMap root, string key, int min)
    {
        var ranges = new List<AddressRange>();
        foreach (var item in root.List(key, min, TargetsMax))
        {
            var error = $"is {item.Kind}";
            if (item is YamlScalar { Text: var text } && AddressRange.Parse(text, out error) is { } range) ranges.Add(range);
            else root.Error(item, error, "addresses and networks such as 192.0.2.7 or 192.0.2.0/24");
        }

        return ranges;
    }

    /// <summary>Reads a list of flows.</summary>
    public static IReadOnlyList<Flow> ReadFlows(YamlMap root, string key, int min)
    {
        var flows = new List<Flow>();
        foreach (var item in root.List(key, min, TargetsMax))
        {
            var error = $"is {item.Kind}";
            if (item is YamlScalar { Text: var text } && Flow.Parse(text, out error) is { } flow) flows.Add(flow);
            else root.Error(item, error, Flow.Form);
        }

        return [.. flows.Distinct()];
    }

    private static string? ReadAgent(string text) => text == OnDemand.AllAgents ? text : OnDemand.AgentOf(text);

    private static List<string> ReadWords(YamlMap root, string key, Func<string, bool> isOne, string allowed)
    {
        var words = new List<string>();
        foreach (var item in root.List(key, 1, TargetsMax))
        {
            if (item is YamlScalar { Text: var text } && isOne(text)) words.Add(text);
            else root.Error(item, "has another form", allowed);
        }

        return [.. words.Distinct()]; // Nobody means the same thing twice.
    }

    private static CommandRequest WithPlace(YamlMap root, CommandRequest request) => request with
    {
        Edges = root.Has("edges") ? ReadWords(root, "edges", one => DomainNames.IsValid(one), DomainNames.Format) : [],
        Length = TimeSpan.FromSeconds(root.Integer(
            "seconds", (long)LengthMin.TotalSeconds, (long)LengthMax.TotalSeconds, (long)LengthDefault.TotalSeconds)),
    };

    private static string Short(YamlMap root, string key)
    {
        var text = root.Text(key);
        if (text.Length <= TextMax) return text;
        root.Error(key, string.Create(CultureInfo.InvariantCulture, $"has {text.Length} characters"), $"at most {TextMax} characters");
        return "";
    }

    [GeneratedRegex(@"^[0-9a-f]{16}\z")]
    private static partial Regex Id();

    [GeneratedRegex(@"^[a-z][a-z0-9_.-]{0,47}\z")]
    private static partial Regex SettingForm();
}
