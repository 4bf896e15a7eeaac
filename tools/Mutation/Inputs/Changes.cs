namespace Massif.Mutation.Inputs;

/// <summary>Decides which mutants a list of changed paths can affect. A path that it does not know affects all.</summary>
internal sealed class Changes
{
    /// <summary>Every mutant depends on these projects, although no project file refers to them.</summary>
    private static readonly string[] CommonProjects = ["tools/Mutation", "tests/Harness"];

    /// <summary>The starts of paths that nothing is built from, and that no killing test reads.</summary>
    private static readonly string[] UnrelatedPaths =
        ["docs/", "packaging/", ".ci/", ".github/", "tests/failing-seeds.txt", "tests/coverage.tsv"];

    private readonly HashSet<string> _lists = [];
    private readonly HashSet<Project> _projects = [];
    private readonly Dictionary<Project, bool> _affectedHosts = [];
    private readonly bool _affectsAll;

    public Changes(string root, IEnumerable<string> paths)
    {
        foreach (var path in paths.Where(path => path.Length > 0))
        {
            var project = Project.Containing(root, path);
            if (Path.GetDirectoryName(path) == MutantFiles.Folder) _lists.Add(path);
            else if (project is not null && !CommonProjects.Contains(project.Folder)) _projects.Add(project);
            else if (!IsUnrelated(path)) _affectsAll = true;
        }
    }

    public bool CanAffect(Trial trial)
    {
        if (_affectsAll || _lists.Contains(trial.Mutant.ListedIn)) return true;
        if (!_affectedHosts.TryGetValue(trial.Host, out var isAffected))
        {
            isAffected = trial.Host.WithReferences().Overlaps(_projects);
            _affectedHosts[trial.Host] = isAffected;
        }

        return isAffected;
    }

    private static bool IsUnrelated(string path) =>
        Path.GetExtension(path) == ".md" || UnrelatedPaths.Any(start => path.StartsWith(start, StringComparison.Ordinal));
}
