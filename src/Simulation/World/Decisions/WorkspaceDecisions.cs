using Massif.Contracts;
using Massif.Domain;

namespace Massif.Simulation;

/// <summary>Analysts who edit the same search at once, each starting from what one core has, so that many edits conflict.</summary>
internal sealed class WorkspaceDecisions(DomainWorld world, Prng prng)
{
    private const int MaxEdits = 12;
    private int _edits;

    /// <summary>Returns an edit, which is submitted only once; null if none is due.</summary>
    public SignedText? Next()
    {
        var cores = world.CorrectCores.Where(core => core.Host is not null).ToArray();
        if (_edits == MaxEdits || world.HasHealed || cores.Length == 0 || prng.OneIn(2)) return null;
        var version = prng.Pick(cores).Host!.State.Workspace.Current.Find(WorkspaceItemType.Search, "root")?.Version ?? 0;
        var edit = new WorkspaceEdit(WorkspaceItemType.Search, "root", version, prng.OneIn(4) ? null : "where=root");
        var signed = world.Kit.SignInRun(world.Domain, WorkspaceEdit.DecisionKind, ++_edits, edit.ToString());
        world.Administration.Note(signed);
        if (world.Trace.IsRead) world.Trace.Write($"an operator edits version {version} of a saved search");
        return signed;
    }
}
