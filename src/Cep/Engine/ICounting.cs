using Massif.Query;

namespace Massif.Cep;

/// <summary>Puts the events of a rule into their windows, and decides which of them raise or continue an alarm.</summary>
internal interface ICounting
{
    /// <summary>Takes an event, or a counted alarm, of a key in the form of <see cref="KeyReader"/>.</summary>
    void Take(KeyTable table, ReadOnlySpan<byte> name, int hash, in Occurrence item, ICorrelationOutput output);

    /// <summary>Raises the alarms of the events that have had no answer until a time.</summary>
    void RaiseAbsent(KeyTable table, long now, ICorrelationOutput output);
}
