using System.Text;
using Massif.Events;
using Massif.Get.Definitions;
using Massif.Get.Parsers;

namespace Massif.Get.Ossim;

/// <summary>A section of a plug-in that reads lines.</summary>
internal sealed class PluginRule
{
    private static readonly Dictionary<string, ValueTable> NoTables = [];

    private static readonly FieldTarget[] Times =
        [.. new[] { "iso", "bsd", "clf", "unix" }.Select(form => FieldTarget.Parse($"@timestamp {form}", NoTables, out _)!)];

    // Options with a field of their own. All others become labels.
    private static readonly Dictionary<string, string> Fields = new(StringComparer.OrdinalIgnoreCase)
    {
        ["src_ip"] = "source.ip",
        ["src_port"] = "source.port",
        ["dst_ip"] = "destination.ip",
        ["dst_port"] = "destination.port",
        ["username"] = "user.name",
        ["domain"] = "user.domain",
        ["filename"] = "file.path",
        ["interface"] = "observer.ingress.interface.name",
        ["mac"] = "source.mac",
        ["ip"] = "source.ip",
        ["protocol"] = "labels.transport",
    };

    // What belongs to OSSIM itself; and a password is better in no event.
    private static readonly HashSet<string> Ignored = new(StringComparer.OrdinalIgnoreCase)
    {
        "regexp", "precheck", "event_type", "fdate", "tzone", "sensor", "log", "password", "ctx", "type", "inventory_source",
    };

    private readonly string _precheck;
    private readonly byte[] _name;
    private readonly List<(FieldTarget Target, PluginValue Value)> _values = [];
    private PluginValue? _time;
    private PluginValue? _device;

    private PluginRule(PluginSection section, PythonPattern pattern)
    {
        Pattern = pattern;
        (_precheck, _name) = (section.Options.GetValueOrDefault("precheck", ""), Encoding.UTF8.GetBytes(section.Name));
    }

    /// <summary>Gets the expression.</summary>
    public PythonPattern Pattern { get; }

    /// <summary>Gets the values of <c>plugin_id</c> that do not depend on the line.</summary>
    public string? Id { get; private set; }

    /// <summary>
    /// Gets whether no text says that a line is of its device. OSSIM's agent can use such a section because it knows the file of the line.
    /// </summary>
    public bool FitsAnyLine => _precheck.Length == 0 && Pattern.Needed.Length == 0;

    /// <summary>Gets the names of the fields that its events can have.</summary>
    public IEnumerable<string> FieldNames =>
        ["rule.name", .. _values.SelectMany(value => value.Target.Fields), .. _device is null ? Array.Empty<string>() : ["labels.device"]];

    /// <summary>Reads a section.</summary>
    /// <param name="section">The section.</param>
    /// <param name="all">All sections of the file, by name.</param>
    /// <param name="notes">Gets what is not understood.</param>
    public static PluginRule? Read(PluginSection section, IReadOnlyDictionary<string, PluginSection> all, List<PluginNote> notes)
    {
        var regexp = section.Options["regexp"];
        while (EndsWithLineBreak(regexp)) regexp = regexp[..^2];
        var reason = PluginText.MissingOption(regexp) is { } missing ? $"its regexp needs the option '{missing}', which is missing" : null;
        if (reason is not null || PythonPattern.Parse(regexp, out reason) is not { } pattern)
        {
            notes.Add(new(section.Line, section.Name, PluginNote.NotUsed, reason!));
            return null;
        }

        var rule = new PluginRule(section, pattern);
        var defaults = all.GetValueOrDefault("DEFAULT")?.Options ?? [];
        foreach (var (option, text) in section.Options.Concat(defaults.Where(one => !section.Options.ContainsKey(one.Key))))
        {
            // A value of OSSIM's own configuration: the address of its sensor.
            if (text.Contains("_CFG(", StringComparison.Ordinal) || PluginText.MissingOption(text) == "sensor") continue;
            if (text.Length == 0 || Ignored.Contains(option) || (!section.Options.ContainsKey(option) && IsPartOf(text, regexp))) continue;
            if (PluginValue.Parse(text, pattern, all, out reason) is { } value) reason = rule.Add(option, value);
            if (reason is not null) notes.Add(new(section.Line, section.Name, $"is used without {option}", reason));
        }

        foreach (var alias in pattern.UnknownAliases)
            notes.Add(new(section.Line, section.Name, $"is used without the alias {alias}", "it is unknown and is matched literally"));
        if (pattern.Lines.Count > 1)
            notes.Add(new(section.Line, section.Name, PluginNote.OnlyJoined, $"its regexp spans {pattern.Lines.Count} lines"));
        if (rule.FitsAnyLine) notes.Add(new(section.Line, section.Name, PluginNote.OnlyItsLog, "its regexp could match any device"));
        return rule;
    }

