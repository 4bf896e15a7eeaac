using Massif.Contracts;
using Massif.Domain;

namespace Massif.Simulation;

/// <summary>Analysts whose switches and exceptions begin and expire while batches wait and cores restart.</summary>
internal sealed class TuningDecisions(DomainWorld world, Prng prng)
{
    private const int MaxEdits = 12;
    private int _edits;

    /// <summary>Returns an edit, which is submitted only once; null if none is due.</summary>
    public SignedText? Next()
    {
        if (_edits == MaxEdits || world.HasHealed || !world.Domain.Has(Feature.Tuning)) return null;
        var edit = new TuningEdit(TuningEdit.Disable, ["ssh-bruteforce"], "noise", 1 + prng.Below(3));
        if (prng.OneIn(2)) edit = edit with { Do = TuningEdit.Except, Where = $"source.ip:10.0.0.{prng.Below(3)}" };
        else if (prng.OneIn(2)) edit = new(TuningEdit.Enable, edit.Rules);
        var signed = world.Kit.SignInRun(world.Domain, DecisionKind.Tuning, ++_edits, edit.ToString());
        world.Administration.Note(signed);
        return signed;
    }
}
