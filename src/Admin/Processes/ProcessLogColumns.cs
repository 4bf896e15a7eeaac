namespace Massif.Admin;

/// <summary>The positions of the columns in a CSV header; -1 for those that are missing.</summary>
internal sealed class ProcessLogColumns
{
    private const string None = "none";
    private readonly List<string> _names;

    public ProcessLogColumns(string[] header, ProcessLogOptions options)
    {
        (Header, _names) = (header, [.. header.Select(NameOf)]);
        Case = Find("case", options.Case, "caseconceptname caseid case casekey casenumber traceid trace processinstanceid instanceid");
        Activity = Find(
            "activity", options.Activity, "conceptname activity activityname eventname eventaction task taskname action event step");
        Person = Find("person", options.Person, "orgresource resource person username user performer originator actor assignee userid");
        Lifecycle = Find("life cycle", null, "lifecycletransition lifecycle");
        Time = Find(
            "time",
            options.Time,
            "timetimestamp completetimestamp timestamp endtimestamp completetime endtime eventtime datetime date time enddate "
            + "starttimestamp starttime startdate");
        Clock = Time >= 0 && _names[Time] == "date" ? _names.IndexOf("time") : -1;
        Error = Case < 0 ? Missing("case", options.Case)
            : Activity < 0 ? Missing("activity", options.Activity)
            : Time < 0 && options.Time != None ? Missing("time", options.Time)
            : Person < 0 && options.Person is not (null or None) ? Missing("person", options.Person)
            : null;
    }

    public string[] Header { get; }

    public int Case { get; }

    public int Activity { get; }

    public int Person { get; }

    public int Lifecycle { get; }

    public int Time { get; }

    /// <summary>Gets the time of day, if <see cref="Time"/> is only the date.</summary>
    public int Clock { get; }

    /// <summary>Gets why the header is unusable; null if it is usable.</summary>
    public string? Error { get; }

    /// <summary>Gets a sentence for each column that was chosen from several candidates.</summary>
    public List<string> Choices { get; } = [];

    public IEnumerable<int> Found => new[] { Case, Activity, Person, Time }.Where(column => column >= 0);

    // A remark such as "(UTC)" is not part of the name.
    private static string NameOf(string title) =>
        new([.. title.Split(" (")[0].Where(char.IsLetterOrDigit).Select(char.ToLowerInvariant)]);

    private int Find(string role, string? chosen, string usual)
    {
        if (Array.IndexOf(Header, chosen) is >= 0 and var exact) return exact;
        var found = (chosen is null ? usual.Split(' ') : [NameOf(chosen)])
            .SelectMany(name => Enumerable.Range(0, _names.Count).Where(at => _names[at] == name)).ToList();
        var others = found.Skip(1).Where(at => (_names[found[0]], _names[at]) != ("date", "time")).Select(at => Header[at]).ToList();
        if (others.Count > 0) Choices.Add($"chose '{Header[found[0]]}' as the {role} column, and not '{string.Join("' or '", others)}'.");
        return found.FirstOrDefault(-1);
    }

    private string Missing(string role, string? chosen) => $"has no {(chosen is null ? $"{role} column" : $"column '{chosen}'")}; "
        + $"use --{role}-column with one of: {string.Join(", ", Header.Take(40).Select(title => title[..Math.Min(title.Length, 60)]))}";
}