    /// <summary>Returns whether a line can fit. It costs much less than the expression.</summary>
    public bool MayFit(ReadOnlySpan<char> line)
    {
        if (_precheck.Length > 0 && !line.Contains(_precheck, StringComparison.Ordinal)) return false;
        foreach (var text in Pattern.Needed)
            if (line.Contains(text, StringComparison.OrdinalIgnoreCase)) return true;
        return Pattern.Needed.Length == 0;
    }

    /// <summary>Sets the values of a line that fits.</summary>
    /// <param name="match">The groups.</param>
    /// <param name="context">Information of the receiver.</param>
    /// <param name="draft">The event.</param>
    public void Set(PatternMatcher match, scoped in ReceiveContext context, EventDraft draft)
    {
        draft.SetText(EventField.RuleName, _name);
        foreach (var (target, value) in _values) Set(target, value.Of(match), context, draft);
        if (_device?.Of(match) is { Length: > 0 } device && device != EventText.Decode(draft.Text(EventField.Host)))
            draft.AddAttribute("device"u8, Encoding.UTF8.GetBytes(device));

        // A time in the header was read already, and is better: most dates in messages have no zone.
        if (_time is null || draft.Time is not null) return;
        var time = Encoding.UTF8.GetBytes(_time.Of(match));
        foreach (var form in Times)
            if (draft.Time is null) form.SetPair(time, context, draft);
    }

    private static void Set(FieldTarget target, string text, scoped in ReceiveContext context, EventDraft draft)
    {
        var value = Encoding.UTF8.GetBytes(text).AsSpan().Trim(" \t"u8);
        if (TextPattern.IsMissing(value)) return;
        var at = draft.Raw.IndexOf(value);
        target.Set(at < 0 ? value : draft.Raw.Slice(at, value.Length), context, draft); // A part of the line takes no room of its own.
    }

    // Two backslashes stand for one, so only an odd number of them makes a line break of the n.
    private static bool EndsWithLineBreak(ReadOnlySpan<char> regexp) =>
        regexp is [.. var before, 'n'] && (before.Length - before.TrimEnd('\\').Length) % 2 == 1;

    // An option of [DEFAULT] can be there only to be inserted into expressions.
    private static bool IsPartOf(string text, string regexp) =>
        text.Contains('\\', StringComparison.Ordinal) && regexp.Contains(text, StringComparison.Ordinal);

    /// <summary>Adds an option. Returns why it cannot be used, or null.</summary>
    private string? Add(string option, PluginValue value)
    {
        if (option.Equals("date", StringComparison.OrdinalIgnoreCase)) _time = value;
        else if (option.Equals("device", StringComparison.OrdinalIgnoreCase)) _device = value;
        else
        {
            var name = Fields.GetValueOrDefault(option) ?? $"labels.{option.ToLowerInvariant()}";
            if (FieldTarget.Parse(name, NoTables, out var error) is not { } target) return error;
            _values.Add((target, value));
        }

        if (option.Equals("plugin_id", StringComparison.OrdinalIgnoreCase)) Id = value.Constant;
        return null;
    }
}
