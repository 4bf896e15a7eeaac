using Massif.Domain;

namespace Massif.Simulation;

/// <summary>The settings of one run with a cold store, and the faults that it may have.</summary>
internal sealed class ColdPlan
{
    /// <summary>The channel that can have a retention of its own.</summary>
    public const string Payments = "payments";

    private readonly HashSet<ColdOccurrence> _enabled;

    public ColdPlan(Prng prng)
    {
        // A fault that is always on hides others, so each seed has a subset.
        _enabled = [.. Enum.GetValues<ColdOccurrence>().Where(_ => prng.Chance(60))];
        HasLocks = prng.Chance(50);
        HasFaultyCores = prng.Chance(60);
        KeepsPaymentsApart = prng.Chance(50);
        HasDomainSettings = prng.Chance(60);
        LocalBytes = prng.Pick([0, 0, 20_000, 60_000]);
    }

    /// <summary>Gets the time between two turns of a core. It scrubs one object per turn, so a pass is as slow as with many.</summary>
    public static TimeSpan Tick { get; } = TimeSpan.FromMinutes(10);

    /// <summary>Gets how long events and faults come. It exceeds the retention, so objects expire meanwhile.</summary>
    public static TimeSpan Duration { get; } = TimeSpan.FromDays(2.5);

    /// <summary>Gets whether the store has versions, and the cores require Object Lock.</summary>
    public bool HasLocks { get; }

    /// <summary>Gets whether f cores are faulty.</summary>
    public bool HasFaultyCores { get; }

    public bool KeepsPaymentsApart { get; }

    /// <summary>Gets whether the description has the retention and the store. Otherwise each <c>node.yaml</c> has them.</summary>
    public bool HasDomainSettings { get; }

    /// <summary>Gets the size limit of the local copies.</summary>
    public long LocalBytes { get; }

    /// <summary>Returns whether the run may have a fault or operation.</summary>
    public bool Has(ColdOccurrence occurrence) => _enabled.Contains(occurrence);

    /// <summary>Returns the channel of the files and objects that have the events of a channel.</summary>
    public string FilesOf(string channel) => KeepsPaymentsApart ? channel : "";

    public DomainArchive DrawRetention(Prng prng)
    {
        var channels = new Dictionary<string, int>();
        if (KeepsPaymentsApart) channels[Payments] = (int)prng.Between(1, 2);
        return new((int)prng.Between(1, 2)) { Channels = channels };
    }
}
