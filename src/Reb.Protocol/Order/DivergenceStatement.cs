namespace Massif.Reb.Protocol;

/// <summary>The statement that a replica's state has diverged (T20).</summary>
public static class DivergenceStatement
{
    /// <summary>Returns the statement. It names the previous alarm, so that a repeat raises none.</summary>
    /// <param name="node">The index of the core in the domain description.</param>
    /// <param name="lastAlarm">The agreed time of the last alarm about it; 0 for none.</param>
    public static CoreStatement About(ushort node, long lastAlarm) => new(StatementKind.Diverged, node, new((ulong)lastAlarm, 0, 0, 0));
}
