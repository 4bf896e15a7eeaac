using System.Numerics;
using System.Runtime.CompilerServices;
using System.Text;
using Massif.Events;
using Massif.Get.Parsers;

namespace Massif.Get.Definitions;

/// <summary>Where the values of named parts of a message go: <c>srcip: source.ip</c>.</summary>
public sealed class PairTargets
{
    /// <summary>Most names of one form.</summary>
    public const int NamesMax = 256;

    /// <summary>Most labels that a path with <c>[]</c> fills, which is how many values a label can have.</summary>
    internal const int ListValuesMax = 5;

    /// <summary>Separates names of which the first one that is present counts.</summary>
    internal const string Or = " | ";

    private readonly ByteMap<Entry> _entries = new();
    private readonly List<string> _fields = [];
    private int _names;

    /// <summary>Gets whether the values without a target become labels with their own names.</summary>
    public bool KeepsOthers { get; init; }

    /// <summary>Gets whether a name that is not a valid path is an error, see <see cref="PairForm.HasPaths"/>.</summary>
    public bool RequiresPaths { get; init; }

    /// <summary>Gets the names of the fields that can get a value. <c>labels.*</c> stands for any label.</summary>
    public IEnumerable<string> Fields => _fields.Concat(KeepsOthers ? ["labels.*"] : []);

    /// <summary>Gets the alternative paths of each entry, in the order of the file.</summary>
    internal List<(JsonPath[] Paths, Entry Entry)> Paths { get; } = [];

    /// <summary>Adds a name with its targets, separated by commas. Returns the mistake, or null.</summary>
    public string? Add(string name, string targets, IReadOnlyDictionary<string, ValueTable> tables)
    {
        if (_names == NamesMax) return $"a message can have at most {NamesMax} fields";
        var found = new List<FieldTarget>();
        foreach (var target in targets.Split(',', StringSplitOptions.TrimEntries))
        {
            if (FieldTarget.Parse(target, tables, out var error) is not { } one) return error;
            found.Add(one);
        }

        var entry = new Entry(_names++, [.. found]);
        _entries.Add(Encoding.UTF8.GetBytes(name), entry);
        _fields.AddRange(found.SelectMany(target => target.Fields));
        return AddPaths(name.Split(Or), entry) is { } invalid && RequiresPaths ? invalid : null;
    }

    internal Entry? Find(ReadOnlySpan<byte> name) => _entries.Find(name);

    private string? AddPaths(string[] texts, Entry entry)
    {
        var paths = new List<JsonPath>();
        foreach (var text in texts)
        {
            if (JsonPath.Parse(text) is not { } path) return $"'{text}' is not a path such as a.b, a[].b, a[last], a[name=x].b or a{{}}";
            paths.Add(path);
        }

        Paths.Add(([.. paths], entry));
        if (!paths.Exists(path => path.IsEach)) return null;
        foreach (var label in entry.Targets.OfType<LabelTarget>().SelectMany(target => target.Fields))
            _fields.AddRange(Enumerable.Range(2, ListValuesMax - 1).Select(number => $"{label}__{number}"));
        return null;
    }

    internal sealed record Entry(int Number, FieldTarget[] Targets);
}

/// <summary>Values that a message must have, so that a form is meant for it: <c>event_type: [dns]</c>.</summary>
public sealed class PairConditions
{
    /// <summary>Most names of one form.</summary>
    public const int NamesMax = 64;

    private readonly ByteMap<Entry> _entries = new();
    private readonly List<byte[]> _forbiddenEnds = []; // The last part of each name that must be missing.
    private readonly List<JsonClue[]> _required = []; // The alternatives of each name that must be present.
    private ulong _forbidden;
    private int _names;

    /// <summary>Adds a name with its allowed values.</summary>
    public void Add(string name, IReadOnlyList<string> values)
    {
        var entry = new Entry(1UL << _names++, [.. values.Select(Encoding.UTF8.GetBytes)]);
        _entries.Add(Encoding.UTF8.GetBytes(name), entry);
        if ((_forbidden & entry.Bit) == 0) _required.Add([new(name, entry.Values)]);
    }

