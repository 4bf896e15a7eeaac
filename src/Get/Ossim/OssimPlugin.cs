using System.Text;
using Massif.Events;
using Massif.Get.Parsers;

namespace Massif.Get.Ossim;

/// <summary>Something in a plug-in that Massif cannot use.</summary>
/// <param name="Line">The line of its section.</param>
/// <param name="Section">The name of the section.</param>
/// <param name="Effect">What becomes of the section, such as <c>is not used</c>.</param>
/// <param name="Reason">Why.</param>
public sealed record PluginNote(int Line, string Section, string Effect, string Reason)
{
    internal const string NotUsed = "is not used";
    internal const string OnlyItsLog = "is used only for lines of its location";
    internal const string OnlyJoined = "is used only for lines that an input joins";

    /// <summary>Gets whether nothing is left out, and the note only says which lines the section gets.</summary>
    public bool IsCondition => Effect is OnlyItsLog or OnlyJoined;
}

/// <summary>A plug-in of OSSIM's agent, which finds values in lines with regular expressions.</summary>
/// <remarks>
/// The sections are tried in the order of their names, as the agent does, and the first that fits counts. The steps of the expressions are
/// limited for each line, and no section can use up the share of a later one.
/// </remarks>
public sealed class OssimPlugin : IMessageParser
{
    /// <summary>Most memory that the steps for one line take while it is read, in bytes.</summary>
    public const int LineBytes = 32 * StepsMax;

    private const int SectionsMax = 2_000;

    private const int StepsMax = 500_000; // A section takes some thousand for a usual line.

    private readonly PluginRule[] _rules;
    private readonly byte[][] _logs;
    private readonly HashSet<IpAddress> _senders = [];
    private bool _ownsAll;

    private OssimPlugin(string name, string text, IEnumerable<PluginRule> rules, string location)
    {
        _rules = [.. rules];
        _logs = [.. location.Split(',', StringSplitOptions.TrimEntries).Select(Encoding.UTF8.GetBytes)];
        foreach (var log in _logs)
            if (IpAddress.TryParse(log, out var sender)) _senders.Add(sender);
        Name = NameOf(name);
        Version = VersionOf(text);
    }

    /// <summary>Gets the name of the parser and of its dataset.</summary>
    public EventWord Name { get; }

    /// <summary>Gets a number that the text gives, because plug-ins have no version: another text nearly always has another one.</summary>
    public byte Version { get; }

    /// <summary>Gets how many sections the file has for lines.</summary>
    public int Sections { get; private init; }

    /// <summary>Gets how many of them are used.</summary>
    public int UsedSections => _rules.Length;

    /// <summary>Gets about how much memory its expressions take at most, in bytes.</summary>
    public long MemoryBytes => _rules.Sum(rule => (long)rule.Pattern.MemoryBytes);

    /// <summary>Gets what is not used, and why.</summary>
    public IReadOnlyList<PluginNote> Notes { get; private init; } = [];

    /// <summary>Gets the values of <c>plugin_id</c> in its events.</summary>
    public IEnumerable<string> Ids => _rules.Select(rule => rule.Id).OfType<string>().Distinct();

    /// <summary>Gets the names of the fields that its events can have, except those of the header.</summary>
    public IEnumerable<string> Fields => _rules.SelectMany(rule => rule.FieldNames).Distinct();

    /// <inheritdoc />
    public IReadOnlyList<string> Applications => [];

    /// <inheritdoc />
    public bool MayBegin(byte first) => _rules.Length > 0;

    /// <summary>Reads a plug-in. Null if the text is none; <paramref name="error"/> says where and why.</summary>
    /// <param name="name">The name of its file, without <c>.cfg</c>.</param>
    /// <param name="text">The text.</param>
    /// <param name="error">The mistake.</param>
    public static OssimPlugin? Read(string name, string text, out PluginNote? error)
    {
        var sections = PluginText.Read(text, out var line);
        error = sections is null ? new(line, "", "", "is neither a [section] nor option=value") : null;
        if (sections is null) return null;
        var all = sections.ToDictionary(section => section.Name, StringComparer.Ordinal);
        var found = sections.Where(one => one.Options.ContainsKey("regexp")).OrderBy(one => one.Name, StringComparer.Ordinal).ToList();
        if (!all.TryGetValue("config", out var config)) error = new(0, "", "", "has no [config] section, so it is not an OSSIM plugin");
        else if (found.Count > SectionsMax) error = new(0, "", "", $"has {found.Count} sections with a regexp, more than {SectionsMax}");
        if (error is not null) return null;

        var notes = new List<PluginNote>();
        var (type, source) = (config!.Word("type"), config.Word("source"));
        var reads = source is "log" or "remote-log" or "unix_socket" or "";
        var reason = type == "monitor" ? "it is a monitor plugin, which OSSIM queries and which reads no log"
            : !reads ? $"it reads no log (source={source})"
            : found.Count == 0 ? "no section has a regexp" : null;
        if (reason is not null) notes.Add(new(config.Line, "config", PluginNote.NotUsed, reason));
        var rules = notes.Count > 0 ? [] : found.Select(section => PluginRule.Read(section, all, notes)).OfType<PluginRule>().ToList();
        return new(name, text, rules, config.Options.GetValueOrDefault("location", "")) { Sections = found.Count, Notes = notes };
    }

