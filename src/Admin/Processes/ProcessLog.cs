namespace Massif.Admin;

/// <summary>An event of a case. Its time is in nanoseconds since 1970 UTC, or 0 if it is unknown.</summary>
internal readonly record struct ProcessStep(string Activity, string Person, long Time);

/// <summary>The cases of event logs. They are held in memory, because rows can be in any order.</summary>
internal sealed class ProcessLog
{
    /// <summary>The maximum number of events.</summary>
    public const int EventsMax = 5_000_000;

    private const int NameMax = 1_000, CharactersMax = 200_000_000;
    private readonly Dictionary<string, string> _names = [];
    private long _characters;

    public OrderedDictionary<string, List<ProcessStep>> Instances { get; } = [];

    /// <inheritdoc cref="ProcessLogColumns.Choices"/>
    public List<string> Choices { get; } = [];

    public int Events { get; private set; }

    /// <summary>Gets how many events were skipped because they do not complete their activity.</summary>
    public long Skipped { get; private set; }

    public IEnumerable<ProcessStep> Steps => Instances.Values.SelectMany(steps => steps);

    /// <summary>Counts an event with this <c>lifecycle:transition</c>, and returns whether to add it.</summary>
    public bool Admit(string lifecycle)
    {
        if (lifecycle.Trim().ToUpperInvariant() is "" or "COMPLETE" or "COMPLETED")
            return ++Events <= EventsMax ? true : throw new FormatException($"exceeds the limit of {EventsMax} events; split the log");
        Skipped++;
        return false;
    }

    /// <summary>Returns the one normalized copy of a name.</summary>
    public string Intern(string text, int line)
    {
        if (_names.TryGetValue(text, out var known)) return known;
        if (text.Length > NameMax) throw new FormatException($"line {line}: a name is longer than {NameMax} characters");
        if ((_characters += text.Length) > CharactersMax) throw new FormatException("has too many different names; split the log");
        var name = ProcessFile.Normalize(text);
        return _names[text] = name == text ? text : name;
    }

    public void Add(string name, ProcessStep step)
    {
        if (!Instances.TryGetValue(name, out var steps)) Instances[name] = steps = [];
        steps.Add(step);
    }
}
