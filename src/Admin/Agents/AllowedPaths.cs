namespace Massif.Admin;

/// <summary>The directories in which central configurations may read files on an agent.</summary>
internal static class AllowedPaths
{
    public static string[] Check(string[] paths) =>
        Array.Find(paths, path => !path.StartsWith('/') || path.Any(one => one is '\'' or '*' or '?' || char.IsControl(one))) is { } bad
            ? throw Failure.Invalid($"\"{bad}\" must be an absolute path without quotes or wildcards.")
            : paths;
}
