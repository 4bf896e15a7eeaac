using Massif.Configuration;
using Massif.Domain;

namespace Massif.Admin;

/// <summary>A member of a core or an edge with a directory on this machine.</summary>
/// <param name="Id">Name of its directory, which is its id.</param>
/// <param name="File">Path of its <c>member.yaml</c>.</param>
/// <param name="Errors">Why it cannot run; empty if it can.</param>
/// <param name="Options">The settings in the file; null if they have mistakes.</param>
internal sealed record MemberDirectory(string Id, string File, IReadOnlyList<ConfigError> Errors, MemberOptions? Options)
{
    /// <summary>Gets the path of its key.</summary>
    public string KeyFile => Path.Combine(Path.GetDirectoryName(File)!, MemberOptions.KeyName);

    /// <summary>Gets whether it belongs to this machine; also if its file does not say where it belongs.</summary>
    public bool IsHere => Options is null || LocalNodes.IsThisMachine(Options.Listen.Host);
}

/// <summary>Finds the members that have a directory on this machine.</summary>
internal static class LocalMembers
{
    /// <summary>Returns the members that have a directory in <c>DIR/members</c>, ordered by id.</summary>
    public static IReadOnlyList<MemberDirectory> In(string directory)
    {
        var members = Path.Combine(directory, "members");
        if (!Directory.Exists(members)) return [];
        return [.. Directory.GetDirectories(members)
            .Select(home => Path.Combine(home, MemberOptions.FileName))
            .Where(File.Exists)
            .Order(StringComparer.Ordinal)
            .Select(Read)];
    }

    /// <summary>Returns the members of this machine that got a directory since the last call, and remembers them.</summary>
    /// <param name="directory">The directory of the domain.</param>
    /// <param name="known">The ids of those that were there before.</param>
    public static IReadOnlyList<MemberDirectory> Added(string directory, HashSet<string> known) =>
        [.. In(directory).Where(member => member.Options is not null && known.Add(member.Id) && member.IsHere)];

    private static MemberDirectory Read(string file)
    {
        var errors = new ConfigErrors();
        var options = MemberOptions.Load(file, errors);
        if (options is not null) MemberOptions.LoadCertificate(file, errors)?.Dispose();
        return new(Path.GetFileName(Path.GetDirectoryName(file))!, file, errors.Items, errors.None ? options : null);
    }
}
