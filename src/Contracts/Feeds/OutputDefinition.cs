using System.Buffers.Binary;
using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Serialization;
using Massif.Configuration;
using Massif.Domain;

namespace Massif.Contracts;

/// <summary>What an output sends.</summary>
public enum OutputContent : byte
{
    /// <summary>Events.</summary>
    [JsonStringEnumMemberName("events")]
    Events,

    /// <summary>Alarms.</summary>
    [JsonStringEnumMemberName("alarms")]
    Alarms,

    /// <summary>Decisions of operators.</summary>
    [JsonStringEnumMemberName("changes")]
    Changes,

    /// <summary>Events in which an edge says what it lost.</summary>
    [JsonStringEnumMemberName("gaps")]
    Gaps,

    /// <summary>Faults of nodes that cores have reported.</summary>
    [JsonStringEnumMemberName("evidence")]
    Evidence,

    /// <summary>Alarms and how they grow, which a notification joins into incidents.</summary>
    [JsonStringEnumMemberName("incidents")]
    Incidents,
}

/// <summary>Where a new output begins.</summary>
public enum OutputStart : byte
{
    /// <summary>With what comes after its definition.</summary>
    [JsonStringEnumMemberName("now")]
    Now,

    /// <summary>With the oldest that the cores still have.</summary>
    [JsonStringEnumMemberName("beginning")]
    Beginning,
}

/// <summary>The order in which an output writes events.</summary>
public enum OutputOrder : byte
{
    /// <summary>As the cores agreed on their batches.</summary>
    [JsonStringEnumMemberName("agreed")]
    Agreed,

    /// <summary>By trusted time and ID.</summary>
    [JsonStringEnumMemberName("time")]
    Time,
}

/// <summary>An output: what goes where. The settings of the destination are only read by its gateway.</summary>
/// <param name="Name">Unique name.</param>
/// <param name="Gateway">Id of the gateway that writes it.</param>
/// <param name="Content">What it sends.</param>
/// <param name="Where">The condition for what it sends, in the language of rules; null for all.</param>
/// <param name="To">The settings of the destination, with the key <c>kind</c>.</param>
public record OutputDefinition(string Name, string Gateway, OutputContent Content, string? Where, YamlMap To)
{
    /// <summary>If an output writes nothing for so long although something waits, and is not paused, operators are told.</summary>
    public static readonly TimeSpan StuckAfter = TimeSpan.FromSeconds(60);

    /// <summary>Gets where it begins.</summary>
    public OutputStart From { get; init; }

    /// <summary>Gets the name of the format; null for that of the destination.</summary>
    public string? Format { get; init; }

    /// <summary>Gets whether it waits until an operator lets it go on.</summary>
    public bool Paused { get; init; }

    /// <summary>Gets how long a record may wait for its destination; null for no limit. Older ones are reported as a gap.</summary>
    public TimeSpan? WaitMax { get; init; }

    /// <summary>How long an event waits for earlier ones; null if the output does not sort by time.</summary>
    public TimeSpan? OrderWait { get; init; }

    /// <summary>Gets how often an operator asked to send refused records again.</summary>
    public int Retries { get; init; }

    /// <summary>Gets the map from which it was read, for messages.</summary>
    public required YamlMap Map { get; init; }

    /// <summary>Gets a number for the settings of the destination: another one almost always has another number.</summary>
    public ulong Destination => OutputList.HashOf(TextOf(To));

    /// <summary>Gets whether it feeds a broker: with the admitted messages, and with alarms, changes and faults.</summary>
    public bool IsOfBroker { get; private init; }

    /// <summary>Returns the built-in output that feeds the broker of a gateway. No operator can choose its name.</summary>
    public static TenantOutput OfBroker(string gateway)
    {
        var map = YamlDocument.Parse("broker", "kind: mqtt", new())!;
        var output = new OutputDefinition($"mqtt:{gateway}", gateway, OutputContent.Events, null, map) { Map = map, IsOfBroker = true };
        return output.In(DomainTenant.Default);
    }

    /// <summary>Returns it as an output of a tenant. The text names none, because each tenant has a list of its own.</summary>
    public TenantOutput In(DomainTenant tenant) => new(this, tenant);

    /// <summary>Returns whether another definition sends the same from the cores.</summary>
    public bool SendsLike(OutputDefinition other) =>
        (Name, Gateway, Content, Where, OrderWait is null)
        == (other?.Name, other?.Gateway, other?.Content, other?.Where, other?.OrderWait is null);

