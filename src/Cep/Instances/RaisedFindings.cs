namespace Massif.Cep;

/// <summary>The alarms of processes that have yet to be published.</summary>
internal sealed class RaisedFindings
{
    /// <summary>Gets or sets the agreed time.</summary>
    public long Now { get; set; }

    /// <summary>Gets the revisions, each with the <see cref="EventLink.Place"/> at which other rules count its alarm.</summary>
    public Queue<(Alarm Alarm, ulong Place)> Items { get; } = new();
}
