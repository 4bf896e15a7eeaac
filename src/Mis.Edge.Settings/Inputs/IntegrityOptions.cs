using Massif.Configuration;

namespace Massif.Mis.Edge.Settings;

/// <summary>The settings of an input that reports changes of files.</summary>
/// <param name="Name">Unique name at this edge.</param>
public sealed record IntegrityOptions(string Name) : InputOptions(Name)
{
    private const int PatternsMax = 256;
    private const int DefaultFiles = 25_000, DefaultMebibytes = 64, DefaultSeconds = 300;
    private const long Mebibyte = 1024 * 1024;
    private const string DefaultAuditLog = "/var/log/audit/audit.log";
    private const string PathForm = "an absolute path without . and ..; * and ? match characters in a name; a directory includes all below";

    /// <summary>What gives access to a machine, or runs programs on it by itself.</summary>
    private static readonly string[] DefaultPaths =
    [
        "/etc/passwd", "/etc/shadow", "/etc/group", "/etc/gshadow", "/etc/sudoers", "/etc/sudoers.d",
        "/etc/pam.d", "/etc/ssh", "/etc/ld.so.preload",
        "/root/.ssh/authorized_keys", "/root/.ssh/authorized_keys2", "/home/*/.ssh/authorized_keys", "/home/*/.ssh/authorized_keys2",
        "/etc/cron*", "/etc/anacrontab", "/var/spool/cron",
        "/etc/systemd", "/usr/lib/systemd/system", "/usr/local/lib/systemd", "/root/.config/systemd", "/home/*/.config/systemd",
    ];

    /// <inheritdoc />
    public override bool IsOccasional => true;

    /// <summary>Gets the watched files and directories. Their names can have wildcards.</summary>
    internal IReadOnlyList<string> Paths { get; init; } = DefaultPaths;

    /// <summary>Gets the names and paths that are left out.</summary>
    internal IReadOnlyList<string> Excluded { get; init; } = [];

    /// <summary>Gets how many files all paths share.</summary>
    internal int FilesMax { get; init; } = DefaultFiles;

    /// <summary>Gets the size of the largest file that gets a digest.</summary>
    internal long FileBytesMax { get; init; } = DefaultMebibytes * Mebibyte;

    /// <summary>Gets the time after which all paths are compared without a notification.</summary>
    internal TimeSpan Rescan { get; init; } = TimeSpan.FromSeconds(DefaultSeconds);

    /// <summary>Gets the log of auditd, which tells who made a change.</summary>
    internal string AuditLog { get; init; } = DefaultAuditLog;

    /// <summary>Gets the directory below which the package managers have their databases. Only tests change it.</summary>
    internal string SystemRoot { get; init; } = "/";

    /// <summary>Reads an entry of <c>edge.integrity</c>.</summary>
    public static IntegrityOptions Read(string name, YamlMap entry)
    {
        entry.Refuse("once", "cannot be used, because each machine has its own files");
        entry.Know(known => known.List("paths", 0, PatternsMax));
        var directory = Path.GetDirectoryName(Path.GetFullPath(entry.File)) ?? "/";
        return new(name)
        {
            Paths = entry.Has("paths") ? Patterns(entry, "paths", 1, PathOf, PathForm) : DefaultPaths,
            Excluded = Patterns(entry, "exclude", 0, text => text.TrimEnd('/'), "a name such as *.swp, or a path"),
            FilesMax = (int)entry.Integer("max_files", 100, 1_000_000, DefaultFiles),
            FileBytesMax = entry.Integer("max_file_mib", 1, 1024, DefaultMebibytes) * Mebibyte,
            Rescan = TimeSpan.FromSeconds(entry.Integer("rescan_seconds", 1, 86_400, DefaultSeconds)),
            AuditLog = Path.GetFullPath(entry.Text("audit_log", DefaultAuditLog), directory),
            Messages = MessageOptions.Read(entry),
        };
    }

    private static string? PathOf(string text)
    {
        var names = text.Split('/', StringSplitOptions.RemoveEmptyEntries);
        if (names is [.. var above, "**"]) names = above;
        var isValid = PlainPath.IsPlain(text) && !Array.Exists(names, one => one.Contains("**", StringComparison.Ordinal));
        return isValid ? "/" + string.Join('/', names) : null;
    }

    private static string[] Patterns(YamlMap entry, string key, int min, Func<string, string?> parse, string allowed)
    {
        var patterns = new List<string>();
        foreach (var item in entry.List(key, min, PatternsMax))
        {
            if (item is YamlScalar scalar && parse(scalar.Text) is { Length: > 0 } pattern) patterns.Add(pattern);
            else entry.Error(item, "is not a path that can be watched", allowed);
        }

        return [.. patterns.Distinct(StringComparer.Ordinal)];
    }
}