    /// <summary>Returns whether another definition says the same in every key.</summary>
    public bool IsEqualTo(OutputDefinition other) => TextOf(Map) == TextOf(other?.Map);

    /// <summary>Returns whether another definition differs at most in whether the output is paused, and in its retries.</summary>
    public bool IsSteeredFrom(OutputDefinition other) => KeysThatDiffer(other).All(key => key is PausedKey or RetriesKey);

    /// <summary>Returns the keys whose values are others in another definition.</summary>
    public IEnumerable<string> KeysThatDiffer(OutputDefinition other)
    {
        return Map.Entries.Concat(other.Map.Entries).Select(one => one.Key).Distinct()
            .Where(key => TextOf(Map.Entries.GetValueOrDefault(key)) != TextOf(other.Map.Entries.GetValueOrDefault(key)));
    }

    internal const string PausedKey = "paused";
    internal const string RetriesKey = "retries";

    private static string TextOf(YamlNode? node) => node switch
    {
        YamlScalar scalar => $"\"{scalar.Text}\"",
        YamlList list => $"[{string.Join(',', list.Items.Select(TextOf))}]",
        YamlMap map => string.Concat(
            map.Entries.OrderBy(one => one.Key, StringComparer.Ordinal).Select(one => $"{{{one.Key}:{TextOf(one.Value)}}}")),
        _ => "",
    };
}

/// <summary>All outputs of a tenant: a text that an operator decides for all cores and gateways.</summary>
public sealed class OutputList
{
    /// <summary>Most outputs of the default tenant.</summary>
    public const int OutputsMax = DomainDescription.OutputsMax;

    /// <summary>Most outputs of another tenant. Each one costs the cores a digest for every position of the feed.</summary>
    public const int OutputsOfTenantMax = 8;

    private const int ShownMax = 400; // Characters of a condition.

    private static readonly TimeSpan MinWait = TimeSpan.FromMilliseconds(100), DefaultWait = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan MaxWait = OutputDefinition.StuckAfter / 2; // The position stands still for that long.

    private OutputList(string text, IReadOnlyList<OutputDefinition> outputs) => (Text, Outputs) = (text, outputs);

    /// <summary>Gets a number for the text, by which a change names the list that it replaces.</summary>
    public string Hash => HashOf(Text).ToString("x16", CultureInfo.InvariantCulture);

    /// <summary>
    /// Gets the hash of the list that this one replaces; null if it replaces any. So of two operators who change the outputs at once, the
    /// second one is told.
    /// </summary>
    public string? Replaces { get; private init; }

    /// <summary>Gets a list without outputs.</summary>
    public static OutputList Empty { get; } = new("outputs: []\n", []);

    /// <summary>Gets the text.</summary>
    public string Text { get; }

    /// <summary>Gets the outputs in their order.</summary>
    public IReadOnlyList<OutputDefinition> Outputs { get; }

    /// <summary>Reads a text. If there is a mistake, returns null, and <paramref name="errors"/> has the reasons.</summary>
    /// <param name="file">The name of the text in messages.</param>
    /// <param name="text">The text.</param>
    /// <param name="errors">Gets the mistakes.</param>
    /// <param name="level">The feature level, which decides which keys are known.</param>
    public static OutputList? Parse(string file, string text, ConfigErrors errors, int level = FeatureLevels.Newest)
    {
        var before = errors.Count;
        if (YamlDocument.Parse(file, text, errors) is not { } root) return null;
        var outputs = new List<OutputDefinition>();
        foreach (var map in root.Maps("outputs", 0, OutputsMax))
        {
            var output = Read(map, level);
            if (outputs.Exists(other => other.Name == output.Name)) map.Error("name", $"\"{output.Name}\" is a duplicate output name");
            outputs.Add(output);
        }

        var replaces = root.Has("replaces") ? root.Text("replaces") : null;
        root.End();
        return errors.Count == before ? new(text, outputs) { Replaces = replaces } : null;
    }

    /// <summary>
    /// Returns the text of the list that replaces this one, with another value in one key of an output; null leaves the key out.
    /// </summary>
    public string With(string name, string key, string? value) => Next(Outputs.Select(output => YamlText.Of(
        output.Map, 4, output.Name == name ? new Dictionary<string, string?> { [key] = value } : null)));

