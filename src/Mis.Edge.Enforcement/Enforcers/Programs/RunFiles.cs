using System.Text;
using Massif.Mis.Edge.Inputs.Positions;
using Massif.Storage;

namespace Massif.Mis.Edge.Enforcement.Enforcers.Programs;

/// <summary>The last run for each target, durable, with a file for each.</summary>
/// <param name="directory">The directory of the files.</param>
internal sealed class RunFiles(string directory)
{
    private const string Ending = ".run";

    /// <summary>Reads all.</summary>
    /// <exception cref="IOException">A file cannot be read or is damaged.</exception>
    public Dictionary<RunTarget, ProgramRun> Read()
    {
        var runs = new Dictionary<RunTarget, ProgramRun>();
        foreach (var path in Directory.EnumerateFiles(directory, "*" + Ending))
        {
            var run = ProgramRun.Read(File.ReadAllText(path))
                ?? throw new IOException($"{path} is corrupt. Delete it; the program then runs again if its block is still active");
            runs.Add(run.Target, run);
        }

        return runs;
    }

    /// <summary>Writes a run. It is durable when the method returns.</summary>
    /// <exception cref="IOException">The disk is full or faulty.</exception>
    public void Write(ProgramRun run) => new StateFile(directory, NameOf(run.Target)).Write(Encoding.UTF8.GetBytes(run.Write()));

    /// <summary>Deletes the run for a target.</summary>
    /// <exception cref="IOException">The disk is faulty.</exception>
    public void Delete(RunTarget target)
    {
        File.Delete(Path.Combine(directory, NameOf(target)));
        DirectoryEntries.Sync(directory);
    }

    private static string NameOf(RunTarget target) => target.ToString().Replace('/', '_') + Ending;
}