    /// <summary>Adds a name that must be present, with any value. In <c>a | b</c>, either name is enough.</summary>
    public void Require(string name)
    {
        var entry = new Entry(1UL << _names++, null);
        foreach (var one in name.Split(PairTargets.Or)) _entries.Add(Encoding.UTF8.GetBytes(one), entry);
        _required.Add([.. name.Split(PairTargets.Or).Select(one => new JsonClue(one, values: null))]);
    }

    /// <summary>Adds a name that must be missing.</summary>
    public void Forbid(string name)
    {
        _forbidden |= 1UL << _names;
        _forbiddenEnds.Add(Encoding.UTF8.GetBytes(name[(name.LastIndexOf('.') + 1)..]));
        Add(name, []);
    }

    /// <summary>Returns whether the pairs of a text have these values.</summary>
    internal bool Hold(PairForm form, ReadOnlySpan<byte> text, scoped in ReceiveContext context, EventDraft draft)
    {
        if (form is JsonForm && !MayHaveRequired(text)) return false;
        var missing = form is JsonForm && !MayHaveForbidden(text) ? _forbidden : 0; // Saves reading the object to its end.
        if (AreAll(missing)) return true;
        var taker = new PairTaker(null, this, context, draft) { Checked = missing };
        form.Read(text, ref taker);
        return AreAll(taker.Held | missing | (_forbidden & ~taker.Checked));
    }

    /// <summary>Returns whether these bits stand for all names.</summary>
    internal bool AreAll(ulong names) => BitOperations.PopCount(names) == _names;

    /// <summary>Returns the bit of a name if its first value is allowed, and adds it to those that were checked.</summary>
    internal ulong Check(ReadOnlySpan<byte> name, ReadOnlySpan<byte> value, ref ulong known)
    {
        if (_entries.Find(name) is not { } entry || (known & entry.Bit) != 0) return 0;
        known |= entry.Bit;
        if (entry.Values is null) return entry.Bit;
        foreach (var one in entry.Values)
            if (value.SequenceEqual(one)) return entry.Bit;
        return 0;
    }

    /// <summary>Returns whether a name is one of the conditions.</summary>
    internal bool Has(ReadOnlySpan<byte> name) => _entries.Find(name) is not null;

    private bool MayHaveRequired(ReadOnlySpan<byte> text)
    {
        foreach (var alternatives in _required)
        {
            var isPossible = false;
            foreach (var clue in alternatives) isPossible = isPossible || clue.MayBeIn(text);
            if (!isPossible) return false;
        }

        return true;
    }

    private bool MayHaveForbidden(ReadOnlySpan<byte> text)
    {
        foreach (var end in _forbiddenEnds)
            if (text.IndexOf(end) >= 0) return true;
        return false;
    }

    private sealed record Entry(ulong Bit, byte[][]? Values);
}

