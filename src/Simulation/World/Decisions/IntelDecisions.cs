using System.Buffers;
using Massif.Contracts;
using Massif.Domain;
using Massif.Query.Intel;

namespace Massif.Simulation;

/// <summary>Analysts who list and unlist the attacking addresses while batches wait and cores restart.</summary>
internal sealed class IntelDecisions(DomainWorld world, Prng prng)
{
    /// <summary>An item for a rule file. Its state differs between cores as soon as one event is matched with other lists.</summary>
    public const string Rule = "  - {id: listed, version: 1, title: Listed, where: source.ip listed_in any, key: [source.ip]}\n";

    private const int MaxEdits = 24;
    private int _edits;

    /// <summary>Returns an edit, which is submitted only once; null if none is due.</summary>
    public SignedText? Next()
    {
        var cores = world.CorrectCores.Where(core => core.Host is not null).ToArray();
        if (_edits == MaxEdits || world.HasHealed || cores.Length == 0) return null;
        var records = new ArrayBufferWriter<byte>();
        new Indicator(IndicatorKey.Parse($"10.0.0.{prng.Below(3)}"), prng.OneIn(3) ? Indicator.Removed : Indicator.Never).Write(records);
        var revision = prng.Pick(cores).Host!.State.Intel.Table.Find("bad")?.Info.Revision ?? "";
        var edit = new IntelEdit("bad", revision, prng.OneIn(8) ? null : records.WrittenSpan.ToArray());
        var signed = world.Kit.SignInRun(world.Domain, IntelEdit.DecisionKind, ++_edits, edit.ToString());
        world.Administration.Note(signed);
        if (world.Trace.IsRead) world.Trace.Write("an operator edits an indicator list");
        return signed;
    }
}
