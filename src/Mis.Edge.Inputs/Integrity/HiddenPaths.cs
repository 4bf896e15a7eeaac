namespace Massif.Mis.Edge.Inputs.Integrity;

/// <summary>The paths that systemd covers with an empty entry, which CAP_DAC_READ_SEARCH reads without an error.</summary>
internal static class HiddenPaths
{
    public const string Reason = "systemd hides it from the service; set ProtectHome=read-only, or remove it from InaccessiblePaths";

    // The fields of a line of mountinfo in proc(5).
    private const int RootField = 3, MountPointField = 4;

    public static HashSet<string> Read(string systemRoot)
    {
        var file = Path.Join(systemRoot, "proc/self/mountinfo");
        var mounts = File.Exists(file) ? File.ReadLines(file).Select(line => line.Split(' ')) : [];
        return [.. mounts.Where(IsHidden).Select(fields => fields[MountPointField].Replace(@"\040", " ", StringComparison.Ordinal))];
    }

    private static bool IsHidden(string[] fields) =>
        fields.Length > MountPointField && fields[RootField].Contains("/systemd/inaccessible", StringComparison.Ordinal);
}