    /// <summary>Returns the text of the list that replaces this one, with these outputs, each in lines after <c>  - </c>.</summary>
    public string Next(IEnumerable<string> outputs) => // They come last, so that another one can follow.
        $"replaces: \"{Hash}\"\noutputs:\n{string.Concat(outputs.Select(output => $"  - {output}\n"))}";

    /// <summary>Returns whether the next list only pauses outputs, lets them go on, or sends refused records again.</summary>
    public bool IsSteeredTo(OutputList next) =>
        Outputs.Count == next.Outputs.Count && Outputs.Zip(next.Outputs).All(pair => pair.Second.IsSteeredFrom(pair.First));

    /// <summary>Describes the change to the next list.</summary>
    /// <param name="next">That list.</param>
    /// <param name="level">The feature level. Levels 1 and 2 can cut a long condition inside a surrogate pair.</param>
    public IReadOnlyList<Change> ChangesTo(OutputList next, int level = FeatureLevels.Newest)
    {
        var before = Outputs.ToDictionary(output => output.Name);
        var after = next.Outputs.Select(output => output.Name).ToHashSet();
        return
        [
            .. next.Outputs.SelectMany(
                output => before.TryGetValue(output.Name, out var known) ? Changes(known, output, level) : Added(output, level)),
            .. Outputs.Where(output => !after.Contains(output.Name)).Select(output => Of("output.removed", output)),
        ];
    }

    internal static ulong HashOf(string text) =>
        BinaryPrimitives.ReadUInt64BigEndian(SHA256.HashData(Encoding.UTF8.GetBytes(text)));

    private static Change Of(string code, OutputDefinition output) => Change.Of(code, ("output", output.Name));

    private static IEnumerable<Change> Added(OutputDefinition output, int level) =>
        [Of("output.added", output).With(("send", YamlMap.Word(output.Content)), ("where", Short(output.Where, level)))];

    private static IEnumerable<Change> Changes(OutputDefinition before, OutputDefinition output, int level) =>
        output.KeysThatDiffer(before).Select(key => key switch
        {
            OutputDefinition.PausedKey => Of(output.Paused ? "output.paused" : "output.resumed", output),
            OutputDefinition.RetriesKey => Of("output.retried", output),
            "where" => Of("output.filtered", output).With(("where", Short(output.Where, level))),
            _ => Of("output.changed", output).With(("key", key)),
        });

    private static string? Short(string? condition, int level)
    {
        if (condition is not { Length: > ShownMax }) return condition;
        var keepsPair = Feature.StoredRecords.IsAt(level) && char.IsSurrogatePair(condition, ShownMax - 1);
        return $"{condition[..(keepsPair ? ShownMax - 1 : ShownMax)]} ...";
    }

    private static OutputDefinition Read(YamlMap map, int level)
    {
        var content = map.Enum<OutputContent>("send", OutputContent.Events);
        var to = map.Map("to");
        to?.Text("kind");
        var output = new OutputDefinition(
            map.Name("name"), map.Name("gateway"), content, map.Has("where") ? map.Text("where") : null, to ?? map)
        {
            Map = map,
            From = map.Enum<OutputStart>("from", OutputStart.Now),
            Format = map.Has("format") ? map.Text("format") : null,
            Paused = map.Flag(OutputDefinition.PausedKey, false),
            WaitMax = map.Duration("wait_max", TimeSpan.FromMinutes(1), TimeSpan.FromDays(3650), TimeSpan.Zero) is { Ticks: > 0 } wait
                ? wait
                : null,
            Retries = (int)map.Integer(OutputDefinition.RetriesKey, 0, int.MaxValue, 0),
            OrderWait = Feature.TimeOrderedOutputs.IsAt(level) ? ReadOrderWait(map, content) : null,
        };
        map.End();
        return output;
    }

    private static TimeSpan? ReadOrderWait(YamlMap map, OutputContent content)
    {
        if (map.Enum<OutputOrder>("order", OutputOrder.Agreed) == OutputOrder.Agreed)
        {
            map.Refuse("wait", "applies only if the order is time");
            return null;
        }

        if (content is not (OutputContent.Events or OutputContent.Gaps))
            map.Error("order", $"cannot be time: only events are sorted, and the output sends {YamlMap.Word(content)}");
        return map.Duration("wait", MinWait, MaxWait, DefaultWait);
    }
}
