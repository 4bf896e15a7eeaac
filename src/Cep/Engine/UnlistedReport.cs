namespace Massif.Cep;

/// <summary>Reports the events that an alarm counts but does not list, if its rule keeps them.</summary>
internal static class UnlistedReport
{
    /// <summary>Reports some events. A rule that counts alarms reports none, because those alarms have lost such IDs.</summary>
    public static void Send(AlarmId alarm, Rule rule, ReadOnlySpan<Occurrence> items, StreamTable streams, ICorrelationOutput output)
    {
        if (rule.Definition.Keep is null || rule.CountsAlarms) return;
        foreach (ref readonly var item in items)
        {
            var stream = streams[item.Stream].Stream;
            output.OnUnlisted(alarm, new(stream.Edge, stream.Incarnation, item.Seq, item.Index));
        }
    }
}
