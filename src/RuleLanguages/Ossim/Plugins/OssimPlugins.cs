using Massif.Cep;
using Massif.Configuration;

namespace Massif.RuleLanguages.Ossim.Plugins;

/// <summary>Says which events of Massif the plugins of OSSIM's agents mean.</summary>
public sealed class OssimPlugins
{
    private const int ItemsMax = 10_000;

    // As Massif.Get.Ossim.PluginRule sets them.
    private static readonly Dictionary<string, string> EdgeFields = new(StringComparer.Ordinal)
    {
        ["PLUGIN_SID"] = "labels.plugin_sid",
        ["SRC_IP"] = "source.ip",
        ["DST_IP"] = "destination.ip",
        ["SRC_PORT"] = "source.port",
        ["DST_PORT"] = "destination.port",
        ["PROTOCOL"] = "labels.transport",
        ["USERNAME"] = "user.name",
        ["FILENAME"] = "file.path",
        ["USERDATA1"] = "labels.userdata1",
        ["USERDATA2"] = "labels.userdata2",
        ["USERDATA3"] = "labels.userdata3",
        ["USERDATA4"] = "labels.userdata4",
        ["USERDATA5"] = "labels.userdata5",
        ["USERDATA6"] = "labels.userdata6",
        ["USERDATA7"] = "labels.userdata7",
        ["USERDATA8"] = "labels.userdata8",
        ["USERDATA9"] = "labels.userdata9",
    };

    private OssimPlugins(IReadOnlyList<Plugin> plugins) => Plugins = plugins;

    /// <summary>Gets the plugins for the parsers of the program (<c>configs/ossim</c>).</summary>
    public static OssimPlugins Standard { get; } = ReadStandard();

    /// <summary>Gets the plugins in their order.</summary>
    internal IReadOnlyList<Plugin> Plugins { get; }

    /// <summary>Reads a file. If there is a mistake, returns null, and <paramref name="errors"/> has the reasons.</summary>
    /// <param name="file">The name of the text in messages.</param>
    /// <param name="text">The text.</param>
    /// <param name="errors">Gets the mistakes.</param>
    public static OssimPlugins? Parse(string file, string text, ConfigErrors errors)
    {
        var before = errors.Count;
        if (YamlDocument.Parse(file, text, errors) is not { } root) return null;
        var plugins = root.Maps("plugins", 1, ItemsMax).Select(ReadPlugin).ToList();
        root.End();
        return errors.Count == before ? new(plugins) : null;
    }

    /// <summary>Returns the events that a plug-in of OSSIM itself gives, if an edge has it among its parsers.</summary>
    /// <param name="dataset">The dataset of its events.</param>
    /// <param name="ids">Its values of <c>plugin_id</c>.</param>
    public static OssimPlugins OfEdge(string dataset, IEnumerable<string> ids) => new(
    [
        .. ids.Select(id => new Plugin(
            dataset,
            [id],
            EdgeFields,
            new Dictionary<string, string>(),
            [new([], $"event.dataset == {ConditionText.Word(dataset)} and labels.plugin_id == {ConditionText.Word(id)}", 1, 0)])),
    ]);

    /// <summary>Returns these plugins, and after them those of another file.</summary>
    public OssimPlugins Before(OssimPlugins others) => new([.. Plugins, .. others.Plugins]);

    private static Plugin ReadPlugin(YamlMap map)
    {
        var (name, ids, fields, values) = (map.Text("name"), Numbers(map, "plugin_id", 1), Texts(map, "fields"), Texts(map, "values"));
        foreach (var field in fields.Values) Check(map, "fields", $"exists {field}");
        var events = map.Maps("events", 1, ItemsMax).Select(ReadEvents).ToList();
        map.End();
        return new(name, ids, fields, values, events);
    }

    private static PluginEvents ReadEvents(YamlMap map)
    {
        var where = map.Text("where");
        if (where.Length > 0) Check(map, "where", where);
        var count = (int)map.Integer("count", 1, RuleStep.CountMax, 1);
        var seconds = (int)map.Integer("seconds", 0, RuleDefinition.WindowSecondsMax, 0);
        PluginEvents events = new(Numbers(map, "plugin_sid", 0), where, count, seconds);
        map.End();
        return events;
    }

    private static void Check(YamlMap map, string key, string where)
    {
        RuleDefinition rule = new() { Id = "a", Version = 1, Title = "a", Where = where, Key = ["host.name"] };
        if (!RuleSet.TryCreate([rule], out _, out var errors)) map.Error(key, errors[0].Message);
    }

    private static IReadOnlyList<string> Numbers(YamlMap map, string key, int least) =>
    [
        .. map.Values(key, text => uint.TryParse(text, out var number) ? number : (uint?)null, "a number", least, ItemsMax)
            .Select(number => $"{number}"),
    ];

    private static Dictionary<string, string> Texts(YamlMap map, string key)
    {
        var texts = new Dictionary<string, string>(StringComparer.Ordinal);
        if (map.Map(key, required: false) is not { } section) return texts;
        foreach (var name in section.Entries.Keys) texts.Add(name, section.Text(name));
        return texts;
    }

    private static OssimPlugins ReadStandard()
    {
        var errors = new ConfigErrors();
        const string name = "ossim/plugins.yaml";
        using var reader = new StreamReader(typeof(OssimPlugins).Assembly.GetManifestResourceStream(name)!);
        return Parse(name, reader.ReadToEnd(), errors)
            ?? throw new InvalidDataException($"The built-in plugins are invalid: {errors.Items[0]}");
    }
}
