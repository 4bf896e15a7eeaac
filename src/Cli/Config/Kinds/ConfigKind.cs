using Massif.Admin;

namespace Massif.Cli;

/// <summary>A file of an export. Its path is relative to the directory.</summary>
internal sealed record ConfigFile(string Path, string Text);

/// <summary>One difference between the files and a domain.</summary>
/// <param name="File">The file, relative to the directory.</param>
/// <param name="Decision">The kind of the decisions that remove the difference.</param>
/// <param name="Lines">The difference, for a review.</param>
/// <param name="DecideAsync">Makes those decisions.</param>
internal sealed record ConfigChange(string File, string Decision, IReadOnlyList<string> Lines, Func<CancellationToken, Task> DecideAsync)
{
    /// <summary>Gets the operation, if it needs a higher role than the kind of decision.</summary>
    public string? Operation { get; init; }

    /// <summary>Gets the names by which the history refers to what changes; empty if any decision of the kind concerns it.</summary>
    public IReadOnlyList<string> Subjects { get; init; } = [];

    /// <summary>Gets the kinds of decision whose earlier changes must be in force first.</summary>
    public IReadOnlyList<string> Needs { get; init; } = [];

    /// <summary>Gets how many of the team's items it deletes.</summary>
    public int Removes { get; init; }

    /// <summary>Gets whether it follows all other changes, because those end the use of what it deletes.</summary>
    public bool IsLast { get; init; }
}

/// <summary>One kind of configuration: how it is read from files and from a domain, compared and applied.</summary>
/// <remarks>An instance serves one command, which calls the methods that it needs in their order here. Errors go to the set.</remarks>
/// <param name="set">All kinds of the same directory.</param>
/// <param name="path">Its file, or its folder with a final slash.</param>
/// <param name="decisions">The kinds of decision that change it.</param>
internal abstract class ConfigKind(ConfigSet set, string path, params string[] decisions)
{
    private const int MaxDetailLines = 40;

    public string Path => path;

    public IReadOnlyList<string> Decisions => decisions;

    /// <summary>Gets its file or folder on disk; null if there is none, which leaves it as the domain has it.</summary>
    public string? Source { get; set; }

    /// <summary>Gets whether the files say what the domain must have.</summary>
    public virtual bool IsManaged => Source is not null;

    /// <summary>Gets how many of the team's items the domain has.</summary>
    public abstract int Count { get; }

    protected ConfigSet Set => set;

    protected DomainSession Session => set.Session!;

    /// <summary>Reads <see cref="Source"/>.</summary>
    public abstract void Read(string source);

    /// <summary>Reads what f + 1 cores agree on.</summary>
    public abstract Task LoadAsync(CancellationToken cancel);

    /// <summary>Checks references to other kinds. Without a domain, it assumes that an absent kind has what is named.</summary>
    public virtual void Check()
    {
    }

    /// <summary>Returns what has to change in the domain.</summary>
    public abstract IAsyncEnumerable<ConfigChange> PlanAsync(CancellationToken cancel);

    /// <summary>Returns the files that describe the domain.</summary>
    public abstract IAsyncEnumerable<ConfigFile> ExportAsync(CancellationToken cancel);

    protected static IReadOnlyList<string> Compare(string before, string after) =>
        Shorten(LineDiff.Between(before, after).Select(one => $"{one.Sign} {one.Line}"));

    /// <summary>Compares lines whose order has no meaning.</summary>
    protected static IReadOnlyList<string> Compare(IReadOnlyCollection<string> before, IReadOnlyCollection<string> after) =>
        Shorten(before.Except(after).Select(line => $"- {line}").Concat(after.Except(before).Select(line => $"+ {line}")));

    /// <summary>Returns a key with a list of items as YAML.</summary>
    public static string ListOf(string key, IEnumerable<string> items) =>
        string.Concat(items.Select(item => $"  - {item}\n")) is [_, ..] lines ? $"{key}:\n{lines}" : $"{key}: []\n";

    private static List<string> Shorten(IEnumerable<string> lines) => lines.ToList() is var all && all.Count > MaxDetailLines
        ? [.. all.Take(MaxDetailLines), FormattableString.Invariant($"and {all.Count - MaxDetailLines:N0} more lines")]
        : all;
}
