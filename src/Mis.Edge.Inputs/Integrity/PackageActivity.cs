namespace Massif.Mis.Edge.Inputs.Integrity;

/// <summary>Tells whether a package manager was at work when a file changed. This includes the scripts of packages.</summary>
/// <remarks>Only root can lock or write these files. apt works through dpkg, and dnf, yum and zypper through rpm.</remarks>
internal sealed class PackageActivity
{
    private const long Second = 1_000_000_000;
    private const long BeforeChange = 10 * Second; // For scripts that run after the last write to the database.
    private const long AfterChange = 600 * Second; // For changes that are found after the run has ended.
    private const int LocksMax = 10_000; // Any user can take locks.

    private static readonly (string Manager, string Directory, string Lock, string[] Databases)[] Managers =
    [
        ("dpkg", "var/lib/dpkg", "lock", ["status"]),
        ("rpm", "var/lib/rpm", ".rpm.lock", ["rpmdb.sqlite", "Packages", "Packages.db"]),
        ("rpm", "usr/lib/sysimage/rpm", ".rpm.lock", ["rpmdb.sqlite", "Packages", "Packages.db"]),
    ];

    private readonly List<(string Manager, long Time)> _activities = [];

    /// <summary>Looks at the package managers.</summary>
    /// <param name="root">The root directory of the system.</param>
    /// <param name="now">The time, nanoseconds since 1970 UTC.</param>
    public PackageActivity(string root, long now)
    {
        foreach (var (manager, directory, lockFile, databases) in Managers)
        {
            // The lock comes first: a run that ends meanwhile has written its database.
            if (OpenEntry.StatusOf(Path.Join(root, directory, lockFile)) is { } held && IsLocked(held)) _activities.Add((manager, now));
            var files = databases.Select(name => OpenEntry.StatusOf(Path.Join(root, directory, name))).OfType<FileEntry>();
            _activities.AddRange(files.Select(file => (manager, file.Stamp.Modified)));
        }
    }

    /// <summary>Returns the manager that was at work at a time; null if none was.</summary>
    public string? ManagerAt(long time) =>
        _activities.Find(activity => activity.Time >= time - BeforeChange && activity.Time <= time + AfterChange).Manager;

    // A line is "1: POSIX ADVISORY WRITE 4711 fd:01:1234 0 EOF". Only a program that may write the file gets such a lock.
    private static bool IsLocked(FileEntry file)
    {
        var place = FormattableString.Invariant($"{file.Device.Major:x2}:{file.Device.Minor:x2}:{file.Stamp.Inode}");
        try
        {
            return File.ReadLines("/proc/locks").Take(LocksMax)
                .Select(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries))
                .Any(words => words is [_, "POSIX" or "OFDLCK", _, "WRITE", _, var locked, ..] && locked == place);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }
}
