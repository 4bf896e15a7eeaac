using Massif.Analysis.Inventory;
using Massif.Domain;

namespace Massif.Simulation;

/// <summary>Analysts who import and remove scans in any order of age, from the view of cores that may lag.</summary>
internal sealed class ScanDecisions(DomainWorld world, Prng prng)
{
    private const int MaxEdits = 8;
    private int _edits;

    /// <summary>Returns an edit, which is submitted only once; null if none is due.</summary>
    public SignedText? Next()
    {
        var cores = world.CorrectCores.Where(core => core.Host is not null).ToArray();
        if (_edits == MaxEdits || world.HasHealed || cores.Length == 0) return null;
        var plan = new ScanPlan(prng.Pick(cores).Host!.State.Scans.Table);
        Finding[] findings = [new(new($"flaw-{prng.Below(3)}", "", "", null), "tcp", 443)];
        var time = DateTimeOffset.FromUnixTimeSeconds(prng.Below(8));
        var scan = new HostScan(null, [$"host-{prng.Below(2)}"], "internet", "nmap", time, true, [], findings);
        if (prng.OneIn(5)) plan.Remove(scan);
        else plan.Add(scan);
        if (plan.ToEdits() is not [var edit]) return null;
        var signed = world.Kit.SignInRun(world.Domain, DecisionKind.Scans, ++_edits, (edit with { More = prng.OneIn(3) }).ToString());
        world.Administration.Note(signed);
        if (world.Trace.IsRead) world.Trace.Write("an operator edits the scan inventory");
        return signed;
    }
}