/// <summary>Takes the pairs of one message. Of several with one name, the first counts: a sender may have added the others.</summary>
internal ref struct PairTaker(PairTargets? targets, PairConditions? conditions, ReceiveContext context, EventDraft draft)
{
    private Seen _seen;
    private ulong _checked;

    /// <summary>Gets whether further pairs change nothing.</summary>
    public readonly bool IsDone => targets is null && conditions?.AreAll(_checked) == true;

    /// <summary>Gets where the values go; null while only conditions are checked.</summary>
    public readonly PairTargets? Targets => targets;

    /// <summary>Gets the conditions that hold.</summary>
    public ulong Held { get; private set; }

    /// <summary>Gets the conditions whose names the message has, or is known to lack.</summary>
    public ulong Checked
    {
        readonly get => _checked;
        init => _checked = value;
    }

    /// <summary>Returns whether the value of a name can have an effect.</summary>
    public readonly bool Wants(scoped ReadOnlySpan<byte> name) =>
        conditions?.Has(name) == true || targets is { KeepsOthers: true } || targets?.Find(name) is not null;

    public void Take(scoped ReadOnlySpan<byte> name, scoped ReadOnlySpan<byte> value)
    {
        if (conditions is not null) Held |= conditions.Check(name, value, ref _checked);
        if (targets is null || TextPattern.IsMissing(value)) return;
        if (targets.Find(name) is not { } entry)
        {
            if (targets.KeepsOthers) draft.AddAttribute(MessageLabel.IsReserved(name) ? LabelNames.Further(name, 2) : name, value);
            return;
        }

        var bit = 1UL << (entry.Number & 63);
        if ((_seen[entry.Number >> 6] & bit) != 0) return;
        _seen[entry.Number >> 6] |= bit;
        foreach (var target in entry.Targets)
            target.SetPair(value, context, draft);
    }

    /// <summary>Sets a value that a path has selected. Only labels can hold further values.</summary>
    public readonly void Set(PairTargets.Entry entry, scoped ReadOnlySpan<byte> value, bool isFurther)
    {
        foreach (var target in entry.Targets)
            if (!isFurther || target is LabelTarget) target.SetPair(value, context, draft);
    }

    /// <summary>Ignores all further pairs that have a target.</summary>
    public void TakeOnlyOthers() => ((Span<ulong>)_seen).Fill(ulong.MaxValue);

    /// <summary>Sets <c>labels.ambiguous</c>: the text breaks the rules of its form, so values can be missing or false.</summary>
    public readonly void MarkAmbiguous()
    {
        if (targets is not null) draft.AddAttribute("ambiguous"u8, "true"u8);
    }

    [InlineArray(PairTargets.NamesMax / 64)]
    private struct Seen
    {
        private ulong _first;
    }
}

/// <summary>A form in which messages write names and values.</summary>
public abstract class PairForm
{
    /// <summary>Most pairs that are read of a message.</summary>
    protected internal const int PairsMax = 1_000;

    /// <summary>Gets the form of the structured data of RFC 5424, which is in the header of a line and not in its message.</summary>
    internal static PairForm StructuredData { get; } = new StructuredDataForm();

    /// <summary>Gets the forms by their names in files.</summary>
    public static IReadOnlyDictionary<string, PairForm> All { get; } = new Dictionary<string, PairForm>(StringComparer.Ordinal)
    {
        ["key=value"] = new KeyValueForm(),
        ["key: value"] = new ColonForm(),
        ["cef"] = new CefForm(),
        ["fortinet"] = new FortinetForm(),
        ["leef"] = new LeefForm(),
        ["csv"] = new CsvForm(),
        ["tsv"] = new TsvForm(),
        ["json"] = new JsonForm(mayBeCut: false),
        ["json_or_cut"] = new JsonForm(mayBeCut: true),
        ["json_paths"] = new JsonPathForm(),
        ["xml"] = new XmlForm(),
        ["structured_data"] = StructuredData,
    };

    /// <summary>Gets whether the names of values are paths, which can have alternatives and select items of arrays.</summary>
    public virtual bool HasPaths => false;

    /// <summary>Returns whether a text of this form may begin with this byte.</summary>
    internal virtual bool MayBegin(byte first) => true;

    /// <summary>Returns whether a text has this form.</summary>
    internal abstract bool Accepts(ReadOnlySpan<byte> text);

    /// <summary>Checks all of a text that was accepted, so that a broken one changes nothing.</summary>
    /// <param name="text">The text.</param>
    /// <param name="isCut">Whether its end is missing.</param>
    internal virtual bool IsValid(ReadOnlySpan<byte> text, out bool isCut)
    {
        isCut = false;
        return true;
    }

    /// <summary>Reads the pairs of a text that was accepted.</summary>
    internal abstract void Read(scoped ReadOnlySpan<byte> text, ref PairTaker taker);
}