    /// <summary>Returns the same plug-in for lines that are known to be of its device, wherever they come from.</summary>
    public OssimPlugin ForOwnLines()
    {
        var copy = (OssimPlugin)MemberwiseClone();
        copy._ownsAll = true;
        return copy;
    }

    /// <inheritdoc />
    public bool TryRead(ReadOnlySpan<byte> app, ReadOnlySpan<byte> message, scoped in ReceiveContext context, EventDraft draft)
    {
        Span<char> room = stackalloc char[LogFileLine.Room(message, draft)];
        Span<int> candidates = stackalloc int[_rules.Length];
        var isOfLog = _ownsAll || IsOfLog(context.Known);
        var isOwn = isOfLog || (context.PeerAddress is { } sender && _senders.Contains(sender));
        var (isGivenUp, hasText) = (false, false);
        // The plug-in may be for a log with other headers or none, for example that of a web server. Its own file is first read as it is.
        foreach (var asWritten in (ReadOnlySpan<bool>)[isOfLog, !isOfLog])
        {
            var length = asWritten ? LogFileLine.WriteOwn(message, draft, room) : LogFileLine.Write(message, context, draft, room);
            var count = length == 0 ? 0 : FindCandidates(room[..length], isOwn, candidates);
            if (count == 0) continue;
            hasText = true;
            var matcher = new PatternMatcher(room[..length].ToString(), StepsMax);
            if (FirstThatFits(candidates[..count], matcher, ref isGivenUp) is not { } rule) continue;
            if (isGivenUp) ParserFailures.AddOverLimit(Name, context, draft); // The section that was given up may be the right one.
            draft.Dataset = Name;
            rule.Set(matcher, context, draft);
            return true;
        }

        // A line that was cut counts only if it has the text of a section. Otherwise every long line would count for every plug-in.
        if (isGivenUp || (hasText && draft.Raw.Length > LogFileLine.LengthMax)) ParserFailures.AddOverLimit(Name, context, draft);
        return false;
    }

    /// <summary>Writes the numbers of the sections that may fit a line, and returns how many there are.</summary>
    private int FindCandidates(ReadOnlySpan<char> line, bool isOwn, Span<int> candidates)
    {
        var count = 0;
        for (var i = 0; i < _rules.Length; i++)
            if ((isOwn || !_rules[i].FitsAnyLine) && _rules[i].MayFit(line)) candidates[count++] = i;
        return count;
    }

    // Half of the steps are kept in equal shares, so that no line can use up what the later sections need. The other half goes to those
    // that need it first: with shares alone, the right section would give up a long line only because many others follow it.
    private PluginRule? FirstThatFits(ReadOnlySpan<int> candidates, PatternMatcher matcher, ref bool isGivenUp)
    {
        var share = StepsMax / 2 / candidates.Length;
        matcher.StepsLeft = StepsMax - (share * candidates.Length);
        foreach (var i in candidates)
        {
            matcher.StepsLeft = Math.Max(0, matcher.StepsLeft) + share;
            if (matcher.Fits(_rules[i].Pattern)) return _rules[i];
            isGivenUp |= matcher.IsOverLimit;
        }

        return null;
    }

    private bool IsOfLog(MessageFacts? known)
    {
        if (known is null || known.Origin.IsEmpty) return false;
        foreach (var log in _logs)
            if (known.Origin.Span.SequenceEqual(log)) return true;
        return false;
    }

    private static EventWord NameOf(string file)
    {
        var letters = $"ossim.{file}".ToLowerInvariant()
            .Select(one => char.IsAsciiLetterOrDigit(one) || one is '.' or '_' or '-' ? one : '-')
            .Take(EventWord.LengthMax);
        return EventWord.Of(string.Concat(letters));
    }

    // FNV-1a.
    private static byte VersionOf(string text)
    {
        var hash = 2_166_136_261;
        foreach (var one in Encoding.UTF8.GetBytes(text)) hash = unchecked((hash ^ one) * 16_777_619);
        return (byte)((hash % byte.MaxValue) + 1);
    }
}
